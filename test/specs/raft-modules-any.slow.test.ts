/** Each module of Raft with any number of elections. A module must name its fields that hold terms. */
import { afterAll, expect, test } from "vitest";
import type { Switch } from "../../specs/raft/modules/index.ts";
import { EXIT } from "../../src/base/errors.ts";
import { Scratch } from "../cli/binary.ts";
import { type CheckOptions, checkedWithoutShortcutTest } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const MODULES = "specs/raft-modules.ts";

/** These models are too small for some actions, so a check may have doubts. */
const HOLDS = { verdict: "holds-within", violations: [] };

function check(file: string, set: CheckOptions["set"], maxStates = 20_000) {
  return checkedWithoutShortcutTest(file, {
    set: { nodes: 2, ...set, maxElections: "any" },
    only: "guarantees",
    reduce: true,
    // Two servers leave some actions of a module idle.
    strict: false,
    maxStates,
  });
}

/** A pattern gives the reason why the module cannot pass. The type makes a new module need a row. */
const OUTCOMES: Record<Switch, "holds" | "grows" | RegExp> = {
  leaderWrites: "holds",
  snapshots: "holds",
  singleChanges: "holds",
  joint: "holds",
  learners: "holds",
  pipelining: "holds",
  conflictHints: "holds",
  noOp: "grows",
  readIndex: /the history observed depends on the order/,
  followerReads: /HandleReadIndexRequest .* has an effect/,
  leases: /RenewLease .* uses clock/,
  transfer: /HandleTimeoutNow .* starts the next round/,
  preVote: /HandlePreVoteResponse depends on/,
  checkQuorum: /uses server of another node/,
  sessions: /Submit .* uses issued/,
};

const rows = Object.entries(OUTCOMES);

// With two servers, no follower needs a snapshot.
test("snapshots hold", async () => {
  expect((await check(MODULES, { snapshots: true, nodes: 3 })).conclusion?.kind).toBe("holds-within");
});

test.for<CheckOptions["set"]>([
  ...rows.flatMap(([name, outcome]) =>
    outcome === "holds" && name !== "snapshots" ? [{ [name]: true }] : [],
  ),
  { snapshots: true, compaction: true, nodes: 3 },
  { snapshots: true, chunks: 2, nodes: 3 },
  { tornWrites: true },
  { entriesMax: 2, requests: 2 },
])("%j holds", { tags: "costly" }, async (set) => {
  expect(await check(MODULES, set)).toMatchObject(HOLDS);
});

test("followerWrites holds", { tags: "costly" }, async () => {
  const variant = `import { defineRaft } from "dscheck/specs/raft/define.ts";
import { followerWrites } from "dscheck/specs/raft/modules/follower-writes.ts";
export default defineRaft({ name: "writes", modules: [followerWrites] });`;
  expect(await check(scratch.write("writes.ts", variant), { nodes: 3 })).toMatchObject(HOLDS);
});

test("noOp is searched, although its log grows with each term", { tags: "costly" }, async () => {
  expect((await check(MODULES, { noOp: true }, 500)).conclusion?.kind).toBe("stopped");
});

test.for(rows.filter(([, outcome]) => outcome instanceof RegExp))(
  "%s is refused with its reason",
  { tags: "costly" },
  async ([name, reason]) => {
    // Only a third server can miss the term of a transfer.
    const nodes = name === "transfer" ? 3 : 2;
    const { exitCode, error } = await check(MODULES, { [name]: true, nodes }, 3000);
    expect([exitCode, error?.message]).toEqual([EXIT.rule, expect.stringMatching(reason)]);
  },
);

/** Raft's followers that write in the background. */
import { expect, onTestFinished, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { type FollowerWrites, followerWrites } from "../../specs/raft/modules/follower-writes.ts";
import { type ServerRecord, termOf } from "../../specs/raft/server.ts";
import { Scratch } from "../cli/binary.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";
import { checked } from "../support/check.ts";
import { reachableTexts } from "../support/reachable.ts";

const variant = {
  name: "mine",
  defaults: { nodes: 2, maxElections: 1, restart: 1 },
  modules: [followerWrites],
};
const correct = defineRaft(variant);

test("a follower catches up after a restart has lost its queued entry", { tags: "costly" }, async () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const file = scratch.write(
    "mine.ts",
    `import { defineRaft } from "dscheck/specs/raft/define.ts";
    import { followerWrites } from "dscheck/specs/raft/modules/follower-writes.ts";
    const defaults = { nodes: 2, maxElections: 1, restart: 1, catchUp: true };
    export default defineRaft({ name: "mine", defaults, modules: [followerWrites] });`,
  );
  expect(await checked(file, { properties: ["FollowerCatchesUp"] })).toMatchObject({ exitCode: 0 });
});

test("a restart loses an entry that a follower has acknowledged before its write", () => {
  const hasty = defineRaft<FollowerWrites>({
    ...variant,
    change: { rules: () => ({ mayAcknowledge: () => true }) },
  });
  expect(firstFailure(hasty, {})).toBe("AcknowledgedIsDurable");
  expect(firstFailure(hasty, {}, ["CommittedOnMajority"])).toBe("CommittedOnMajority");
  expect(firstFailure(hasty, { restart: 0 }, ["CommittedOnMajority"])).toBeNull();
});

test.each<Values>([
  { pipelining: true, entriesMax: 2, requests: 2 },
  { leaderWrites: true, writeError: 1, restart: 0, powerLoss: 1 },
  { snapshots: true, compaction: true, requests: 2 },
])("every property holds with %j", (values) => {
  expect(firstFailure(correct, values)).toBeNull();
});

test("the reductions leave the same logs, queues, commit indexes and leaders", () => {
  const reached = (unreduced: string): string[] =>
    reachableTexts<ServerRecord>(correct, { unreduced }, (me) =>
      [me.role === "leader", me.log.map(termOf).join(), me.commitIndex, me.get("queued", 0)].join(" "),
    );
  expect(reached("nothing")).toEqual(reached("all"));
});

/** Raft's modules: every pair of them holds, and no reduction that a module keeps hides what its servers can reach. */
// Resumes at any test.
import { describe, expect, test } from "vitest";
import { defineRaft } from "../../specs/raft/define.ts";
import { followerWrites } from "../../specs/raft/modules/follower-writes.ts";
import { SWITCHES } from "../../specs/raft/modules/index.ts";
import { REDUCTIONS } from "../../specs/raft/reductions.ts";
import { type ServerRecord, termOf } from "../../specs/raft/server.ts";
import raftModules from "../../specs/raft-modules.ts";
import { STOP } from "../../src/engine/stop.ts";
import { explore, memoryFor } from "../support/engine.ts";
import { lossesOf, trialOf } from "../support/raft-variants/losses.ts";
import { reachableTexts } from "../support/reachable.ts";
import { firstFailure } from "./comparison.ts";

const modules = Object.keys(SWITCHES);
const pairs = modules.flatMap((one, at) => modules.slice(at + 1).map((other) => [one, other] as const));

const SIZES = [
  { nodes: 2, maxElections: 2, restart: 1 },
  { nodes: 3, maxElections: 1, restart: 0 },
];

describe.each(SIZES)("pairs with $nodes servers", (bounds) => {
  test.each(pairs)("%s and %s hold together", (one, other) => {
    const model = raftModules.instantiate(raftModules.resolve({ ...bounds, [one]: true, [other]: true }));
    const { violations, stop } = explore(model, { audit: true }, memoryFor(model, 2 ** 31));
    expect(violations.map(({ property }) => property ?? "deadlock")).toEqual([]);
    expect(stop).toBe(STOP.none);
  });
});

test.each(modules)("%s holds with background writes on followers", (module) => {
  const spec = defineRaft({ name: "background", modules: [followerWrites] });
  expect(firstFailure(spec, { ...SIZES[0], [module]: true })).toBeNull();
});

// Only a third server can lag behind a commit, and be sent a snapshot.
test.each([...modules.map((module) => [module, SIZES[0]] as const), ["snapshots", SIZES[1]] as const])(
  "reductions with %s leave the same logs, commit indexes and leaders: %j",
  (module, bounds) => {
    const reached = (unreduced: string): string[] =>
      reachableTexts<ServerRecord>(
        raftModules,
        { ...bounds, [module]: true, unreduced },
        ({ role, currentTerm, log, commitIndex }) =>
          `${role === "leader" ? currentTerm : "-"} [${log.map(termOf).join()}] ${commitIndex}`,
      );
    const reduced = reached("nothing");
    for (const reduction of REDUCTIONS.filter((name) => name !== "steps"))
      expect.soft(reached(reduction), reduction).toEqual(reduced);
    // A leader that commits in a step of its own may put it off, so commit indexes can lag behind those of the reduced model.
    const withoutCommits = (texts: readonly string[]) =>
      new Set(texts.map((text) => text.replace(/\] \d+/g, "]")));
    const stepwise = reached("steps");
    expect(stepwise).toEqual(expect.arrayContaining(reduced));
    expect(withoutCommits(stepwise)).toEqual(withoutCommits(reduced));
  },
);

test.each(modules)("with %s and any number of restarts, the reductions together lose nothing", (module) => {
  const values = { nodes: 2, restart: "any", [module]: true };
  expect(lossesOf(trialOf(raftModules, { ...values, lemmas: false }))).toEqual([]);
});

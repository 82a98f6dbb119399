/** What specs/raft.ts leaves out or merges, held against runs with all of it: the same servers are reachable together. */
import { isDeepStrictEqual } from "node:util";
import { describe, expect, test } from "vitest";
import raftStandard from "../../specs/classic/raft-standard.ts";
import manifest from "../../specs/manifest.ts";
import { REDUCTIONS } from "../../specs/raft/reductions.ts";
import { type ServerRecord, termOf } from "../../specs/raft/server.ts";
import raft from "../../specs/raft.ts";
import { reachableTexts } from "../support/reachable.ts";

/** Logs, commit indexes and leaders (with their terms) that servers have at the same time, whichever they are. */
const reachable = (parameters: Readonly<Record<string, number | boolean | string>>): string[] =>
  reachableTexts<ServerRecord>(
    raft,
    { nodes: 3, requests: 1, ...parameters },
    ({ log, commitIndex, role, currentTerm }) =>
      `${log.map(termOf).join()} ${commitIndex} ${role === "leader" ? currentTerm : "-"}`,
  );

const reduced = reachable({});

test.each(REDUCTIONS)("without the reduction of %s the same values are reachable", (unreduced) => {
  expect(reachable({ unreduced })).toEqual(reduced);
});

test.each(REDUCTIONS)("the manifest compares with and without the reduction of %s", (unreduced) => {
  const rows = manifest.filter(({ spec }) => spec === "raft.ts");
  const without = rows.find(({ parameters }) => parameters?.unreduced === unreduced)!;
  const { unreduced: _, ...others } = without.parameters!;
  const row = rows.find(
    ({ parameters, symmetry }) =>
      isDeepStrictEqual(parameters ?? {}, others) && symmetry === without.symmetry,
  );
  expect(row?.expect).toBe(without.expect);
});

test("without any reduction the same values are reachable", () => {
  expect(reachable({ nodes: 2, unreduced: "all" })).toEqual(reachable({ nodes: 2 }));
});

describe("the port of Vanlightly's Raft.tla reaches the same logs, commit indexes and leaders", () => {
  function compare({ nodes = 2, maxElections = 1, requests = 1, restart = 0, unreduced = "nothing" }): void {
    const published = reachableTexts<ServerRecord>(
      raftStandard,
      { nodes, maxElections, values: requests, maxRestarts: restart },
      // Its terms start at 1, and ours at 0.
      ({ log, commitIndex, role, currentTerm }) =>
        `${log.map((entry) => termOf(entry) - 1).join()} ${commitIndex} ${role === "leader" ? currentTerm - 1 : "-"}`,
    );
    expect(reachable({ nodes, maxElections, requests, restart, unreduced })).toEqual(published);
  }

  test("with two elections", () => compare({ maxElections: 2 }));
  // There a leader may send the second entry before it commits the first. The reduction `steps` commits at once.
  test("with two entries", () => compare({ requests: 2, unreduced: "steps" }));
  test("with a restart", () => compare({ restart: 1 }));
  test("with three servers", { tags: "costly" }, () => compare({ nodes: 3 }));
});

/** What specs/raft.ts leaves out or merges, held against runs with all of it: the same servers are reachable together. */
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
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

test.each(REDUCTIONS)("without the reduction of %s the same is reachable", (unreduced) => {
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

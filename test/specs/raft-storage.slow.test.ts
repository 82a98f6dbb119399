/** Raft's switches for snapshots and disks: compaction, chunks, torn writes and catching up. */
import { is } from "immutable";
import { describe, expect, test } from "vitest";
import { defineRaft, type Variant } from "../../specs/raft/define.ts";
import { allReductions } from "../../specs/raft/feature.ts";
import type { Chunks } from "../../specs/raft/modules/chunks.ts";
import type { Compaction } from "../../specs/raft/modules/compaction.ts";
import { SWITCHES } from "../../specs/raft/modules/index.ts";
import type { TornWrites } from "../../specs/raft/modules/torn-writes.ts";
import { type Log, lastTerm, type ServerRecord, termAt, termOf } from "../../specs/raft/server.ts";
import raftModules from "../../specs/raft-modules.ts";
import { firstFailure, type Values } from "../nightly/comparison.ts";
import { explore } from "../support/engine.ts";
import { reachableTexts } from "../support/reachable.ts";

type All = Compaction & Chunks & TornWrites;
type Change = NonNullable<Variant<All>["change"]>;

const COMPACTING = { snapshots: true, compaction: true, maxElections: 1 };

/** Returns the violations of a variant as text. */
function violationsOf(change: Change, values: Values): string {
  const spec = defineRaft<All>({ name: "mine", change: { ...change, keeps: allReductions() } });
  return JSON.stringify(explore(spec.instantiate(spec.resolve(values)), { audit: false }).violations);
}

describe("a compacted entry", () => {
  const READ = "a rule reads log entry 1, which its server has compacted";
  const reading = (read: (log: Log) => unknown): string =>
    violationsOf(
      { rules: () => ({ mayAppend: ({ log }) => log.isEmpty() || read(log) !== "never" }) },
      { ...COMPACTING, nodes: 1, requests: 3 },
    );

  test.each<[string, (log: Log) => unknown]>([
    ["termOf", (log) => termOf(log.first()!)],
    ["termAt", (log) => termAt(log, 1)],
    ["a member that it lacks", (log) => Object(log.first()).command],
    ["in", (log) => "command" in Object(log.first())],
    ["a copy", (log) => ({ ...Object(log.first()) })],
    ["a comparison", (log) => is(log.first(), 1)],
  ])("cannot be read by %s", (_, read) => {
    expect(reading(read)).toContain(READ);
  });

  test("leaves the snapshot's last index and term known", () => {
    expect(reading((log) => log.size + lastTerm(log))).toBe("[]");
  });

  const scans = (log: Log): boolean => log.every((entry) => termOf(entry) > 0);
  test.each<[string, Change]>([
    [
      "hasPrevious",
      { rules: (old) => ({ hasPrevious: (log, ...rest) => scans(log) && old.hasPrevious(log, ...rest) }) },
    ],
    ["settles", { settles: (me, { before }) => (scans(before.log) ? me : before) }],
  ])("cannot be read in %s", (_, change) => {
    expect(violationsOf(change, { ...COMPACTING, nodes: 2, requests: 2 })).toContain(READ);
  });

  test("cannot be restored", () => {
    const change: Change = { rules: () => ({ recovered: (me) => me.set("discarded", 0) }) };
    expect(violationsOf(change, { ...COMPACTING, nodes: 1, restart: 1 })).toContain("moves or restores");
  });
});

test("a follower must not accept the last chunk after a restart has lost the first", {
  tags: "costly",
}, () => {
  const change: Change = { rules: () => ({ acceptsChunk: () => true }) };
  expect(violationsOf(change, { ...COMPACTING, chunks: 2, restart: 1 })).toContain("mixed chunks");
});

test("a server must not store a vote before its term", () => {
  const change: Change = {
    rules: () => ({ tornVote: (before, { votedFor }) => [before.merge({ votedFor })] }),
  };
  expect(violationsOf(change, { tornWrites: true, nodes: 2, requests: 0 })).toContain("VotePersistence");
});

test("a server must repair its log after a torn installation", () => {
  const change: Change = { rules: () => ({ recovered: (me) => me, tornVote: () => [] }) };
  const spec = defineRaft<All>({ name: "mine", change: { ...change, keeps: allReductions() } });
  expect(firstFailure(spec, { ...COMPACTING, tornWrites: true }, ["LogMatchesSnapshot"])).toBe(
    "LogMatchesSnapshot",
  );
});

test.each([{ compaction: true }, { chunks: 2 }, { tears: 2 }, { snapshots: true, tornWrites: true }])(
  "%j is refused without the switch that it needs",
  (values) => {
    expect(() => raftModules.instantiate(raftModules.resolve(values as Values))).toThrow(/; set \w+=true/);
  },
);

test.each(Object.keys(SWITCHES))("%s holds with all storage switches", { tags: "costly" }, (module) => {
  const values = { ...COMPACTING, chunks: 2, tornWrites: true, catchUp: true, nodes: 2, [module]: true };
  expect(firstFailure(raftModules, values)).toBeNull();
});

test.each<Values>([
  { ...COMPACTING, chunks: 2 },
  { ...COMPACTING, tornWrites: true, nodes: 2 },
  { tornWrites: true, nodes: 2 },
  { preVote: true, nodes: 2 },
])(
  "the reductions leave the same logs, snapshots, commit indexes and leaders: %j",
  { tags: "costly" },
  (values) => {
    const reached = (unreduced: string): string[] =>
      reachableTexts<ServerRecord>(raftModules, { ...values, unreduced }, (me) =>
        [
          me.role === "leader" && me.currentTerm,
          me.log.map(termOf).join(),
          me.commitIndex,
          me.get("snapshotIndex", 0),
        ].join(" "),
      );
    expect(reached("nothing")).toEqual(reached("all"));
  },
);

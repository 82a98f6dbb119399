/**
 * zookeeper.ts against ZooKeeper's source. ZooKeeper 3.9.6 took the steps of each story below under a driver, and
 * showed the same failure.
 */

import { List } from "immutable";
import { describe, expect, test } from "vitest";
import { replay } from "../../dist/index.js";
import { loaded, Storage, syncModeOf, truncated } from "../../specs/zookeeper/storage.ts";
import zookeeper from "../../specs/zookeeper.ts";
import { explore } from "../support/engine.ts";

const SPEC = new URL("../../specs/zookeeper.ts", import.meta.url);

/** The follower handles NEWLEADER in four steps, and the leader receives its ACK. */
const synced = (leader: string, follower: string): string[] => [
  ...Array.from({ length: 4 }, () => `NEWLEADER(${leader}->${follower})`),
  `ACK(${follower}->${leader})`,
];
const serving = (leader: string, follower: string): string[] => [
  ...synced(leader, follower),
  `UPTODATE(${leader}->${follower})`,
];
const ELECTED = ["Elect(n1, n2)", ...synced("n1", "n2")];
const ONLY_LEADER_LOGS = [...ELECTED, "Request(n1)", "Disconnect(n2)"];
const OLD_LEADER_JOINS = ["Elect(n2, n3)", "Join(n2, n1)", "TRUNC(n2->n1)", ...serving("n2", "n1")];
const COMMIT = ["Request(n1)", "PROPOSAL(n1->n2)", "Log(n2)", "ACK(n2->n1)"];
const COMMIT_TRUNCATED = [
  ...[...ELECTED, "UPTODATE(n1->n2)", "Join(n1, n3)", ...COMMIT],
  ...["Disconnect(n2)", "Join(n1, n2)", "TRUNC(n1->n2)", "LeaderApply(n1)"],
];
const REJOIN = ["Join(n1, n2)", ...serving("n1", "n2")];

const RELEASE = {
  files: true,
  truncKeepsFirst: true,
  truncKeepsSnapshot: true,
  truncKeepsMemory: true,
  leaderAppliesLate: true,
  restartCanFail: true,
};

interface Story {
  readonly name: string;
  readonly commonHistory: boolean;
  readonly steps: readonly string[];
  readonly property: string;
}

const STORIES: readonly Story[] = [
  {
    name: "TRUNC keeps the first entry of a log",
    commonHistory: false,
    steps: [...ONLY_LEADER_LOGS, ...OLD_LEADER_JOINS],
    property: "CommittedStable",
  },
  {
    name: "the snapshot of an election's winner keeps a truncated transaction",
    commonHistory: true,
    steps: [...ONLY_LEADER_LOGS, "Elect(n1, n2)", "Disconnect(n2)", ...OLD_LEADER_JOINS],
    property: "CommittedStable",
  },
  {
    name: "a follower that crashes between its snapshot and its epoch refuses to start",
    commonHistory: false,
    steps: [...ELECTED, "Join(n1, n3)", "SNAP(n1->n3)", "NEWLEADER(n1->n3)", "Restart(n3)"],
    property: "Restarts",
  },
  {
    name: "after an interrupted TRUNC and a restart, a follower serves a history with a gap",
    commonHistory: true,
    steps: [
      ...[...COMMIT_TRUNCATED, "Disconnect(n2)", ...REJOIN],
      ...[...COMMIT, "LeaderApply(n1)", "Restart(n2)", ...REJOIN],
    ],
    property: "CommittedStable",
  },
  {
    name: "TRUNC removes a committed transaction, and the next leader lacks it",
    commonHistory: true,
    steps: [...COMMIT_TRUNCATED, "Restart(n2)", "Restart(n1)", "Elect(n2, n3)"],
    property: "LeaderCompleteness",
  },
];

test.each(STORIES)("with all switches on, $name", async ({ commonHistory, steps, property }) => {
  const set = { ...RELEASE, commonHistory, requests: 2, disconnect: 2, restart: 2 };
  const { failed } = await replay(SPEC, { set, steps: [...steps] });
  expect(failed).toContain(property);
});

test("an early ACK is an error only for a leader that waits for its quorum", () => {
  const violationsWith = (disconnect: number) => {
    const model = zookeeper.instantiate(
      zookeeper.resolve({ version: "logged-by-thread", restart: 0, disconnect }),
    );
    const { violations } = explore(model, { audit: false, deadlock: false, properties: ["ExpectedAcks"] });
    return violations.map(({ trace }) => trace.length - 1);
  };
  // Without a fault, only a leader that has its quorum has a transaction to send.
  expect(violationsWith(0)).toEqual([]);
  expect(violationsWith(1)).toEqual([12]);
});

test.each([
  ["has the leader's last zxid", 102, 102, [101, 102], "DIFF", 102],
  ["is in the in-memory log", 101, 102, [101, 102], "DIFF", 101],
  ["once led an epoch without a transaction", 200, 301, [101, 301], "DIFF", 200],
  ["is ahead of the in-memory log", 102, 200, [101], "TRUNC", 101],
  ["is ahead of an empty leader", 101, 0, [], "TRUNC", 0],
  ["has an extra transaction of an epoch before the leader's last commit", 102, 201, [101, 201], "SNAP", 201],
  ["is empty", 0, 101, [101], "SNAP", 101],
  ["is behind a new epoch whose leader has no in-memory log", 101, 200, [], "SNAP", 200],
])("the leader's choice for a follower that %s", (_, peer, last, committedLog, type, zxid) => {
  expect(syncModeOf(peer, last, List(committedLog))).toEqual({ type, zxid });
});

describe("TRUNC", () => {
  const IDEAL = { truncKeepsFirst: false, truncKeepsSnapshot: false };
  const logFile = List([101, 201, 202]);

  test.each([
    [0, [], [101]],
    [101, [101], [101]],
    [102, [101], [101, 201]],
  ])("to %d leaves %j, and %j with truncKeepsFirst", (zxid, ideal, real) => {
    const remaining = (truncKeepsFirst: boolean) =>
      truncated(Storage({ logFile }), zxid, { ...IDEAL, truncKeepsFirst }).logFile.toArray();
    expect([remaining(false), remaining(true)]).toEqual([ideal, real]);
  });

  test("leaves a snapshot's later transactions only with truncKeepsSnapshot", () => {
    const storage = Storage({ logFile, snapshot: logFile.take(2), snapshotZxid: 201 });
    const remaining = (truncKeepsSnapshot: boolean) =>
      loaded(truncated(storage, 101, { ...IDEAL, truncKeepsSnapshot })).log.toArray();
    expect([remaining(false), remaining(true)]).toEqual([[101], [101, 201]]);
  });
});

test.each([
  [{ truncKeepsFirst: true }, "set files=true"],
  [{ files: true, version: "pr-2111" }, "files=true models only the code of version=repaired"],
  [{ files: true, snapshots: true }, "set snapshots=false"],
])("%j is refused", (parameters, message) => {
  expect(() => zookeeper.resolve(parameters)).toThrow(message);
});

/** Each seeded bug of zab.ts and zookeeper.ts breaks something in the circumstances in which it is offered. */
import { describe, expect, test } from "vitest";
import { BUG_NAMES } from "../../specs/zab/bugs.ts";
import zab from "../../specs/zab.ts";
import zookeeper from "../../specs/zookeeper.ts";
import { explore } from "../support/engine.ts";

type Parameters = Readonly<Record<string, number | boolean | string>>;

const REQUESTS: Parameters = { requests: 2, disconnect: 2 };
const RESTART: Parameters = { restart: 1, disconnect: 0 };

/** With the most recent server of a quorum as leader: the bounds that show a bug, and what fails first after how many steps. */
const ELECTED: Readonly<Record<string, readonly [Parameters, string, number]>> = {
  "history-by-zxid-alone": [REQUESTS, "PrimaryIntegrity", 21],
  "longest-history": [REQUESTS, "PrimaryIntegrity", 21],
  "proposals-to-synced": [{ requests: 2 }, "NoSurprise", 16],
  "commit-as-acknowledged": [{}, "NoSurprise", 15],
  "repetition-refused": [{ split: true }, "NoSurprise", 14],
  "answer-before-write": [RESTART, "CommittedOnQuorum", 13],
  "epoch-before-history": [RESTART, "ProcessConsistency", 18],
  "accepted-epoch-not-persisted": [RESTART, "EpochsMonotonic", 3],
  "current-epoch-not-persisted": [RESTART, "EpochsMonotonic", 5],
  "last-transaction-not-persisted": [RESTART, "CommittedOnQuorum", 11],
  "epoch-not-later": [{}, "LeadershipEver", 9],
  "promise-not-kept": [{}, "LeadershipEver", 9],
  "commit-without-quorum": [{}, "CommittedOnQuorum", 8],
  "commit-by-one-acknowledgement": [{}, "NothingStuck", 15],
};

const isOffered = (bug: string, election: string): boolean => {
  try {
    zab.resolve({ bug, election, split: true });
    return true;
  } catch {
    return false;
  }
};

describe("where a leader is elected for its history", () => {
  test("every seeded bug is in the table, or is not offered", () => {
    for (const election of ["coarse", "fast"])
      expect(BUG_NAMES.filter((bug) => bug !== "none" && isOffered(bug, election)).sort()).toEqual(
        Object.keys(ELECTED).sort(),
      );
  });

  test.each(Object.entries(ELECTED))("%s", { tags: "costly" }, (bug, [bounds, property, steps]) => {
    const model = zab.instantiate(zab.resolve({ election: "coarse", bug, ...bounds }));
    const [first] = explore(model, { audit: false }).violations;
    expect([first?.property, first?.trace.length]).toEqual([property, steps + 1]);
  });
});

test.each<[string, typeof zab | typeof zookeeper, Parameters, string]>([
  [
    "a leader's own history, where it was elected for that",
    zab,
    { bug: "own-history", election: "fast" },
    "zab: the selected bug has no effect with election=coarse or election=fast",
  ],
  [
    "repetitions, where there are none",
    zab,
    { bug: "repetition-refused" },
    "zab: bug=repetition-refused requires split=true",
  ],
  [
    "proposals that are not written, where a snapshot has all of them",
    zookeeper,
    { version: "unlogged-until-uptodate", snapshots: true },
    "zookeeper: the selected ZooKeeper version does not show its bug with snapshots",
  ],
  [
    "snapshots, where there are none",
    zookeeper,
    { version: "newleader-too-early" },
    "zookeeper: the selected ZooKeeper version shows its bug only with snapshots",
  ],
])("a mistake that changes nothing is refused: %s", (_, spec, parameters, message) => {
  expect(() => spec.resolve(parameters)).toThrow(message);
});

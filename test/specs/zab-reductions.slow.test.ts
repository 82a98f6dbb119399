/**
 * What specs/zab.ts leaves out or merges, held against runs with all of it, and against apache/zookeeper's specification of the
 * protocol: the same servers are reachable together.
 */
import type { List } from "immutable";
import { describe, expect, test } from "vitest";
import zabProtocol from "../../specs/classic/zab-protocol.ts";
import { BUG_NAMES, withBug } from "../../specs/zab/bugs.ts";
import { PAPER, type Rules } from "../../specs/zab/protocol.ts";
import { REDUCTIONS, reductionsFor } from "../../specs/zab/reductions.ts";
import { firstZxid, type ServerRecord, zxidOf } from "../../specs/zab/server.ts";
import zab from "../../specs/zab.ts";
import { explore } from "../support/engine.ts";
import { smallOrLarge } from "../support/full.ts";
import { reachableTexts } from "../support/reachable.ts";

interface PublishedServer {
  readonly acceptedEpoch: number;
  readonly currentEpoch: number;
  readonly lastCommitted: number;
  readonly history: List<{ readonly epoch: number; readonly counter: number }>;
}

type Parameters = Readonly<Record<string, number | boolean | string>>;

/** Epochs, histories and what is delivered that servers have at the same time, whichever they are. */
const reachable = (parameters: Parameters): string[] =>
  reachableTexts<ServerRecord>(
    zab,
    { nodes: 3, ...parameters },
    ({ acceptedEpoch, currentEpoch, history, delivered }) =>
      `${acceptedEpoch} ${currentEpoch} ${history.map(zxidOf).join()} ${delivered}`,
  );

const reduced = reachable({});

test.each([...REDUCTIONS.filter((name) => name !== "notifications"), "all"])(
  "without the reduction of %s the same values are reachable",
  { tags: "costly" },
  (unreduced) => {
    expect(reachable({ unreduced })).toEqual(reduced);
  },
);

test.each([{ disconnect: 1 }, { disconnect: 0, restart: 1 }, { disconnect: 0, restart: 2 }])(
  "with every notification of an election, the same values are reachable: %o",
  (faults) => {
    const election = { nodes: 2, election: "fast", ...faults };
    expect(reachable({ ...election, unreduced: "notifications" })).toEqual(reachable(election));
  },
);

describe("a shortcut is off if its argument does not apply", () => {
  const isQuorum = (count: number): boolean => count >= 2;
  const paper: Rules = { ...PAPER, isQuorum, mayCommit: isQuorum };
  const offWith = (rules: Rules, ghosts = true): string[] => {
    const left = reductionsFor(rules, paper, { unreduced: "nothing", ghosts });
    return REDUCTIONS.filter((name) => !left.has(name));
  };

  test("with a seeded bug that replaces a rule of its argument, and with no other", () => {
    const off = BUG_NAMES.map((bug) => [bug, offWith(withBug(paper, bug))] as const);
    expect(Object.fromEntries(off.filter(([, names]) => names.length > 0))).toEqual({
      "epoch-not-later": ["payload"],
      "promise-not-kept": ["payload"],
      "accepted-epoch-not-persisted": ["forgetting", "payload"],
      "current-epoch-not-persisted": ["forgetting", "payload"],
      "last-transaction-not-persisted": ["forgetting", "payload"],
    });
  });

  test("with a version of the protocol in which an epoch can have two leaders", () => {
    expect(offWith({ ...paper, equalEpoch: "counted" })).toEqual(["payload"]);
    expect(offWith({ ...paper, equalEpoch: "strict" })).toEqual([]);
  });

  test("with unreduced=all, which is refused where joining must stay on", () => {
    expect(reductionsFor(paper, paper, { unreduced: "all", ghosts: true }).size).toBe(0);
    expect(() => zab.resolve({ unreduced: "all", election: "fast" })).toThrow("need the shortcut joining");
  });

  test("without the histories by which its property is checked", () => {
    expect(offWith(paper, false)).toEqual(["payload"]);
  });

  test("so that a property also fails if it is selected alone", { tags: "costly" }, () => {
    const parameters = zab.resolve({ bug: "epoch-not-later", requests: 2 });
    const { violations } = explore(zab.instantiate(parameters), { properties: ["HistoryConsistency"] });
    expect(violations.map(({ property, trace }) => [property, trace.length - 1])).toEqual([
      ["HistoryConsistency", 17],
    ]);
  });
});

test("the fast and coarse elections reach the same values, and the oracle reaches them too", {
  tags: "costly",
}, () => {
  const requests = smallOrLarge(0, 1);
  const elected = reachable({ election: "coarse", requests });
  expect(reachable({ election: "fast", requests })).toEqual(elected);
  expect(reduced).toEqual(expect.arrayContaining(elected));
});

test("the version of apache/zookeeper's specification reaches the same values", () => {
  const requests = 1;
  const nodes = smallOrLarge(2, 3);
  const published = reachableTexts<PublishedServer>(
    zabProtocol,
    { nodes, maxTimeouts: 1, maxTransactions: requests, maxEpoch: 9 },
    ({ acceptedEpoch, currentEpoch, history, lastCommitted }) =>
      `${acceptedEpoch} ${currentEpoch} ${history.map(({ epoch, counter }) => firstZxid(epoch) + counter - 1).join()} ${lastCommitted}`,
  );
  expect(published).toEqual(reachable({ nodes, requests }));
});

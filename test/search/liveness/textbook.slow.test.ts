/**
 * Small systems whose temporal verdicts are known, from TLC or from what is published: each is decided alike with and
 * without symmetry and with any number of workers, and told by the same run.
 */
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { SearchResult } from "../../../src/search/result.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";
import { isTemporal } from "../../../src/spec/model/definitions.ts";
import type { ParameterValue } from "../../../src/spec/parameters.ts";
import { type BundledSpec, bundled, explore, modelOf } from "../../support/engine.ts";
import { smallOrLarge } from "../../support/full.ts";

interface Row {
  readonly name: string;
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  /** Distinct and generated states without symmetry, as TLC counts them; of other files the manifest has them. */
  readonly states?: readonly [number, number];
  /** By property, the steps of the loop that breaks it, or that it holds. */
  readonly expected: Readonly<Record<string, number | "holds">>;
}

const ROWS: { readonly [file: string]: readonly Row[] } = {
  "test/fixtures/textbook.ts": [
    {
      name: "a lock that is free again and again: weak fairness is not enough",
      states: [20, 49],
      expected: { Served: 3 },
    },
    {
      name: "the same with strong fairness",
      parameters: { strong: true },
      states: [20, 49],
      expected: { Served: "holds" },
    },
    {
      name: "a token that is passed to anybody may forget one",
      parameters: { system: "token" },
      states: [3, 9],
      expected: { Held: 2 },
    },
    {
      name: "the same with strong fairness",
      parameters: { system: "token", strong: true },
      states: [3, 9],
      expected: { Held: "holds" },
    },
    {
      name: "between two it goes to and fro",
      parameters: { system: "token", processes: 2 },
      states: [2, 4],
      expected: { Held: "holds" },
    },
    {
      name: "what is sent comes to everybody, whatever it is",
      parameters: { system: "broadcast", processes: 2 },
      states: [9, 11],
      expected: { Delivered: "holds" },
    },
  ],
  "specs/etcd-pre-vote.ts": [
    {
      name: "pre-votes of an earlier term are ignored",
      parameters: { answers: "own-term", refuses: false },
      expected: { LeaderElected: 5 },
    },
    { name: "they are answered", expected: { LeaderElected: "holds" } },
  ],
  "specs/etcd-check-quorum.ts": [
    {
      name: "a server with a later term is ignored, and ignores",
      parameters: { answers: false },
      expected: { TakesPart: 4 },
    },
    { name: "it tells its term", expected: { TakesPart: "holds" } },
  ],
  "specs/dqlite-demotion.ts": [
    {
      name: "heartbeats of a leader without a vote",
      parameters: { stepsDown: false },
      expected: { LeaderFound: 2 },
    },
    {
      name: "the same, late now and then",
      parameters: { stepsDown: false, slow: true },
      expected: { LeaderFound: "holds" },
    },
    { name: "it steps down", expected: { LeaderFound: "holds" } },
  ],
  "specs/raft-disruption.ts": [
    {
      name: "a server that comes and goes",
      parameters: { preVote: false },
      expected: { Committed: 4 },
    },
    {
      name: "the same, and now and then it stays",
      parameters: { preVote: false, steady: true },
      expected: { Committed: "holds" },
    },
    { name: "with pre-vote", expected: { Committed: "holds" } },
  ],
  "specs/classic/ewd840.ts": [
    { name: "a token finds the end", expected: { EndIsDetected: "holds" } },
    {
      name: "there may be no end, although everybody is passive again and again",
      parameters: { restless: true },
      expected: { EndIsDetected: "holds", AlwaysDetected: 9 },
    },
  ],
  "specs/classic/alternating-bit.ts": [
    { name: "what is sent arrives", expected: { SentIsReceived: "holds" } },
  ],
  "specs/classic/raft-mongo.ts": [
    {
      name: "who has all entries learns no more commit points",
      parameters: { maxTerm: 1, maxLog: 2, fair: true },
      expected: { CommitPointPropagates: 0 },
    },
    {
      name: "who believes heartbeats does",
      parameters: { maxTerm: 1, maxLog: 2, learning: "heartbeat", fair: true },
      expected: { CommitPointPropagates: "holds" },
    },
  ],
};

/** What is found of the temporal properties alone. */
function found({ properties, violations }: SearchResult) {
  const loops = new Map(
    violations.map(({ property, trace, ending }) => [property, trace.length - 1 - ending!.loopTo]),
  );
  return {
    decided: Object.fromEntries(
      properties
        .filter(({ kind }) => isTemporal(kind))
        .map(({ name, verdict }) => [name, verdict === "violated" ? loops.get(name) : verdict]),
    ),
    violations,
  };
}

describe.each(Object.entries(ROWS))("%s", { tags: "costly" }, (file, rows) => {
  const path = fileURLToPath(new URL(`../../../${file}`, import.meta.url));
  let bundle: BundledSpec;
  let spec: Spec;
  beforeAll(async () => {
    bundle = await bundled(path);
    ({ default: spec } = (await import(/* @vite-ignore */ path)) as { default: Spec });
  });
  afterAll(() => bundle.dispose());

  test.each(rows.map((row) => [row.name, row] as const))(
    "%s",
    async (_, { parameters = {}, states, expected }) => {
      const options = { properties: Object.keys(expected), deadlock: false, keepGoing: true };
      const resolved = spec.resolve(parameters);
      const search = (symmetry: boolean, workers: number) =>
        bundle.search({ ...options, symmetry, workers }, resolved);
      const first = await search(false, 1);
      expect(found(first).decided).toEqual(expected);
      if (states !== undefined) expect([first.states.distinct, first.states.generated]).toEqual(states);
      const isSymmetric = spec.instantiate(resolved).idSets.some(({ ordered }) => !ordered);
      for (const symmetry of isSymmetric ? [false, true] : [false])
        for (const workers of symmetry ? smallOrLarge([1, 4], [2, 1, 4]) : smallOrLarge([2], [2, 4]))
          expect(found(await search(symmetry, workers)), `symmetry ${symmetry}, ${workers} workers`).toEqual(
            found(first),
          );
    },
    120_000,
  );
});

test("a loop is fair even if it has too many fair instances to find their best order", {
  tags: "costly",
}, () => {
  const model = modelOf((m) => {
    const switches = m.orderedIds("switch", 12);
    const isOn = m.perNode("isOn", switches, false);
    m.action("Flip", { i: switches }, (s, { i }) => s.set(isOn, i, !s.get(isOn, i)));
    m.fair("strong", "Flip");
    m.infinitelyOften("AllOn", (s) => switches.every((i) => s.get(isOn, i)));
  });
  const [violation] = explore(model, { deadlock: false }).violations;
  // Each is flipped twice.
  expect(violation!.trace.length - 1 - violation!.ending!.loopTo).toBe(24);
});

test("a fault need not happen, also if a budget allows none", () => {
  const model = modelOf((m) => {
    const isOn = m.cell("isOn", false);
    const faults = m.budget("faults", 0);
    m.action("TurnOn", (s) => s.set(isOn, true).spend(faults).asFault());
    m.fair("weak", "TurnOn");
    m.eventually("On", (s) => s.get(isOn));
  });
  expect(explore(model, { deadlock: false }).violations.map(({ property }) => property)).toEqual(["On"]);
});

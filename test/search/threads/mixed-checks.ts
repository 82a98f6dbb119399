/** Small checks of all kinds, whose reports must not depend on the checks before them. */
import { join } from "node:path";
import { expect } from "vitest";
import manifest from "../../../specs/manifest.ts";
import { optionsOf } from "../../../src/changes/gate/recorded-check.ts";
import { Random } from "../../../src/walks/random.ts";
import type { Scratch } from "../../cli/binary.ts";
import { writtenSpec } from "../../support/written/written-spec.ts";
import { filesOf, MODELS } from "../../tla/models.ts";
import { RUNS } from "../../tla/runs.ts";
import { type Call, type Called, inOneProcess } from "./in-one-process.ts";

const MODES = [
  {},
  { continue: true },
  { simulate: true, seed: 1 },
  { reduce: true, only: "safety" },
  { symmetry: false },
];

function shuffled<Item>(items: readonly Item[], seed: number): Item[] {
  const random = new Random(seed, 0);
  const ranked = items.map((item) => ({ item, rank: random.fraction() }));
  return ranked.sort((a, b) => a.rank - b.rank).map(({ item }) => item);
}

/** Returns up to `count` checks each of packaged specs, random specs and TLA+ specs. */
export function mixedChecks(scratch: Scratch, count: number, seed: number): Call[] {
  const small = manifest.filter(({ counts }) => (counts?.distinct ?? Number.POSITIVE_INFINITY) < 3000);
  const packaged = shuffled(
    small.filter((row) => row.small !== false),
    seed,
  )
    .slice(0, count)
    .map((row): Call => [`specs/${row.spec}`, optionsOf(row)]);
  const random = Array.from({ length: count }, (_, at): Call => {
    const file = scratch.write(`written-${at}.ts`, writtenSpec(seed + at));
    return [file, { maxStates: 500, ...MODES[at % MODES.length] }];
  });
  const timeless = Object.values({ ...MODELS, ...RUNS }).filter(
    ({ text }) => !/duration|JavaTime/.test(text),
  );
  const tla = shuffled(timeless, seed)
    .slice(0, count)
    .map((one, at): Call => {
      for (const [name, text] of Object.entries(filesOf(one))) scratch.write(`tla-${at}/${name}`, text);
      return [join(scratch.directory, `tla-${at}/M.tla`), { maxStates: 5000 }];
    });
  return [...packaged, ...random, ...tla];
}

export function reportsAlone(calls: readonly Call[]): Map<Call, unknown> {
  return new Map(calls.map((call) => [call, inOneProcess([call])[0].report]));
}

/** Makes all calls in one process, in a random order, and compares their reports. */
export function compareInOneProcess(alone: Map<Call, unknown>, seed: number, variables: object): Called[] {
  const calls = shuffled([...alone.keys()], seed);
  const called = inOneProcess(calls, variables);
  for (const [at, call] of calls.entries())
    expect.soft(called[at].report, `seed ${seed}: ${JSON.stringify(call)}`).toEqual(alone.get(call));
  return called;
}

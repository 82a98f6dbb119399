/** Compares the search with inferred rounds with the ordinary search. */
import { expect } from "vitest";
import { STOP } from "../../../../src/engine/stop.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import { ordinary, tracedIn } from "../../agreement.ts";
import { chooser, type Watch } from "../../combinations/watch.ts";
import { findingsOf } from "../../findings.ts";
import { type Reduced, type ReducedOptions, reduced } from "../../reduced.ts";
import { protocol } from "./random-protocol.ts";

const STATES_MAX = 60_000;

/** With more memory, each trace spends its time on clearing caches. */
const MEMORY_BYTES = 2 ** 27;

/** Infers the rounds at once, however small the model is. */
export function inferring(model: Model, options: ReducedOptions = {}): Reduced | string {
  return reduced(model, {
    first: { method: "rounds", infersRounds: "now" },
    memoryBytesMax: MEMORY_BYTES,
    audit: false,
    ...options,
  });
}

/** Counts only the results of the search with inferred rounds, and not those of a search that has replaced it. */
interface Tally {
  passes: number;
  traces: number;
  readonly others: string[];
}

function collecting(combinations: Set<string>): Watch {
  return (property, text) => combinations.add(`${property} ${text}`).size > 0;
}

function compare(seed: number, tally: Tally): void {
  const search = (watch: Watch, purpose: string): Reduced | null => {
    const found = inferring(protocol(seed, watch), { audit: seed % 5 === 0 });
    if (typeof found !== "string" && found.relaxed !== undefined) return found;
    tally.others.push(`seed ${seed}, ${purpose}: ${typeof found === "string" ? found : found.roundsOff}`);
    return null;
  };
  const [reachable, seen] = [new Set<string>(), new Set<string>()];
  const expected = ordinary(protocol(seed, collecting(reachable)), { statesMax: STATES_MAX });
  if (expected.stop === STOP.states) return void tally.others.push(`seed ${seed} is too large`);
  const found = search(collecting(seen), "pass");
  if (found === null) return;
  const real = [...reachable];
  expect(findingsOf(found), `seed ${seed}`).toEqual(findingsOf(expected));
  expect(
    real.filter((one) => !seen.has(one)),
    `missed by seed ${seed}`,
  ).toEqual([]);
  tally.passes++;

  const invented = [...seen].filter((one) => !reachable.has(one)).slice(0, 1);
  for (const forbidden of [real.at(-1)!, real[chooser(seed)("forbidden", real.length)], ...invented]) {
    const isReal = reachable.has(forbidden);
    const failed = search(
      (property, text) => `${property} ${text}` !== forbidden,
      isReal ? "violation" : "false alarm",
    );
    if (failed === null) continue;
    expect(tracedIn(failed), `seed ${seed} without ${forbidden}`).toEqual(
      isReal ? forbidden.split(" ", 1) : [],
    );
    tally.traces += failed.violations.length;
  }
}

/** Also expects that the inferred rounds have given most results. Returns the counts and the other cases as a text. */
export function expectInferredAgreement(seeds: readonly number[]): string {
  const tally: Tally = { passes: 0, traces: 0, others: [] };
  for (const seed of seeds) compare(seed, tally);
  const text = [
    `${seeds.length} protocols, ${tally.passes} passes, ${tally.traces} traces`,
    ...tally.others,
  ].join("\n");
  expect(tally.passes, text).toBeGreaterThan(0.6 * seeds.length);
  expect(tally.traces, text).toBeGreaterThan(1.8 * tally.passes);
  return text;
}

/** What a search must find in a written spec: what the oracles find, however it is made. */
import { expect } from "vitest";
import { offForTemporal } from "../../../src/engine/ignore/ignore-off.ts";
import type { TraceStep, Violation } from "../../../src/engine/step/trace.ts";
import { STOP } from "../../../src/engine/stop.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { SpecError } from "../../../src/spec/errors.ts";
import { isTemporal } from "../../../src/spec/model/definitions.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { IgnoreOff } from "../../../src/spec/state/ignoring.ts";
import { expectOutcomes, expectTraces } from "../agreement.ts";
import { bundledText, type Explored, explore } from "../engine.ts";
import { FairOracle } from "../fair-oracle.ts";
import { oracleOf } from "../oracle.ts";
import { lasting, onDisk, resumed, resumedOnDisk } from "../resumption.ts";
import { modelOfText } from "./load.ts";
import { withAndWithoutLearning } from "./written-spec.ts";

/** States that the oracles look at; of a larger state space the first levels are compared. */
const STATES_MAX = 300;

export interface Compared {
  /** How deep all searches of the spec look; null to the end. */
  readonly depthMax: number | null;
  readonly verdicts: readonly string[];
  /** Where the searches without temporal properties kept ignored messages. */
  readonly ignoreOff: readonly IgnoreOff[];
}

/** Returns null if the spec is refused. */
export function unlessRefused<Result>(comparison: () => Result): Result | null {
  try {
    return comparison();
  } catch (error) {
    if (error instanceof SpecError) return null;
    throw error;
  }
}

const verdictsOf = ({ properties }: Explored): Record<string, string> =>
  Object.fromEntries(properties.map(({ name, verdict }) => [name, verdict]));

/** Temporal properties, which are decided on all states at once. */
function compareTemporal(model: Model): readonly string[] {
  const properties = model.properties.filter(({ kind }) => isTemporal(kind));
  if (properties.length === 0) return [];
  const oracle = new FairOracle(model, STATES_MAX);
  const expected = Object.fromEntries(properties.map((one) => [one.name, oracle.verdictOf(one)]));
  // Together with all others.
  const options = { keepGoing: true, deadlock: false, audit: false };
  const [reduced, full] = [true, false].map((symmetry) => explore(model, { ...options, symmetry }));
  expect(verdictsOf(reduced!)).toMatchObject(expected);
  expect(verdictsOf(full!)).toMatchObject(expected);
  expect(reduced!.violations).toEqual(full!.violations);
  return Object.values(expected);
}

/** Compares all but temporal properties. If a search switches `m.ignore` off, the oracle is built again for the larger model. */
function compareSafety(model: Model): Omit<Compared, "ignoreOff"> {
  const { oracle, depthMax } = oracleOf(model, STATES_MAX);
  const reducedCount = model.ignores.length;
  const properties = oracle.properties.map(({ name }) => name);
  const verdicts: string[] = [];
  for (const [symmetry, keepGoing] of [
    [true, true],
    [false, true],
    [true, false],
  ] as const) {
    const options = { symmetry, keepGoing, depthMax, deadlock: symmetry !== keepGoing };
    const found = explore(model, { ...options, properties, audit: !keepGoing });
    if (model.ignores.length < reducedCount) return compareSafety(model);
    expectOutcomes(found, oracle.expected(options));
    expectTraces(found.violations, oracle);
    verdicts.push(...Object.values(verdictsOf(found)));
  }
  return { depthMax, verdicts };
}

/** Throws an assertion error where a search finds something else, and the search's own where it refuses the spec. */
export function compare(text: string): Compared {
  const model = modelOfText(text);
  const safety = compareSafety(model);
  const ignoreOff = [...model.ignoreOff];
  // The oracle of temporal properties always has all messages.
  const wanted = offForTemporal(model, null);
  const { depthMax } = wanted.length === 0 ? safety : oracleOf(model.switchIgnoreOff(wanted), STATES_MAX);
  const temporal = depthMax === null ? compareTemporal(model) : [];
  return { depthMax, verdicts: [...safety.verdicts, ...temporal], ignoreOff };
}

/** The most states of a search that keeps all messages, for `compareLearned`. */
const UNREDUCED_STATES_MAX = 3000;

/** Counts the steps that do more than deliver a message. */
function effectiveSteps({ trace }: Violation): number {
  const others = ({ state: { net: _, requests: __, ...rest } }: TraceStep): string => JSON.stringify(rest);
  const isIdle = (step: TraceStep, at: number): boolean =>
    step.received.length === 1 && step.sent.length === 0 && others(step) === others(trace[at]!);
  return trace.slice(1).filter((step, at) => !isIdle(step, at)).length;
}

/**
 * An `m.ignore` without a test changes no verdict, and adds to a shortest trace only deliveries that do nothing. Returns
 * the search with it, or null if the spec is too large or has no network that allows it.
 */
export function compareLearned(text: string, seed: number): Explored | null {
  const { learning, keeping } = withAndWithoutLearning(text, seed);
  if (learning === keeping) return null;
  const whole = modelOfText(keeping);
  const properties = whole.properties.filter(({ kind }) => !isTemporal(kind)).map(({ name }) => name);
  const options = { keepGoing: true, properties, audit: false };
  const expected = explore(whole, { ...options, statesMax: UNREDUCED_STATES_MAX, crossCheck: false });
  if (expected.stop !== STOP.none) return null;
  const found = explore(modelOfText(learning), { ...options, symmetry: seed % 5 !== 0 });
  expect(verdictsOf(found)).toEqual(verdictsOf(expected));
  const nameOf = ({ kind, property }: Violation): string => `${kind} ${property}`;
  expect(found.violations.map(nameOf).sort()).toEqual(expected.violations.map(nameOf).sort());
  for (const violation of found.violations) {
    const { trace } = expected.violations.find((one) => nameOf(one) === nameOf(violation))!;
    expect(effectiveSteps(violation)).toBeLessThan(trace.length);
    expect(violation.trace.length).toBeGreaterThanOrEqual(trace.length);
  }
  return found;
}

/** A search on disk, and one that another process goes on with at a level or within it, find what one in memory finds. */
export function compareResumed(text: string, depthMax: number | null, depth: number): void {
  const model = modelOfText(text);
  const options = { keepGoing: depth % 2 === 0, audit: false, crossCheck: false, depthMax };
  const whole = explore(model, options);
  const expected = lasting(whole);
  const half = 1 + (whole.distinct >> 1);
  const limit = { depthMax: Math.min(depth, depthMax ?? depth) };
  expect(lasting(resumed(model, options, limit))).toEqual(expected);
  expect(lasting(resumed(model, options, { statesMax: half }))).toEqual(expected);
  expect(lasting(onDisk(model, options, half))).toEqual(expected);
  expect(lasting(resumedOnDisk(model, options, half, limit))).toEqual(expected);
}

/** Any number of threads finds the same as one, and as a search in this thread. */
export async function compareThreads(text: string, depthMax: number | null): Promise<void> {
  const options = { keepGoing: true, deadlock: false, depthMax };
  const model = modelOfText(text);
  // `compare` audits only up to the first violation, so this search may be the first to find a false `m.ignore` test.
  const here = unlessRefused(() => explore(model, options));
  const same = ({ seconds: _, memory: __, workers: ___, ...rest }: SearchResult): unknown => rest;
  const spec = await bundledText(text);
  const search = (workers: number): Promise<SearchResult> => spec.search({ ...options, workers });
  try {
    const alone = await search(1);
    if (here === null) {
      // A check refuses the spec too, unless it finds a violation without `m.ignore`.
      if (alone.failure === null) expect(alone).toMatchObject({ verdict: "violated", ignoreOff: [{}] });
      else expect(["internal", "system"]).not.toContain(alone.failure.kind);
    } else {
      const { properties, levels, actions } = here;
      expect(alone.ignoreOff ?? []).toEqual(model.ignoreOff);
      expect(alone).toMatchObject({ failure: null, properties, levels, coverage: { actions } });
    }
    for (const workers of [2, 3]) expect(same(await search(workers))).toEqual(same(alone));
  } finally {
    spec.dispose();
  }
}

/**
 * Searches small models with one shortcut off at a time, for a result that contradicts a check. This is a test, not a
 * proof: a mistake may need a larger model, or two shortcuts off. With all shortcuts off, even three Raft servers have
 * millions of states. It runs in the thread that has loaded the spec.
 */
import { listed } from "../../report/layout.ts";
import {
  NEEDED_TO_START,
  type ShortcutTest,
  type UntestedShortcut,
} from "../../report/shortcuts/shortcuts.ts";
import type { ParameterValues } from "../../search/walks/round.ts";
import { canStart, type Variant, Variants } from "../../search/walks/variants.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { SpecError } from "../../spec/errors.ts";
import type { Model } from "../../spec/model/model.ts";
import { withShortcutsOff } from "../../spec/shortcuts/switch.ts";
import { firstByKey } from "../../util/maps.ts";
import { describeThrown, oneLine } from "../errors.ts";
import {
  type Claim,
  type Contradiction,
  type LimitedResult,
  searchLevels,
  searchSample,
} from "./limited-search.ts";
import { smallModels } from "./small-models.ts";

/**
 * A model is small if it has at most SMALL_STATES with its shortcuts. Its searches without one then get LEVELS_STATES.
 * Raft's default model has 3,449 states, and at most 48,858 without one shortcut. Larger models get fewer.
 */
const SMALL_STATES = 5000;
const LEVELS_STATES = 60_000;
const LEVELS_STATES_IF_LARGE = 15_000;

/** If the tests on the small models have fewer states in all, there is time to test the check's own model too. */
const CHEAP_STATES = 10_000;

export interface TestRequest {
  readonly parameters: ParameterValues;
  readonly claim: Claim;
  /** The distinct states of the check; null if it did not count all of them. */
  readonly states: number | null;
  readonly isAudited: boolean;
}

export interface Hidden extends Contradiction, Pick<ShortcutTest, "shortcut" | "parameters"> {}

export interface TestResult {
  readonly tests: ShortcutTest[];
  readonly untested: UntestedShortcut[];
  /** Sorted by steps, because the search at the user's size finds a shallow failure soonest. */
  readonly hidden: Hidden[];
}

export function testShortcuts(spec: Spec, request: TestRequest): TestResult {
  const { parameters, states } = request;
  const given = { parameters, model: spec.instantiate(parameters) };
  const names = namesToTest(given.model, request.isAudited);
  const variants = states !== null && states <= SMALL_STATES ? [given] : smallModels(spec, given);
  const results: TestResult[] = [];
  for (const variant of variants) {
    results.push(new ModelTest(spec, variant, request).run(names));
    if (results.at(-1)!.hidden.length > 0) return results.at(-1)!;
  }
  const open = variants.includes(given) ? [] : namesForFullSize(spec, given, names, results);
  if (open.length > 0) results.push(new ModelTest(spec, given, request).run(open));
  const tests = results.flatMap((result) => result.tests);
  const untested = results.flatMap((result, at) =>
    result.untested.filter(
      ({ shortcut }) => at === results.length - 1 || result.tests.some((test) => test.shortcut === shortcut),
    ),
  );
  return {
    tests,
    untested: firstByKey(untested, ({ shortcut }) => shortcut),
    hidden: results.at(-1)!.hidden,
  };
}

/** Returns the shortcuts for which the small models are too little evidence. */
function namesForFullSize(
  spec: Spec,
  given: Variant,
  names: readonly string[],
  results: readonly TestResult[],
): readonly string[] {
  const states = results.flatMap(({ tests }) => tests).reduce((sum, test) => sum + test.states, 0);
  // With three nodes, a fixed quorum of three hides many mistakes.
  if (states < CHEAP_STATES || new Variants(spec, given, null, { choice: "cluster" }).mayBreakQuorum())
    return names;
  // A smaller model may lack a shortcut, or fail in any case.
  return names.filter((name) => !results.at(-1)!.tests.some(({ shortcut }) => shortcut === name));
}

/** The audit of the check itself tests a shortcut that is an `m.ignore`, and it does so at the full size. */
function namesToTest({ reductionsOn, ignores }: Model, isAudited: boolean): string[] {
  const audited = isAudited ? ignores.map(({ options }) => options?.reduction) : [];
  return [...reductionsOn.keys()].filter((name) => !audited.includes(name));
}

/** The tests on one model. */
class ModelTest {
  readonly #spec: Spec;
  readonly #variant: Variant;
  readonly #claim: Claim;
  /** The parameters that differ from those of the check. */
  readonly #changes: ParameterValues;
  readonly #result: TestResult = { tests: [], untested: [], hidden: [] };
  #firstLevels: LimitedResult | undefined;
  #withShortcuts: LimitedResult | undefined;

  constructor(spec: Spec, variant: Variant, { claim, parameters, states }: TestRequest) {
    this.#spec = spec;
    this.#variant = variant;
    this.#claim = claim;
    const changes = Object.entries(variant.parameters).filter(([name, value]) => parameters[name] !== value);
    this.#changes = Object.fromEntries(changes);
    if (changes.length > 0 || states === null) return;
    // The check has searched this very model.
    this.#withShortcuts = { states, isComplete: true, contradiction: null, undecided: [] };
    this.#firstLevels = { ...this.#withShortcuts, isComplete: states <= SMALL_STATES };
  }

  run(names: readonly string[]): TestResult {
    for (const shortcut of names.filter((name) => this.#variant.model.reductionsOn.has(name))) {
      const because = this.#attempt(shortcut);
      if (because !== null) this.#result.untested.push({ shortcut, because });
    }
    return this.#result;
  }

  /** A correct spec may be unable to work without a shortcut, and may say so with any error. */
  #attempt(shortcut: string): string | null {
    try {
      return this.#test(shortcut);
    } catch (error) {
      const message = error instanceof SpecError ? error.message : describeThrown(error);
      return `without it, the spec has an error: ${oneLine(message)}`;
    }
  }

  /** Adds to the result. Returns why the test gave no answer, or null. */
  #test(shortcut: string): string | null {
    const parameters = withShortcutsOff(this.#variant.parameters, [shortcut]);
    if (!canStart({ parameters, model: this.#spec.instantiate(parameters) })) return NEEDED_TO_START;
    const { states, isComplete, lacksMemory, contradiction, undecided } = this.#search(parameters);
    const subject = { shortcut, parameters: this.#changes };
    if (contradiction !== null) {
      const anyway = this.#baseline().contradiction;
      if (anyway !== null) return `the test finds ${anyway.text} even with all shortcuts`;
      this.#result.hidden.push({ ...subject, ...contradiction });
      this.#result.hidden.sort((a, b) => a.steps - b.steps);
      return null;
    }
    if (lacksMemory) return "the test ran out of memory";
    this.#result.tests.push({ ...subject, states, isComplete });
    const open = undecided.filter((name) => !this.#baseline().undecided.includes(name));
    return open.length === 0 ? null : `without it, the bounds leave ${listed(open)} undecided`;
  }

  #baseline(): LimitedResult {
    this.#withShortcuts ??= this.#isSmall() ? this.#firstLevels! : this.#search(this.#variant.parameters);
    return this.#withShortcuts;
  }

  #isSmall(): boolean {
    const declare = (): Model => this.#spec.instantiate(this.#variant.parameters);
    this.#firstLevels ??= searchLevels(declare, this.#claim, SMALL_STATES);
    return this.#firstLevels.isComplete;
  }

  #search(parameters: ParameterValues): LimitedResult {
    const declare = (): Model => this.#spec.instantiate(parameters);
    const claim = { ...this.#claim, depthMax: this.#result.hidden[0]?.steps };
    // A sample has the first levels too, but finds no loops.
    if (!claim.checksTemporal && !this.#isSmall()) return searchSample(declare, claim);
    const levels = searchLevels(declare, claim, this.#isSmall() ? LEVELS_STATES : LEVELS_STATES_IF_LARGE);
    if (levels.isComplete || levels.contradiction !== null) return levels;
    const sample = searchSample(declare, claim);
    return { ...levels, ...sample, states: levels.states + sample.states, isComplete: false };
  }
}

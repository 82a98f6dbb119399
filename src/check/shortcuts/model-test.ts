/** The searches of one model without some of its shortcuts: each alone, all together, and in pairs. */

import { oneLine, orElse } from "../../base/errors.ts";
import { listed } from "../../base/text/layout.ts";
import {
  type JointShortcutTest,
  NEEDED_TO_START,
  type ShortcutTest,
  type UntestedShortcut,
} from "../../report/shortcuts.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { canStart, type SizedModel } from "../../search/bounds/declare.ts";
import { AddressSpaceError } from "../../search/reserve.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { SpecError } from "../../spec/errors.ts";
import { withShortcutsOff } from "../../spec/shortcuts/switch.ts";
import { describeThrown } from "../errors/describe-thrown.ts";
import {
  type ClaimedResult,
  type ClaimRefutation,
  type LimitedResult,
  runTask,
  type SampleSize,
  type SearchTask,
  searchLevels,
} from "./searches/limited-search.ts";
import type { SharedSearches } from "./searches/shared-searches.ts";

/** A model is small if it has at most this many states with its shortcuts. Raft's default model has 3,449. */
export const SMALL_STATES = 5000;

/** The size of one test. A small model gets a search of its first levels; any other gets it only for temporal properties. */
interface TestSize {
  readonly levelStates: number;
  readonly levelStatesForLoops: number;
  readonly sample: SampleSize;
}

const NO_MEMORY = "the test ran out of memory";

interface PlannedSearch {
  readonly off: readonly string[];
  readonly size: TestSize;
}

/** Raft's default model has at most 48,858 states without one shortcut. The sample reaches the last of its 30 levels. */
const THOROUGH: TestSize = {
  levelStates: 60_000,
  levelStatesForLoops: 15_000,
  sample: { width: 400, statesMax: 25_000 },
};

/** Without all shortcuts, that model has millions of states in 68 levels. Its sample ends after about 100,000. */
const LONG: TestSize = { ...THOROUGH, sample: { width: 400, statesMax: 150_000 } };

/** A larger model has no last level within reach. Its sample needs only to get as deep as those without one shortcut. */
const MEDIUM: TestSize = { ...THOROUGH, sample: { width: 200, statesMax: 40_000 } };

/** For a pair of shortcuts that has many states. The search without all shortcuts has covered the first levels. */
const NARROW: TestSize = {
  levelStates: 0,
  levelStatesForLoops: 5000,
  sample: { width: 150, statesMax: 10_000 },
};

export interface TestRequest {
  readonly parameters: ParameterAssignment;
  readonly claim: ClaimedResult;
  /** The distinct states of the check; null if it did not count all of them. */
  readonly states: number | null;
  readonly isAudited: boolean;
}

/** A contradiction that appears once all of `shortcuts` are off. */
export interface Hidden extends ClaimRefutation, Pick<JointShortcutTest, "shortcuts" | "parameters"> {}

export interface TestResult {
  readonly tests: ShortcutTest[];
  readonly jointTests: JointShortcutTest[];
  readonly untested: UntestedShortcut[];
  /** Sorted by steps, because the search at the user's size finds a shallow failure soonest. */
  readonly hidden: Hidden[];
}

export class ModelTest {
  readonly result: TestResult = { tests: [], jointTests: [], untested: [], hidden: [] };
  readonly #spec: Spec;
  readonly #sized: SizedModel;
  readonly #claim: ClaimedResult;
  readonly #shared: SharedSearches | null;
  /** The parameters that differ from those of the check. */
  readonly #changes: ParameterAssignment;
  /** The shortcuts that `testAll` has switched off, unless its search was complete. */
  #forPairs: readonly string[] = [];
  /** The deepest level of `testEach`. */
  #depth = 0;
  /** Whether the sample of `testAll` has reached that level, or its own last one. */
  #isDeepEnough = false;
  #firstLevels: LimitedResult | undefined;
  #withShortcuts: LimitedResult | undefined;

  constructor(
    spec: Spec,
    sized: SizedModel,
    { claim, parameters, states }: TestRequest,
    shared: SharedSearches | null,
  ) {
    this.#shared = shared;
    this.#spec = spec;
    this.#sized = sized;
    this.#claim = claim;
    const changes = Object.entries(sized.parameters).filter(([name, value]) => parameters[name] !== value);
    this.#changes = Object.fromEntries(changes);
    if (changes.length > 0 || states === null) return;
    // The check has searched this very model.
    this.#withShortcuts = { states, isComplete: true, contradiction: null, undecided: [] };
    this.#firstLevels = { ...this.#withShortcuts, isComplete: states <= SMALL_STATES };
  }

  get hasFailure(): boolean {
    return this.result.hidden.length > 0;
  }

  get needsPairs(): boolean {
    return this.#forPairs.length > 2;
  }

  testEach(names: readonly string[]): void {
    const on = names.filter((name) => this.#sized.model.shortcutsOn.has(name));
    if (on.length > 1) {
      const each = on.map((name) => ({ off: [name], size: THOROUGH }));
      // The search of `testAll` is the longest, so another thread should begin it now.
      this.#offer(() => [...each, { off: on, size: this.#isSmall() ? LONG : MEDIUM }]);
    }
    for (const name of on) this.#depth = Math.max(this.#depth, this.#attempt([name], THOROUGH)?.depth ?? 0);
  }

  /** Call `testEach` first. A shortcut stays on if the spec cannot be searched without it. */
  testAll(names: readonly string[]): void {
    const { tests, untested } = this.result;
    const isNeeded = (name: string): boolean =>
      untested.some(({ shortcut }) => shortcut === name) && !tests.some(({ shortcut }) => shortcut === name);
    const all = this.#withNested(
      names.filter((name) => this.#sized.model.shortcutsOn.has(name) && !isNeeded(name)),
    );
    if (all.length < 2) return;
    const searched = this.#attempt(all, this.#firstLevels?.isComplete ? LONG : MEDIUM);
    if (searched?.isComplete !== true) this.#forPairs = all;
    this.#isDeepEnough = searched !== null && (searched.hasAllLevels ?? searched.depth! >= this.#depth);
  }

  /**
   * A pair with few states can be searched whole. Any other pair gets only a sample, which adds little if the sample of
   * `testAll` was deep enough.
   */
  testPairs(): void {
    const names = this.#forPairs;
    const pairs = names.flatMap((one, at) => names.slice(at + 1).map((other) => [one, other]));
    const small = this.result.tests.filter(({ states, isComplete }) => isComplete && states <= SMALL_STATES);
    const planned = pairs.flatMap((off) => {
      if (off.every((name) => small.some(({ shortcut }) => shortcut === name)))
        return { off, size: THOROUGH };
      return this.#isDeepEnough ? [] : { off, size: NARROW };
    });
    this.#offer(() => planned);
    for (const { off, size } of planned) {
      this.#attempt(off, size);
      if (this.hasFailure) return;
    }
  }

  /** Lets other threads run these searches. If `#isSmall` throws an error here, `#attempt` will report it. */
  #offer(planned: () => readonly PlannedSearch[]): void {
    const tasks = orElse(() => planned().map(({ off, size }) => this.#taskFor(off, size, undefined)), []);
    this.#shared?.offer(tasks);
  }

  /** Adds the shortcuts that the spec uses only once others are off, as in `m.reduces(a) || m.reduces(b)`. */
  #withNested(off: readonly string[]): readonly string[] {
    const on = orElse(() => [...this.#without(off).model.shortcutsOn.keys()], []);
    const nested = on.filter((name) => !this.#sized.model.shortcutsOn.has(name));
    return nested.length === 0 ? off : this.#withNested([...off, ...nested]);
  }

  #parametersWithout(off: readonly string[]): ParameterAssignment {
    const given = this.#sized.parameters;
    return off.length === 0 ? given : withShortcutsOff(given, off);
  }

  #without(off: readonly string[]): SizedModel {
    const parameters = this.#parametersWithout(off);
    return { parameters, model: this.#spec.instantiate(parameters) };
  }

  /** Returns null if the search cannot run. A correct spec may need a shortcut, and may say so with any error. */
  #attempt(off: readonly string[], size: TestSize): LimitedResult | null {
    let searched: LimitedResult | null = null;
    let because: string | null;
    try {
      if (canStart(this.#without(off))) searched = this.#search(off, size, this.result.hidden[0]?.steps);
      because = searched === null ? NEEDED_TO_START : this.#record(off, searched);
    } catch (error) {
      because = errorInWords(error, off);
    }
    const group = off.length > 1 && { group: off };
    if (because !== null) this.result.untested.push({ shortcut: off[0], because, ...group });
    return searched;
  }

  /** Adds to the result. Returns why the test gave no answer, or null. */
  #record(off: readonly string[], searched: LimitedResult): string | null {
    const { tests, jointTests, hidden } = this.result;
    const { states, isComplete, lacksMemory, contradiction, undecided } = searched;
    const parameters = this.#changes;
    if (contradiction !== null) {
      const anyway = this.#baseline().contradiction;
      if (anyway !== null) return `the test finds ${anyway.text} even with all shortcuts`;
      hidden.push(this.#withFewest({ shortcuts: off, parameters, ...contradiction }));
      hidden.sort((a, b) => a.steps - b.steps);
      return null;
    }
    if (lacksMemory) return NO_MEMORY;
    if (off.length === 1) tests.push({ shortcut: off[0], parameters, states, isComplete });
    else jointTests.push({ shortcuts: off, parameters, states, isComplete });
    const open = undecided.filter((name) => !this.#baseline().undecided.includes(name));
    return open.length === 0 ? null : `${withoutInWords(off)}, the bounds leave ${listed(open)} undecided`;
  }

  /** Keeps each shortcut that does not hide the failure. Without all of them, the user's check might never reach it. */
  #withFewest(found: Hidden): Hidden {
    let fewest = found;
    for (const name of found.shortcuts) {
      // Each shortcut has passed its test alone.
      if (fewest.shortcuts.length <= 2) break;
      const shortcuts = fewest.shortcuts.filter((other) => other !== name);
      const contradiction = orElse(
        () => this.#search(shortcuts, THOROUGH, found.steps + 1).contradiction,
        null,
      );
      if (contradiction !== null) fewest = { ...found, shortcuts, ...contradiction };
    }
    return fewest;
  }

  #baseline(): LimitedResult {
    this.#withShortcuts ??= this.#isSmall() ? this.#firstLevels! : this.#search([], THOROUGH, undefined);
    return this.#withShortcuts;
  }

  #isSmall(): boolean {
    this.#firstLevels ??= searchLevels(() => this.#without([]).model, this.#claim, SMALL_STATES);
    return this.#firstLevels.isComplete;
  }

  #search(off: readonly string[], size: TestSize, depthMax: number | undefined): LimitedResult {
    const task = this.#taskFor(off, size, depthMax);
    return this.#shared?.resultOf(task) ?? runTask(this.#spec, task);
  }

  #taskFor(off: readonly string[], size: TestSize, depthMax: number | undefined): SearchTask {
    const claim = { ...this.#claim, depthMax };
    // A sample has the first levels too, but finds no loops.
    const levelStates = Math.max(
      this.#isSmall() ? size.levelStates : 0,
      claim.checksTemporal ? size.levelStatesForLoops : 0,
    );
    return { parameters: this.#parametersWithout(off), claim, levelStates, sample: size.sample };
  }
}

function errorInWords(error: unknown, off: readonly string[]): string {
  if (error instanceof AddressSpaceError) return NO_MEMORY;
  const message = error instanceof SpecError ? error.message : describeThrown(error);
  return `${withoutInWords(off)}, the spec has an error: ${oneLine(message)}`;
}

function withoutInWords(off: readonly string[]): string {
  return off.length === 1 ? "without it" : "without them";
}

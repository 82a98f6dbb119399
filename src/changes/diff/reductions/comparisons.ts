/**
 * Searches a spec without some of its reductions, for a violation or a value that it lacks with them. It runs in the
 * thread that has loaded the spec.
 */

import { EXIT, UserError } from "../../../base/errors.ts";
import { firstByKey } from "../../../base/maps.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { STOP, stopTraits } from "../../../engine/stop.ts";
import { planFor } from "../../../search/plan/plan.ts";
import type { PropertyResult } from "../../../search/result.ts";
import { type InThreadResult, searchHere } from "../../../search/search-here.ts";
import { isTemporal } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { invariantNameOf, PreservedValues } from "./preserved-values.ts";
import { type ChangedVerdict, type ComparedSearch, compareLosses, type Loss } from "./reductions-report.ts";

/**
 * A sample expands `statesMax` divided by this number of states in each level. Raft has about 40 levels and 5 new
 * successors a state, so the sample reaches its last level with about `statesMax` states.
 */
const STATES_PER_WIDTH = 200;

/** A sample may store this many times `statesMax`. It needs a limit, because the model may be infinite. */
const SAMPLE_STATES_FACTOR = 3;

export interface ComparisonSettings {
  readonly statesMax: number;
  readonly memoryBytesMax: number;
  readonly deadlock: boolean;
  /** The violations of the complete check with all reductions. */
  readonly known: readonly Pick<Violation, "kind" | "property">[];
  /** The verdicts of that check. */
  readonly verdicts: readonly PropertyResult[];
}

/** Declares the model with these reductions off. */
type DeclareModel = (off: readonly string[]) => Model;

export class ComparedSearches {
  readonly #declare: DeclareModel;
  readonly #settings: ComparisonSettings;
  readonly #values = new PreservedValues();

  constructor(declare: DeclareModel, settings: ComparisonSettings) {
    this.#declare = declare;
    this.#settings = settings;
    this.#collectValues();
  }

  /** Searches all states if the limit allows it. Otherwise it searches the first levels, and then a sample of each level. */
  without(off: readonly string[]): ComparedSearch {
    const { statesMax, memoryBytesMax, deadlock } = this.#settings;
    const common = { memoryBytesMax, deadlock };
    const model = this.#modelWithout(off);
    // The check of the spec has not audited the code that runs only without a shortcut.
    const whole = { ...common, plan: planFor("levels"), properties: null, statesMax, audit: true };
    const searched = searchHere(model, whole);
    const first = this.#compared(off, model, searched);
    if (first.isComplete || first.losses.some(({ preserved }) => preserved === null)) return first;

    // A sample seldom contains a loop, and a temporal property would switch `m.ignore` off.
    const safety = model.checkedProperties(null).filter(({ kind }) => !isTemporal(kind));
    const sampled = searchHere(this.#modelWithout(off), {
      ...common,
      plan: planFor("simulation"),
      task: { name: "sample", width: Math.ceil(statesMax / STATES_PER_WIDTH), seed: 1 },
      properties: safety.map(({ name }) => name),
      statesMax: statesMax * SAMPLE_STATES_FACTOR,
    });
    const second = this.#compared(off, model, sampled);
    const deeper = second.losses.filter(
      ({ violation }) => !first.losses.some((loss) => isSame(loss.violation, violation)),
    );
    const changed = [first, second].flatMap(({ changedVerdicts = [] }) => changedVerdicts);
    return {
      ...first,
      losses: [...first.losses, ...deeper].sort(compareLosses),
      ...(changed.length > 0 && { changedVerdicts: firstByKey(changed, ({ name }) => name) }),
    };
  }

  #collectValues(): void {
    const model = this.#declare([]);
    const properties = this.#values.collectFrom(model);
    if (properties.length === 0) return;
    const { memoryBytesMax } = this.#settings;
    const searched = searchHere(model, {
      plan: planFor("levels"),
      properties,
      deadlock: false,
      statesMax: null,
      memoryBytesMax,
    });
    refuseErrors(model, searched);
    if (searched.stop !== STOP.none)
      throw new UserError(
        EXIT.stopped,
        "the states with all shortcuts do not fit into memory; raise --max-memory, or lower the bounds",
      );
  }

  #modelWithout(off: readonly string[]): Model {
    const model = this.#declare(off);
    this.#values.requireIn(model);
    return model;
  }

  #compared(off: readonly string[], model: Model, searched: InThreadResult): ComparedSearch {
    refuseErrors(model, searched);
    const losses = searched.violations
      .filter((violation) => !this.#settings.known.some((one) => isSame(one, violation)))
      .map((violation) => lossOf(model, violation, searched))
      .sort(compareLosses);
    const isComplete = stopTraits(searched.stop).saw === "all";
    const changedVerdicts = this.#changedVerdicts(searched, isComplete);
    return {
      off,
      states: searched.distinct,
      isComplete,
      losses,
      ...(changedVerdicts.length > 0 && { changedVerdicts }),
    };
  }

  #changedVerdicts({ properties }: InThreadResult, isComplete: boolean): ChangedVerdict[] {
    return properties.flatMap(({ name, verdict }) => {
      const before = this.#settings.verdicts.find((one) => one.name === name)?.verdict;
      // A part of the states can reach a goal, but proves nothing else. A new violation is reported as a loss.
      const isComparable = isComplete ? verdict !== "violated" : verdict === "reached";
      if (before === undefined || before === verdict || !isComparable) return [];
      return { name, withShortcuts: before, withoutShortcuts: verdict };
    });
  }
}

const isSame = (one: ComparisonSettings["known"][number], other: Violation): boolean =>
  one.kind === other.kind && one.property === other.property;

/** Returns the name of the `m.preserves` that a violation belongs to, or null. */
const preservedOf = ({ preserved }: Model, { property }: Violation): string | null =>
  preserved.find(({ name }) => invariantNameOf(name) === property)?.name ?? null;

function refuseErrors(model: Model, { violations }: InThreadResult): void {
  const failed = violations.find((one) => one.kind !== "invariant" && preservedOf(model, one) !== null);
  if (failed !== undefined)
    throw new UserError(EXIT.spec, `${failed.property} threw an error: ${failed.message}`);
}

function lossOf(model: Model, violation: Violation, { isSampled }: InThreadResult): Loss {
  // Omit the locations: they point into the bundle, not into a source file.
  const trace = violation.trace.map((step) => ({ ...step, location: null, relevant: false }));
  const { isCutShort, ...others } = violation;
  return {
    preserved: preservedOf(model, violation),
    violation: { ...others, trace, location: null },
    isSampled,
  };
}

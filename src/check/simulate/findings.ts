/** The failures that a simulation has found, and the keys that repeat them. */

import type { Violation } from "../../engine/step/trace.ts";
import type { ParameterAssignment } from "../../search/bounds/declare.ts";
import { type Holding, holdingWith, type WalkFailure } from "../../walks/batch.ts";
import type { CausedFailure } from "../../walks/causes/traced.ts";
import { failureName } from "../../walks/failure-names.ts";
import { withValues } from "../options/changes.ts";
import type { CheckedOptions } from "../options/options.ts";
import { withoutVary, withSelection } from "../options/options.ts";
import { keysText, type RepeatKey } from "../options/repeat-keys.ts";
import type { CauseBook, TracedFailure } from "./cause-book.ts";

/** A failure that has no confirmed trace yet. */
export interface Suspect {
  readonly failure: string;
  readonly key: RepeatKey;
  /** The parameters that the key needs instead of the given ones. */
  readonly parameters: ParameterAssignment;
  /** Set if a worker has named the failure's cause. */
  readonly caused?: CausedFailure;
}

/** `keepsIgnored`: whether all walks of the candidate's batch kept the messages that `m.ignore` drops. */
export function suspectOf({ walk, failure, route }: WalkFailure, keepsIgnored: boolean): Suspect {
  if (route === null) return { failure, key: { walk, keepsIgnored }, parameters: {} };
  return {
    failure,
    key: {
      guide: route.guide,
      keepsIgnored: route.keepsIgnored,
      ...(route.testsProgress && { testsProgress: true }),
    },
    parameters: route.parameters,
    ...(route.caused && { caused: route.caused }),
  };
}

/** A stall or a warning that does not fail the simulation. */
export interface Tolerated {
  readonly violation: Violation;
  /** The values of all parameters. With `--vary`, they may differ from the given ones. */
  readonly parameters: ParameterAssignment;
  /** The options of a command that repeats the stall, and fails. */
  readonly repeating: CheckedOptions;
}

export class SimulationFindings {
  violations: Violation[] = [];
  tolerated: Tolerated[] = [];
  suspect: Suspect | null = null;
  /** The failures that waited behind `suspect` when the simulation ended. */
  waiting: readonly Suspect[] = [];
  /** Set if the simulation reports each cause separately. `violations` then lacks those that do not fail the simulation. */
  causes: CauseBook | null = null;
  readonly #keys: RepeatKey[] = [];

  /** The names of the confirmed failures. */
  get names(): string[] {
    return this.causes?.traced.map(({ failure }) => failure) ?? this.violations.map(failureName);
  }

  /** The names of the failures that walks must pass. */
  get known(): string[] {
    return [...this.names, ...this.tolerated.map(({ violation }) => failureName(violation))];
  }

  get isEmpty(): boolean {
    return this.names.length === 0 && this.suspect === null;
  }

  /** Whether a failure fails the simulation, or may do so. */
  get hasNew(): boolean {
    return this.violations.length > 0 || this.suspect !== null;
  }

  /** Whether a trace keeps the messages that `m.ignore` drops. */
  get keepsIgnored(): boolean {
    return this.#keys.some((key) => "guide" in key && key.keepsIgnored && key.testsProgress !== true);
  }

  /** The value for `--repeat`; empty if nothing was found. */
  get repeat(): string {
    return keysText([...this.#keys, ...this.suspects.map(({ key }) => key)]);
  }

  get suspects(): Suspect[] {
    return [...(this.suspect === null ? [] : [this.suspect]), ...this.waiting];
  }

  /** Records the new violations of the search that `key` names. Returns whether there are any. */
  add(key: RepeatKey, violations: readonly Violation[], seconds: number): boolean {
    if (this.causes !== null) {
      const traced = this.causes.addAll(key, violations, seconds);
      for (const one of traced) this.#note(one);
      return traced.length > 0;
    }
    const { names } = this;
    const added = violations.filter((one) => !names.includes(failureName(one)));
    this.violations.push(...added);
    if (added.length > 0) this.#keys.push(key);
    return added.length > 0;
  }

  /** Records a stall or a warning that the guided search with `key` has found, with the options `searched`. */
  tolerate(
    violation: Violation,
    key: RepeatKey,
    searched: CheckedOptions,
    parameters: ParameterAssignment,
  ): void {
    const given = withoutVary(searched.given);
    const repeating = {
      ...searched,
      given: { ...withSelection(given, [violation.property]), repeat: keysText([key]) },
    };
    this.tolerated.push({ violation, parameters, repeating });
  }

  /** A run continues after a failing stall only without `--vary`, so such a stall has the parameters of every later search. */
  withdrawStalls(holding: readonly Holding[]): void {
    const stays = ({ kind, property }: Violation, names: readonly string[]): boolean =>
      kind !== "no-progress" || !names.includes(property);
    const all = holding.map(({ property }) => property);
    this.violations = this.violations.filter((one) => stays(one, all));
    this.tolerated = this.tolerated.filter((one) =>
      stays(one.violation, holdingWith(holding, one.parameters)),
    );
  }

  /** Records a confirmed failure whose cause a worker has named. */
  addTraced(traced: TracedFailure): void {
    this.causes!.traced.push(traced);
    this.#note(traced);
  }

  #note(traced: TracedFailure): void {
    // A new text may make an entry of --known ambiguous, so an earlier finding may fail only now.
    for (const one of this.causes!.traced)
      if (this.causes!.fails(one) && !this.violations.includes(one.violation))
        this.violations.push(one.violation);
    if (!this.#keys.includes(traced.key)) this.#keys.push(traced.key);
  }

  /** Returns the first of these properties that has no confirmed violation. */
  firstUnknown(properties: readonly string[] = []): string | undefined {
    const confirmed = this.causes?.traced.map(({ violation }) => violation) ?? this.violations;
    return properties.find((name) =>
      confirmed.every((one) => (one.failureName ?? one.property) !== name || one.kind === "no-progress"),
    );
  }

  /** Returns the options of a command that repeats all findings. */
  repeating(options: CheckedOptions): CheckedOptions {
    const { repeat, suspect } = this;
    if (repeat === "" || !this.hasNew) return options;
    // The number of a walk names the same walk only with the same options.
    if (this.suspects.some(({ key }) => "walk" in key))
      return { ...options, given: { ...options.given, repeat } };
    const given = withoutVary(options.given);
    return { ...withParameters(options, suspect?.parameters ?? {}), given: { ...given, repeat } };
  }
}

export function withParameters(options: CheckedOptions, values: ParameterAssignment): CheckedOptions {
  const parameters = withValues(options.parameters, values);
  return { ...options, varies: false, hasOtherParameters: true, parameters };
}

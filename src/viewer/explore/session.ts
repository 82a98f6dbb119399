/**
 * Answers queries about paths through a model that the user explores by hand. A path is a list of choice indexes,
 * passed in with each query. Choices are numbered in the Stepper's order, skipping any with the same text and next
 * state as an earlier one. The numbering is thus the same in every process that has the same spec and parameters.
 */

import { BreadthFirstQueue } from "../../base/breadth-first.ts";
import { firstByKey } from "../../base/maps.ts";
import { plural } from "../../base/text/layout.ts";
import { fnv } from "../../engine/parts/words.ts";
import { differentInitialStates, inChoiceOrder, outcomeKey, stepChoice } from "../../engine/step/choice.ts";
import { failedProperties, reachedAt } from "../../engine/step/evaluate.ts";
import { findingsAt } from "../../engine/step/scenario.ts";
import { argumentsOf } from "../../engine/step/step-text.ts";
import type { Parts, Successor } from "../../engine/step/stepper.ts";
import type { ItfState, Place, StepChoice, TraceStep, ViolationKind } from "../../engine/step/trace.ts";
import { BLANK_STEP, writersOf } from "../../engine/step/trace.ts";
import { actionStep, operationsOf, traceStep } from "../../engine/step/trace-step.ts";
import { changesBesideMessages, changesOf } from "../../report/changes.ts";
import type { FailureNow } from "../../report/formats/page-data.ts";
import { format, formatMessage } from "../../report/itf.ts";
import { headline } from "../../report/text/headline.ts";
import { SpecError } from "../../spec/errors.ts";
import type { PropertyDefinition, SourceLocation } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { noInitialState } from "../../spec/model/wording.ts";
import type { StateView } from "../../spec/state/state.ts";
import {
  type CarriedAnswer,
  type ChoiceSequence,
  type EarlierFailure,
  pathText,
  type StateAnswer,
  type StepOption,
} from "./api.ts";
import { MemoizingStepper } from "./memoizing-stepper.ts";

/** The number of states whose successors are cached. Each takes about 10 KB in a model with five servers. */
const STATES_MAX = 2000;

export interface SessionOptions {
  /** Maps a location that the model recorded to a place in a source file. */
  readonly placeOf: (location: SourceLocation | null) => Place | null;
  /** Rewrites the locations in an error message to places in source files. */
  readonly rewrite: (text: string) => string;
}

/** The argument that a user's query function receives: a state, and a way to test properties in it. */
export interface QueryContext {
  readonly state: StateView;
  /** Whether an invariant or a reachability property is true in the state. */
  readonly isTrue: (property: PropertyDefinition) => boolean;
}

export type StateQuery<T> = (asked: QueryContext) => T;

export interface QueryResult {
  /** The path to the matching state; null if none was found. */
  readonly path: ChoiceSequence | null;
  /** The number of distinct states visited. `depth` is the distance of the last one from the start. */
  readonly states: number;
  readonly depth: number;
  /** Whether a bound, a budget or a constraint excluded some states. */
  readonly isCut: boolean;
  /** Why the search ended. `all` means that no unvisited state is left. */
  readonly ended: "found" | "all" | "limit" | "stopped";
}

/** The result of replaying a path: its longest valid prefix, with the states and steps along that prefix. */
interface FollowedPath {
  readonly path: ChoiceSequence;
  /** Has one element more than `made`, because no step leads to the initial state. */
  readonly states: readonly Parts[];
  readonly made: readonly Successor[];
  readonly cutShort: string | null;
}

export class ExploreSession {
  readonly #stepper: MemoizingStepper;
  readonly #options: SessionOptions;
  readonly #networks: readonly string[];
  readonly #initial: readonly Parts[];
  // These caches are keyed by objects in the Stepper's cache, so their entries are freed when it evicts them.
  readonly #choices = new WeakMap<readonly Successor[], readonly Successor[]>();
  readonly #steps = new WeakMap<Successor, TraceStep>();
  readonly #takenLines = new WeakMap<Successor, string>();
  readonly #offers = new WeakMap<Successor, StepOption>();
  readonly #failures = new WeakMap<Successor | Parts, readonly Omit<EarlierFailure, "step">[]>();
  readonly #states = new WeakMap<Parts, ItfState>();
  /** The failures that only a search can find, such as a lasso: by the text of their path, and then by their name. */
  readonly #searched = new Map<string, Map<string, FailureNow>>();

  /** Throws a SpecError if the spec has no initial state, or if computing one fails. */
  constructor(model: Model, options: SessionOptions) {
    this.#stepper = new MemoizingStepper(model, STATES_MAX);
    this.#options = options;
    this.#networks = model.variables
      .filter((variable) => variable.network !== null)
      .map((variable) => variable.name);
    this.#initial = differentInitialStates(this.#stepper);
    if (this.#initial.length === 0) throw noInitialState(model);
  }

  /**
   * Returns everything that the page shows for a path, with the steps starting at `from`. If the spec has only one
   * initial state, the empty path selects it. Rethrows those errors of the spec that would also abort a search.
   * If the property `first` fails at the end, the title and the relevant steps describe that failure.
   */
  describe(path: ChoiceSequence, from = 0, first: string | null = null): StateAnswer {
    const followed = this.#follow(path);
    const { states, made, cutShort } = followed;
    const here = states.at(-1);
    const earlier = this.#earlierFailures(followed);
    const initialCount = this.#initial.length;
    const taken = this.#takenSteps(followed);
    const base = { loading: 0, path: followed.path, taken, cutShort, from, earlier, initialCount };
    if (here === undefined)
      return {
        ...base,
        digest: "",
        steps: [],
        title: plural(this.#initial.length, "initial state"),
        failures: [],
        relevant: [],
        reached: [],
        end: null,
        isCut: false,
        outside: [],
        offers: this.#initial.map((parts, at) => this.#initialOffer(parts, at)),
      };
    const actions = made.map(({ instance }) => instance.action.name);
    const label = made.length === 0 ? null : this.#stepper.labelOf(made.at(-1)!);
    const failures = findingsAt(this.#stepper, { states, actions, label }).map(
      ({ kind, name, instance, message, explanation, reads, location }): FailureNow => ({
        kind,
        property: name,
        instance,
        message: this.#options.rewrite(message),
        ...(explanation && { explanation }),
        reads,
        location: this.#options.placeOf(location),
      }),
    );
    failures.push(...(this.#searched.get(pathText(followed.path))?.values() ?? []));
    failures.sort((a, b) => Number(b.property === first) - Number(a.property === first));
    const relevant = writersOf(failures[0]?.reads ?? []);
    const { successors, errors, cut } = this.#stepper.expand(here);
    const keys = states.map((parts) => this.#stepper.keyOf(parts));
    return {
      ...base,
      digest: this.#digestOf(here),
      steps: states.slice(from).map((parts, at) => this.#step(from + at, made[from + at - 1] ?? null, parts)),
      title: failures.length === 0 ? pathTitle(made.length, earlier) : this.#title(failures[0], followed),
      failures,
      relevant: [...relevant].filter((step) => step > 0).sort((a, b) => a - b),
      reached: reachedAt(this.#stepper, { states }),
      end: successors.length > 0 || errors.length > 0 ? null : this.#stepper.deadlocks.standstillIn(here),
      isCut: cut,
      outside: this.#stepper.constraintsBroken(here),
      offers: this.#choicesAt(here).map((one) => {
        const at = keys.indexOf(this.#stepper.keyOf(one.parts));
        return { ...this.#offer(one), repeats: at < 0 ? null : at };
      }),
    };
  }

  /** Evaluates a user's query on the last state of a path. Rethrows the query's error. */
  ask<T>(path: ChoiceSequence, question: StateQuery<T>): T {
    return this.#asked(expectState(this.#follow(path).states.at(-1)), question);
  }

  /**
   * Finds a shortest extension of `path` to a state that satisfies `test`. Like a check, it does not expand states that
   * violate a constraint. The result is deterministic unless `isStopped` ends the search.
   */
  find(
    path: ChoiceSequence,
    test: StateQuery<boolean>,
    statesMax: number,
    isStopped: () => boolean,
  ): QueryResult {
    const { path: start, states } = this.#follow(path);
    const here = expectState(states.at(-1));
    if (this.#asked(here, test)) return { path: start, states: 1, depth: 0, isCut: false, ended: "found" };
    const seen = new BreadthFirstQueue<{ path: ChoiceSequence; parts: Parts; isInside: boolean }>();
    // The user may have stepped outside a constraint. The first state is expanded even then.
    seen.add(this.#stepper.keyOf(here), { path: start, parts: here, isInside: true });
    let isCut = false;
    let farthest = 0;
    for (const { state: from, depth } of seen) {
      farthest = depth;
      if (!from.isInside) continue;
      isCut ||= this.#stepper.expand(from.parts).cut;
      for (const [choice, { parts }] of this.#choicesAt(from.parts).entries()) {
        const key = this.#stepper.keyOf(parts);
        if (seen.has(key)) continue;
        const progress = { path: null, states: seen.size, depth: depth + 1, isCut };
        if (isStopped()) return { ...progress, ended: "stopped" };
        if (seen.size >= statesMax) return { ...progress, ended: "limit" };
        const after = [...from.path, choice];
        if (this.#asked(parts, test))
          return { ...progress, states: seen.size + 1, path: after, ended: "found" };
        const isInside = this.#stepper.isInside(parts);
        isCut ||= !isInside;
        seen.add(key, { path: after, parts, isInside });
      }
    }
    return { path: null, states: seen.size, depth: farthest, isCut, ended: "all" };
  }

  #asked<T>(parts: Parts, question: StateQuery<T>): T {
    return this.#stepper.look(parts, (state) =>
      question({ state, isTrue: (property) => this.#stepper.isTrue(property, parts) }),
    );
  }

  /** Converts a trace of the same spec to a path. Throws an Error if a step of the trace is not found. */
  pathOf(trace: readonly TraceStep[]): ChoiceSequence {
    const path: number[] = [];
    let choices: readonly (Successor | { readonly text: null; readonly parts: Parts })[] = this.#initial.map(
      (parts) => ({ text: null, parts }),
    );
    for (const { step, action, state, operations, arguments: given } of trace) {
      const wanted = JSON.stringify([state, operations]);
      const at = choices.findIndex((one) => {
        const isSeen = one.text !== null && one.instance.action.seenArguments !== undefined;
        if (isSeen && JSON.stringify(argumentsOf(one.instance, one.argument)) !== JSON.stringify(given))
          return false;
        const marked = one.text && operationsOf(this.#stepper, one).operations;
        return one.text === action && JSON.stringify([this.#stateOf(one.parts), marked]) === wanted;
      });
      if (at < 0)
        throw new Error(
          `cannot replay step ${step} (${action ?? "initial state"}) of a trace that the search found; either the spec is not deterministic, or dscheck has a bug`,
        );
      path.push(at);
      choices = this.#choicesAt(choices[at].parts);
    }
    return path;
  }

  /** Records a failure that the last state of its path does not show. `describe` then lists it for that path. */
  addFailure(path: ChoiceSequence, failure: FailureNow): void {
    const placed = { ...failure, location: this.#options.placeOf(failure.location) };
    this.#searched.getOrInsert(pathText(path), new Map()).set(failure.property + failure.instance, placed);
  }

  /** Returns the title of a violation at the end of a path: `Invariant X is violated after 7 steps (x.ts:12)`. */
  titleOf(path: ChoiceSequence, kind: ViolationKind, property: string): string {
    const { title, failures } = this.describe(path, path.length);
    const wanted = failures.find((failure) => failure.kind === kind && failure.property === property);
    return wanted === undefined ? title : this.#title(wanted, this.#follow(path));
  }

  /** Returns the names of the properties and actions that fail at the end of a path. */
  failing(path: ChoiceSequence): string[] {
    return this.describe(path, path.length).failures.map(({ property }) => property);
  }

  /**
   * Returns the path with the steps that `describe` has listed as `taken` before a reload, as far as they are still
   * enabled. Each step must have the same text. Steps with the same arguments and the same next state are preferred.
   */
  carriedOver([first, ...rest]: readonly string[]): Pick<CarriedAnswer, "path" | "told"> {
    if (first === undefined) return { path: [], told: null };
    const initial = this.#initial.findIndex((parts) => this.#digestOf(parts) === first);
    const path = [Math.max(0, initial)];
    let isSame = initial >= 0;
    let parts = this.#initial[path[0]];
    for (const [at, line] of rest.entries()) {
      const [state, given, ...words] = line.split(" ");
      const text = words.join(" ");
      const choices = this.#choicesAt(parts);
      const named = choices.filter((one) => one.text === text);
      const alike = named.filter((one) => argumentsDigest(one) === given);
      const equal = (one: Successor): boolean => this.#digestOf(one.parts) === state;
      const found = alike.find(equal) ?? named.find(equal) ?? alike[0] ?? named[0];
      if (found === undefined)
        return { path, told: `${text} is no longer enabled after step ${at}, so the path ends there` };
      isSame &&= equal(found);
      path.push(choices.indexOf(found));
      parts = found.parts;
    }
    return { path, told: isSame ? null : "after the reload, your steps lead to different states" };
  }

  /** Returns the digest of the initial state, and for each step the digests of its state and arguments, and its text. */
  #takenSteps({ states, made }: FollowedPath): string[] {
    const lineOf = (step: Successor): string =>
      `${this.#digestOf(step.parts)} ${argumentsDigest(step)} ${step.text}`;
    const steps = made.map((step) => this.#takenLines.getOrInsertComputed(step, lineOf));
    return states.length === 0 ? [] : [this.#digestOf(states[0]), ...steps];
  }

  #digestOf(parts: Parts): string {
    return digestOf(this.#stepper.keyOf(parts));
  }

  #follow(path: ChoiceSequence): FollowedPath {
    const wanted = path.length === 0 && this.#initial.length === 1 ? [0] : path;
    const [first, ...rest] = wanted;
    if (first === undefined) return { path: [], states: [], made: [], cutShort: null };
    const start = this.#initial[first];
    if (start === undefined) {
      const cutShort = `there is no initial state ${first + 1}: the spec has only ${this.#initial.length}`;
      return { ...this.#follow([]), cutShort };
    }
    const states: Parts[] = [start];
    const made: Successor[] = [];
    for (const choice of rest) {
      const choices = this.#choicesAt(states.at(-1)!);
      const next = choices[choice];
      if (next === undefined) {
        const cutShort = `the path selects successor ${choice} of the state after step ${made.length}, but that state has ${plural(choices.length, "successor")} (numbered from 0)`;
        return { path: wanted.slice(0, states.length), states, made, cutShort };
      }
      made.push(next);
      states.push(next.parts);
    }
    return { path: wanted, states, made, cutShort: null };
  }

  /** Returns the successors of a state, without duplicates that have the same text and the same next state. */
  #choicesAt(parts: Parts): readonly Successor[] {
    const { successors } = this.#stepper.expand(parts);
    const keyOf = (step: Successor): string => `${step.text}\n${outcomeKey(this.#stepper, step)}`;
    return this.#choices.getOrInsertComputed(successors, () =>
      inChoiceOrder(this.#stepper, firstByKey(successors, keyOf)),
    );
  }

  #stateOf(parts: Parts): ItfState {
    return this.#states.getOrInsertComputed(parts, () => this.#stepper.stateOf(parts));
  }

  #step(at: number, made: Successor | null, parts: Parts): TraceStep {
    if (made === null) return traceStep(this.#stepper, at, null, parts);
    const step = this.#steps.getOrInsertComputed(made, () => ({
      ...traceStep(this.#stepper, at, made, parts),
      location: this.#options.placeOf(made.instance.action.location),
    }));
    return { ...step, step: at };
  }

  /** Whether a property fails depends only on a step and its two states, so each step is evaluated once. */
  #earlierFailures({ states, made }: FollowedPath): EarlierFailure[] {
    return states.slice(0, -1).flatMap((parts, step) => {
      const last = step === 0 ? null : made[step - 1];
      const failures = this.#failures.getOrInsertComputed(last ?? parts, () => {
        const path = last
          ? {
              states: [last.from, parts],
              actions: [last.instance.action.name],
              label: this.#stepper.labelOf(last),
            }
          : { states: [parts], actions: [], label: null };
        return findingsAt(this.#stepper, path).map(({ kind, name, instance }) => ({
          kind,
          property: name,
          instance,
        }));
      });
      return failures.map((failure) => ({ ...failure, step }));
    });
  }

  #title(failure: FailureNow, { states, made }: FollowedPath): string {
    // `headline` needs a trace, although it uses only the trace's length.
    const trace = states.map((parts, at) => this.#step(at, made[at - 1] ?? null, parts));
    return headline({ ...failure, trace });
  }

  #initialOffer(parts: Parts, at: number): StepOption {
    const first = this.#stateOf(this.#initial[0]);
    return {
      ...BLANK_STEP,
      action: `initial state ${at + 1}`,
      detail: "",
      // Initial states differ little, so show only the differences from the first one.
      changes: changesOf(first, this.#stateOf(parts)),
      violates: this.#violatedIn([parts], null),
      repeats: null,
    };
  }

  #offer(made: Successor): StepOption {
    return this.#offers.getOrInsertComputed(made, () => {
      const { from, parts, text } = made;
      const step = actionStep(this.#stepper, made);
      return {
        ...step,
        action: text,
        detail: detailOf(stepChoice(this.#stepper, made)),
        changes: changesBesideMessages(this.#stateOf(from), this.#stateOf(parts), this.#networks, step),
        violates: this.#violatedIn([from, parts], made),
        repeats: null,
      };
    });
  }

  #violatedIn(states: readonly Parts[], step: Successor | null): string[] {
    const actions = step === null ? [] : [step.instance.action.name];
    const label = step && this.#stepper.labelOf(step);
    return failedProperties(this.#stepper, { states, actions, label }).map(({ name }) => name);
  }
}

/** Returns the title of a path whose last state has no failure. It names the first step at which each property failed. */
function pathTitle(length: number, earlier: readonly EarlierFailure[]): string {
  if (length === 0) return "An initial state";
  const failed = firstByKey(earlier, ({ property }) => property).map(
    ({ kind, property, step }) =>
      `${property} ${kind === "invariant" || kind === "step" ? "was violated" : "failed"} at step ${step}`,
  );
  return [`A path of ${plural(length, "step")}`, ...failed].join("; ");
}

/** Throws if the spec has several initial states and the user has not picked one yet. */
function expectState(parts: Parts | undefined): Parts {
  if (parts === undefined) throw new SpecError("there is no state yet; pick an initial state first");
  return parts;
}

function argumentsDigest({ instance, argument }: Successor): string {
  return digestOf(JSON.stringify(argumentsOf(instance, argument)));
}

function detailOf(choice: StepChoice | null): string {
  if (choice === null) return "";
  const { arguments: pattern, place } = choice;
  const { message, ...others } = pattern ?? {};
  return [
    ...(message === undefined ? [] : [formatMessage(message, null, "")]),
    ...Object.entries(others).map(([name, value]) => `${name}: ${format(value)}`),
    ...(place === null ? [] : [`outcome ${place}`]),
  ].join(", ");
}

/** Hashes a text to eight hex digits (FNV-1a). No verdict depends on the hash, so it may collide. */
function digestOf(key: string): string {
  return (fnv(key) >>> 0).toString(16).padStart(8, "0");
}

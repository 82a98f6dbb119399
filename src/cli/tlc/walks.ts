/**
 * The random walks of one worker of `-simulate`. Runs functions of the spec, so it has a thread of its own.
 *
 * As in TLC, a step tries the instances of the actions in a random order until one has successors within the constraints, and takes
 * one of those. Invariants and action properties are checked on every successor that is generated. Liveness is not checked.
 */
import { basename } from "node:path";
import { type ErrorData, thrownFrom } from "../../check/error-data.ts";
import { type CheckAsk, prepare } from "../../check/prepare.ts";
import { useNotation } from "../../report/notation.ts";
import { mute } from "../../search/spec-console.ts";
import type { PropertyDefinition } from "../../spec/definitions.ts";
import { failedProperties } from "../../walk/evaluate.ts";
import { findingsAt } from "../../walk/scenario.ts";
import { type Parts, Stepper, type Successor } from "../../walk/stepper.ts";
import type { Violation } from "../../walk/trace.ts";
import { traceStep, withRelevance } from "../../walk/trace-step.ts";
import { writeReport } from "../check/report-files.ts";
import { stateText } from "./state-text.ts";

export interface WalkOptions {
  /** The number of walks of each worker. */
  readonly count: number;
  /** The most steps of a walk. */
  readonly depth: number;
  readonly seed: number;
  /** The start of the names of the files to which the walks are written; null for none. */
  readonly file: string | null;
}

export interface Walked {
  walks: number;
  generated: number;
  /** The steps of the longest walk. */
  depth: number;
  readonly actions: Record<string, { enabled: number; generated: number }>;
  violation: Violation | null;
  isDone: boolean;
}

/** How long a worker walks before it reports its counts. */
const SLICE_MS = 200;

let walker: Walker;
let pauses: Generator<void>;

/** Loads the spec. Returns the RunInfo of the check. */
export async function begin(ask: CheckAsk, options: WalkOptions, worker: number): Promise<unknown> {
  mute(worker > 0);
  const prepared = await prepare(ask);
  mute(false);
  if ("refused" in prepared) throw thrownFrom(prepared.refused as ErrorData);
  useNotation(prepared.model.dialect!);
  walker = new Walker(new Stepper(prepared.model, { isPlain: true }), ask, options, worker);
  pauses = walker.run();
  return prepared.told;
}

export function proceed(): Walked {
  const { walked } = walker;
  for (const until = performance.now() + SLICE_MS; !walked.isDone && performance.now() < until; )
    walked.isDone = pauses.next().done === true;
  return walked;
}

class Walker {
  readonly walked: Walked;
  readonly #stepper: Stepper;
  readonly #options: WalkOptions;
  readonly #worker: number;
  readonly #checksDeadlock: boolean;
  readonly #checked: ReadonlySet<PropertyDefinition>;
  #random: number;

  constructor(stepper: Stepper, { options: { search } }: CheckAsk, options: WalkOptions, worker: number) {
    const actions = Object.fromEntries(
      stepper.model.actions.map(({ name }) => [name, { enabled: 0, generated: 0 }]),
    );
    this.walked = { walks: 0, generated: 0, depth: 0, actions, violation: null, isDone: false };
    this.#stepper = stepper;
    this.#options = options;
    this.#worker = worker;
    this.#checksDeadlock = search.deadlock && stepper.model.dialect!.checksDeadlock;
    this.#checked = new Set(stepper.model.checkedProperties(search.properties));
    this.#random = options.seed ^ Math.imul(worker, 0x632be5ab);
  }

  /** Pauses after every step. */
  *run(): Generator<void> {
    const { walked } = this;
    const stepper = this.#stepper;
    const initial = stepper.model.dialect!.hasBehaviour ? stepper.initialStates() : [];
    if (this.#worker === 0) walked.generated = initial.length;
    if (initial.some((parts) => this.#fails(parts, [], false))) return;
    const starts = initial.filter((parts) => stepper.isInside(parts));
    while (starts.length > 0 && walked.walks < this.#options.count) {
      const start = starts[this.#below(starts.length)]!;
      const steps: Successor[] = [];
      walked.walks++;
      do yield;
      while (steps.length < this.#options.depth && this.#extend(start, steps));
      walked.depth = Math.max(walked.depth, steps.length);
      if (walked.violation !== null) return;
      if (this.#options.file !== null)
        this.#write(`${this.#options.file}_${this.#worker}_${walked.walks - 1}`, start, steps);
    }
  }

  /** Adds a step to a walk. Returns false if there is none, or something fails. */
  #extend(start: Parts, steps: Successor[]): boolean {
    const stepper = this.#stepper;
    const from = steps.at(-1)?.parts ?? start;
    const isChecked = (property: PropertyDefinition): boolean => this.#checked.has(property);
    const left = [...stepper.instances];
    let isEnabled = false;
    while (left.length > 0) {
      const [instance] = left.splice(this.#below(left.length), 1);
      const { successors, errors } = stepper.expandBy(instance!, null, from);
      if (errors.length > 0 && this.#fails(start, steps, true)) return false;
      if (successors.length === 0) continue;
      isEnabled = true;
      const counts = this.walked.actions[instance!.action.name]!;
      counts.enabled++;
      counts.generated += successors.length;
      this.walked.generated += successors.length;
      const inside: Successor[] = [];
      for (const step of successors) {
        const isInside = stepper.isInside(step.parts);
        const wrong = [
          ...stepper.violatedInvariants(step.parts, isChecked),
          ...stepper.violatedSteps(from, step, isChecked),
        ];
        // A constraint that throws also excludes its state.
        if ((wrong.length > 0 || !isInside) && this.#fails(start, [...steps, step], false)) return false;
        if (isInside) inside.push(step);
      }
      if (inside.length > 0) return steps.push(inside[this.#below(inside.length)]!) > 0;
    }
    if (!isEnabled && this.#checksDeadlock) this.#fails(start, steps, true);
    return false;
  }

  /** Records the first failure at the end of a walk, if there is one: of the actions or a deadlock, or else of a property. */
  #fails(start: Parts, steps: readonly Successor[], isOfActions: boolean): boolean {
    const stepper = this.#stepper;
    const moves = steps.filter((step) => !stepper.isSame(step.from, step.parts));
    const path = {
      states: [start, ...moves.map(({ parts }) => parts)],
      actions: moves.map(({ instance }) => instance.action.name),
    };
    const checked = new Set([...this.#checked].map(({ name }) => name));
    mute(true);
    const found = isOfActions
      ? findingsAt(stepper, path, [])[0]
      : failedProperties(stepper, path).find(
          ({ name, question }) => checked.has(name) || question === "constraint",
        );
    if (found !== undefined) {
      const { step: _, name, ...failure } = found;
      const trace = path.states.map((parts, at) => traceStep(stepper, at, moves[at - 1] ?? null, parts));
      const isInitial =
        moves.length === 0 &&
        found.kind === "invariant" &&
        [...this.#checked].some((one) => one.name === name && one.isInitial);
      this.walked.violation = {
        ...failure,
        property: name,
        trace: withRelevance(trace, found.reads),
        ...(isInitial && { isInitial }),
      };
    }
    mute(false);
    return found !== undefined;
  }

  #write(file: string, start: Parts, steps: readonly Successor[]): void {
    const states = [{ text: "Initial predicate", parts: start }, ...steps].map(
      ({ text, parts }, at) =>
        `\\* <${text}>\nSTATE_${at + 1} == \n${stateText(this.#stepper.stateOf(parts))}\n\n\n`,
    );
    writeReport("-simulate", {
      file,
      text: `---------------- MODULE ${basename(file)} -----------------\n${states.join("")}${"=".repeat(49)}\n`,
    });
  }

  /** Returns a random whole number below `count`: a counter, mixed by the finalizer of MurmurHash3. */
  #below(count: number): number {
    this.#random = (this.#random + 0x9e3779b9) | 0;
    let bits = Math.imul(this.#random ^ (this.#random >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return Math.floor((((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32) * count);
  }
}

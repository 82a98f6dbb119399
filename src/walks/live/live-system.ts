/**
 * A model with a real library as a system to walk on: its steps on live nodes, and the checks of each step. As in
 * model-system.ts, a failure is only a candidate, which a real search confirms.
 */
import { hash } from "immutable";
import { type SpecPredicate, supposing } from "../../engine/evaluation/evaluate-spec.ts";
import { productOf } from "../../engine/evaluation/instances.ts";
import { avalanche } from "../../engine/parts/words.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { Model } from "../../spec/model/model.ts";
import type { SeenStep } from "../../spec/model/sees.ts";
import { stutteringRule } from "../../spec/model/stuttering.ts";
import { HIDDEN } from "../../spec/values/value.ts";
import { failureName, NO_CRASH, warningsOf } from "../failure-names.ts";
import { DEADLOCK, type ModelSystemOptions } from "../model-system.ts";
import type { Checked, Choice, Trait, WalkedSystem } from "../system.ts";
import { CheckedStep } from "./checked-step.ts";
import { isOfLibrary, type LiveState } from "./live-state.ts";
import { type LiveChoice, type LiveStep, LiveSteps } from "./live-steps.ts";
import { RepeatedQuestion } from "./repeated-question.ts";
import { changeTrait, messageTrait } from "./traits.ts";

interface LiveCheck {
  readonly question: SpecPredicate;
  readonly instances: readonly RepeatedQuestion[];
}

export class LiveSystem extends LiveSteps implements WalkedSystem<LiveState> {
  readonly starts: readonly LiveState[];
  readonly startFailures: readonly (string | null)[];
  readonly reached = new Set<string>();
  readonly #options: ModelSystemOptions;
  readonly #checked = new CheckedStep();
  readonly #checks: readonly LiveCheck[];
  readonly #viewHashes = new WeakMap<object, number>();

  constructor(model: Model, library: LiveLibrary, options: ModelSystemOptions) {
    super(model, library);
    this.#options = options;
    this.#checks = checksOf(
      model,
      options,
      (question, bound) => new RepeatedQuestion(question, bound, this.#checked, library),
    );
    const starts = this.stepper.initialStates().filter((parts) => this.stepper.isInside(parts));
    this.starts = starts.map((parts) => ({ parts, shown: parts }));
    this.startFailures = starts.map((parts) => this.#failure(parts, parts, null));
  }

  check(from: LiveState, step: LiveStep): Checked {
    const before = from.shown;
    const { to, choice, threw } = step;
    const [action] = choice.instance.words;
    if (threw)
      return this.#options.known.includes(action) ? this.avoid(from, step, action) : { failure: action };
    // A search with digests may take this for a stuttering step.
    if (to.shown.every((part, slot) => part === before[slot])) {
      const failure = this.stutteringFailure(before, step.label ?? null);
      return failure === null ? "inside" : { failure };
    }
    const failure =
      this.#failure(before, to.shown, step) &&
      this.#failure(this.#normalizedParts(before), this.#normalizedParts(to.shown), step);
    if (failure === NO_CRASH) return this.#crashAt(from, step);
    if (failure !== null) return { failure };
    return this.stepper.isInside(to.shown) ? "inside" : "outside";
  }

  /** Returns the text of the error that a failed property throws at a step; null if the property is just false. */
  errorOf(name: string, from: LiveState, step: LiveStep | null): string | null {
    const instances = this.#checks.flatMap(({ question, instances }) =>
      question.of.name === name ? instances : [],
    );
    this.#checked.moveTo(this.#normalizedParts(from.shown), this.#normalizedParts((step?.to ?? from).shown));
    const error = instances.map((one) => one.answer(step?.label ?? null)).find((one) => one instanceof Error);
    return error?.message ?? null;
  }

  protected override stutteringFailure(parts: Parts, seen: SeenStep | null): string | null {
    if (seen === null) return null;
    const label = { ...seen, isStuttering: true } as const;
    const failed = this.#checks.find(({ question, instances }) => {
      if (question.kind !== "step" || stutteringRule(question.of, seen.action) === "exempt") return false;
      const normalized = this.#normalizedParts(parts);
      this.#checked.moveTo(normalized, normalized);
      return !allHold(instances, label);
    });
    return failed?.question.of.name ?? null;
  }

  traitsOf(from: LiveState, step: LiveStep): Trait[] {
    const received = (choice: Choice): unknown => (choice as LiveChoice).received;
    const waiting = this.instances.filter(({ role, from }) => role === "delivery" && from === step.node);
    return [
      changeTrait(from, step, received(step.choice)),
      ...waiting.flatMap((instance) =>
        this.choicesOf(step.to, instance).map((one) => messageTrait(one, received(one))),
      ),
    ];
  }

  checkEnd(state: LiveState): string | null {
    const { deadlock, known } = this.#options;
    if (!deadlock || known.includes(DEADLOCK)) return null;
    if (supposing(() => this.stepper.isFinal(state.parts)) === true) return null;
    return this.stepper.isDeadlock(state.parts) ? DEADLOCK : null;
  }

  /** Only the views of nodes count, because hashing every history would take as long as the step. */
  changedValues(from: LiveState, to: LiveState): number[] {
    const views = to.shown.filter((part, slot) => part !== from.shown[slot]).filter(isOfLibrary);
    return views.map(hashOfView);
  }

  /** Covers the views, the budgets and the messages that can be delivered. It omits histories, for the same reason. */
  hashOfState(state: LiveState): number {
    let sum = 0;
    for (const part of state.shown)
      if (typeof part === "number") sum = avalanche(sum + part + 1);
      else if (isOfLibrary(part))
        sum = avalanche(sum + this.#viewHashes.getOrInsertComputed(part, () => hashOfView(part)));
    for (const { instance, content } of this.choices(state))
      if (instance.role === "delivery") sum = avalanche(sum + content);
    return sum;
  }

  /** A walk avoids a step with a reported error or crash. A crashed node would cause further failures. */
  protected avoid(_from: LiveState, _step: LiveStep, _failure: string): "outside" {
    return "outside";
  }

  #crashAt(from: LiveState, step: LiveStep): Checked {
    const { explain } = this.stepper.model.properties.find(({ name }) => name === NO_CRASH)!;
    const failure = failureName({
      property: NO_CRASH,
      message: this.stepper.look(step.to.shown, (s) => explain!(s, s)),
    });
    return this.#options.known.includes(failure) ? this.avoid(from, step, failure) : { failure };
  }

  #normalizedParts(parts: Parts): Parts {
    return parts.map((part, slot) => this.normalized(part, slot));
  }

  /** Returns the name of the first check that fails. `step` is null in an initial state. */
  #failure(before: Parts, after: Parts, step: LiveStep | null): string | null {
    this.#checked.moveTo(before, after);
    for (const check of this.#checks) if (this.#fails(check, step)) return check.question.of.name;
    return null;
  }

  /** A goal or a constraint fails only by throwing. */
  #fails({ question, instances }: LiveCheck, step: LiveStep | null): boolean {
    const { kind, of } = question;
    if (kind === "invariant") return !allHold(instances, null);
    if (kind === "step") {
      const applies = step !== null && !of.except.includes(step.choice.instance.words[0]);
      return applies && !allHold(instances, step.label ?? null);
    }
    if (this.reached.has(of.name)) return false;
    const answers = instances.map((one) => one.answer(null));
    if (!answers.includes(true)) return answers.some((answer) => answer instanceof Error);
    if (kind === "reachable") this.reached.add(of.name);
    return false;
  }
}

function hashOfView(view: Readonly<Record<string, unknown>>): number {
  return Object.keys(view).reduce(
    (sum, name) => (name === HIDDEN ? sum : avalanche(sum + hash(view[name]))),
    0,
  );
}

function allHold(instances: readonly RepeatedQuestion[], label: SeenStep | null): boolean {
  for (const one of instances) if (one.answer(label) !== true) return false;
  return true;
}

function checksOf(
  model: Model,
  { properties, known }: ModelSystemOptions,
  instanceOf: (question: SpecPredicate, bound: Record<string, unknown>) => RepeatedQuestion,
): LiveCheck[] {
  const checked = model
    .checkedProperties(properties)
    .filter(
      ({ kind, expected }) => kind === "invariant" || kind === "step" || (kind === "reachable" && expected),
    );
  const questions = [
    ...model.constraints.map((of): SpecPredicate => ({ kind: "constraint", of })),
    ...[...checked, ...warningsOf(model, properties)].map((of): SpecPredicate => ({ kind: of.kind, of })),
  ];
  return questions
    .filter(({ of }) => !known.includes(of.name))
    .map((question) => {
      const bindings = productOf("bindings" in question.of ? question.of.bindings : []);
      return { question, instances: bindings.map((bound) => instanceOf(question, bound)) };
    });
}

/**
 * A TLA+ spec as a system to walk on, without an engine. A step outside the constraints counts as disabled, unless it
 * violates a property: like TLC, a search checks such a state too.
 */

import { callBegins, callEnds } from "../../search/spec-calls.ts";
import type { FrontEndState, PlainCall, PlainSteps, PlainTest } from "../../spec/front-end/plain-steps.ts";
import { DEADLOCK, type ModelSystemOptions } from "../model-system.ts";
import { type Checked, type Choice, NO_NODE, type WalkedSystem, type WalkStep } from "../system.ts";
import { Deliveries, describedInstance, type PlainChoice, type PlainInstance } from "./deliveries.ts";

/** A test, and its name in the message about an evaluation that does not return. */
interface Test {
  readonly test: PlainTest;
  readonly label: string;
}

export class PlainSystem implements WalkedSystem<FrontEndState> {
  readonly nodes: readonly string[];
  readonly starts: readonly FrontEndState[];
  readonly startFailures: readonly (string | null)[];
  readonly reached = new Set<string>();
  readonly #plain: PlainSteps;
  readonly #options: Omit<ModelSystemOptions, "properties">;
  readonly #properties: readonly Test[];
  readonly #constraints: readonly Test[];
  readonly #local: readonly PlainChoice[];
  readonly #deliveries: Deliveries;
  /** By kind. */
  readonly #labels: string[] = [];

  constructor(plain: PlainSteps, options: Omit<ModelSystemOptions, "properties">) {
    this.nodes = plain.nodes;
    this.#plain = plain;
    this.#options = options;
    this.#properties = plain.properties.filter(({ name }) => !options.known.includes(name)).map(labelled);
    this.#constraints = plain.constraints.map(labelled);
    this.#local = plain.calls.filter(({ inbox }) => inbox === null).map(localChoice);
    this.#deliveries = new Deliveries(plain.calls, plain.nodes);
    for (const { alternative } of plain.calls)
      this.#labels[alternative.kind] = `action ${alternative.action}`;
    this.starts = plain.starts.filter((start) => this.#constrained(null, start) === "inside");
    this.startFailures = this.starts.map((start) => this.#violatedBy(null, start));
  }

  get instances(): PlainInstance[] {
    return [...this.#local.map(({ instance }) => instance), ...this.#deliveries.allInstances()];
  }

  /** Omits the messages that an action instance cannot take, because a handler takes few of those on its link. */
  choicesOf(state: FrontEndState, instance: PlainInstance): readonly Choice[] {
    if (instance.calls[0].inbox === null) return [this.#local[instance.ordinal]];
    return this.#deliveries
      .choicesOf(state, instance)
      .filter((choice) => this.steps(state, choice).length > 0);
  }

  /** Without `withSpent`, omits the messages of which a bag has no copy left. Few actions take them. */
  choices(state: FrontEndState, withSpent = true): Choice[] {
    const choices: Choice[] = [];
    for (const choice of this.#local)
      if (!choice.instance.calls[0].isKnownDisabled(state)) choices.push(choice);
    this.#deliveries.addChoices(state, withSpent, choices);
    return choices;
  }

  steps(state: FrontEndState, choice: PlainChoice): WalkStep<FrontEndState>[] {
    const steps: WalkStep<FrontEndState>[] = [];
    for (const call of choice.instance.calls) {
      const successors = this.#successors(state, call, choice);
      if (successors?.length === 0) continue;
      const own = choice.received === null ? choice : this.#deliveries.choiceTo(call, choice.received);
      const { role, from, to: receiver } = own.instance;
      const [node, isFault] = [choice.received === null ? from : receiver, role === "fault"];
      const threw = successors === null;
      let outcome = 0;
      for (const to of successors ?? [state]) {
        if (!threw && this.#isDisabled(state, to)) continue;
        const spendsBudget = call.spends(state, to);
        steps.push({ choice: own, outcome: outcome++, to, node, isFault, spendsBudget, threw });
      }
    }
    return steps;
  }

  check(from: FrontEndState, { to, choice, threw }: WalkStep<FrontEndState>): Checked {
    if (threw) return { failure: (choice as PlainChoice).instance.calls[0].alternative.action };
    const failure = this.#violatedBy(from, to);
    return failure === null ? this.#constrained(from, to) : { failure };
  }

  checkEnd(state: FrontEndState): string | null {
    const { deadlock, known } = this.#options;
    if (!deadlock || known.includes(DEADLOCK)) return null;
    callBegins("the next-state relation");
    const isDeadlock = this.#plain.isDeadlock(state);
    callEnds();
    return isDeadlock ? DEADLOCK : null;
  }

  changedValues(from: FrontEndState, to: FrontEndState): number[] {
    return this.#plain.changedValues(from, to);
  }

  /** Returns null after an evaluation error that is not reported yet. */
  #successors(
    state: FrontEndState,
    call: PlainCall,
    { received }: PlainChoice,
  ): readonly FrontEndState[] | null {
    if (call.isKnownDisabled(state)) return [];
    const { kind, action } = call.alternative;
    callBegins(this.#labels[kind]);
    let successors = call.successors(state, received);
    // A search gives an action no step in a state where any part of it has an error, so it could not confirm such a step.
    if (
      this.#options.known.includes(action) &&
      (successors === null || this.#plain.throwsAround(call, state))
    )
      successors = [];
    callEnds();
    return successors;
  }

  #isDisabled(from: FrontEndState, to: FrontEndState): boolean {
    return this.#constrained(from, to) === "outside" && this.#violatedBy(from, to) === null;
  }

  #violatedBy(from: FrontEndState | null, to: FrontEndState): string | null {
    for (const one of this.#properties) if (answerOf(one, from, to) !== true) return one.test.name;
    return null;
  }

  #constrained(from: FrontEndState | null, to: FrontEndState): Checked {
    for (const one of this.#constraints) {
      const [answer, { name }] = [answerOf(one, from, to), one.test];
      if (answer === null && !this.#options.known.includes(name)) return { failure: name };
      if (answer !== true) return "outside";
    }
    return "inside";
  }
}

function labelled(test: PlainTest): Test {
  return { test, label: `${test.kind} ${test.name}` };
}

function answerOf({ test, label }: Test, from: FrontEndState | null, to: FrontEndState): boolean | null {
  callBegins(label);
  const answer = test.holds(from, to);
  callEnds();
  return answer;
}

function localChoice(call: PlainCall, ordinal: number): PlainChoice {
  const link = { from: call.nodes[0] ?? NO_NODE, to: call.nodes.at(-1) ?? NO_NODE };
  return { instance: describedInstance(call, { ...link, ordinal }), message: -1, content: 0, received: null };
}

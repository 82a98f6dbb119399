/**
 * The calls of a spec's functions that make up a trace. A replay evaluates every action in every state, several times
 * and on proxies. A debugger must see only the call that each step really made, and then the call that failed.
 */
import { ask, evaluateAction, repeatAction } from "../../engine/evaluation/evaluate-spec.ts";
import { messagesFor, productOf } from "../../engine/evaluation/instances.ts";
import { questionsOf } from "../../engine/step/evaluate.ts";
import type { OnState } from "../../engine/step/scenario.ts";
import { boundText } from "../../engine/step/step-text.ts";
import { type Parts, readerOf, type Stepper, type Successor } from "../../engine/step/stepper.ts";
import { isOfAction, isOfProperty, type Violation } from "../../engine/step/trace.ts";
import { withStep } from "../../spec/model/sees.ts";

export interface RealCall {
  /** Such as `step 3: Timeout(n1)`. */
  readonly title: string;
  /** The state in which the call starts. */
  readonly parts: Parts;
  readonly repeat: () => void;
}

export class RealCalls {
  readonly #stepper: Stepper;
  readonly #states: Parts[] = [];
  readonly #steps: Successor[] = [];

  constructor(stepper: Stepper) {
    this.#stepper = stepper;
  }

  readonly add: OnState = (parts, step) => {
    this.#states.push(parts);
    if (step !== null) this.#steps.push(step);
  };

  /** Returns the calls in order. This evaluates the spec, so call it before a debugger attaches. */
  endingIn(ending: Violation): RealCall[] {
    const steps = this.#steps.map((step, at) => ({
      title: `step ${at + 1}: ${step.text}`,
      parts: step.from,
      repeat: () => this.#repeatStep(step),
    }));
    const repeat = isOfAction(ending) ? this.#failedAction(ending) : this.#failedProperty(ending);
    if (repeat === null) return steps;
    const title = `the failure: ${ending.property}${ending.instance}`;
    return [...steps, { title, parts: this.#states.at(-1)!, repeat }];
  }

  #repeatStep({ instance, argument, from, operations }: Successor): void {
    repeatAction(instance, argument, readerOf(from));
    // The operations call the functions of `m.history` and `m.change`.
    const parts = [...from];
    for (const operation of operations)
      parts[operation.slot] = this.#stepper.applied(parts[operation.slot], operation);
  }

  #failedAction({ property }: Violation): RealCall["repeat"] | null {
    const partAt = readerOf(this.#states.at(-1)!);
    for (const instance of this.#stepper.instances.filter(({ action }) => action.name === property))
      for (const message of messagesFor(instance, partAt)) {
        const evaluate = () => evaluateAction(instance, message, partAt);
        const { error, argument } = evaluate();
        if (error === null) continue;
        // If a computed range threw, the action itself was never called, and its argument is incomplete.
        const isOfRange = instance.action.computed.some(
          ({ name }) => !Object.hasOwn(argument as object, name),
        );
        return isOfRange ? evaluate : () => repeatAction(instance, argument, partAt);
      }
    return null;
  }

  #failedProperty(ending: Violation): RealCall["repeat"] | null {
    const states = this.#states;
    const actions = this.#steps.map(({ instance }) => instance.action.name);
    const label = actions.length === 0 ? null : this.#stepper.labelOf(this.#steps.at(-1)!);
    const question = questionsOf(this.#stepper, { states, actions, label }).find(
      ({ kind, of }) => isOfProperty(ending, of.name) && kind === (ending.question ?? kind),
    );
    if (question === undefined) return null;
    const bindings = "bindings" in question.of ? productOf(question.of.bindings) : [{}];
    const bound = bindings.find((one) => boundText(one, question.of) === ending.instance);
    if (bound === undefined) return null;
    const after = readerOf(states.at(-1)!);
    if (question.kind !== "step") return () => ask(question, bound, after);
    return () => ask(question, withStep(question.of, bound, label), readerOf(states.at(-2)!), after);
  }
}

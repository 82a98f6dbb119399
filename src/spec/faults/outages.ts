/**
 * Erases outages for a search with `m.rounds` or by paths. An outage is a crash, a pause or a partition. If outages only disable
 * steps, a behaviour without its outages is still a behaviour, and has the same records and histories.
 *
 * An action may ask about outages, so that condition needs a test. While outages are erased, none begins, and each
 * evaluation of an action is repeated with all other answers to its questions. A repetition may only have outcomes of the
 * first evaluation, or idle outcomes, which at most spend fault budgets. The answers need not fit a reachable state, so
 * the test can fail without need. Each search has the remaining conditions in its own outages.ts.
 */
import { is } from "immutable";
import type { ActionDefinition, PropertyDefinition } from "../model/definitions.ts";
import { Scoped } from "../scoped.ts";
import type { Operation } from "../state/made.ts";
import { areSameOperations } from "../state/operations.ts";
import { everyStateIn, outcomeOf } from "../state/outcomes.ts";
import { type Outcome, State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Environment } from "./environment.ts";
import { at, partOf } from "./restart.ts";
import { Supposition } from "./supposition.ts";

/** Enough for an action that asks about each of eight nodes. */
const REPETITIONS_MAX = 256;

/** The results of the test, for one search. */
export interface Erasure {
  /** Why the outages must not be erased; null so far. It follows the word "because". */
  objection: string | null;
  /** The ordinals of the actions that have had an idle outcome during an outage. */
  readonly idleActions: Set<number>;
}

interface Naming {
  readonly actions: readonly ActionDefinition[];
  readonly givenSteps: readonly string[];
  readonly properties: readonly PropertyDefinition[];
}

export class Outages {
  /** The budgets of the outages, and the cells that hold the current ones. */
  readonly variables: StateVariable[] = [];
  /** The ordinals of the actions that begin or end an outage. */
  readonly actions: number[] = [];
  /** Null while outages happen as declared. */
  readonly erasure = new Scoped<Erasure | null>(null);
  readonly #environment: Environment;

  constructor(environment: Environment) {
    this.#environment = environment;
  }

  /** Whether a variable currently lacks values that it has with outages. */
  hides(variable: StateVariable): boolean {
    return this.erasure.value !== null && (variable.fault || this.variables.includes(variable));
  }

  /** Whether `m.startAfter` or the option `only` of a step property needs the steps of an outage. */
  areNamedIn({ actions, givenSteps, properties }: Naming): boolean {
    const named = [...givenSteps, ...properties.flatMap(({ only }) => only ?? [])];
    return this.actions.some((action) => named.some((text) => text.includes(actions[action].name)));
  }

  /** Wraps an action, so that it follows `erasure`. */
  erasable(action: ActionDefinition): ActionDefinition {
    const isOutage = this.actions.includes(action.ordinal);
    return {
      ...action,
      run: (s, argument) => {
        const erasure = this.erasure.value;
        if (erasure === null) return action.run(s, argument);
        return isOutage ? undefined : this.#tested(action, s, argument, erasure);
      },
    };
  }

  /** Returns the outcome without outages, and compares the outcomes during outages with it. */
  #tested(action: ActionDefinition, s: State, argument: unknown, erasure: Erasure): Outcome {
    const supposition = new Supposition();
    const run = (): Outcome =>
      this.#environment.supposition.during(supposition, () => outcomeOf(action, s, argument));
    const object = (what: string): void => {
      erasure.objection ??= `action ${action.name} ${what}`;
    };
    const outcome = run();
    try {
      for (let count = 1; erasure.objection === null && supposition.advance(); count++) {
        if (count > REPETITIONS_MAX) object("asks about too many crashes, pauses or partitions");
        for (const operations of addedSteps(run(), outcome))
          if (operations.every((operation) => isIdle(operation, s))) erasure.idleActions.add(action.ordinal);
          else object("has a step that needs a crash, a pause or a partition");
      }
    } catch (error) {
      object("may fail during a crash, a pause or a partition");
      throw error;
    }
    return outcome;
  }
}

/** Returns the operations of the states that `outcome` has and `usual` lacks. */
export function addedSteps(outcome: Outcome, usual: Outcome): Operation[][] {
  const stepsOf = (some: Outcome): Operation[][] => everyStateIn(some).map(State.operationsOf);
  return stepsOf(outcome).filter((step) => !stepsOf(usual).some((known) => areSameOperations(step, known)));
}

export function isIdle({ code, kind, slot, operand }: Operation, s: State): boolean {
  if (code === "spend") return kind.fault;
  return code === "assign" && is(operand, s.get(partOf(kind), ...at(kind.ownerIds(slot))));
}

/** Cross-checks one state or step: compares what the spec's functions give there with what the search has reported. */

import type { Engine } from "../../engine/engine.ts";
import type { IdleSteps } from "../../engine/idle/idle-steps.ts";
import { isOfFaults } from "../../engine/ignore/ignore-off.ts";
import { type Parts, type PropertyInstance, Stepper, type Successor } from "../../engine/step/stepper.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Mailbox } from "../../spec/state/state-variable.ts";
import { show } from "../../spec/values/show.ts";
import { CopyValues } from "./cross-check-values.ts";

const UNREPORTED = "but the search did not report it";

/** A state in which the search and the spec's functions disagree. */
export interface Disagreement {
  /** A sentence with both answers: that of the spec's functions, and that of the search. */
  readonly what: string;
  /** The state, as text and as the ids of its parts. */
  readonly state: string;
  readonly ids: Int32Array;
}

export interface AuditedSuccessor {
  readonly successor: Successor;
  readonly ids: Int32Array;
  readonly isInside: boolean;
  readonly state: number;
  /** Whether the search may have skipped this step as idle. It may then have stored the state at any depth. */
  readonly mayBeSkipped: boolean;
}

interface StateCheckOptions {
  readonly deadlock: boolean;
  /** Decides whether to evaluate a property this time. */
  readonly isAsked: (property: PropertyDefinition) => boolean;
}

export class StateCheck {
  readonly values: CopyValues;
  readonly #copy: Model;
  readonly #stepper: Stepper;
  readonly #deadlock: boolean;
  readonly #idle: IdleSteps | null;
  readonly #isAsked: StateCheckOptions["isAsked"];
  /** The kind and name of each violation that the search found. */
  readonly #reported: ReadonlySet<string>;

  constructor(engine: Engine, copy: Model, { deadlock, isAsked }: StateCheckOptions) {
    this.#copy = copy;
    this.#stepper = new Stepper(copy, { isPlain: true });
    this.#deadlock = deadlock;
    this.#idle = engine.idle;
    this.#isAsked = isAsked;
    this.#reported = new Set(engine.findings.violations().map(({ kind, name }) => `${kind} ${name}`));
    this.values = new CopyValues(engine, copy, this.#stepper.codec);
  }

  /** The number of action instances. */
  get instanceCount(): number {
    return this.#stepper.instances.length;
  }

  /** Returns a disagreement if a step violates a step property that the search did not report. */
  violatedBy(next: AuditedSuccessor, from: Parts, ids: Int32Array): Disagreement | null {
    if (!this.#copy.properties.some(({ kind }) => kind === "step")) return null;
    const reached = { ...next.successor, parts: this.values.asStored(next.ids) };
    const failed = this.#stepper.violatedSteps(this.values.asStored(ids), reached, this.#isAsked);
    const wrong = this.#unreported(failed, "step");
    if (wrong === null) return null;
    return this.disagreementIn(`the step ${next.successor.text} violates ${wrong}, ${UNREPORTED}`, from, ids);
  }

  /** Returns all successors, or a disagreement: an unstored successor, or a finding that the search did not report. */
  expand(from: Parts, ids: Int32Array): AuditedSuccessor[] | Disagreement {
    const settled = this.values.asStored(ids);
    const failed = this.#unreported(this.#stepper.violatedInvariants(settled, this.#isAsked), "invariant");
    if (failed !== null) return this.disagreementIn(`a state violates ${failed}, ${UNREPORTED}`, from, ids);
    const goal = this.#stepper
      .reachedIn(settled, this.#isAsked)
      .find(({ property }) => !this.#reported.has(`property-error ${property.name}`));
    if (goal !== undefined)
      return this.disagreementIn(
        `${goal.property.name} is reached, but the search reported it as not reached`,
        from,
        ids,
      );
    const { successors, errors } = this.#stepper.expand(from);
    const error = errors.find(({ action }) => !this.#reported.has(`action-error ${action}`));
    if (error !== undefined) return this.disagreementIn(`${error.text} throws, ${UNREPORTED}`, from, ids);
    if (this.#deadlock && !this.#reported.has("deadlock deadlock") && this.#stepper.isDeadlock(settled))
      return this.disagreementIn(`a state is a deadlock, ${UNREPORTED}`, from, ids);
    const reached: AuditedSuccessor[] = [];
    for (const successor of this.#withFaultsOf(settled, from, successors)) {
      const next = this.values.idsOf(successor.parts, from, ids);
      const isInside = this.meetsConstraints(next);
      const state = isInside ? this.values.find(next) : -1;
      const mayBeSkipped = this.#maySkip(successor, ids, next);
      if (state < 0 && mayBeSkipped) continue;
      if (isInside && state < 0)
        return this.disagreementIn(
          `${successor.text} leads to a state that the search did not find`,
          from,
          ids,
        );
      reached.push({ successor, ids: next, isInside, state, mayBeSkipped });
    }
    return reached;
  }

  /** Whether the search skips idle steps, and this delivery or loss only removes messages and spends a loss budget. */
  #maySkip({ instance }: Successor, before: Int32Array, after: Int32Array): boolean {
    const idle = this.#idle;
    if (idle === null || instance.action.receive === null) return false;
    const [from, to] = [this.values.asStored(before), this.values.asStored(after)];
    return after.every((part, slot) => {
      if (part === before[slot] || idle.lossBudgets.some(({ firstSlot }) => firstSlot === slot)) return true;
      if (!idle.networks.some(({ slots }) => slots.includes(slot))) return false;
      return (to[slot] as Mailbox).every(
        (copies, message) => copies <= (from[slot] as Mailbox).get(message, 0),
      );
    });
  }

  /**
   * Replaces the steps of standard faults in `successors` by those from `settled`, which is `from` without its ignored
   * messages. The search has removed these messages, so it never takes a fault step such as losing one of them.
   */
  #withFaultsOf(settled: Parts, from: Parts, successors: readonly Successor[]): readonly Successor[] {
    const isFault = ({ instance }: Successor): boolean => isOfFaults(instance.action);
    if (!successors.some(isFault) || settled.every((part, at) => part === from[at])) return successors;
    return [
      ...successors.filter((one) => !isFault(one)),
      ...this.#stepper.expand(settled).successors.filter(isFault),
    ];
  }

  disagreementIn(what: string, from: Parts, ids: Int32Array): Disagreement {
    return { what, state: show(this.#stepper.stateOf(from)), ids };
  }

  #unreported(failed: readonly PropertyInstance[], kind: "invariant" | "step"): string | null {
    const one = failed.find(
      ({ property, error }) =>
        !this.#reported.has(`${error === null ? kind : "property-error"} ${property.name}`),
    );
    return one === undefined ? null : one.property.name + one.instance;
  }

  meetsConstraints(ids: Int32Array): boolean {
    return this.#copy.constraints.length === 0 || this.#stepper.isInside(this.values.asStored(ids));
  }
}

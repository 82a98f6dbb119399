/**
 * The deadlocks that one state does not show. If a spec can reach a final state without faults, a final state must stay
 * reachable without further faults. In any other spec, a state that is not final needs a step of the protocol.
 * The spec's own restart of a running node is a fault. Byzantine nodes may stay silent, unless the path to a state has
 * needed one of their votes: honest nodes pass on the signed votes that they have seen.
 */
import { hasTraitors } from "../../spec/byzantine.ts";
import type { Model } from "../../spec/model/model.ts";
import { hasOwnCrashes } from "../evaluation/deadlock.ts";
import type { Parts, Stepper } from "../step/stepper.ts";
import { FinalSearch, type Reach } from "./final-search.ts";

/** Whether the steps of a single state can seem to be progress, although they need a fault. */
export function hasHiddenFaults(model: Model): boolean {
  return hasTraitors(model.idSets) || hasOwnCrashes(model);
}

/** Whether these rules may find a deadlock that deadlock.ts does not. */
export function needsStuckRule(model: Model): boolean {
  return model.frontEnd === null && (model.finals.length > 0 || hasHiddenFaults(model));
}

export class StuckRule {
  readonly #usual: FinalSearch;
  /** Null if the spec has no Byzantine nodes. */
  readonly #silent: FinalSearch | null;

  constructor(stepper: Stepper, goal: "final" | "step") {
    this.#usual = new FinalSearch(stepper, goal);
    this.#silent = hasTraitors(stepper.model.idSets) ? new FinalSearch(stepper, goal, true) : null;
  }

  get work(): number {
    return this.#usual.work + (this.#silent?.work ?? 0);
  }

  /** Whether the Byzantine nodes may have been silent on the way to a state. */
  mayBeSilent(parts: Parts): boolean {
    return this.#silent?.isReachable(parts) ?? false;
  }

  reachFrom(parts: Parts): Reach {
    return (this.mayBeSilent(parts) ? this.#silent! : this.#usual).reachFrom(parts);
  }

  whyStuck(parts: Parts): string {
    if (!this.mayBeSilent(parts)) return `without a further fault, ${this.#usual.whyStuck(parts)}`;
    return `if the Byzantine nodes stay silent, ${this.#silent!.whyStuck(parts)}`;
  }
}

/** Returns what each state must reach. A complete search knows that without a short search. */
export function goalOf(stepper: Stepper): "final" | "step" {
  const toFinal = new FinalSearch(stepper, "final");
  const mayEnd = (start: Parts): boolean => toFinal.reachFrom(start) === "reaches";
  return stepper.model.finals.length > 0 && stepper.initialStates().some(mayEnd) ? "final" : "step";
}

/** Returns why the last state of a replay is a deadlock by these rules; null if it is not known to be one. */
export function whyStuck(stepper: Stepper, parts: Parts): string | null {
  if (!needsStuckRule(stepper.model)) return null;
  const rule = new StuckRule(stepper, goalOf(stepper));
  return rule.reachFrom(parts) === "stuck" ? rule.whyStuck(parts) : null;
}

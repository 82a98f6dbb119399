/**
 * The deadlocks that one state does not show. If a spec can reach a final state without faults, a final state must stay
 * reachable without further faults. In any other spec, a state that is not final needs a step of the protocol.
 * Both rules count neither a Byzantine node's vote, nor the spec's own restart of a running node.
 */
import { hasTraitors } from "../../spec/byzantine.ts";
import type { Model } from "../../spec/model/model.ts";
import { hasOwnCrashes } from "../evaluation/deadlock.ts";
import type { Parts, Stepper } from "../step/stepper.ts";
import { FinalSearch } from "./final-search.ts";

/** Whether the steps of a single state can seem to be progress, although they need a fault. */
export function hasHiddenFaults(model: Model): boolean {
  return hasTraitors(model.idSets) || hasOwnCrashes(model);
}

/** Whether these rules may find a deadlock that deadlock.ts does not. */
export function needsStuckRule(model: Model): boolean {
  return model.frontEnd === null && (model.finals.length > 0 || hasHiddenFaults(model));
}

/** Whether the final states may be meant only for the time after a fault, as in "all nodes are down". */
export function mayEndOnlyAfterFault({ building, actions, variables }: Model): boolean {
  const isFault = ({ fault }: { readonly fault: unknown }): boolean => Boolean(fault);
  return building.faults !== null || actions.some(isFault) || variables.some(isFault);
}

/** Returns why a state is a deadlock by these rules; null if it is not known to be one. */
export function whyStuck(stepper: Stepper, parts: Parts): string | null {
  const { model } = stepper;
  if (!needsStuckRule(model)) return null;
  const toFinal = new FinalSearch(stepper, "final");
  const mayEnd = (start: Parts): boolean => toFinal.reachFrom(start) === "reaches";
  const mustEnd =
    model.finals.length > 0 && (!mayEndOnlyAfterFault(model) || stepper.initialStates().some(mayEnd));
  const search = mustEnd ? toFinal : new FinalSearch(stepper, "step");
  return search.reachFrom(parts) === "stuck" ? search.whyStuck : null;
}

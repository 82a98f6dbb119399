/**
 * Finds the states that a model reaches within its limits, and whether a node is down in them. If a spec has its own actions
 * for crashes and restarts, only the path shows that: a node is down from its crash until its next restart. A crash
 * may need several actions to restart all that it has stopped, so each of these actions has its own search.
 */
import { isRestart } from "../../spec/faults/kinds.ts";
import { isId } from "../../spec/values/ids.ts";
import { isOwnCrash, kindOfOutcome } from "../evaluation/deadlock.ts";
import type { RaisedModel, RaisedState, RaisedStep } from "./raised-model.ts";

/** The search ends with the level in which it has this many states. */
const STATES_MAX = 30_000;

/** A crash that no restart has ended: its node, if its arguments name one, and the slots that it has changed. */
interface Outage {
  readonly node: unknown;
  readonly slots: readonly number[];
}

interface Visit {
  readonly state: RaisedState;
  readonly outages: readonly Outage[];
}

/** Returns the keys of the states in which the action `restart` has no outage to end. With null, returns those of all states. */
export function reachableWithoutOutage(model: RaisedModel, restart: string | null): Set<string> {
  const keysByOutages = new Map<number, Set<string>>([[0, new Set()]]);
  const isNew = ({ state: { key }, outages }: Visit): boolean => {
    const keys = keysByOutages.getOrInsertComputed(outages.length, () => new Set());
    return !keys.has(key) && keys.add(key).size > 0;
  };
  const isRestarting = ({ instance: { action }, fault }: RaisedStep): boolean =>
    action.name === restart && isRestart(kindOfOutcome(action, fault));
  const outagesAfter = ({ state, outages }: Visit, step: RaisedStep): readonly Outage[] => {
    if (isRestarting(step)) return withoutOutage(outages, outageOf(model, state, step));
    const isCrash = restart !== null && isOwnCrash(step.instance.action, step.fault);
    return isCrash ? withOutage(outages, outageOf(model, state, step)) : outages;
  };
  // A node may be down from the start.
  const startingIn = (state: RaisedState): Visit => {
    const restarts = model.stepsFrom(state).filter(isRestarting);
    const outages = restarts
      .map((step) => outageOf(model, state, step))
      .filter(({ slots }) => slots.length > 0);
    return { state, outages: outages.reduce(withOutage, []) };
  };
  const visitsAfter = (visit: Visit): IteratorObject<Visit> =>
    model
      .stepsFrom(visit.state)
      .filter(({ exceeds, isOutside }) => exceeds.length === 0 && !isOutside)
      .map((step) => ({ state: step.to, outages: outagesAfter(visit, step) }));
  let level = model.stepper
    .initialStates()
    .map((parts) => startingIn(model.stateOf(parts)))
    .filter(isNew);
  for (let count = 0; level.length > 0 && count < STATES_MAX; count += level.length)
    level = level.flatMap((visit) => visitsAfter(visit).filter(isNew).toArray());
  return keysByOutages.get(0)!;
}

function withOutage(outages: readonly Outage[], { node, slots }: Outage): readonly Outage[] {
  const isKnown = outages.some((one) => one.node === node && one.slots.join() === slots.join());
  return isKnown ? outages : [...outages, { node, slots }];
}

function withoutOutage(outages: readonly Outage[], { node, slots }: Outage): readonly Outage[] {
  const ended = outages.findIndex((one) => one.node === node && one.slots.some((at) => slots.includes(at)));
  return ended < 0 ? outages : outages.toSpliced(ended, 1);
}

/** Returns the node and the changed slots of a crash or a restart. */
function outageOf(
  { stepper }: RaisedModel,
  from: RaisedState,
  { instance, argument, to }: RaisedStep,
): Outage {
  const fields = argument as Record<string, unknown>;
  const values = instance.action.receive === null ? Object.values(fields) : [fields.to];
  const isData = (slot: number): boolean => !["budget", "history"].includes(stepper.variableAt(slot).role);
  const slots = to.ids.flatMap((id, slot) => (id !== from.ids[slot] && isData(slot) ? slot : []));
  return { node: values.find(isId) ?? values[0], slots };
}

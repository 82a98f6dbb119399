/**
 * Finds the states that a model reaches within its limits, and whether a node is down in them. If a spec has its own actions
 * for crashes and restarts, only the path shows that: a node is down from its crash until its next restart.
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

export interface Reachable {
  /** The keys of the states. */
  readonly all: ReadonlySet<string>;
  /** The keys of the states that some path reaches without an outage. */
  readonly withoutOutage: ReadonlySet<string>;
}

export function reachableIn(model: RaisedModel): Reachable {
  const keysByOutages = new Map<number, Set<string>>();
  let count = 0;
  const isNew = ({ state: { key }, outages }: Visit): boolean => {
    const keys = keysByOutages.getOrInsertComputed(outages.length, () => new Set());
    return !keys.has(key) && keys.add(key).size > 0;
  };
  const starts = model.stepper.initialStates().map((parts) => model.stateOf(parts));
  let level: Visit[] = starts.map((state) => ({ state, outages: [] })).filter(isNew);
  for (; level.length > 0 && count < STATES_MAX; count += level.length)
    level = level.flatMap((visit) => visitsAfter(model, visit).filter(isNew).toArray());
  return {
    all: keysByOutages.values().reduce((all, keys) => all.union(keys)),
    withoutOutage: keysByOutages.get(0)!,
  };
}

function visitsAfter(model: RaisedModel, visit: Visit): IteratorObject<Visit> {
  return model
    .stepsFrom(visit.state)
    .filter(({ exceeds }) => exceeds.length === 0)
    .map((step) => ({ state: step.to, outages: outagesAfter(model, visit, step) }));
}

function outagesAfter(model: RaisedModel, { state, outages }: Visit, step: RaisedStep): readonly Outage[] {
  const { action } = step.instance;
  const isCrash = isOwnCrash(action, step.fault);
  if (!isCrash && !isRestart(kindOfOutcome(action, step.fault))) return outages;
  const node = nodeOf(step);
  const slots = step.to.ids.flatMap((id, slot) =>
    id === state.ids[slot] || model.stepper.variableAt(slot).role === "budget" ? [] : slot,
  );
  const isSame = (outage: Outage): boolean => outage.node === node && outage.slots.join() === slots.join();
  if (isCrash) return outages.some(isSame) ? outages : [...outages, { node, slots }];
  const ended = outages.findIndex((one) => one.node === node && one.slots.some((at) => slots.includes(at)));
  return ended < 0 ? outages : outages.toSpliced(ended, 1);
}

function nodeOf({ instance, argument }: RaisedStep): unknown {
  const fields = argument as Record<string, unknown>;
  const values = instance.action.receive === null ? Object.values(fields) : [fields.to];
  return values.find(isId) ?? values[0];
}

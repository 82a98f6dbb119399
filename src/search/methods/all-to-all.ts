/**
 * Recognizes an all-to-all protocol: one in which a node answers a broadcast with a broadcast. Sets of states gain little
 * there, because each delivery of such an answer is a global step. The result is only used for advice.
 *
 * Each worker watches its own evaluations, so a very short search with several workers may miss the pattern.
 */

import { groups } from "../../base/maps.ts";
import type { Engine } from "../../engine/engine.ts";
import {
  type CompiledOutcome,
  type OutcomeWatcher,
  writesOf,
} from "../../engine/transitions/action-evaluations.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { REDUCE } from "./reduce-control.ts";

/** A broadcast reaches all other nodes, and at least this many. */
const RECEIVERS_MIN = 2;

export function watchBroadcasts(engine: Engine): void {
  const { transitions, memory, model } = engine;
  if (model.variables.every(({ network }) => network === null)) return;
  const broadcastTypes = new Set<string>();
  const watch: OutcomeWatcher = ({ slot, action }, message, outcomes) => {
    const sent = outcomes.flatMap((outcome) => broadcastsOf(engine, outcome));
    if (sent.length === 0) return;
    if (action.receive !== null && broadcastTypes.has(typeOf(engine, slot, message))) {
      // Pairs with the read in summary.ts, after the workers have ended.
      Atomics.store(memory.control, REDUCE.relay, 1 + action.ordinal);
      transitions.outcomeWatchers.delete(watch);
    }
    for (const type of sent) broadcastTypes.add(type);
  };
  transitions.outcomeWatchers.add(watch);
}

/** Returns the types of the messages that an outcome broadcasts. */
function broadcastsOf(engine: Engine, outcome: CompiledOutcome): string[] {
  const { operations } = engine.parts;
  // Most outcomes only take a message and change a record.
  if (outcome.steps.length < 2 * RECEIVERS_MIN) return [];
  const sends = writesOf(outcome).flatMap(({ slot, code }) => {
    if (code < 0 || variableAt(engine, slot).network === null) return [];
    const operation = operations.operationOf(code);
    const isSend = operation.code === "send" || operation.code === "sendOnce";
    return isSend ? { slot, message: operation.operand } : [];
  });
  if (sends.length < RECEIVERS_MIN) return [];
  const typed = sends.map(({ slot, message }) => ({ slot, type: typeOf(engine, slot, message) }));
  return groups(typed, ({ type }) => type).flatMap((group) => {
    const others = variableAt(engine, group[0].slot).owners[1].size - 1;
    const links = new Set(group.map(({ slot }) => slot));
    return links.size >= Math.max(RECEIVERS_MIN, others) ? group[0].type : [];
  });
}

/** Describes a message by its network and its strings, because a spec may have any name for the field `type`. */
function typeOf(engine: Engine, link: number, message: number): string {
  const { ordinal } = variableAt(engine, link);
  const value = engine.parts.message(ordinal, message) as { readonly type?: unknown };
  const fields = Object.entries(value).map(([name, field]) => (typeof field === "string" ? field : name));
  return `${ordinal} ${typeof value.type === "string" ? value.type : fields.join()}`;
}

function variableAt({ model, parts }: Engine, slot: number): StateVariable {
  return model.variables[parts.kindAt[slot]];
}

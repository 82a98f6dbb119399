/**
 * The fault actions that a spec writes itself, at a node that a built-in fault has stopped. A fault happens to a node,
 * so the node need not run. Each kind reaches the same nodes as the built-in fault of that kind. The action changes the
 * node's data, and this file changes its status, because a spec cannot write the variables of the Environment.
 */
import { RuleError } from "../errors.ts";
import type { ActionDefinition } from "../model/definitions.ts";
import { type Outcome, State } from "../state/state.ts";
import type { Id } from "../values/ids.ts";
import type { Environment } from "./environment.ts";
import { type FaultKind, isRestart, kindOf } from "./kinds.ts";

export interface NodeFault {
  readonly reaches: (environment: Environment, s: State, i: Id) => boolean;
  /** Returns `s` with the status that node `i` has after the fault. */
  readonly leaves: (environment: Environment, s: State, i: Id) => State;
}

const OF_HARDWARE: NodeFault = { reaches: () => true, leaves: (_, s) => s };

const NODE_FAULTS: Partial<Record<FaultKind, NodeFault>> = {
  crash: {
    reaches: (environment, s, i) => !environment.isDown(s, i),
    leaves: (environment, s, i) => environment.resumed(s, i),
  },
  restart: { reaches: (environment, s, i) => !environment.isDamaged(s, i), leaves: running },
  amnesia: { reaches: () => true, leaves: running },
  corruption: OF_HARDWARE,
  "clock-jump": OF_HARDWARE,
};

/** Returns null if the action needs a running node. A delivery always does, whichever fault it causes. */
export function nodeFaultOf(action: ActionDefinition): NodeFault | null {
  const kind = kindOf(action);
  return kind === null || action.receive !== null ? null : (NODE_FAULTS[kind] ?? null);
}

function running({ down, damaged, paused }: Environment, s: State, i: Id): State {
  let next = s;
  for (const stopped of [down, damaged, paused])
    if (stopped !== null && s.get(stopped).has(i)) next = next.update(stopped, (all) => all.delete(i));
  return next;
}

/** Changes each state of an evaluated outcome. Other values stay, so that the engine can refuse a wrong one. */
export function mapStates(outcome: Outcome, change: (s: State) => State): Outcome {
  if (Array.isArray(outcome)) return outcome.map((one) => mapStates(one, change) as State);
  return outcome instanceof State ? change(outcome) : outcome;
}

/** Refuses a restart without a node among its arguments, if it changes a crashed node. That node would stay down. */
export function refuseUnnamedRestart(next: State, environment: Environment): void {
  for (const { kind, slot } of State.operationsOf(next))
    if (kind.role === "perNode" && environment.isDown(next, kind.ownerIds(slot)[0]))
      throw new RuleError(
        `is a restart and changes ${kind.name} of a node that is down, but does not say which nodes restart. Make them a parameter, such as { i: nodes } or { all: [nodes.toSet()] }. If the node stays down, add the action option { by: null }`,
      );
}

/**
 * Refuses an ordinary action that does nothing but restart its node. A crashed node could never take it. If the action
 * also has other outcomes, the restart interrupts the work of a running node.
 */
export function refuseRestartAsOutcome(states: readonly State[]): void {
  const kinds = states.map(State.faultOf);
  if (kinds.length > 0 && kinds.every(isRestart))
    throw new RuleError(
      `marks every outcome with asFault("${kinds[0]}"), but a crash disables the action, so it cannot bring a crashed node back. Add the action option { fault: "${kinds[0]}" }. If only a running node may take the step, test isDown() of m.faults() first`,
    );
}

/** Returns an assumption for each action that is named like a restart, but cannot end a crash. */
export function assumedOfRestarts({ down, context }: Environment): string[] {
  if (down === null) return [];
  return context.actions
    .filter(
      ({ name, fault, receive }) =>
        receive === null && (/restart|reboot/i.test(name) || (fault !== null && /recover/i.test(name))),
    )
    .filter((action) => !isRestart(kindOf(action)) || action.by?.length === 0)
    .map(
      ({ name }) => `${name} brings no crashed node back (that needs a node's action with fault: "restart")`,
    );
}

/**
 * The fault actions that a spec writes itself, at a node that a built-in fault has stopped. A fault happens to a node,
 * so the node need not run. Each kind reaches the same nodes as the built-in fault of that kind. The action changes the
 * node's data, and this file changes its status, because a spec cannot write the variables of the Environment.
 */
import { isNear } from "../did-you-mean.ts";
import { type Doubt, raiseDoubt } from "../doubts.ts";
import type { ActionDefinition } from "../model/definitions.ts";
import { type Outcome, State } from "../state/state.ts";
import type { Id } from "../values/ids.ts";
import type { Environment } from "./environment.ts";
import {
  FAULT_KINDS,
  type FaultKind,
  isFaultKind,
  isRestart,
  type KindTraits,
  kindOf,
  SPENT,
} from "./kinds.ts";

export interface NodeFault {
  readonly reaches: (environment: Environment, s: State, i: Id) => boolean;
  /** Returns `s` with the status that node `i` has after the fault. */
  readonly leaves: (environment: Environment, s: State, i: Id) => State;
}

const REACHES: Record<Exclude<KindTraits["hits"], "network" | "running">, NodeFault["reaches"]> = {
  up: (environment, s, i) => !environment.isDown(s, i),
  undamaged: (environment, s, i) => !environment.isDamaged(s, i),
  any: () => true,
};

const LEAVES: Record<KindTraits["leaves"], NodeFault["leaves"]> = {
  same: (_, s) => s,
  unpaused: (environment, s, i) => environment.resumed(s, i),
  running,
};

/** Returns null if the action needs a running node. A delivery always does, whichever fault it causes. */
export function nodeFaultOf(action: ActionDefinition): NodeFault | null {
  const kind = kindOf(action);
  if (kind === null || action.receive !== null) return null;
  const { hits, leaves } = FAULT_KINDS[kind];
  return hits === "network" || hits === "running" ? null : { reaches: REACHES[hits], leaves: LEAVES[leaves] };
}

function running(environment: Environment, s: State, i: Id): State {
  const { down, damaged, paused } = environment;
  return [down, damaged, paused].reduce((next, stopped) => environment.removedFrom(stopped, next, i), s);
}

/** Changes each state of an evaluated outcome. Other values stay, so that the engine can refuse a wrong one. */
export function mapStates(outcome: Outcome, change: (s: State) => State): Outcome {
  if (Array.isArray(outcome)) return outcome.map((one) => mapStates(one, change) as State);
  return outcome instanceof State ? change(outcome) : outcome;
}

/** Returns the kind of fault that an outcome of an action is; null if it is no fault. To spend a fault's budget is a fault. */
export function faultOfOutcome(action: ActionDefinition, outcome: State): FaultKind | null {
  const kind = State.faultOf(outcome);
  if (kind === SPENT) return action.fault ?? "other";
  if (kind !== null && !isFaultKind(kind)) noteMisspeltKind(action, String(kind));
  return kind ?? action.fault;
}

/** A spec in JavaScript may label an outcome with a word of its own. So only a typo gets a doubt. */
function noteMisspeltKind({ name, location }: ActionDefinition, kind: string): void {
  const word = kind.toLowerCase();
  const meant = Object.keys(FAULT_KINDS).find((known) => known === word || isNear(word, known));
  if (meant === undefined) return;
  const message = `Action ${name} calls asFault("${kind}"), but there is no such kind of fault. If you meant "${meant}", correct the name`;
  raiseDoubt("misspelt", kind, message, location);
}

/** Notes a restart without a node among its arguments, if it changes a crashed node. That node stays down. */
export function noteUnnamedRestart(action: ActionDefinition, next: State, environment: Environment): void {
  for (const { kind, slot } of State.operationsOf(next))
    if (kind.role === "perNode" && environment.isDown(next, kind.ownerIds(slot)[0]))
      raiseDoubt(
        "restart",
        action.name,
        `Action ${action.name} is a restart and changes ${kind.name} of a node that is down, but does not say which nodes restart, so that node stays down. Make the nodes a parameter, such as { i: nodes } or { all: [nodes.toSet()] }. If the node should stay down, add the action option { by: null }`,
        action.location,
      );
}

/**
 * Notes an ordinary action that does nothing but restart its node. A crashed node can never take it. That is right for
 * a running node that panics. If the action also has other outcomes, the restart clearly interrupts a running node.
 */
export function noteRestartAsOutcome({ name, location }: ActionDefinition, states: readonly State[]): void {
  const kinds = states.map(State.faultOf);
  if (kinds.length > 0 && kinds.every(isRestart))
    raiseDoubt(
      "restart",
      name,
      `In some state, action ${name} marks every outcome with asFault("${kinds[0]}"), but a crash disables the action, so it brings no crashed node back. If only a running node may take the step, test isDown() of m.faults() first. Otherwise move the restart to an action with the option { fault: "${kinds[0]}" }`,
      location,
    );
}

/** Matches the names of things that a running node restarts, as in `RestartTimer`. */
const NO_NODE = /timer|timeout|election|round|clock|countdown|heartbeat|lease|transaction|request|transfer/i;

function isNamedLikeRestart({ name, fault }: ActionDefinition): boolean {
  if (fault !== null) return /restart|reboot|recover/i.test(name);
  return /reboot/i.test(name) || (/restart/i.test(name) && !NO_NODE.test(name));
}

/** Returns a doubt for each action that is named like the restart of a node, but cannot end a crash. */
export function doubtsOfRestarts({ down, context }: Environment): Doubt[] {
  if (down === null) return [];
  return context.actions
    .filter((action) => action.receive === null && isNamedLikeRestart(action))
    .filter((action) => !isRestart(kindOf(action)) || action.by?.length === 0)
    .map(({ name, location }) => ({
      kind: "restart",
      name,
      message: `Action ${name} brings no crashed node back; that needs a node's action with the option { fault: "restart" }`,
      location,
    }));
}

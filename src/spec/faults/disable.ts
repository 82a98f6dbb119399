/**
 * Disables the steps of a node that is down or paused, and the delivery of a message across a partition.
 *
 * The "actors" of a step are the nodes that take it. The option `by` names them. By default, the actor of a delivery is
 * the receiver. For other actions it is the first argument that is a node or a client; in a list or pair, the first
 * member counts. The spec is refused if the actor is ambiguous.
 *
 * The spec is also refused if a step involves a node that is down but is not an actor. A step involves a node if it
 * changes the node's variables, or if it has the node as a parameter and reads the node's variables. Neither default
 * would be safe for such a step: allowing it could hide a deadlock, and disabling it could hide any kind of violation.
 *
 * Steps of the network itself (partitions, losses, broken connections) have no actor, whichever nodes they name.
 * Faults of a node, such as a restart, have their own rules (own-faults.ts).
 */
import { isCollection, isKeyed, isList, isRecord } from "immutable";
import { RuleError } from "../errors.ts";
import type { ActionDefinition } from "../model/definitions.ts";
import type { Operation } from "../state/made.ts";
import { everyStateIn, outcomeOf } from "../state/outcomes.ts";
import { type Outcome, State, type StateView } from "../state/state.ts";
import { SENDING } from "../state/state-variable.ts";
import type { Addressed } from "../state/variables.ts";
import { type Id, isId } from "../values/ids.ts";
import { Unordered } from "../values/unordered.ts";
import { argumentsOf } from "../values/value.ts";
import type { AppliedFault } from "./applied.ts";
import { assumedOfTime, type Environment, endsOf, type FaultContext } from "./environment.ts";
import { isOfNetwork, isRestart, kindOf } from "./kinds.ts";
import {
  mapStates,
  type NodeFault,
  nodeFaultOf,
  noteRestartAsOutcome,
  noteUnnamedRestart,
} from "./own-faults.ts";

/** Wraps an action so that it is disabled while an actor is down or paused, or while its message cannot arrive. */
export function unlessDisabled(action: ActionDefinition, environment: Environment): ActionDefinition {
  if (action.transport !== null || isOfNetwork(action.fault)) return action;
  const fault = nodeFaultOf(action);
  if (fault !== null) return asNodeFault(action, fault, environment);
  const ends = endsOf(environment.context);
  const isNode = (id: unknown): id is Id => isId(id) && environment.context.nodes.has(id);
  const isEnd = (id: unknown): id is Id => isId(id) && ends.some((set) => set.has(id));
  const getsThrough = (s: StateView, message: Addressed): boolean => {
    const { from, to } = message;
    if (!environment.cuts || from === to) return true;
    if (!isEnd(from))
      throw new RuleError(
        `receives a message whose "from" is missing or is not a node, so dscheck cannot decide whether a partition blocks the message; set "from" to the sender, or check without partitions`,
      );
    return !environment.isCut(s, from, to);
  };
  const isApart = (s: StateView, nodes: readonly Id[]): boolean =>
    environment.cuts && nodes.some((i) => nodes.some((j) => i !== j && environment.isCut(s, i, j)));
  const isHindered = (s: StateView, argument: unknown, actors: readonly Id[]): boolean =>
    actors.some((actor) => isNode(actor) && !environment.runs(s, actor)) ||
    isApart(s, actors) ||
    (action.receive !== null && !getsThrough(s, argument as Addressed));
  return {
    ...action,
    withoutFaults: action.run,
    isHindered: (s, argument) =>
      isHindered(s, argument, actorsOf(action, argument, isEnd, environment.stops)),
    run: (s, argument) => {
      const actors = actorsOf(action, argument, isEnd, environment.stops);
      if (isHindered(s, argument, actors)) return undefined;
      const before = { ...environment.asked };
      const { made: outcome, read } = State.readsOf(s, () => {
        // The reads that compute a range count as reads of the step.
        for (const { values } of action.computed) values(s, fixedIn(action, argument));
        return outcomeOf(action, s, argument);
      });
      const isAsked = (what: keyof typeof before): boolean => environment.asked[what] > before[what];
      const [asksDown, asksPaused, asksCut] = [isAsked("down"), isAsked("paused"), isAsked("cut")];
      /** Returns a node that cannot take part in the step together with `others`, unless the action tests for that. */
      const absent = (nodes: readonly Id[], others: readonly Id[]): readonly [Id, Why] | null => {
        for (const i of asksDown ? [] : nodes) if (environment.isDown(s, i)) return [i, "isDown"];
        for (const i of asksPaused ? [] : nodes) if (environment.isPaused(s, i)) return [i, "isPaused"];
        for (const i of asksCut ? [] : nodes) if (isApart(s, [...others, i])) return [i, "isCut"];
        return null;
      };
      if (environment.down !== null && action.receive === null && !asksDown && actors.some(isNode))
        noteRestartAsOutcome(action, everyStateIn(outcome));
      if (action.fault !== null) return outcome;
      const made = statesIn(outcome).map(State.operationsOf);
      for (const operations of made) {
        const taken = operations.find(
          ({ code, operand }) =>
            code === "remove" && operand !== argument && !getsThrough(s, operand as Addressed),
        );
        if (taken !== undefined && !asksCut)
          throw new RuleError(
            `discards a message from ${taken.kind.name} while a partition blocks that message; receive the message with m.receive(), or test isCut() first`,
          );
        if (action.by !== undefined) continue;
        const touched = operations.map(nodeTouched).filter(isNode);
        const found = absent(touched, [...actors, ...touched.slice(0, 1)]);
        if (found === null) continue;
        const { code, kind } = operations.find((operation) => nodeTouched(operation) === found[0])!;
        const does = SENDING.has(code) ? `sends on ${kind.name} from` : `changes ${kind.name} of`;
        throw unclear({ action, argument, actors, involved: touched }, does, ...found);
      }
      if (made.length > 0 && action.by === undefined && action.receive === null) {
        const others = othersRead(action, argument, read, environment.context, actors);
        const found = absent([...others.keys()], actors);
        if (found !== null)
          throw unclear(
            { action, argument, actors, involved: [found[0]] },
            `reads ${others.get(found[0])} of`,
            ...found,
          );
      }
      return outcome;
    },
  };
}

/** Returns the parameters that a computed range gets: those with fixed ranges. */
function fixedIn({ bindings }: ActionDefinition, argument: unknown): Record<string, unknown> {
  const given = argument as Record<string, unknown>;
  return argumentsOf(Object.fromEntries(bindings.map(({ name }) => [name, given[name]])));
}

/** Wraps a fault that happens to its actors. A restart without actors happens to all nodes inside its arguments. */
function asNodeFault(action: ActionDefinition, fault: NodeFault, environment: Environment): ActionDefinition {
  const ends = endsOf(environment.context);
  const isEnd = (id: unknown): id is Id => isId(id) && ends.some((set) => set.has(id));
  const needsNode = action.by === undefined && isRestart(kindOf(action));
  return {
    ...action,
    withoutFaults: action.run,
    run: (s, argument) => {
      const actors = actorsOf(action, argument, isEnd, false);
      const named = actors.length === 0 && needsNode ? nodesIn(argument, isEnd) : actors;
      const nodes = named.filter((i) => environment.context.nodes.has(i));
      if (!nodes.every((i) => fault.reaches(environment, s, i))) return undefined;
      return mapStates(outcomeOf(action, s, argument), (made) => {
        if (named.length === 0 && needsNode) noteUnnamedRestart(action, made, environment);
        return nodes.reduce((next, i) => fault.leaves(environment, next, i), made);
      });
    },
  };
}

/** Why a node cannot take part in a step, keyed by the method of `m.faults()` that tests for it. */
const WHY = { isDown: "is down", isPaused: "is paused", isCut: "is cut off by a partition" } as const;
type Why = keyof typeof WHY;

/** Returns the error for a step that involves `node`, although `node` is not an actor and cannot take part. */
function unclear(
  step: { action: ActionDefinition; argument: unknown; actors: readonly Id[]; involved: readonly Id[] },
  does: string,
  node: Id,
  why: Why,
): RuleError {
  const { action, actors, involved } = step;
  const given = step.argument as Readonly<Record<string, unknown>>;
  const names = [...action.bindings, ...action.computed].map(({ name }) => name);
  const parameterOf = (id: Id): string | undefined =>
    names.find((name) => given[name] === id) ?? names.find((name) => nodesIn(given[name], isId).includes(id));
  const [own, actor] = [parameterOf(node), action.receive === null ? actors.map(parameterOf)[0] : "to"];
  const all = names.filter((name) => name === actor || involved.some((id) => parameterOf(id) === name));
  const allow = `{ by: ${actor === undefined || actor === own ? null : `"${actor}"`} }`;
  const range = actor === undefined ? "make that node a parameter, such as { i: nodes }, or " : "";
  return new RuleError(
    own === undefined
      ? `${does} a node that ${WHY[why]}, and that node is not a parameter of the action. To disable the step in this case, ${range}test the node first with ${why}() of m.faults(). To allow the step, add the action option ${allow}`
      : `${does} the node in its parameter "${own}" while that node ${WHY[why]}. The action does not declare whether that node takes part in the step. Add the action option { by: ["${all.join('", "')}"] } to disable the step in this case, or ${allow} to allow it`,
  );
}

/** Maps each node that is a parameter of the action, but not an actor, to a variable of it that the step read. */
function othersRead(
  { bindings, computed }: ActionDefinition,
  argument: unknown,
  read: ReadonlySet<number>,
  { nodes, variables }: FaultContext,
  actors: readonly Id[],
): ReadonlyMap<Id, string> {
  const given = argument as Readonly<Record<string, unknown>>;
  const found = new Map<Id, string>();
  for (const { name } of [...bindings, ...computed]) {
    const node = given[name];
    if (!isId(node) || !nodes.has(node) || actors.includes(node)) continue;
    const own = variables.find(({ kind }) =>
      kind.slots.some((at) => read.has(at) && kind.ownerIds(at)[0] === node),
    );
    if (own !== undefined) found.set(node, own.kind.name);
  }
  return found;
}

/**
 * Lists, for the report, which actions a crash disables and which it does not. The values of a computed range are not
 * known here, so they are assumed to be nodes.
 */
export function stoppedBy(context: FaultContext): Pick<AppliedFault, "stops" | "spares" | "waitsForBusy"> {
  const { actions, nodes } = context;
  const ends = endsOf(context);
  const isNode = (id: unknown): id is Id => isId(id) && nodes.has(id);
  const isEnd = (id: unknown): id is Id => isId(id) && ends.some((set) => set.has(id));
  const own = actions.filter(
    (action) => action.transport === null && !isOfNetwork(action.fault) && nodeFaultOf(action) === null,
  );
  const isStopped = ({ receive, by, bindings, computed }: ActionDefinition): boolean => {
    if (receive !== null && by === undefined) return receive.network.owners[1] === nodes;
    const isAsked = (name: string): boolean => by === undefined || by.includes(name);
    const asked = bindings.filter(({ name, values }) => isAsked(name) && nodesIn(values, isEnd).length > 0);
    if (asked.length === 0) return computed.some(({ name }) => isAsked(name));
    return (by === undefined ? asked.slice(0, 1) : asked).some(
      ({ values }) => nodesIn(values, isNode).length > 0,
    );
  };
  return {
    ...assumedOfTime(context),
    stops: own.filter(isStopped).map(({ name }) => name),
    spares: own
      .filter((action) => !isStopped(action))
      .map(({ name, by }) => ({
        name,
        because: by?.length === 0 ? "no node takes it" : `its first argument is not a ${nodes.name}`,
      })),
  };
}

/** Returns the nodes (or other senders and receivers) that take a step; empty if no argument names one. */
export function actorsOf(
  { receive, bindings, computed, by, fault }: ActionDefinition,
  argument: unknown,
  isEnd: (id: unknown) => id is Id,
  mustBeKnown: boolean,
): readonly Id[] {
  const given = argument as Readonly<Record<string, unknown>>;
  if (by !== undefined) return by.flatMap((name) => nodesIn(given[name], isEnd));
  if (receive !== null) return [(argument as Addressed).to];
  const names = [...bindings, ...computed].map(({ name }) => name);
  const single = names.map((name) => given[name]).find(isEnd);
  if (single !== undefined) return [single];
  for (const name of names) {
    const value = given[name];
    const nodes = nodesIn(value, isEnd);
    if (nodes.length === 0) continue;
    if ((Array.isArray(value) && !(value instanceof Unordered)) || isList(value)) return nodes.slice(0, 1);
    if (fault !== null || !mustBeKnown) return [];
    throw new RuleError(
      `has the parameter ${name}, whose value contains nodes. The action does not declare which of these nodes takes the step, so dscheck cannot tell when a fault disables the action. Add the option { by: "${name}" } if all of these nodes take the step, or { by: null } if none does. If exactly one node takes the step, make that node a separate parameter, such as { i: nodes }`,
    );
  }
  return [];
}

/** Returns all nodes inside a value, in iteration order. */
function nodesIn(value: unknown, isNode: (id: unknown) => id is Id): readonly Id[] {
  if (isNode(value)) return [value];
  const within = (items: Iterable<unknown>): readonly Id[] =>
    [...items].flatMap((item) => nodesIn(item, isNode));
  if (value instanceof Unordered) return within(Unordered.itemsOf(value));
  if (Array.isArray(value)) return within(value);
  if (isRecord(value)) return within(value.toSeq().valueSeq());
  if (isCollection(value)) return within(isKeyed(value) ? value.entrySeq() : value.valueSeq());
  return typeof value === "object" && value !== null && !isId(value) ? within(Object.values(value)) : [];
}

/** Returns the node that an operation acts for: the owner of the changed variable, or the sender of the message. */
function nodeTouched({ kind, slot, code, operand }: Operation): unknown {
  if (kind.role === "perNode") return kind.ownerIds(slot)[0];
  return SENDING.has(code) ? (operand as Addressed).from : null;
}

/** Returns the states of an evaluated outcome that are not faults. */
export function statesIn(outcome: Outcome): State[] {
  return everyStateIn(outcome).filter((state) => State.faultOf(state) === null);
}

/**
 * A crash and a restart in one step. The node keeps its persistent data, and the rest is reset to any of its initial
 * values. Messages in flight remain, except on FIFO networks: the node's connections break and lose all their messages,
 * including those that it sent to itself.
 *
 * Amnesia keeps nothing: the node has an empty disk and its old name. A power loss keeps the last synced value of each
 * `synced` variable. A node that is down or paused comes back; a node with a damaged disk comes back only by amnesia.
 */

import { is } from "immutable";
import { interruptCalls } from "../linearizable/restarts.ts";
import { Scoped } from "../scoped.ts";
import { persistentPart } from "../state/restart.ts";
import type { State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Budget, PerNode } from "../state/variables.ts";
import { type Id, type IdSet, membersOf } from "../values/ids.ts";
import { type FaultTargets, namesOf } from "./applied.ts";
import type { DeclaringMethods } from "./declares.ts";
import type { Environment } from "./environment.ts";

/**
 * While this is set, a restart does not test whether it changes anything, and leaves the queues alone. It then reads only
 * the persistent data. The search by paths sets it, because it may add behaviours (reduce/paths).
 */
export const restartsBlindly = new Scoped(false);

export function declareRestart(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  declare(m, environment, budget, "Restart", persistentValue);
}

export function declareAmnesia(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  declare(m, environment, budget, "LoseDisk", ({ start }) => start);
}

/** A `synced` variable reverts to its last synced value. Other variables behave as in any crash. */
export function declarePowerLoss(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const synced = environment.context.variables.filter(({ kind }) => kind.synced);
  for (const { kind } of synced) kind.disk = m.copyOf(kind, `${kind.name} on disk`);
  // The disk starts with the node's initial values, including the changes of the spec's `m.initial()`.
  m.initial((s) => {
    let next = s;
    for (const { kind } of synced)
      for (const owners of partsOf(kind)) {
        const written = persistentPart(kind, s.get(partOf(kind), ...at(owners)), kind.initial(owners));
        next = next.set(partOf(kind.disk!), ...at(owners), written);
      }
    return next;
  });
  declare(m, environment, budget, "LosePower", ({ kind, owners, before, start, s }) => {
    if (kind.disk === null) return persistentPart(kind, before, start);
    const written = s.get(partOf(kind.disk), ...at(owners));
    // The variable's `persistent` function was applied when the value was synced, so do not apply it again.
    return kind.afterCrash === null ? persistentPart(kind, written, start) : written;
  });
}

const MEANINGS = {
  Restart: "the node restarts with its persistent data, and loses its volatile data",
  LoseDisk: "the node restarts with an empty disk",
  LosePower: "the node restarts, and loses its volatile data and the persistent values that were not synced",
} as const;

type RestartName = keyof typeof MEANINGS;
type Change = (next: State) => State;

/** One slot of a variable at a crash. `before` is its value then, and `start` is one of its initial values. */
export interface Crashed {
  readonly kind: StateVariable;
  readonly owners: readonly Id[];
  readonly before: unknown;
  readonly start: unknown;
  readonly s: State;
}

/** Returns whether the spec gives the option `persistent` for a variable. */
export function declaresPersistence({ persistent, survives, afterCrash }: StateVariable): boolean {
  return persistent.length > 0 || survives !== null || afterCrash !== null;
}

export function persistentValue({ kind, before, start }: Crashed): unknown {
  return persistentPart(kind, before, start);
}

function declare(
  m: DeclaringMethods,
  environment: Environment,
  budget: Budget,
  name: RestartName,
  after: (crashed: Crashed) => unknown,
): void {
  const { nodes, monitors } = environment.context;
  m.action(
    name,
    { i: nodes },
    (s, { i }) => {
      if (name !== "LoseDisk" && environment.isDamaged(s, i)) return;
      return restartsOf(s, i, environment, after, name === "LoseDisk")
        .filter((changes) => changes.length > 0)
        .map((changes) => changes.reduce((next, each) => each(next), s.spend(budget)))
        .map((next) => interruptCalls(next, monitors, i));
    },
    { fault: name === "LoseDisk" ? "amnesia" : "restart", meaning: MEANINGS[name] },
  );
  environment.noteScope(budget, scopeOfRestart(environment, name));
}

/** Returns the list of changes for each possible result of a node's restart. */
export function restartsOf(
  s: State,
  i: Id,
  environment: Environment,
  after = persistentValue,
  isDiskLost = false,
): readonly (readonly Change[])[] {
  const { variables } = environment.context;
  let restarts: readonly (readonly Change[])[] = [[]];
  const change = (...choices: readonly Change[]): void => {
    restarts = restarts.flatMap((changes) => choices.map((choice) => [...changes, choice]));
  };
  for (const { kind, startsOf } of variables)
    for (const owners of partsOf(kind, i)) {
      const before = s.get(partOf(kind), ...at(owners));
      const made = startsOf(owners).map((start) => after({ kind, owners, before, start, s }));
      // As in an initial state, a new disk holds the node's initial values.
      const disk = isDiskLost && kind.disk !== null ? partOf(kind.disk) : null;
      const written = (now: unknown): unknown => persistentPart(kind, now, kind.initial(owners));
      const onDisk = disk && s.get(disk, ...at(owners));
      const isUnchanged = (now: unknown): boolean =>
        is(before, now) && (disk === null || is(onDisk, written(now)));
      if (!restartsBlindly.value && made.every(isUnchanged)) continue;
      const resetTo = (now: unknown) => (next: State) => {
        const reset = next.set(partOf(kind), ...at(owners), now);
        return disk === null ? reset : reset.set(disk, ...at(owners), written(now));
      };
      change(...made.map(resetTo));
    }
  if (environment.isDown(s, i)) change((next) => environment.removedFrom(environment.down, next, i));
  if (environment.isDamaged(s, i)) change((next) => environment.removedFrom(environment.damaged, next, i));
  if (environment.isPaused(s, i)) change((next) => environment.resumed(next, i));
  for (const kind of restartsBlindly.value ? [] : channelsOf(environment))
    for (const [from, to] of linksOf(kind, i))
      if (!s.channel({ kind }, from, to).isEmpty()) change((next) => next.clear({ kind }, from, to));
  return restarts;
}

function channelsOf({ context: { nodes, networks } }: Environment): readonly StateVariable[] {
  return networks.filter(({ role, owners }) => role === "channel" && owners.includes(nodes));
}

export function scopeOfRestart(environment: Environment, name: RestartName): FaultTargets {
  const { nodes, variables, clocks, storedElsewhere } = environment.context;
  const kinds = variables.map(({ kind }) => kind);
  const spares = storedElsewhere.map((variable) => ({
    name: variable.name,
    because: `it belongs to a ${variable.owners[0].name}`,
  }));
  return {
    nodes: nodes.name,
    forgets: namesOf(
      kinds.filter(
        ({ survives, afterCrash }) => name === "LoseDisk" || (survives !== true && afterCrash === null),
      ),
    ),
    keeps:
      name === "LoseDisk" ? [] : kinds.flatMap((variable) => survivorsOf(variable, name === "LosePower")),
    networks: namesOf(channelsOf(environment)),
    ...(spares.length === 0 ? {} : { spares }),
    ...(clocks === null ? {} : { instant: true }),
  };
}

/** Returns the names of a variable's persistent fields, or of the variable itself, for the report. */
function survivorsOf(
  { name, survives, persistent, synced, afterCrash }: StateVariable,
  isPowerLost: boolean,
): string[] {
  if (afterCrash !== null) return [`${name} as its function says`];
  const all = survives === true ? [name] : persistent.map((field) => `${name}.${field}`);
  return all.map((one) => (isPowerLost && synced ? `${one} as synced` : one));
}

/** Returns the owners of each slot of a variable. With `node`, covers only the slots that this node owns. */
export function partsOf({ owners: [nodes, others] }: StateVariable, node?: Id): readonly (readonly Id[])[] {
  const first = node === undefined ? membersOf(nodes) : [node];
  return others === undefined
    ? first.map((i) => [i])
    : first.flatMap((i) => membersOf(others).map((j) => [i, j]));
}

/** Returns the links of a network that start or end at a node. */
function linksOf({ owners }: StateVariable, node: Id): readonly (readonly [Id, Id])[] {
  const [senders, receivers] = owners as readonly [IdSet, IdSet];
  const sources = receivers.has(node) ? membersOf(senders).filter((from) => from !== node) : [];
  const targets = senders.has(node) ? membersOf(receivers) : [];
  return [...targets.map((j) => [node, j] as const), ...sources.map((i) => [i, node] as const)];
}

/** These casts let `get` and `set` take any variable with its owners, typed as if it had one owner. */
export const partOf = (kind: StateVariable): PerNode<Id, unknown> => ({ kind }) as PerNode<Id, unknown>;
export const at = (owners: readonly Id[]): [Id] => owners as [Id];

/**
 * Corruption of stored data.
 *
 * Undetected: a node restarts with older data, as after lost writes or from an old backup, and all checksums are right.
 * A state does not hold past values, so the fault takes two steps: `CopyDisk` spends the budget and copies the stored
 * data, and `Corrupt` later restores the whole copy or one item.
 *
 * Detected: a node finds a wrong checksum, stops, and refuses to start with that disk. Only amnesia brings it back.
 */

import { Map as ImmutableMap, Set as ImmutableSet, is, List, type RecordOf } from "immutable";
import { interruptCalls } from "../linearizable/restarts.ts";
import type { State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Budget } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";
import { expectLimited } from "./amounts.ts";
import { downOf } from "./crash.ts";
import type { DeclaringMethods } from "./declares.ts";
import { stoppedBy } from "./disable.ts";
import type { Environment, FaultContext } from "./environment.ts";
import { at, type Crashed, partOf, partsOf, persistentValue, restartsOf, scopeOfRestart } from "./restart.ts";

/** A persistent field of a variable, or a variable that is persistent as a whole. */
interface Item {
  readonly name: string;
  readonly kind: StateVariable;
  readonly field: string | null;
}

/** One node's persistent data, keyed by item name. A per-pair variable's value is a Map keyed by the other node. */
type Copy = ImmutableMap<string, unknown>;
type AnyRecord = RecordOf<Record<string, unknown>>;

const WHOLE_DISK = "the whole disk";

export function storedItems({ variables }: FaultContext): readonly Item[] {
  return variables.flatMap(({ kind }): Item[] =>
    kind.survives === true || kind.afterCrash !== null
      ? [{ name: kind.name, kind, field: null }]
      : kind.persistent.map((field) => ({ name: `${kind.name}.${field}`, kind, field })),
  );
}

export function declareCorruption(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  expectLimited(budget, "each fault stores another copy of a disk");
  const { nodes } = environment.context;
  const items = storedItems(environment.context);
  const names = items.map(({ name }) => name);
  const copies = m.perNode("old copies", nodes, List<Copy>());
  m.action(
    "CopyDisk",
    { i: nodes },
    (s, { i }) => {
      const copy: Copy = ImmutableMap(items.map((item) => [item.name, stored(s, item, i)]));
      return s.spend(budget).update(copies, i, (all) => all.push(copy));
    },
    { fault: "corruption", meaning: "the node's disk is copied, so that a Corrupt step can restore it" },
  );
  m.action(
    "Corrupt",
    { i: nodes, item: items.length === 1 ? names : [...names, WHOLE_DISK] },
    (s, { i, item }) => {
      if (environment.isDamaged(s, i)) return;
      const chosen = items.filter(({ name }) => item === WHOLE_DISK || name === item);
      // The variable's `persistent` function was applied when the copy was made, so do not apply it again.
      const after = (part: Crashed): unknown =>
        chosen.some(({ kind, field }) => kind === part.kind && field === null)
          ? part.before
          : persistentValue(part);
      return [...s.get(copies, i)].flatMap((copy, position) => {
        if (chosen.every((one) => is(stored(s, one, i), copy.get(one.name)))) return [];
        const old = chosen.reduce(
          (next, one) => putBack(next, one, i, copy.get(one.name)),
          s.update(copies, i, (all) => all.delete(position)),
        );
        return restartsOf(old, i, environment, after)
          .map((changes) => changes.reduce((next, each) => each(next), old))
          .map((next) => interruptCalls(next, environment.context.monitors, i));
      });
    },
    { fault: "corruption", meaning: "the node restarts with older data, and does not notice" },
  );
  environment.noteScope(budget, { ...scopeOfRestart(environment, "Restart"), corrupts: names });
}

export function declareDetectedCorruption(
  m: DeclaringMethods,
  environment: Environment,
  budget: Budget,
): void {
  const { nodes } = environment.context;
  const down = downOf(m, environment);
  const damaged = m.cell("damaged", ImmutableSet<Id>());
  environment.damaged = damaged;
  m.action(
    "DetectCorruption",
    { i: nodes },
    (s, { i }) =>
      !environment.isDamaged(s, i) &&
      environment
        .resumed(s.spend(budget), i)
        .update(down, (all) => all.add(i))
        .update(damaged, (all) => all.add(i)),
    { fault: "corruption", meaning: "the node stops, and cannot restart while its disk is damaged" },
  );
  environment.noteScope(budget, { nodes: nodes.name, status: "damaged", ...stoppedBy(environment.context) });
}

/** Returns the value that a persistent field or variable of node `i` would have after a restart. */
function stored(s: State, { kind, field }: Item, i: Id): unknown {
  const read = (owners: readonly Id[]): unknown => {
    const part = s.get(partOf(kind), ...at(owners));
    if (kind.afterCrash !== null) return kind.afterCrash(part);
    return field === null ? part : (part as AnyRecord).get(field, undefined);
  };
  if (kind.owners.length === 1) return read([i]);
  return ImmutableMap(partsOf(kind, i).map((pair) => [pair[1], read(pair)]));
}

/** Restores an item's old value. Also overwrites the synced copy, so that a power loss cannot undo the corruption. */
function putBack(s: State, { kind, field }: Item, i: Id, copied: unknown): State {
  return partsOf(kind, i).reduce((next, owners) => {
    const old = owners.length === 1 ? copied : (copied as ImmutableMap<Id, unknown>).get(owners[1]);
    const write = (state: State, target: StateVariable): State =>
      field === null
        ? state.set(partOf(target), ...at(owners), old)
        : state.update(partOf(target), ...at(owners), (part) => (part as AnyRecord).set(field, old));
    return (kind.disk === null ? [kind] : [kind, kind.disk]).reduce(write, next);
  }, s);
}

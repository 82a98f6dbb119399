/** Lists the values that a split variable has in the stored states, for the warnings about a spec. */
import { Map as ImmutableMap, Set as ImmutableSet } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { StateValues } from "../parts/state-values.ts";
import type { StateTable } from "../state-table.ts";
import type { Plan } from "./plan.ts";
import type { Entry } from "./split.ts";

/** Returns a Set or Map for each entry of a split per-node variable, which the warnings treat like its values. */
export function singletonsOf(plan: Plan, entries: readonly unknown[] | null): unknown[] | null {
  const isMap = plan.by === "member" && plan.isMap;
  const singleton = ({ key, value }: Entry): unknown =>
    isMap ? ImmutableMap([[key, value]]) : ImmutableSet([key]);
  return (entries as readonly Entry[] | null)?.map(singleton) ?? null;
}

/** Returns the distinct values of `variable`, which is split into `parts`; null if there are over `valuesMax`. */
export function storedValuesOf(
  { table, values }: { readonly table: StateTable; readonly values: StateValues },
  variable: StateVariable,
  parts: readonly StateVariable[],
  valuesMax: number,
): unknown[] | null {
  const slots = parts.flatMap((kind) => kind.slots);
  const ids = new Int32Array(table.wordOf.length);
  const found = new Map<string, Int32Array>();
  for (let state = 0; state < table.roots.idCount; state++) {
    if (!table.has(state)) continue;
    table.load(state, ids);
    const key = slots.map((slot) => ids[slot]).join();
    if (!found.has(key)) found.set(key, ids.slice());
    if (found.size > valuesMax) return null;
  }
  return [...found.values()].map((state) => values.whole(state)(variable.firstSlot));
}

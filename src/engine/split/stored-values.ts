/** Lists the values that a split variable has in the stored states, for the warnings about a spec. */
import { Map as ImmutableMap } from "immutable";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { PartStore } from "../parts/part-store.ts";
import type { StateValues } from "../parts/state-values.ts";
import type { StateTable } from "../state-table.ts";
import type { SplitRule } from "./plan.ts";
import type { Entry } from "./split.ts";

/** Returns the Sets or Maps that the buckets of a per-node variable have held; null if there are over `max`. */
export function perNodeValuesOf(
  parts: PartStore,
  plan: SplitRule,
  kind: number,
  max: number,
): unknown[] | null {
  if (parts.countOf(kind) > max) return null;
  return Array.from({ length: parts.countOf(kind) }, (_, id) => {
    const entries = (parts.value(kind, id) as ImmutableMap<Entry, 1>).keySeq();
    const map = ImmutableMap(entries.map(({ key, value }) => [key, value] as [unknown, unknown]));
    return plan.by === "member" && plan.isMap ? map : map.keySeq().toSet();
  });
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

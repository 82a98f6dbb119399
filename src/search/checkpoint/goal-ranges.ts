/**
 * Lets a stored search continue after a goal of a packaged spec has gained ranges (src/check/stored-searches/upgrade/revisions.ts).
 *
 * Each new instance inherits the slots that the whole goal has read. This keeps the skip rule sound: if a step changes
 * none of these slots, the whole goal stays false, and so does each of its instances.
 */
import { SLOTS_READ, slotWordsOf } from "../../engine/properties/read-sets.ts";
import type { CheckpointSchema, StoredSearch } from "./checkpoint.ts";

/** Returns a stored search as if its goals had always had the instances of `schema`. Other differences remain. */
export function withGoalRanges(search: StoredSearch, schema: CheckpointSchema): StoredSearch {
  const unread = [...(search.tables[SLOTS_READ] ?? [])];
  const bitmaps: number[][] = [];
  const checks = search.model.checks.map(([kind, name, count], at) => {
    const stored = unread.splice(0, count * slotWordsOf(schema));
    const copies = kind === "reachable" && count === 1 ? (schema.model.checks[at]?.[2] ?? 1) : 1;
    for (let n = 0; n < copies; n++) bitmaps.push(stored);
    return [kind, name, count * copies] as const;
  });
  return {
    ...search,
    model: { ...search.model, checks },
    tables: { ...search.tables, [SLOTS_READ]: [...bitmaps, unread].flat() },
  };
}

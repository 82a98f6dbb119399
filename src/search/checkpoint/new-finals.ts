/**
 * Lets a stored search continue after a packaged spec has gained an `m.final` (src/check/stored-searches/upgrade/revisions.ts).
 *
 * A final state changes no step and no property. Its check has no findings and no recorded reads, so its rows are empty.
 * It only excuses deadlocks, and earlier-deadlocks.ts judges the stored states with it.
 */
import { SLOTS_READ, slotWordsOf } from "../../engine/properties/read-sets.ts";
import type { CheckpointSchema, StoredSearch } from "./checkpoint.ts";

type Tables = Pick<StoredSearch, "model" | "tables">;

type Schema = Pick<CheckpointSchema, "model">;

/** Returns a stored search as if it had always had the final states of `schema`. Other differences remain. */
export function withNewFinals<Search extends Tables>(stored: Search, schema: Schema): Search {
  const known = stored.model.checks.filter(([kind]) => kind === "final").map(([, name]) => name);
  let search = stored;
  for (const [at, [kind, name]] of schema.model.checks.entries())
    if (kind === "final" && !known.includes(name)) search = withCheckAt(at, search, schema);
  return search;
}

/** Inserts the check `at` of `schema`, which has one instance, with an empty row in each table of checks. */
function withCheckAt<Search extends Tables>(at: number, search: Search, schema: Schema): Search {
  const { checks, variables } = search.model;
  const instancesBefore = checks.slice(0, at).reduce((sum, [, , instances]) => sum + instances, 0);
  const slotCount = variables.reduce((sum, [, , , slots]) => sum + slots, 0);
  const rows: Record<string, readonly [row: number, words: number]> = {
    "check fails where nothing changes": [at, 1],
    "check reads fields": [at, variables.length],
    [SLOTS_READ]: [instancesBefore, slotWordsOf({ slotCount })],
    "found by check": [at, 1],
    "check threw": [at, 1],
    "temporal verdict": [at, 2],
  };
  const tables = { ...search.tables };
  for (const [name, [row, words]] of Object.entries(rows))
    tables[name] = (tables[name] ?? []).toSpliced(row * words, 0, ...new Int32Array(words));
  const model = { ...search.model, checks: checks.toSpliced(at, 0, schema.model.checks[at]) };
  return { ...search, model, tables };
}

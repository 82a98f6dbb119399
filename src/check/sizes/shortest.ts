/** Replaces a trace of the bug finder by a shortest one, if an ordinary search with its lowest bounds finds that in time. */
import { exhaustiveOptions } from "../simulate/spent/spent.ts";
import { hasFinding, optionsOfRow, type SearchedRow } from "./row.ts";
import type { RowRunner } from "./row-runner.ts";

const WORK_MAX = 20;

export async function shortened(runner: RowRunner, found: SearchedRow): Promise<SearchedRow> {
  if (found.role !== "bug-finder") return found;
  const needed = (await runner.explain(found)).simulation?.exhaustive;
  if (needed === undefined || !runner.hasTime) return found;
  const { given, parameters } = exhaustiveOptions(found.run, found.last.repeating, needed);
  const options = optionsOfRow(runner.asked, { ...given, maxSeconds: undefined }, parameters);
  const row = await runner.attempt({ role: "smaller", options, workMax: WORK_MAX });
  return hasFinding(row) ? (row as SearchedRow) : found;
}

/**
 * Judges the gaps of a check over all checks of its spec. A gap is an action that is never enabled, or a vacuous
 * property. It fails the check only if no other check closes it, because one model need not be large enough for all.
 */

import { judgementOf } from "../../report/conclusion.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { type Warning, warningText } from "../../report/warnings.ts";
import type { CiRow } from "../gate-text.ts";
import { expectsNoFinding } from "../uncovered.ts";

type Gap = Pick<Warning, "kind" | "name">;

/** Whether a result shows that the action is enabled somewhere, or that the property applies. */
export function closes({ result, run }: Pick<ReportInput, "run" | "result">, { kind, name }: Gap): boolean {
  if (result.failure !== null) return false;
  // With any number of rounds, an added behaviour may take an action that the spec never enables. A premise has a real trace.
  const isExact = run.unlimitedRounds === undefined || (result.reduce?.rounds?.added ?? []).length === 0;
  if (kind === "never-enabled") return isExact && (result.coverage.actions[name]?.enabled ?? 0) > 0;
  const verdict = result.properties.find((property) => property.name === name)?.verdict;
  return verdict === "violated" || (verdict === "holds" && judgementOf(result).sawAll);
}

/** A check that expects a violation has a wrong protocol, so it says nothing about the correct one. */
export function mayClose(other: CiRow, row: CiRow): boolean {
  return other.file === row.file && expectsNoFinding(other);
}

function closerOf(gap: Gap, row: CiRow, others: readonly CiRow[]): CiRow | undefined {
  return others.find((other) => mayClose(other, row) && other.input !== null && closes(other.input, gap));
}

export function openGaps(row: CiRow, others: readonly CiRow[]): Warning[] {
  return (row.gaps ?? []).filter((gap) => closerOf(gap, row, others) === undefined);
}

/** Returns a check's final result. `advice` has a remedy for each action or property that no other check covers. */
export function rowWithGapsJudged(
  row: CiRow,
  others: readonly CiRow[],
  advice: ReadonlyMap<Warning, string>,
): CiRow {
  const { input, gaps = [] } = row;
  if (input === null) return row;
  const allowed = { ...input.allowed };
  const caveats = untakenInWords(row, others);
  const missing: string[] = [];
  for (const gap of gaps) {
    const closer = closerOf(gap, row, others);
    if (closer === undefined) {
      missing.push(`${warningText(gap)}; ${advice.get(gap)}`);
      continue;
    }
    allowed[gap.kind] = [...(allowed[gap.kind] ?? []), gap.name];
    const what = gap.kind === "vacuous" ? "vacuous" : "never enabled";
    caveats.push(`${gap.name} is ${what} here, but ${closer.name} covers it.`);
  }
  const differences = [...row.differences, ...missing];
  return {
    ...row,
    input: { ...input, allowed },
    good: row.good && missing.length === 0,
    differences,
    caveats,
  };
}

/** An action that no walk takes fails nothing, but a pass names it unless an earlier check has taken it. */
function untakenInWords(row: CiRow, others: readonly CiRow[]): string[] {
  const earlier = others.filter(({ index }) => index !== row.index);
  const untaken = (row.input?.result.simulation?.neverTaken ?? []).filter(
    (name) => closerOf({ kind: "never-enabled", name }, row, earlier) === undefined,
  );
  return row.good && untaken.length > 0 ? [`Actions never taken: ${untaken.join(", ")}.`] : [];
}

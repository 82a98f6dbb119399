/**
 * Judges the gaps of a check over all checks of its spec. A gap, such as an action that is never enabled,
 * fails the check only if no other check closes it, because one model need not be large enough for all.
 */

import { type Doubt, idOfDoubt, type ReportedDoubt } from "../../../report/doubts.ts";
import { closes } from "../../../report/doubts-of-check.ts";
import type { ReportInput } from "../../../report/formats/report-input.ts";
import type { CiRow } from "../gate-text.ts";
import { expectsNoFinding } from "../uncovered.ts";

type Gap = Pick<Doubt, "kind" | "name">;

/** A check that expects a violation has a wrong protocol, so it says nothing about the correct one. */
export function mayClose(other: CiRow, row: CiRow): boolean {
  return other.file === row.file && expectsNoFinding(other);
}

function closerOf(gap: Gap, row: CiRow, others: readonly CiRow[]): CiRow | undefined {
  // A check with `requireProgress` also tests invariants, so it may be configured before the spec has a temporal property.
  const needed = gap.kind === "no-property" && row.only !== "temporal" ? { ...gap, name: "all" } : gap;
  const closesInAnySize = (input: ReportInput): boolean =>
    closes(input, needed) || input.run.sizes?.settled.includes(idOfDoubt(needed)) === true;
  return others.find((other) => mayClose(other, row) && other.input !== null && closesInAnySize(other.input));
}

export function openGaps(row: CiRow, others: readonly CiRow[]): ReportedDoubt[] {
  return (row.gaps ?? []).filter((gap) => closerOf(gap, row, others) === undefined);
}

/** Returns the ids of the gaps that other checks close, and sentences on what a pass of this check leaves to others. */
export function closedGaps(row: CiRow, others: readonly CiRow[]): { ids: string[]; caveats: string[] } {
  const closed = (row.gaps ?? []).flatMap((gap) => {
    const closer = closerOf(gap, row, others);
    return closer === undefined ? [] : { gap, closer };
  });
  const sentences = closed.flatMap(({ gap: { kind, name }, closer }) =>
    // The verdict already says that a check has no property.
    kind === "no-property" ? [] : `${name} is ${kind.replace("-", " ")} here, but ${closer.name} covers it.`,
  );
  return { ids: closed.map(({ gap }) => gap.id), caveats: [...untakenInWords(row, others), ...sentences] };
}

/** An action that no walk takes fails nothing, but a pass names it unless an earlier check has taken it. */
function untakenInWords(row: CiRow, others: readonly CiRow[]): string[] {
  const earlier = others.filter(({ index }) => index !== row.index);
  const untaken = (row.input?.result.simulation?.neverTaken ?? []).filter(
    (name) => closerOf({ kind: "never-enabled", name }, row, earlier) === undefined,
  );
  return row.good && untaken.length > 0 ? [`Actions never taken: ${untaken.join(", ")}.`] : [];
}

/** Concludes the checks of `dscheck ci`. A cached result has all doubts, whatever the configuration says about them. */

import { listed } from "../../base/text/layout.ts";
import { concluded, policyFor } from "../../check/doubts/conclude.ts";
import type { GivenDoubtPolicy } from "../../check/options/options.ts";
import { withTypes } from "../../check/types/beside-search.ts";
import type { Doubt } from "../../report/doubts.ts";
import { acceptingInWords, doubtText, failingDoubts } from "../../report/doubts.ts";
import type { ReportInput } from "../../report/formats/report-input.ts";
import { allowedGaps, FAILING_GAPS } from "./coverage/coverage.ts";
import { closedGaps } from "./coverage/gaps.ts";
import type { CiRow } from "./gate-text.ts";
import type { CiCheck } from "./recorded-check.ts";
import type { LookedUp } from "./run-check.ts";
import { UNCOVERED } from "./uncovered.ts";

/** Returns the check with the flags `--strict` and `--allow-note` added to its own fields. */
export function withDoubtFlags(check: CiCheck, flags: GivenDoubtPolicy | undefined): CiCheck {
  if (flags === undefined) return check;
  const allowNotes = [...new Set([...(check.allowNotes ?? []), ...flags.allowed])];
  return { ...check, allowNotes, ...(flags.isStrict !== undefined && { strict: flags.isStrict }) };
}

/** Returns a check's final result. */
export function concludedRow(
  row: CiRow,
  { check, types }: Pick<LookedUp, "check" | "types">,
  others: readonly CiRow[],
): CiRow {
  if (row.input === null) return row;
  const { ids, caveats } = closedGaps(row, others);
  const given = {
    ...(check.strict !== undefined && { isStrict: check.strict }),
    allowed: check.allowNotes ?? [],
  };
  const policy = {
    ...policyFor(check.path, given),
    kinds: { ...FAILING_GAPS, [UNCOVERED]: true },
    settled: [...allowedGaps(check), ...ids],
  };
  const input = concluded(withTypes(row.input, types), policy);
  const { doubts } = input.run;
  const isGap = ({ kind }: Doubt): boolean => kind in FAILING_GAPS;
  const texts = failingDoubts(doubts).map(
    (doubt) => `doubt: ${doubtText(isGap(doubt) ? { ...doubt, remedy: remedyOfGap(doubt, input) } : doubt)}`,
  );
  const unadvised = failingDoubts(doubts).filter((doubt) => !isGap(doubt));
  const accepting = row.good ? acceptingInWords({ notes: unadvised }) : null;
  return {
    ...row,
    // The gate's expectation includes the counts.
    input: {
      ...input,
      expected: input.report.expected?.met === false && row.good ? null : row.input.expected,
    },
    good: row.good && texts.length === 0,
    differences: [...row.differences, ...texts, ...(accepting === null ? [] : [accepting])],
    caveats,
  };
}

function remedyOfGap({ kind }: Doubt, { result }: ReportInput): string {
  const [condition, field] = kind === "vacuous" ? ["premise", "vacuous"] : ["guard", "neverEnabled"];
  const reached = result.bounds
    .filter(({ hit }) => hit)
    .map(({ name, limit }) => (limit === null ? name : `${name}=${limit}`));
  const raise =
    reached.length === 0 ? "" : `, or raise a bound that the search reached (${listed(reached, "or")})`;
  return `No other check covers it; correct its ${condition}${raise}. Add it to this check's allow.${field} only if it may stay untested`;
}

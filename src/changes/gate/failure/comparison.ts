/** Explains an unexpected violation by the first step of its trace that differs in the base revision. */
import { withComparison } from "../../../check/compare/compare.ts";
import { checkReport } from "../../../report/formats/json.ts";
import type { Base } from "../base-revision.ts";
import type { CiRow } from "../gate-text.ts";
import { optionsOf } from "../recorded-check.ts";
import { expectsNoViolation } from "../simulation.ts";

/** The base counts as correct only if it has the same check, and expects no violation from it. */
export async function comparedWithBase(row: CiRow, base: Base | null, signal: AbortSignal): Promise<CiRow> {
  const { input } = row;
  if (base === null || input === null || row.good !== false || row.changed !== true) return row;
  const check = base.config?.checks.find(({ signature }) => signature === row.signature);
  if (check === undefined || !expectsNoViolation(check) || input.result.violations.length === 0) return row;
  const options = optionsOf(check);
  const isOtherSize = input.run.sizes?.rows.some(({ isReported, role }) => isReported && role !== "main");
  const varied = Object.keys(isOtherSize ? input.run.parameters : (input.result.simulation?.varied ?? {}));
  const correct = { name: `the spec in ${base.revision}`, path: check.path, options, varied };
  const result = await withComparison(input.run, input.result, correct, signal);
  const { violations } = checkReport(input.run, result, input.report, input.fullStates);
  return { ...row, input: { ...input, result, report: { ...input.report, violations } } };
}

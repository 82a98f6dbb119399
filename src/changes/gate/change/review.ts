/**
 * The steps that `--base` adds to a run. Before the checks, it lists the changes. After them, it judges the changes that
 * need a search, and finds the branches that the checks missed.
 */

import { wrongOption } from "../../../base/errors.ts";
import { groups } from "../../../base/maps.ts";
import { isTla } from "../../../check/options/tla-files.ts";
import type { OutlineChange } from "../../diff/outline/change.ts";
import type { Base } from "../base-revision.ts";
import { newFallbacks } from "../fallback/new-fallbacks.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { MutantCounts } from "../mistakes/counts.ts";
import { judgeByMutants } from "../mistakes/judge.ts";
import type { LookedUp } from "../run-check.ts";
import { branchCoverage } from "./branches.ts";
import type { ChangeReport, GateChange } from "./change-text.ts";
import type { FinishedChecks } from "./finished-checks.ts";
import { type DeclaredChanges, gateChanges, weakerFirst } from "./gate-changes.ts";
import type { WeakerRule } from "./weaker-rule.ts";

export interface OpenChange extends GateChange, DeclaredChanges {}

/** Returns null if there is no base, or if it cannot be read. */
export async function gateChangeOf(
  base: Base | null,
  config: LoadedConfig,
  checks: readonly LookedUp[],
  { fails, label }: WeakerRule,
): Promise<OpenChange | null> {
  if (base === null) return null;
  if (base.config === null) {
    // The pull request that adds the gate needs no label.
    if (!fails || (label !== null && base.hasNoGate)) return null;
    const cause = `cannot read the checks of ${base.revision}`;
    throw wrongOption(
      label === null
        ? `--fail-on-weaker ${cause}; correct the cause above, or give another base`
        : `--weaker-label ${cause}; correct the cause above, or add the label "${label}" to the pull request`,
    );
  }
  const unchanged = new Set(checks.flatMap(({ check, isUnchanged }) => (isUnchanged ? check.index : [])));
  return { revision: base.revision, fails, label, ...(await gateChanges(base.config, config, unchanged)) };
}

/** Returns the changes as the log begins with them. An edited property has no mark yet. */
export function openingOf({ editedSpecs, ...gate }: OpenChange): GateChange {
  const open = editedSpecs.flatMap(({ properties }) =>
    properties.map((one) => ({ ...one, isWeaker: false })),
  );
  return { ...gate, changes: weakerFirst([...open, ...gate.changes]) };
}

/** Makes the checks of each edited TypeScript spec record their branches. Other specs run without probes. */
export async function recordingBranches(
  checks: readonly LookedUp[],
  base: Base | null,
): Promise<readonly LookedUp[]> {
  if (base === null || base.config === null) return checks;
  const edited = new Set<string>();
  for (const own of groups(checks, ({ check }) => check.path)) {
    const [{ check, key }] = own;
    if (isTla(check.path) || own.some(({ isUnchanged }) => isUnchanged)) continue;
    if (key === null || !(await base.hasSameSource(check, key))) edited.add(check.path);
  }
  return checks.map((one) =>
    edited.has(one.check.path) ? { ...one, check: { ...one.check, recordsBranches: true } } : one,
  );
}

export interface JudgedChange {
  readonly report: Omit<ChangeReport, "sourceRoot">;
  /** The changes that were judged after the checks. The report has them too. */
  readonly judged: readonly OutlineChange[];
}

export async function judgeChange(
  { editedSpecs, ...gate }: OpenChange,
  run: FinishedChecks,
): Promise<JudgedChange> {
  const judged = await newFallbacks(run);
  const mutants: MutantCounts[] = [];
  for (const edited of editedSpecs) {
    const { changes, counts } = await judgeByMutants(edited, run);
    judged.push(...changes);
    mutants.push(counts);
  }
  const measured = run.rows.filter(({ index }) => run.checks.at(index)?.check.recordsBranches);
  const branches = branchCoverage(measured, run.base.commit!);
  const changes = weakerFirst([...judged, ...gate.changes]);
  return { report: { ...gate, changes, branches, mutants }, judged: weakerFirst(judged) };
}

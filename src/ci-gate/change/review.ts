/** The steps that `--base` adds to a run: the list of changes before the checks, and the branches that they missed. */

import { isTla } from "../../options/tla-files.ts";
import { wrongOption } from "../../system/errors.ts";
import { groups } from "../../util/maps.ts";
import type { Base } from "../base-revision.ts";
import type { CiRow } from "../gate-text.ts";
import type { LoadedConfig } from "../load-config.ts";
import type { LookedUp } from "../run-check.ts";
import { branchCoverage } from "./branches.ts";
import type { ChangeReport, GateChange } from "./change-text.ts";
import { gateChanges } from "./gate-changes.ts";
import type { WeakerRule } from "./weaker-rule.ts";

/** Returns null if there is no base, or if it cannot be read. */
export async function gateChangeOf(
  base: Base | null,
  config: LoadedConfig,
  checks: readonly LookedUp[],
  { fails, label }: WeakerRule,
): Promise<GateChange | null> {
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
  const changes = await gateChanges(base.config, config, unchanged);
  return {
    revision: base.revision,
    changes,
    label,
    isRefused: fails && changes.some(({ isWeaker }) => isWeaker),
  };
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

export function changeReportOf(
  gate: GateChange,
  { commit }: Base,
  checks: readonly LookedUp[],
  rows: readonly CiRow[],
): Omit<ChangeReport, "sourceRoot"> {
  const measured = rows.filter(({ index }) => checks.at(index)?.check.recordsBranches);
  return { ...gate, branches: branchCoverage(measured, commit!) };
}

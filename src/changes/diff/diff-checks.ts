/** Checks the two versions of `dscheck diff` with the same shortcuts. */

import type { GivenParameter } from "../../check/options/option-table.ts";
import type { RawOptions } from "../../check/options/options.ts";
import { withoutShortcut } from "../../check/shortcuts/switch-off.ts";
import type { CheckedVersion, VersionThread } from "./diff-version.ts";

/**
 * If one check switches a shortcut off, both are repeated without it. The comparison would otherwise lack the behaviour
 * that fails, or count all steps that the shortcut omits as a change.
 */
export async function checkVersions(
  threads: readonly VersionThread[],
  parameters: readonly (readonly GivenParameter[])[],
  options: RawOptions,
): Promise<CheckedVersion[]> {
  const checks: CheckedVersion[] = [];
  // The checks run one after the other, as each uses all workers and may use all memory.
  for (const [side, thread] of threads.entries()) checks.push(await thread.check(parameters[side], options));
  const names = checks.flatMap(({ run }) => run.shortcuts?.switchedOff ?? []).map(({ shortcut }) => shortcut);
  if (names.length === 0) return checks;
  const changed = checks.map(({ run: { shortcutsOn = [], shortcutsOff = [] } }, side) =>
    names
      .filter((name) => shortcutsOn.includes(name) || shortcutsOff.includes(name))
      .reduce(withoutShortcut, parameters[side]),
  );
  return checkVersions(threads, changed, options);
}

/** The unchecked assumptions of a verdict. Every report takes them from here, so a new source needs no change there. */

import { listed } from "../base/text/layout.ts";
import type { SwitchedOffShortcut } from "../engine/objections/objection.ts";
import type { SearchResult } from "../search/result.ts";
import type { RunInfo } from "./run-info.ts";
import type { Shortcuts } from "./shortcuts.ts";

const UNAUDITED_STATES = "the spec is also pure and symmetric in the states that were not audited";

/** Returns the assumptions that were known before the search, and then those that the search met. */
export function assumptionsOf(run: RunInfo, result: SearchResult): string[] {
  const ofShortcuts = run.shortcuts === undefined ? [] : assumedOfShortcuts(run.shortcuts);
  const ofSymmetry =
    run.trustsSymmetry && !hasDroppedSymmetry(result) ? ["the spec is symmetric (--trust-symmetry)"] : [];
  const ofAudit = result.shortAudit?.isComplete === false ? [UNAUDITED_STATES] : [];
  const declared = [
    ...(run.assumed ?? []),
    ...(result.assumed ?? []),
    ...(result.violations.length === 0 ? assumedOfRows(run) : []),
  ];
  return [...new Set([...ofSymmetry, ...ofAudit, ...declared, ...ofShortcuts])];
}

/** The sentence on all shortcuts of a packaged spec contains a row's assumption on some of them. */
function assumedOfRows({ sizes, shortcuts }: RunInfo): string[] {
  const names = shortcuts?.isRecorded ? shortcuts.on.map(quoted) : [];
  const all = sizes?.rows.flatMap(({ checks }) => checks?.assumed ?? []) ?? [];
  return all.filter((text) => !names.some((name) => text.includes(name)));
}

/** Even a trusted symmetry is dropped if a trace refutes it, or if the ordered search checks a temporal property. */
function hasDroppedSymmetry({ symmetry, symmetryOff, inOrder }: SearchResult): boolean {
  return symmetry.length === 0 && (symmetryOff !== undefined || inOrder !== undefined);
}

export function quoted(name: string): string {
  return `"${name}"`;
}

/** Sorts the names, so that the order of a spec's declarations does not show. */
export function hideNothing(names: readonly string[]): string {
  const all = listed(names.toSorted().map(quoted));
  return names.length === 1
    ? `the shortcut ${all} hides no violation`
    : `the shortcuts ${all} hide no violation`;
}

export function assumedOfShortcuts(
  { isRecorded, simplifications, tests, untested }: Shortcuts,
  claim = hideNothing,
): string[] {
  if (isRecorded) return [];
  const searched = [...new Set(tests.map(({ shortcut }) => shortcut))];
  const tested = searched.filter(
    (name) => !untested.some(({ shortcut, group }) => shortcut === name && !group),
  );
  return [
    ...(tested.length === 0 ? [] : [`${claim(tested)} (tested on a small model)`]),
    ...untested.map(
      ({ shortcut, because, group }) =>
        `${hideNothing(group ?? [shortcut])}${group ? " together" : ""} (NOT TESTED: ${because})`,
    ),
    ...(simplifications.length === 0 ? [] : [`${claim(simplifications)} (always on, so not tested)`]),
  ];
}

/** Returns the sentence that names the assumptions, or nothing if there are none. */
export function assumedInWords(claims: readonly string[]): string[] {
  return claims.length === 0 ? [] : [`ASSUMED, not checked: ${claims.join("; ")}.`];
}

export function switchedOffInWords({ shortcut, hides, group, readBy }: SwitchedOffShortcut): string {
  if (group !== undefined) {
    const names = listed(group.map(quoted));
    return `The shortcuts ${names} were switched off, because they hide ${hides} in a small model.`;
  }
  if (readBy !== undefined)
    return `The shortcut "${shortcut}" was switched off, because it changes ${hides}.`;
  return `The shortcut "${shortcut}" was switched off, because it hides ${hides} in a small model.`;
}

/** Explains why a search was slow or large, and what to change. */

import { documentPath } from "../../base/os/documents.ts";
import { listed } from "../../base/text/layout.ts";
import { stopTraits } from "../../engine/stop.ts";
import type { Advice, DeclaredModel, RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { AdvisedCheck } from "./advised-check.ts";

/** A search of this many distinct states gets advice on `m.ignore`, even if it reached no limit. */
const LARGE_STATES = 1_000_000;

export function isTooLarge({ stopped, violations }: SearchResult): boolean {
  return stopTraits(stopped).needs !== null && violations[0]?.kind !== "temporal";
}

export function isLarge({ states }: SearchResult): boolean {
  return states.distinct >= LARGE_STATES;
}

/** It has no command, because other parameters would check another protocol. */
export function missingShortcuts({ run, result }: AdvisedCheck): Advice[] {
  const isUnfinished = isTooLarge(result) || result.stopped?.by === "interrupt";
  const isWorth = isUnfinished || (isLarge(result) && run.shortcutRemedies !== undefined);
  return isWorth ? shortcutsOffInWords(run).map((reason) => ({ reason, commands: [] })) : [];
}

/** Names the reductions that the spec has switched off, and the remedies that it offers for them. */
export function shortcutsOffInWords(run: RunInfo): string[] {
  const { shortcutsOff = [], shortcutRemedies = {} } = run;
  if (shortcutsOff.length === 0) return [];
  const isOne = shortcutsOff.length === 1;
  const remedies = [...new Set(Object.values(shortcutRemedies))].map((remedy) => {
    const names = shortcutsOff.filter((name) => shortcutRemedies[name] === remedy);
    const which = names.length < shortcutsOff.length ? quoted(names) : isOne ? "it" : "them";
    return `To switch ${which} on, ${remedy}.`;
  });
  const off = isOne ? `shortcut ${quoted(shortcutsOff)} is` : `shortcuts ${quoted(shortcutsOff)} are`;
  return [[`The ${off} off, which adds states.`, ...remedies].join(" ")];
}

function quoted(names: readonly string[]): string {
  return listed(names.map((name) => `"${name}"`));
}

/** Names the code that has slowed the search down. Only an edit helps, so there is no command. */
export function slowCode({ run, result }: AdvisedCheck): Advice[] {
  const path = documentPath("guides/RECIPES.md");
  return whySlow(result, path, run.declared.variables).map((reason) => ({ reason, commands: [], path }));
}

function whySlow(result: SearchResult, recipes: string, variables: DeclaredModel["variables"]): string[] {
  const { whyWhole, failure, slowVariables = [], crowdedVariables = [], wholeReaders = [] } = result;
  if (whyWhole?.kind === "internal")
    return [
      `Each Set or Map was stored as one value, which is slow, because storing each key separately failed: ${whyWhole.message}. This is a bug in dscheck; please report it. The verdict is not affected.`,
    ];
  if (whyWhole !== undefined && failure === null)
    return [
      `Each Set or Map was stored as one value, which is slow. dscheck tried to store each key separately, but got this error: ${whyWhole.message}`,
    ];
  const causes = result.reduce?.whySlow === undefined ? [] : [result.reduce.whySlow];
  if (slowVariables.length > 0)
    causes.push(
      `${listed(slowVariables)} ${slowVariables.length === 1 ? "has" : "have"} too many distinct values (more than one per ten states), so dscheck can rarely reuse a cached result of an action. ${storageRemedy(slowVariables, variables)}; see "Specs that are fast" in ${recipes}.`,
    );
  if (crowdedVariables.length > 0)
    causes.push(
      `dscheck stores many members of ${listed(crowdedVariables)} together as one value. This is slow, because that value is new in at least 10 % of the states. dscheck groups members by the ids in them, so give each member id fields such as "from" and "to", or store each kind of member in a separate m.cell().`,
    );
  for (const variable of new Set(wholeReaders.map((reader) => reader.variable))) {
    const names = wholeReaders.filter((reader) => reader.variable === variable).map(({ name }) => name);
    causes.push(
      `${listed(names)} ${names.length === 1 ? "iterates" : "iterate"} over all of ${variable}, and ${names.length === 1 ? "is" : "are"} evaluated again whenever ${variable} changes. Look up one member with has() or get(). If ${variable} is an m.cell(), you can also give the action the parameter { x: ${variable} } and test x. For a property, there are two remedies: replace the property with an assertion in the action that adds a member, or store the result of the iteration in a separate variable.`,
    );
  }
  return causes;
}

/** Recommends only the kinds of variable that the spec lacks, and only in place of a cell. */
function storageRemedy(slow: readonly string[], variables: DeclaredModel["variables"]): string {
  if (!variables.some(({ name, role }) => role === "cell" && slow.includes(name)))
    return "Reset each field when its value no longer matters, or lower the bounds";
  const roles = variables.map(({ role }) => role);
  const places = [
    ...(roles.includes("perNode") ? [] : ["servers in m.perNode"]),
    ...(roles.includes("mailbox") || roles.includes("channel") ? [] : ["messages in m.network"]),
    "unrelated values in separate variables",
  ];
  return `Store ${listed(places)}`;
}

/** How much of an edited spec the mutants have covered. This is the field `mutants` of the JSON report. */

import { listed, plural } from "../../../base/text/layout.ts";
import type { Catalogue, CaughtMutant } from "../../mutate/evidence/catalogue.ts";
import type { PairedMistake } from "../../mutate/evidence/comparison.ts";
import { mutantTextOf } from "../../mutate/evidence/mutant-text.ts";
import type { PlacedMutant } from "../../mutate/read-mutants.ts";

export type MutantCounts = { readonly spec: string } & (TriedCounts | { readonly notTried: string });

export interface TriedCounts {
  /** The mutants of the base's rules that were tried. */
  readonly tried: number;
  /** Those that the time limit has left out. They are the farthest from the edit. */
  readonly untried?: number;
  /** The tried ones that fail in the base. They are the mistakes. */
  readonly mistakes: number;
  /** The mistakes that still fail. */
  readonly caught: number;
  /** The mistakes in code that the change has edited or removed. */
  readonly ofEditedCode: number;
  /** The mistakes that the report names as lost. */
  readonly lost: number;
  /** The places of the mistakes that still run, but no longer have an effect, such as `raft.ts:52`. */
  readonly withoutEffect: readonly string[];
  /** The other mistakes. No quick search has shown their failure, and the checks were not run on them. */
  readonly undecided: number;
  /** The properties that one of the mistakes violates, apart from those in edited code. */
  readonly covered: readonly string[];
  /** The other properties of the base's checks. */
  readonly uncovered: readonly string[];
}

interface Outcomes extends Pick<TriedCounts, "caught" | "lost"> {
  readonly inert: readonly PlacedMutant[];
}

/** `selected` has the properties of the base's checks. */
export function countsOf(
  catalogue: Catalogue,
  mistakes: readonly PairedMistake[],
  selected: readonly string[],
  { caught, lost, inert }: Outcomes,
): TriedCounts {
  const covered = violatedBy(mistakes);
  return {
    tried: catalogue.triedCount,
    ...(catalogue.untried && { untried: catalogue.untried.length }),
    mistakes: catalogue.mistakes.length,
    caught,
    ofEditedCode: catalogue.mistakes.length - mistakes.length,
    lost,
    withoutEffect: inert.map(mutantTextOf).map(({ file, line }) => `${file}:${line}`),
    undecided: mistakes.length - caught - lost - inert.length,
    covered,
    uncovered: selected.filter((name) => !covered.includes(name)),
  };
}

export function violatedBy(mistakes: readonly CaughtMutant[]): string[] {
  const failures = mistakes.flatMap(({ witnesses }) => witnesses.filter(({ kind }) => kind === "property"));
  return [...new Set(failures.map(({ name }) => name))];
}

export function countsInWords(counts: MutantCounts, revision: string): string {
  if ("notTried" in counts) return `No mutant of ${counts.spec} was tried, because ${counts.notTried}.`;
  const { spec, tried, mistakes, caught, ofEditedCode, lost, withoutEffect, undecided, uncovered } = counts;
  const parts = [
    [caught, "still caught"],
    [lost, "lost"],
    [undecided, "undecided"],
    [ofEditedCode, "in edited code"],
    [withoutEffect.length, `without an effect, at ${listed([...new Set(withoutEffect)])}`],
  ] as const;
  const now = parts.filter(([count]) => count > 0).map(([count, words]) => `${count} ${words}`);
  return [
    `In ${revision}, ${mistakes} of ${plural(tried, "mutant")} of ${spec} failed.`,
    ...(now.length === 0 ? [] : [`Now: ${now.join(", ")}.`]),
    ...(uncovered.length === 0 ? [] : [`No mutant tests ${listed(uncovered, "or")}.`]),
  ].join(" ");
}

/**
 * The corrections that each engine number made (src/formats.ts), and how a checkpoint shows that one does not affect it.
 *
 * A search never evaluates the spec again on states that it has expanded. So a test here must show that the corrected engine
 * would have done the same in all of them, and would have refused none. If that is not certain, the correction affects the search.
 */
import { readFileSync } from "node:fs";
import { ENGINE } from "../../formats.ts";
import { decoded } from "../../report/decoded.ts";
import type { StoredSearch } from "../../search/checkpoint/checkpoint.ts";
import type { Manifest } from "../../search/checkpoint/checkpoint-file.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { isTla } from "../load/tla-files.ts";

/** The facts about a stored search that the tests of corrections read. */
export interface Evidence {
  readonly search: Pick<StoredSearch, "model" | "tables">;
  /** The options of the check, as words of the command. */
  readonly words: readonly string[];
  /** The text of all files of a spec in TLA+, with their comments; null for a spec in TypeScript. */
  readonly tla: string | null;
}

interface Correction {
  /** Follows "the correction of". */
  readonly subject: string;
  readonly affects: (evidence: Evidence) => boolean;
}

const always = (): boolean => true;

/** By the engine number that made them. A number without an entry affects every search. */
export const CORRECTIONS: Readonly<Record<number, readonly Correction[]>> = {
  2: [{ subject: 'symmetry, m.ignore and faults ("Corrected verdicts" of 0.2.0)', affects: always }],
  3: [{ subject: "the layout of stored states", affects: always }],
  4: [{ subject: "the choice of representatives", affects: always }],
  5: [{ subject: "representatives under m.ignore, split variables and update()", affects: always }],
  6: [
    // Only an evaluation shows whether a function compares equal values or reads a clock. TLA+ can do neither.
    { subject: "comparisons by identity and clocks", affects: ({ tla }) => tla === null },
    {
      subject: "the audit",
      // Engine 5 audited a sample. A formula of TLA+ is pure, so its audit is only about symmetry.
      affects: ({ search, words, tla }) =>
        !words.includes("--no-audit") &&
        !hasOption(words, "--audit", "full") &&
        (tla === null || search.model.sets.some(([, , isRenamed]) => isRenamed)),
    },
    { subject: "ranges with filter", affects: ({ search }) => search.model.plans !== undefined },
    { subject: "m.ignore", affects: ({ search }) => "ignoring reads fields" in search.tables },
    {
      subject: "ENABLED, fairness and \\cdot in instances",
      affects: ({ tla }) =>
        tla !== null && (/\\cdot|⋅/.test(tla) || (/INSTANCE/.test(tla) && /ENABLED|[WS]F_/.test(tla))),
    },
    {
      subject: "warnings about EXCEPT and UNCHANGED",
      // They change no verdict, but this option makes them decide the exit code.
      affects: ({ words, tla }) => tla !== null && hasOption(words, "--expect", "holds-without-warnings"),
    },
  ],
  7: [{ subject: "lost changes, spread records and literals", affects: ({ tla }) => tla === null }],
};

function hasOption(words: readonly string[], name: string, value: string): boolean {
  return words.some((word, at) => word === name && words[at + 1] === value);
}

/**
 * Returns the subjects of the corrections that may affect a search, of the first later engine that has any. `evidence`: null if
 * nothing is known, so that every correction may.
 */
export function correctionsSince(engine: number, evidence: Evidence | null): string[] {
  for (let later = engine + 1; later <= ENGINE; later++) {
    const made = CORRECTIONS[later] ?? [{ subject: `engine ${later}`, affects: always }];
    const affecting = made.filter(({ affects }) => evidence === null || affects(evidence));
    if (affecting.length > 0) return affecting.map(({ subject }) => subject);
  }
  return [];
}

/** Returns null for format 1. `inputs`: the paths of the spec's files, which say something about the checkpoint only if they have not changed. */
export function evidenceOf(
  { search }: Manifest,
  { path, words }: SearchedSpec,
  inputs: readonly string[],
): Evidence | null {
  if (search === null) return null;
  const texts = (): string[] => inputs.map((file) => decoded(readFileSync(file)));
  return { search, words, tla: isTla(path) ? texts().join("\n") : null };
}

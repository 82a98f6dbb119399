/** The facts from which a correction decides whether its bug may have affected a stored search. */
import { readFileSync } from "node:fs";
import { ParsedModule } from "../../guard/lint/parsed-module.ts";
import { readPrinted } from "../../guard/printed.ts";
import { decoded } from "../../report/decoded.ts";
import type { StoredSearch } from "../../search/checkpoint/checkpoint.ts";
import type { FoundCheckpoint } from "../checkpoints/checkpoints.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import type { BundleFile } from "../load/bundle.ts";
import { isTla } from "../load/tla-files.ts";

/** The current spec, which may have been edited since the checkpoint was written. */
export interface PresentSpec<About extends SearchedSpec = SearchedSpec> {
  readonly about: About;
  /** The paths of the spec's files. */
  readonly inputs: readonly string[];
  /** The text of the bundle, before the lint rules edited it. */
  readonly code: string;
}

/** Call it before the bundle is disposed. */
export function presentSpec<About extends SearchedSpec>(
  about: About,
  { file, inputs }: BundleFile,
): PresentSpec<About> {
  return { about, inputs, code: readPrinted(file).text };
}

export interface Evidence {
  readonly search: Pick<StoredSearch, "model" | "tables">;
  /** The options of the check, as command-line arguments. */
  readonly words: readonly string[];
  /** The text of all files of a TLA+ spec, including comments; null for a TypeScript spec. */
  readonly tla: string | null;
  /** The bundle of a TypeScript spec, with its packages; an empty module for a TLA+ spec. */
  readonly module: ParsedModule;
}

export interface Correction {
  /** Names the correction in messages; worded to follow "corrections to". */
  readonly subject: string;
  readonly affects: (evidence: Evidence) => boolean;
}

/** Returns null for a manifest of format 1. The evidence is valid only if the spec is unchanged. */
export function evidenceOf({ manifest, about }: FoundCheckpoint, now: PresentSpec): Evidence | null {
  const { search } = manifest;
  return search === null ? null : evidenceFrom(search, about, now);
}

export function evidenceFrom(search: Evidence["search"], about: SearchedSpec, now: PresentSpec): Evidence {
  const tla = isTla(about.path) ? now.inputs.map((file) => decoded(readFileSync(file))).join("\n") : null;
  return { search, words: about.words, tla, module: new ParsedModule(tla === null ? now.code : "", []) };
}

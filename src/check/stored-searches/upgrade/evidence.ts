/** The facts from which a correction decides whether its bug may have affected a stored search. */

import { relative } from "node:path";
import { isPackaged } from "../../../base/os/packaged.ts";
import { ParsedModule, type SourceFile } from "../../../sanitizer/lint/parsed-module.ts";
import { readPrinted } from "../../../sanitizer/printed.ts";
import type { StoredSearch } from "../../../search/checkpoint/checkpoint.ts";
import type { BundleFile } from "../../load/bundle.ts";
import { inputText } from "../../load/encoding.ts";
import { ABSTRACT } from "../../load/metafile.ts";
import { isTla } from "../../options/tla-files.ts";
import type { FoundCheckpoint } from "../checkpoints/checkpoints.ts";
import type { SearchedSpec } from "../checkpoints/same-spec.ts";
import { isBesideOther } from "../checkpoints/versions.ts";

/** The current spec, which may have been edited since the checkpoint was written. */
export interface PresentSpec<About extends SearchedSpec = SearchedSpec> {
  readonly about: About;
  /** The paths of the spec's files. */
  readonly inputs: readonly string[];
  readonly links: BundleFile["links"];
  /** The text of the bundle, before the lint rules edited it. */
  readonly code: string;
}

/** Call it before the bundle is disposed. */
export function presentSpec<About extends SearchedSpec>(
  about: About,
  { file, inputs, links }: BundleFile,
): PresentSpec<About> {
  return { about, inputs, links, code: readPrinted(file).text };
}

export interface Evidence {
  readonly search: Pick<StoredSearch, "model" | "tables">;
  /** The options of the check, as command-line arguments. */
  readonly words: readonly string[];
  /** The text of all files of a TLA+ spec, including comments; null for a TypeScript spec. */
  readonly tla: string | null;
  /** The bundle of a TypeScript spec; an empty module for a TLA+ spec. Only packaged specs do not count as own files. */
  readonly module: ParsedModule;
  /** Set if the search may have begun in a still earlier version, and was continued by the version that stored it. */
  readonly mayBeContinued?: boolean;
  /** Set if the search would continue on the model of its release. */
  readonly keepsModel?: boolean;
  /** Set for a search on Spark that checks deadlocks, unless its counters show that it has accepted no stuck state. */
  readonly mayHaveStuckStates?: boolean;
  /** Set for a search on Spark in which a limit has excused a stuck state. */
  readonly hasExcusedStates?: boolean;
}

export interface Correction {
  /** Names the correction in messages; worded to follow "corrections to". */
  readonly subject: string;
  readonly affects: (evidence: Evidence) => boolean;
}

/** Returns null for a manifest of format 1. The evidence is valid only if the spec is unchanged. */
export function evidenceOf({ place, manifest, about }: FoundCheckpoint, now: PresentSpec): Evidence | null {
  const { search } = manifest;
  return search === null
    ? null
    : {
        ...evidenceFrom(search, about, now),
        mayBeContinued: isBesideOther(place),
      };
}

export function evidenceFrom(search: Evidence["search"], about: SearchedSpec, now: PresentSpec): Evidence {
  const tla = isTla(about.path) ? now.inputs.map((file) => inputText(file)).join("\n") : null;
  return {
    search,
    words: about.words,
    keepsModel: now.about.begunIn !== undefined,
    tla,
    module: new ParsedModule(tla === null ? now.code : "", now.inputs.flatMap(sourceFilesAt)),
  };
}

/** esbuild names a file by its path from the working directory. `--refines` may bundle a second copy of it. */
function sourceFilesAt(path: string): SourceFile[] {
  const name = relative(process.cwd(), path).replaceAll("\\", "/");
  const isOwn = !isPackaged(path);
  return [name, name + ABSTRACT].map((one) => ({ name: one, path, isOwn }));
}

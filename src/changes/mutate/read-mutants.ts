/** Collects the mutants of a spec's file and of the modules that it imports from the same package. */

import { readFileSync } from "node:fs";
import { oneLine } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import { bundle } from "../../check/load/bundle.ts";
import { packageFolderOf } from "../../check/load/package-folders.ts";
import { type Mutant, mutantsIn } from "./mutants.ts";
import { switchedSource } from "./switched-source.ts";

export interface PlacedMutant {
  readonly path: string;
  /** The path as shown to the user. */
  readonly file: string;
  readonly source: string;
  readonly mutant: Mutant;
}

export type Mutants = Awaited<ReturnType<typeof readMutants>>;

/** Returns all mutants of a spec, and the bundle that contains them. */
export async function readMutants(path: string) {
  using original = await bundle(path);
  const texts = new Map<string, string>();
  const all: PlacedMutant[] = [];
  /** The files that could not be parsed and so were not mutated. */
  const unread: { file: string; message: string }[] = [];
  for (const file of original.inputs.filter((input) => packageFolderOf(input) === packageFolderOf(path))) {
    const source = readFileSync(file, "utf8");
    try {
      const mutants = mutantsIn(source);
      texts.set(file, switchedSource(source, mutants, all.length));
      all.push(...mutants.map((mutant) => ({ path: file, file: displayPath(file), source, mutant })));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      unread.push({ file: displayPath(file), message: oneLine(error.message) });
    }
  }
  return { all, unread, bundle: await bundle(path, texts) };
}

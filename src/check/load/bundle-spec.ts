/** Chooses the bundler for a spec's language. The TLA+ front end is loaded only for a TLA+ spec. */

import { wrongOption } from "../../base/errors.ts";
import { displayPath } from "../../base/os/paths.ts";
import type { Rule } from "../../sanitizer/lint/rule.ts";
import { isTla, type TlaFiles } from "../options/tla-files.ts";
import { type Bundle, bundle } from "./bundle.ts";
import { type BundledFiles, compiledFiles, type Texts } from "./compile.ts";
import { refinementEntry } from "./refinement-entry.ts";

/** `rules` are further lint rules for a TypeScript spec, and `texts` replace some of its files. */
export async function bundleSpec(
  path: string,
  files: TlaFiles,
  rules: readonly Rule[] = [],
  texts: Texts = new Map(),
): Promise<Bundle> {
  const entry = refinementEntry(path, files);
  if (isTla(path)) return (await import("./tla-bundle.ts")).bundleTla(path, files);
  const option = (["config", "library", "messageFields"] as const).find((name) => name in files);
  if (option === undefined) return bundle(path, texts, rules, entry);
  throw wrongOption(
    `--${option === "messageFields" ? "message-fields" : option} has no effect: ${displayPath(path)} is not a TLA+ spec`,
  );
}

/** Returns the files that the bundle of a TypeScript or TLA+ spec depends on. */
export async function bundledFiles(path: string, files: TlaFiles = {}): Promise<BundledFiles> {
  if (isTla(path)) return (await import("./tla-bundle.ts")).filesOfTla(path, files);
  return compiledFiles(path, refinementEntry(path, files));
}

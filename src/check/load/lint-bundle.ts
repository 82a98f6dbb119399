/** Applies the lint rules of src/sanitizer/lint to a compiled spec. */
import type { Metafile } from "esbuild";
import { EXIT, UserError } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import { cached } from "../../base/maps.ts";
import { type Linted, type LintResult, lint } from "../../sanitizer/lint/lint.ts";
import type { Rule } from "../../sanitizer/lint/rule.ts";
import { writePrinted } from "../../sanitizer/printed.ts";
import { RUNTIME_URL } from "./compile.ts";
import { sourceFilesOf } from "./metafile.ts";
import { optionalInTypes } from "./optional-types.ts";
import { locator, sourcePlace } from "./source-map.ts";

interface CompiledBundle {
  readonly file: string;
  readonly text: string;
  readonly metafile: Metafile;
  /** The texts of the spec's TypeScript files, which still have their types. */
  readonly sources: readonly string[];
}

/** The last results, by all their inputs. A process often checks one spec with several settings. */
const recent = new Map<string, LintResult>();
const RECENT_MAX = 4;

/** Lints the bundle, and overwrites `file` with the rules' edits. Throws a UserError if a rule finds a mistake. */
export function lintBundle(compiled: CompiledBundle, rules: readonly Rule[]): Linted {
  const { file, text } = compiled;
  const linted = rules.length === 0 ? lintedRecently(compiled) : lintedWith(compiled, rules);
  if ("mistake" in linted) {
    const place = sourcePlace({ file, ...linted.position }, locator(file))!;
    throw new UserError(EXIT.spec, `${place.file}:${place.line}: ${linted.mistake}`, place);
  }
  writeScratch(file, linted.text);
  writePrinted(file, { text, shifts: linted.shifts, files: sourceFilesOf(compiled.metafile) });
  return linted;
}

function lintedRecently(compiled: CompiledBundle): LintResult {
  const key = JSON.stringify([compiled.text, compiled.sources, sourceFilesOf(compiled.metafile)]);
  const linted = cached(recent, key, () => lintedWith(compiled, []));
  if (recent.size > RECENT_MAX) recent.delete(recent.keys().next().value!);
  return linted;
}

function lintedWith({ text, metafile, sources }: CompiledBundle, rules: readonly Rule[]): LintResult {
  return lint(text, sourceFilesOf(metafile), {
    rules,
    runtimeUrl: RUNTIME_URL,
    ...optionalInTypes(sources),
  });
}

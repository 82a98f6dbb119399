/** Applies the lint rules of src/sanitizer/lint to a compiled spec. */
import { deserialize, serialize } from "node:v8";
import type { Metafile } from "esbuild";
import { chunkLoader } from "../../base/chunk-loader.ts";
import { EXIT, UserError } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import { type CacheKind, startCache } from "../../base/files/start-cache.ts";
import type { Linted, LintResult } from "../../sanitizer/lint/lint.ts";
import type { Rule } from "../../sanitizer/lint/rule.ts";
import { writePrinted } from "../../sanitizer/printed.ts";
import { RUNTIME_URL } from "./compile.ts";
import { sourceFilesOf } from "./metafile.ts";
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

const LINT: CacheKind = { name: "lint", countMax: 200, bytesMax: 50 * 2 ** 20 };

/** Lints the bundle, and overwrites `file` with the rules' edits. Throws a UserError if a rule finds a mistake. */
export async function lintBundle(compiled: CompiledBundle, rules: readonly Rule[]): Promise<Linted> {
  const { file, text } = compiled;
  const linted = await (rules.length === 0 ? lintedRecently(compiled) : lintedWith(compiled, rules));
  if ("mistake" in linted) {
    const place = sourcePlace({ file, ...linted.position }, locator(file))!;
    throw new UserError(EXIT.spec, `${place.file}:${place.line}: ${linted.mistake}`, place);
  }
  writeScratch(file, linted.text);
  writePrinted(file, { text, shifts: linted.shifts, files: sourceFilesOf(compiled.metafile) });
  return linted;
}

/** `lintedWith` must depend on nothing but this key, and the code of dscheck and Node.js. */
async function lintedRecently(compiled: CompiledBundle): Promise<LintResult> {
  const key = JSON.stringify([
    compiled.text,
    compiled.sources,
    sourceFilesOf(compiled.metafile),
    RUNTIME_URL,
  ]);
  const linted = recent.get(key) ?? (await lintedOnDisk(compiled, key));
  recent.set(key, linted);
  if (recent.size > RECENT_MAX) recent.delete(recent.keys().next().value!);
  return linted;
}

async function lintedOnDisk(compiled: CompiledBundle, inputs: string): Promise<LintResult> {
  if (startCache === null) return lintedWith(compiled, []);
  const key = [chunkLoader!.build, process.version, inputs];
  const stored = startCache.read(LINT, key);
  if (stored !== null) return deserialize(stored) as LintResult;
  const linted = await lintedWith(compiled, []);
  startCache.write(LINT, [[key, serialize(linted)]]);
  return linted;
}

async function lintedWith(
  { text, metafile, sources }: CompiledBundle,
  rules: readonly Rule[],
): Promise<LintResult> {
  // A cached result needs neither the rules nor their parser.
  const { lint } = await import("../../sanitizer/lint/lint.ts");
  const { optionalInTypes } = await import("./optional-types.ts");
  return lint(text, sourceFilesOf(metafile), {
    rules,
    runtimeUrl: RUNTIME_URL,
    ...optionalInTypes(sources),
  });
}

/** The mutants of a packaged spec, as edits of its files. Unlike those of `dscheck mutate`, they also reach the properties. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "esbuild";
import * as immutable from "immutable";
import { type CheckOptions, check } from "../../../dist/index.js";
import { inSpecs } from "../../../src/base/os/packaged.ts";
import { mutantsIn } from "../../../src/changes/mutate/mutants.ts";
import * as dscheck from "../../../src/index.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";

export interface EditedFile {
  readonly name: string;
  /** The path in `specs`. */
  readonly file: string;
  readonly text: string;
}

const brief = (code: string): string => code.replace(/\s+/g, " ").slice(0, 70);

/** Returns the mutants of a file, up to the first occurrence of `end`. */
export function mutantsOf(file: string, end?: string): EditedFile[] {
  const source = readFileSync(inSpecs(file), "utf8");
  const last = end === undefined ? source.length : source.indexOf(end);
  if (last < 0) throw new Error(`${file} lacks the text ${end}`);
  return mutantsIn(source)
    .filter(({ start }) => start < last)
    .map(({ start, end, text }) => {
      const line = source.slice(0, start).split("\n").length;
      return {
        name: `${file}:${line} ${brief(source.slice(start, end))} -> ${brief(text)}`,
        file,
        text: `${source.slice(0, start)}(${text})${source.slice(end)}`,
      };
    });
}

/** Returns a file with one passage replaced. */
export function edited(file: string, old: string, replacement: string): EditedFile {
  const source = readFileSync(inSpecs(file), "utf8");
  if (!source.includes(old)) throw new Error(`${file} lacks the text ${old}`);
  return { name: `${file} ${brief(replacement)}`, file, text: source.replace(old, replacement) };
}

/** Loads an edited spec in this thread, which is many times faster than a check. */
export async function loadEdited(spec: string, { file, text }: EditedFile): Promise<Spec> {
  const { outputFiles } = await build({
    entryPoints: [inSpecs(spec)],
    bundle: true,
    format: "cjs",
    external: ["dscheck", "immutable"],
    write: false,
    logLevel: "silent",
    plugins: [
      {
        name: "edit",
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path }) =>
            path === inSpecs(file) ? { contents: text, loader: "ts" } : null,
          ),
      },
    ],
  });
  const module = { exports: {} as { default: Spec } };
  const require = (name: string) => (name === "dscheck" ? dscheck : immutable);
  new Function("module", "require", outputFiles[0].text)(module, require);
  return module.exports.default;
}

/** Checks an edited copy of `specs`, as a user does. */
export async function checkEdited(spec: string, { file, text }: EditedFile, options: CheckOptions) {
  const copy = mkdtempSync(join(tmpdir(), "dscheck-mutant-"));
  try {
    cpSync(inSpecs("."), copy, { recursive: true });
    writeFileSync(join(copy, file), text);
    return await check(join(copy, spec), { workers: 1, types: "off", ...options });
  } finally {
    rmSync(copy, { recursive: true });
  }
}

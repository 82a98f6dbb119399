/** Loads a copy of the search by paths in which one text is replaced. The copy shares all other modules with the test. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Plugin } from "esbuild";
import type { byPaths } from "../by-paths.ts";
import type { compareWithTruthTable } from "../sat/truth-table.ts";

const TESTS = fileURLToPath(new URL("../", import.meta.url));
const SOURCE = resolve(TESTS, "../../../src/reduce/paths");
const ENTRIES = ["by-paths.ts", "sat/truth-table.ts"].map((file) => join(TESTS, file));

export interface Edit {
  /** Relative to src/reduce/paths. */
  readonly file: string;
  readonly text: string;
  readonly replacement: string;
}

export interface Copy {
  readonly byPaths: typeof byPaths;
  readonly compareWithTruthTable: typeof compareWithTruthTable;
}

/** Throws unless the text occurs exactly once. */
export function editedSource({ file, text, replacement }: Edit): string {
  const pieces = readFileSync(join(SOURCE, file), "utf8").split(text);
  if (pieces.length !== 2) throw new Error(`${file} has this text ${pieces.length - 1} times: ${text}`);
  return pieces.join(replacement);
}

export async function copyWith(edits: readonly Edit[]): Promise<Copy> {
  const sharedPaths = new Set<string>();
  const { outputFiles } = await build({
    stdin: {
      contents: ENTRIES.map((path) => `export * from ${JSON.stringify(path)};`).join("\n"),
      resolveDir: TESTS,
    },
    bundle: true,
    format: "cjs",
    write: false,
    plugins: [editing(edits, sharedPaths)],
  });
  const shared = new Map<string, unknown>();
  for (const path of sharedPaths) shared.set(path, await import(path));
  const module = { exports: {} };
  new Function("module", "require", outputFiles[0].text)(module, (path: string) => shared.get(path));
  return module.exports as Copy;
}

/** Adds the modules that stay outside the copy to `sharedPaths`. */
function editing(edits: readonly Edit[], sharedPaths: Set<string>): Plugin {
  const sources = new Map(edits.map((edit) => [join(SOURCE, edit.file), editedSource(edit)]));
  return {
    name: "editing",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /./ }, ({ path: given, resolveDir }) => {
        const path = given.startsWith(".") ? resolve(resolveDir, given) : given;
        const external = !path.startsWith(SOURCE) && !ENTRIES.includes(path);
        if (external) sharedPaths.add(path);
        return { path, external };
      });
      onLoad({ filter: /./ }, ({ path }) => {
        const contents = sources.get(path);
        return contents === undefined ? undefined : { contents, loader: "ts" };
      });
    },
  };
}

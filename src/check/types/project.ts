/**
 * Compiles a spec in a temporary project, so that it needs no tsconfig.json and no node_modules. As in a bundle,
 * `dscheck` and `immutable` are those of the running dscheck.
 */
import { existsSync } from "node:fs";
import { builtinModules } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { orElse } from "../../base/errors.ts";
import { writeScratch } from "../../base/files/scratch.ts";
import { disposableDirectory } from "../../base/os/temporary-directory.ts";
import { NotChecked, runCompiler } from "./compiler.ts";
import { CANARY, type CompilerOutput, parseOutput } from "./diagnostics.ts";

/** The `paths` of a tsconfig.json. */
export type Aliases = Readonly<Record<string, readonly string[]>>;

/** The settings with which the compiler finds imports. */
export interface Resolution {
  readonly paths: Aliases;
  /** Directories that relative imports treat as one. */
  readonly rootDirs?: readonly string[];
}

/** This relative path reaches the package root from src/ and from dist/. */
const PACKAGE = fileURLToPath(new URL("../../../", import.meta.url));

export const OWN_ALIASES: Aliases = {
  dscheck: [join(PACKAGE, "dist/index.d.ts")],
  "dscheck/specs/*": [join(PACKAGE, "specs/*")],
  // scripts/build/immutable-types.js writes this file.
  immutable: [join(PACKAGE, "dist/check/types/immutable.d.cts")],
};

const COMPILER_OPTIONS = {
  target: "esnext",
  lib: ["esnext"],
  module: "preserve",
  customConditions: ["node"],
  types: [],
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  allowImportingTsExtensions: true,
  forceConsistentCasingInFileNames: false,
};

/** Declares the parts of Node.js whose absence would look like a mistake. Its full types are too slow to load. */
const NODE_DECLARATIONS = [
  ...["node:*", ...builtinModules].map((name) => `declare module "${name}";`),
  "interface ImportMeta { [name: string]: any }",
  "interface ErrorConstructor { [name: string]: any }",
].join("\n");

/** Type-checks the files `roots` and their imports. The compiler starts before this function returns. */
export async function compileProject(
  roots: readonly string[],
  resolution: Resolution,
  signal: AbortSignal,
): Promise<CompilerOutput> {
  using directory = disposableDirectory("dscheck-types");
  writeProject(directory.path, roots, resolution);
  // More threads would repeat each other's work, and take cores from the search.
  const words = ["--project", ".", "--pretty", "false", "--singleThreaded", "--listFiles"];
  return parseOutput(await runCompiler(words, directory.path, signal), directory.path);
}

function writeProject(directory: string, roots: readonly string[], resolution: Resolution): void {
  const compilerOptions = {
    ...COMPILER_OPTIONS,
    ...resolution,
    paths: { ...resolution.paths, ...OWN_ALIASES },
  };
  const files = ["node.d.ts", CANARY.name, ...roots];
  try {
    writeScratch(join(directory, CANARY.name), CANARY.text);
    writeScratch(join(directory, "node.d.ts"), NODE_DECLARATIONS);
    writeScratch(join(directory, "tsconfig.json"), JSON.stringify({ compilerOptions, files }));
  } catch (error) {
    throw new NotChecked(`cannot write the compiler's settings: ${(error as Error).message}`);
  }
}

/** Whether a file holds the declarations of the running dscheck. */
export function isOwnDeclaration(file: string): boolean {
  return file.startsWith(join(PACKAGE, "dist/"));
}

interface ShownConfig {
  readonly compilerOptions?: { readonly paths?: Aliases; readonly baseUrl?: string };
}

/** Returns the aliases of the tsconfig.json nearest to a spec, which the bundler follows too; null if it has none. */
export async function aliasesFor(spec: string, signal: AbortSignal): Promise<Aliases | null> {
  let directory = dirname(spec);
  while (!existsSync(join(directory, "tsconfig.json"))) {
    if (directory === dirname(directory)) return null;
    directory = dirname(directory);
  }
  const shown = await runCompiler(["--project", ".", "--showConfig"], directory, signal);
  // If the compiler refuses the file, the imports stay unresolved, and the report names them.
  const { paths, baseUrl } = orElse(() => JSON.parse(shown) as ShownConfig, null)?.compilerOptions ?? {};
  if (paths === undefined && baseUrl === undefined) return null;
  const absolute = (target: string): string => resolve(directory, baseUrl ?? ".", target);
  // This compiler no longer has baseUrl. An alias for every name has the same effect.
  const all = baseUrl === undefined ? { ...paths } : { ...paths, "*": [...(paths?.["*"] ?? []), "*"] };
  return Object.fromEntries(Object.entries(all).map(([name, targets]) => [name, targets.map(absolute)]));
}

/**
 * Builds a driver of examples/drivers for a pinned version of its library. `reproduce --real`, the tests, the benchmark
 * and examples/drivers/build.js all use this module. A build runs in a copy of the driver's folder, and the copy is
 * reused until a source file or a build command changes.
 */
import type { SpawnOptions } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { makeDirectory } from "../../base/files/outputs.ts";
import { copyTree, newScratchDirectory, replaceFile } from "../../base/files/scratch.ts";
import { inSpecs } from "../../base/os/packaged.ts";
import { removeDirectory, temporaryDirectory } from "../../base/os/temporary-directory.ts";
import { listed } from "../../base/text/layout.ts";
import { runProgram } from "../run-program.ts";
import { findJdk } from "./jdk.ts";
import { type DriverCommands, nameExecutable, windowsCommands } from "./windows-build.ts";

export interface DriverRecipe extends DriverCommands {
  /** The programs and packages that the build needs, for an error message. */
  readonly needs: string;
  /** The oldest JDK that will do, if the driver needs one. `{jdk}` then stands for the home of a suitable JDK. */
  readonly jdk?: number;
}

/** A folder's builds.json. A version may override fields of the recipe, and `{version}` stands for its name. */
interface Builds extends DriverRecipe {
  readonly versions: Readonly<Record<string, Partial<DriverRecipe>>>;
}

export interface BuiltDriver {
  readonly directory: string;
  /** A shell command that works in any directory. Flags of the driver may be appended. */
  readonly command: string;
}

export interface BuildOptions {
  /** Where builds are kept, unless DSCHECK_DRIVER_CACHE is set. Without either, the build ends with this process. */
  readonly cache?: string;
  /** The command or driver that needs the toolchain, for an error message. */
  readonly subject?: string;
}

export const inDrivers = (path: string): string => inSpecs(`../examples/drivers/${path}`);

/** Builds a version that the folder's builds.json lists. Throws a UserError of one line if that fails. */
export function buildDriver(folder: string, version: string, options: BuildOptions = {}): BuiltDriver {
  return buildRecipe(folder, recipeOf(folder, version), options);
}

export function recipeOf(folder: string, version: string): DriverRecipe {
  const folders = readdirSync(inDrivers("")).filter((name) => existsSync(inDrivers(`${name}/builds.json`)));
  if (!folders.includes(folder))
    throw wrongOption(`there is no driver ${folder}; the drivers are ${listed(folders)}`);
  const { versions, ...common }: Builds = JSON.parse(
    readFileSync(inDrivers(`${folder}/builds.json`), "utf8"),
  );
  if (!Object.hasOwn(versions, version))
    throw wrongOption(
      `the driver ${folder} has no version ${version}; it has ${listed(Object.keys(versions))}`,
    );
  return filledIn({ ...common, ...versions[version] }, "{version}", version);
}

function filledIn(recipe: DriverRecipe, placeholder: string, value: string): DriverRecipe {
  const filled = (text: string): string => text.replaceAll(placeholder, () => value);
  return { ...recipe, build: recipe.build.map((words) => words.map(filled)), run: filled(recipe.run) };
}

export function buildRecipe(folder: string, given: DriverRecipe, options: BuildOptions): BuiltDriver {
  const needs = `${options.subject ?? `the driver ${folder}`} needs ${given.needs}`;
  const jdk = given.jdk === undefined ? null : findJdk(given.jdk, needs);
  const isWindows = process.platform === "win32";
  const adapted = isWindows ? { ...given, ...windowsCommands(given) } : given;
  const recipe = jdk === null ? adapted : filledIn(adapted, "{jdk}", jdk);
  // Maven finds its JDK through JAVA_HOME.
  const env = jdk === null ? process.env : { ...process.env, JAVA_HOME: jdk };
  const cache = resolve(process.env.DSCHECK_DRIVER_CACHE || (options.cache ?? temporaryDirectory("dscheck")));
  const directory = join(cache, `${folder}-${hashOf(inDrivers(folder), recipe)}`);
  if (!existsSync(directory)) {
    const copy = copyInto(cache, folder);
    try {
      for (const words of recipe.build) runBuild(words, { cwd: copy, env }, needs);
      // Only a complete build gets the final name. Another process may have finished the same build meanwhile.
      if (!existsSync(directory)) replaceFile(copy, directory);
    } finally {
      removeDirectory(copy);
    }
  }
  if (isWindows) nameExecutable(recipe.run, directory);
  return { directory, command: recipe.run.replaceAll("{directory}", () => directory) };
}

function hashOf(source: string, { build }: DriverRecipe): string {
  const hash = createHash("sha256").update(JSON.stringify(build));
  for (const name of readdirSync(source, { recursive: true, encoding: "utf8" }).sort()) {
    const file = join(source, name);
    const isSource = statSync(file).isFile() && name !== "README.md";
    if (isSource) hash.update(`\0${name}\0`).update(readFileSync(file));
  }
  return hash.digest("hex").slice(0, 12);
}

function copyInto(cache: string, folder: string): string {
  try {
    makeDirectory(cache);
    const copy = newScratchDirectory(cache, "building");
    copyTree(inDrivers(folder), copy);
    return copy;
  } catch (error) {
    throw new UserError(
      EXIT.system,
      `cannot build a driver in ${cache}: ${(error as Error).message}; set DSCHECK_DRIVER_CACHE to a writable directory`,
    );
  }
}

function runBuild([program, ...words]: readonly string[], place: SpawnOptions, needs: string): void {
  process.stderr.write(`dscheck: building the driver: ${[program, ...words].join(" ")}\n`);
  const { isMissing, error, status, signal, stdout, stderr } = runProgram(program, words, {
    ...place,
    maxBuffer: Infinity,
  });
  if (status === 0) return;
  // Maven prints its errors on standard output.
  const lines = `${stdout}\n${stderr}`.trim().split(/\r?\n/);
  const why = isMissing
    ? `${program} was not found`
    : `the build failed with: ${error?.message ?? lines.find((line) => /\berror\b/i.test(line)) ?? lines.at(-1)}`;
  throw new UserError(signal === "SIGINT" ? EXIT.interrupted : EXIT.system, `${needs}; ${why}`);
}

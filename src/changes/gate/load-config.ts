/** Loads and validates `dscheck.config.ts`. Each error is one line that starts with the file and line number. */

import { readFileSync } from "node:fs";
import { dirname, relative, resolve } from "node:path";
import { EXIT, UserError } from "../../base/errors.ts";
import { documentPath } from "../../base/os/documents.ts";
import { displayPath, slashed } from "../../base/os/paths.ts";
import { statOfInput } from "../../base/os/stat.ts";
import { packagedSpec } from "../../check/command-line/packaged-spec.ts";
import { describeThrown } from "../../check/errors/describe-thrown.ts";
import { bundle } from "../../check/load/bundle.ts";
import { remedyIfRemoved } from "../../check/load/spec-path.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { preparingLimits } from "../../check/load/thread-limits.ts";
import { refuseInMode } from "../../check/options/combinations/refuse.ts";
import { inheritedIn } from "../../check/options/inherited.ts";
import { optionFeatures } from "../../check/options/option-features.ts";
import { optionWords } from "../../check/options/option-words.ts";
import { checkOptions } from "../../check/options/options.ts";
import { withSizes } from "../../check/options/several-sizes.ts";
import { show } from "../../check/options/shapes.ts";
import { foundFiles, isTla, mapFiles } from "../../check/options/tla-files.ts";
import { typeRequest } from "../../check/types/type-request.ts";
import type { Place } from "../../engine/step/trace.ts";
import type { TypesMode } from "../../report/type-check.ts";
import { asSpecCall } from "../../search/spec-calls.ts";
import { type CheckConfig, type CiReport, Config } from "./config.ts";
import { type ShapedCheck, shapedConfig } from "./config-shape.ts";
import { fallbackMistake } from "./fallback/bounded-check.ts";
import type { CiCheck } from "./recorded-check.ts";
import { asOneModel, decisiveOptions, optionsOf } from "./recorded-check.ts";
import { NOTHING_FOUND } from "./simulation.ts";

export const CONFIG_FILES = [
  "dscheck.config.ts",
  "dscheck.config.mts",
  "dscheck.config.js",
  "dscheck.config.mjs",
];

/** Configuration file names that are not supported, because they are not ES modules. They get a specific error. */
const NO_MODULES = ["dscheck.config.cjs", "dscheck.config.cts", "dscheck.config.json"];

/** A scenario of the configuration. Its name is its path as written there, and its index follows those of the checks. */
export type CiScenario = Pick<CiCheck, "index" | "name" | "path" | "place" | "at">;

export interface LoadedConfig {
  /** The absolute path of the configuration. */
  readonly file: string;
  readonly directory: string;
  readonly checks: readonly CiCheck[];
  readonly scenarios: readonly CiScenario[];
  readonly types: TypesMode | null;
  readonly reportDirectory: string;
  readonly reports: readonly CiReport[];
}

/** Returns the absolute path of the configuration: `given`, or else the default file in the working directory. */
export function configFile(given: string | null): string {
  const names = given === null ? CONFIG_FILES : [given];
  const found = names.map((name) => resolve(name)).find((path) => isFile(path));
  if (found !== undefined && !/\.c[jt]s$/.test(found)) return found;
  const other = found ?? NO_MODULES.map((name) => resolve(name)).find((path) => isFile(path));
  if (other !== undefined)
    throw new UserError(
      EXIT.spec,
      `${displayPath(other)}: the configuration must be an ES module; rename the file to dscheck.config.js, and write "export default defineConfig({ ... })" in it`,
    );
  throw new UserError(
    EXIT.spec,
    given === null
      ? `there is no dscheck.config.ts in ${process.cwd()}; create one (see ${documentPath("guides/CI.md")}), or give another file with --config FILE`
      : `--config ${given}: there is no such file`,
  );
}

/** Loads a configuration in a separate thread, because it is a program and may never finish. */
export function readConfig(file: string, secondsMax: number | null = null): Promise<LoadedConfig> {
  const thread = new SpecThread<typeof import("./load-config.ts")>(
    new URL("./load-config.js", import.meta.url),
    { limits: preparingLimits(secondsMax) },
  );
  return thread.callOnce("loadConfig", file);
}

export async function loadConfig(file: string): Promise<LoadedConfig> {
  using bundled = await bundle(file);
  const module = (await asSpecCall(`the top level of ${displayPath(file)}`, () => import(bundled.url)).catch(
    (error: unknown) => {
      const at = bundled.locateError(error);
      const place = at === null ? null : { ...at, file: displayPath(at.file) };
      const where = place === null ? displayPath(file) : `${place.file}:${place.line}`;
      throw new UserError(EXIT.spec, `${where}: cannot load this file: ${describeThrown(error)}`, place);
    },
  )) as { readonly default?: unknown };
  const config = module.default;
  if (!(config instanceof Config))
    throw new UserError(
      EXIT.spec,
      `${displayPath(file)}:1: the default export must be a configuration; write "export default defineConfig({ ... })"`,
      { file: displayPath(file), line: 1, column: 1 },
    );
  const made = bundled.locateError(config.made);
  return validated(file, config.definition, made?.line ?? 1);
}

/** A gate never takes a packaged spec by itself, because it would then pass after the user's file is deleted. */
function specRemedy(spec: string, directory: string): string {
  const packaged = packagedSpec(spec);
  if (packaged === null) return remedyIfRemoved(spec) ?? "give a path that is relative to the configuration";
  return `to check the packaged spec, write "${slashed(relative(directory, packaged))}"`;
}

/** Validates the argument of `defineConfig`. */
function validated(file: string, argument: unknown, callLine: number): LoadedConfig {
  const source = configSource(file, callLine);
  const { wrong, placeOf, shown } = source;
  const { checks, scenarios, types = null, strict, reportDirectory, reports } = shapedConfig(argument, wrong);
  const directory = dirname(file);
  const read = checks.map(checkOf);
  for (const { index, name, signature, spec } of read) {
    const first = read.findIndex((other) => other.signature === signature);
    if (first !== index)
      throw wrong(`checks[${index}]`, `this check is a duplicate of checks[${first}]: ${signature}`, spec);
    const namesake = read.findIndex((other) => other.name === name);
    if (namesake !== index)
      throw wrong(`checks[${index}]`, `checks[${namesake}] has the name ${show(name)} too; rename one`, spec);
  }
  return {
    file,
    directory,
    checks: read,
    scenarios: scenariosOf(scenarios, read.length, source),
    types,
    reportDirectory: resolve(directory, reportDirectory),
    reports,
  };

  function checkOf(
    { sizes, ...written }: ShapedCheck & { readonly [K in keyof CheckConfig]?: unknown },
    index: number,
  ): CiCheck {
    const check = withSeveralSizes(written, sizes);
    const what = `checks[${index}]`;
    const { spec, parameters = {}, counts = {}, allow = {} } = check;
    const { expect = check.simulate === true ? NOTHING_FOUND : "holds" } = check;
    const path = resolve(directory, spec);
    if (!isFile(path))
      throw wrong(what, `there is no file ${displayPath(path)}; ${specRemedy(spec, directory)}`, spec);
    if (sizes !== undefined && written.oneModel !== undefined)
      throw wrong(what, '"sizes" is another name for oneModel: false; remove one', spec);
    if (written.fallback === true && (written.oneModel === true || isTla(path)))
      throw wrong(what, '"fallback: true" needs several sizes of a TypeScript spec; remove "fallback"', spec);
    const ofOneModel = ["counts", "fallback"].find((field) => Reflect.get(check, field) !== undefined);
    if (check.oneModel === false && (ofOneModel !== undefined || isTla(path)))
      throw wrong(what, `${ofOneModel ?? "a TLA+ spec"} needs one model; remove oneModel: false`, spec);
    if (check.allow !== undefined && expect !== "holds")
      throw wrong(what, `"allow" has no effect if "expect" is ${show(expect)}; remove "allow"`, spec);
    let inherited: Pick<CiCheck, "inherited">;
    try {
      inherited = inheritedIn({ parameters, faults: check.faults, fallback: check.fallback });
      const options = withSizes(checkOptions(optionsOf({ ...check, parameters, expect }), "program"));
      // This refuses the field types for a spec in another language.
      typeRequest(path, options, "off");
      // Only a reduced search may have a fallback. The spec shows later whether `any` selects that search.
      const implied = check.fallback === undefined ? options.given : { reduce: true, ...options.given };
      refuseInMode("ci", { ci: { label: "ci" }, ...optionFeatures(implied, "program") }, "program");
    } catch (error) {
      if (error instanceof UserError) throw wrong(what, error.message, spec);
      throw error;
    }
    const valid = { ...check, spec, parameters, counts, allow, expect } as Omit<
      CiCheck,
      "index" | "path" | "signature" | "place" | "at" | "name"
    > &
      Pick<CheckConfig, "name">;
    if (valid.simulate && check.counts !== undefined)
      throw wrong(
        what,
        'the counts of a simulation differ between runs; remove "counts" or "simulate"',
        spec,
      );
    if (valid.reduce && check.counts !== undefined)
      throw wrong(
        what,
        'a reduced search counts no states and finds no shortest trace; remove "counts" or "reduce"',
        spec,
      );
    const mistake = fallbackMistake(valid);
    if (mistake !== null) throw wrong(what, mistake, valid.name ?? spec);
    const files = mapFiles(foundFiles(path, valid, directory), displayPath);
    return {
      ...(ofOneModel === undefined ? valid : asOneModel(valid)),
      ...inherited,
      ...(typeof strict === "boolean" && { strict: valid.strict ?? strict }),
      ...(Object.keys(files).length === 0 ? {} : { files }),
      index,
      path,
      name: valid.name ?? signatureOf(valid),
      signature: signatureOf(valid),
      place: shown(valid.name ?? spec),
      at: placeOf(valid.name ?? spec),
    };
  }
}

function scenariosOf(
  given: readonly string[],
  firstIndex: number,
  { file, wrong, placeOf, shown }: ConfigSource,
): CiScenario[] {
  return given.map((name, at) => {
    const path = resolve(dirname(file), name);
    const what = `scenarios[${at}]`;
    if (!isFile(path))
      throw wrong(
        what,
        `there is no file ${displayPath(path)}; give a path that is relative to the configuration`,
        name,
      );
    if (given.indexOf(name) !== at) throw wrong(what, `${name} is listed twice; remove one`, name);
    return { index: firstIndex + at, name, path, place: shown(name), at: placeOf(name) };
  });
}

type ConfigSource = ReturnType<typeof configSource>;

/** Returns the functions that place a value, or an error about it, in the text of the configuration. */
function configSource(file: string, callLine: number) {
  const lines = readFileSync(file, "utf8").split("\n");
  return { file, wrong, placeOf, shown };

  function wrong(what: string, message: string, value: unknown = null): UserError {
    return new UserError(EXIT.option, `${shown(value)}: ${what}: ${message}`, placeOf(value));
  }

  /**
   * Guesses where `value` is in the file. If exactly one line has it as a string or a field name, returns that line.
   * Otherwise returns the line of the `defineConfig` call.
   */
  function placeOf(value: unknown): Place {
    let found: number[] = [];
    if (typeof value === "string") {
      const quoted = [`"${value}"`, `'${value}'`, `\`${value}\``, ` ${value}:`];
      const linesWith = (texts: readonly string[]): number[] =>
        lines.flatMap((line, at) => (texts.some((text) => line.includes(text)) ? [at + 1] : []));
      // A check is often named after a fault, which other lines have as a field.
      found = linesWith(quoted.map((text) => `name: ${text}`));
      if (found.length === 0) found = linesWith(quoted);
    }
    const line = found.length === 1 ? found[0] : callLine;
    return { file: displayPath(file), line, column: 1 };
  }

  function shown(value: unknown): string {
    return `${displayPath(file)}:${placeOf(value).line}`;
  }
}

export function signatureOf(check: CheckConfig & { readonly expect: string }): string {
  const { spec, parameters = {}, faults = {}, expect } = check;
  // A check keeps its name and its saved search if only its further sizes change.
  const { expect: _, oneModel, ...options } = decisiveOptions(check);
  return [
    spec,
    ...Object.entries({ ...parameters, ...faults }).map(([name, value]) => `${name}=${value}`),
    ...Object.entries(options).flatMap(([name, value]) => {
      const [flag, ...values] = optionWords({ [name]: value });
      if (flag === undefined) return [];
      if (name === "properties" && values.length > 0) return [(value as readonly string[]).join(",")];
      if (name === "library" || name === "known" || name === "skipProperties")
        return [`${flag.slice(2)}=${(value as readonly string[]).join(",")}`];
      return [[flag.slice(2), ...values].join("=")];
    }),
    ...(expect === "holds" || expect === NOTHING_FOUND ? [] : [`(${expect})`]),
  ].join(" ");
}

function isFile(path: string): boolean {
  return statOfInput(path)?.isFile() === true;
}

function withSeveralSizes<Check extends { readonly fallback?: unknown }>(written: Check, sizes: unknown) {
  const { fallback, ...others } = written;
  if (fallback === true) return { ...others, oneModel: false, fallsBack: true } as unknown as Check;
  return sizes === undefined ? written : { ...written, oneModel: false };
}

/**
 * Parses and validates the options of a check, from the command line or from `check()`. An option that is unknown,
 * invalid or without effect is an error, because ignoring it would give a verdict on a different question.
 */

import type { TlaFiles } from "../../report/run-info.ts";
import type { CheckpointOptions, SearchOptions } from "../../search/result.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { positiveNumber, wholeNumber } from "../../spec/numbers.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { isFields } from "../../walk/pattern.ts";
import { orElse, wrongOption } from "../errors.ts";
import { type Expectation, OUTCOMES } from "../exit-code.ts";
import { FILE_FIELDS, mapFiles } from "../load/tla-files.ts";
import { defaultShare, memoryLimitBytes, parseMemory } from "../system/memory.ts";
import { processorCount } from "../system/processors.ts";
import type { CheckOptions } from "./check-options.ts";
import { flagOf, type GivenParameter, OPTION_TABLE } from "./option-table.ts";

/** Defaults for a simulation, which might otherwise never end. */
const SIMULATED = { seed: 1, secondsMax: 60, depthMax: 200 } as const;
const SEED_MAX = 2 ** 31 - 1;

const CHECKPOINT_MINUTES = 10;

/** The source of the options: command line or program. Messages name an option by its flag or field accordingly. */
export type Caller = "command" | "program";

/** Unvalidated options. Numbers may still be strings. */
export type RawOptions = { readonly [K in keyof CheckOptions]?: unknown };

export interface CheckedOptions {
  readonly caller: Caller;
  readonly search: SearchOptions;
  readonly parameters: readonly GivenParameter[];
  readonly files: TlaFiles;
  /** The unparsed options, without spec parameters, callbacks and signals. */
  readonly given: GivenOptions;
  readonly fullStates: boolean;
  readonly expect: Expectation | null;
  /** The seed of a simulation; null for a complete search. */
  readonly seed: number | null;
  /** The command that repeats the run, if it cannot be derived from the options. */
  readonly command?: string;
}

type By = GivenParameter["by"];
type GivenOptions = Omit<RawOptions, By | "onProgress" | "signal">;

/** Validates the options as far as possible without loading the spec. */
export function checkOptions(raw: RawOptions, caller: Caller): CheckedOptions {
  for (const key of Object.keys(raw))
    if (!Object.hasOwn(OPTION_TABLE, key))
      throw wrongOption(`check() has no option ${key}${didYouMean(key, Object.keys(OPTION_TABLE))}`);
  const reader = optionReader(raw, caller);
  const properties = reader.names("properties");
  const isSimulated = reader.flag("simulate", false);
  const seed = reader.count("seed", 0, SEED_MAX);
  const checkpoint = reader.checkpoint();
  const useless = (option: keyof CheckOptions, other: keyof CheckOptions): Error =>
    wrongOption(`${reader.label(option)} has no effect with ${reader.label(other)}; remove one`);
  if (checkpoint !== null && isSimulated)
    throw useless(checkpoint.isDisk ? "disk" : "checkpoint", "simulate");
  if (isSimulated && !reader.flag("split", true)) throw useless("split", "simulate");
  const trustsSymmetry = reader.flag("trustSymmetry", false);
  if (trustsSymmetry && !reader.flag("symmetry", true)) throw useless("trustSymmetry", "symmetry");
  if (trustsSymmetry && raw.audit !== undefined && raw.audit !== false)
    throw wrongOption(
      `${reader.label("trustSymmetry")} turns off the test for purity and symmetry, so it cannot be combined with ${reader.label("audit")}; remove one`,
    );
  const { nodes, set, faults, onProgress, signal, ...given } = raw;
  const options: CheckedOptions = {
    caller,
    search: {
      workers: reader.count("workers", 1, 1024) ?? processorCount(),
      symmetry: reader.flag("symmetry", true),
      deadlock: reader.flag("deadlock", true),
      properties,
      statesMax: reader.count("maxStates", 1, Number.MAX_SAFE_INTEGER),
      depthMax:
        reader.count("maxDepth", 0, Number.MAX_SAFE_INTEGER) ?? (isSimulated ? SIMULATED.depthMax : null),
      secondsMax: reader.seconds("maxSeconds") ?? (isSimulated ? SIMULATED.secondsMax : null),
      memoryBytesMax: reader.memory("maxMemory"),
      keepGoing: reader.flag("continue", false),
      audit: !trustsSymmetry && reader.audit(),
      ...(reader.flag("split", true) ? {} : { split: false }),
      ...(reader.flag("trustView", false) ? { trustsView: true } : {}),
      ...(trustsSymmetry && { trustsSymmetry, secondOpinion: false }),
      ...(checkpoint === null ? {} : { checkpoint }),
    },
    parameters: reader.parameters(),
    files: reader.files(),
    given: isSimulated ? { ...given, seed: seed ?? SIMULATED.seed } : given,
    fullStates: reader.flag("fullStates", false),
    expect: reader.expectation("expect"),
    seed: isSimulated ? (seed ?? SIMULATED.seed) : null,
  };
  if (options.expect?.outcome === "deadlock" && !options.search.deadlock)
    throw wrongOption(
      `${reader.label("expect")} deadlock can never succeed, because ${reader.label("deadlock")} turns the deadlock check off; remove one of the two`,
    );
  return options;
}

export function labelOf(key: keyof CheckOptions, caller: Caller): string {
  return caller === "command" ? flagOf(key) : key;
}

/** Reads single options. Each function returns the value, or the default if the option is not given. */
function optionReader(raw: RawOptions, caller: Caller) {
  const label = (key: keyof CheckOptions): string => labelOf(key, caller);
  const wrong = (key: keyof CheckOptions, why: string): Error => wrongOption(`${label(key)}: ${why}`);
  return { label, flag, audit, count, seconds, checkpoint, memory, names, files, parameters, expectation };

  function flag(key: keyof CheckOptions, fallback: boolean): boolean {
    const given = raw[key];
    if (given === undefined) return fallback;
    if (typeof given !== "boolean") throw wrong(key, `expected true or false, got ${show(given)}`);
    return given;
  }

  function audit(): SearchOptions["audit"] {
    const given = raw.audit;
    if (given === "full" || given === "sample") return given;
    if (caller === "program" || typeof given !== "string") return flag("audit", true);
    throw wrongOption(
      `--audit: unknown value ${show(given)}; use --audit full, --audit sample, or --no-audit`,
    );
  }

  function count(key: keyof CheckOptions, min: number, max: number): number | null {
    const given = raw[key];
    if (given === undefined) return null;
    const number = typeof given === "string" ? wholeNumber(given) : given;
    if (typeof number !== "number" || !Number.isInteger(number))
      throw wrong(key, `${show(given)} is not a whole number`);
    if (number < min || number > max) {
      const range = max === Number.MAX_SAFE_INTEGER ? `${min} or more` : `${min} to ${max}`;
      throw wrong(key, `${number} is out of range; choose ${range}`);
    }
    return number;
  }

  /** Reads a time that need not be whole. `why` describes an invalid value. */
  function time(key: keyof CheckOptions, min: number, why: (shown: string) => string): number | null {
    const given = raw[key];
    if (given === undefined) return null;
    const number = typeof given === "string" ? positiveNumber(given) : given;
    if (typeof number !== "number" || !Number.isFinite(number) || number < min)
      throw wrong(key, why(show(given)));
    return number;
  }

  function seconds(key: keyof CheckOptions): number | null {
    return time(key, Number.MIN_VALUE, (shown) => `expected a positive number of seconds, got ${shown}`);
  }

  function checkpoint(): CheckpointOptions | null {
    const isDisk = raw.disk !== undefined;
    if (isDisk && raw.checkpoint !== undefined)
      throw wrongOption(`${label("disk")} already saves checkpoints; remove ${label("checkpoint")}`);
    const directory = isDisk ? raw.disk : raw.checkpoint;
    const minutes = time("checkpointMinutes", 0, (shown) => `${shown} is not a number of minutes`);
    const resume = flag("resume", false);
    if (directory === undefined) {
      const unused = minutes !== null ? "checkpointMinutes" : resume ? "resume" : null;
      if (unused === null) return null;
      throw wrongOption(`${label(unused)} has no effect without ${label("checkpoint")} or ${label("disk")}`);
    }
    if (typeof directory !== "string" || directory === "")
      throw wrong(isDisk ? "disk" : "checkpoint", `expected a directory name, got ${show(directory)}`);
    return { directory, everySeconds: 60 * (minutes ?? CHECKPOINT_MINUTES), resume, isDisk };
  }

  function memory(key: keyof CheckOptions): number {
    const limitBytes = memoryLimitBytes();
    const given = raw[key];
    if (given === undefined) return Math.floor(limitBytes * defaultShare());
    const bytes =
      typeof given === "number" || typeof given === "string" ? parseMemory(String(given), limitBytes) : null;
    if (bytes === null)
      throw wrong(
        key,
        `${show(given)} is not a valid memory size; use a value such as 4GiB, 512MiB, 75% or a number of bytes`,
      );
    if (bytes === 0) throw wrong(key, `must be at least 1 byte, got ${show(given)}`);
    if (bytes > limitBytes)
      throw wrong(
        key,
        `${show(given)} is more than the ${Math.floor(limitBytes / 2 ** 20)} MiB that this process may use`,
      );
    return bytes;
  }

  function names(key: keyof CheckOptions): readonly string[] | null {
    const given = raw[key];
    if (given === undefined) return null;
    if (!Array.isArray(given) || given.some((name) => typeof name !== "string"))
      throw wrong(key, `${show(given)} is not a list of names`);
    const names = given as string[];
    const repeated = names.find((name, at) => names.indexOf(name) !== at);
    if (repeated !== undefined) throw wrongOption(`${label(key)} ${repeated} is given twice`);
    return names;
  }

  function files(): TlaFiles {
    for (const field of FILE_FIELDS) {
      const file = raw[field];
      if (file !== undefined && (typeof file !== "string" || file === ""))
        throw wrong(field, `${show(file)} is not the name of a file`);
    }
    names("library");
    return mapFiles(raw as TlaFiles, (path) => path);
  }

  function parameters(): CheckedOptions["parameters"] {
    const found: GivenParameter[] = [];
    const { nodes } = raw;
    if (nodes !== undefined)
      found.push({ name: "nodes", value: parameterValue("nodes", "nodes", nodes), by: "nodes" });
    for (const by of ["set", "faults"] as const)
      for (const [name, value] of entries(by))
        found.push({ name, value: parameterValue(by, name, value), by });
    return found;
  }

  function parameterValue(by: By, name: string, value: unknown): ParameterValue {
    if (typeof value === "number" || typeof value === "boolean" || typeof value === "string") return value;
    throw wrong(by, `${name} must be a number, boolean or string, got ${show(value)}`);
  }

  /** Returns the `name=value` texts of the command line, or the entries of a plain object, as pairs. */
  function entries(key: "set" | "faults"): [string, unknown][] {
    const given = raw[key];
    if (given === undefined) return [];
    if (caller === "program") {
      if (!isFields(given)) throw wrong(key, `expected an object of names and values, got ${show(given)}`);
      return Object.entries(given);
    }
    const texts = given as readonly string[];
    const pairs = key === "faults" ? texts.flatMap((text) => text.split(",")) : texts;
    return pairs.map((pair) => {
      const at = pair.indexOf("=");
      const name = pair.slice(0, Math.max(0, at)).trim();
      if (name === "" || pair.slice(at + 1).trim() === "")
        throw wrongOption(
          `${label(key)} ${pair}: expected ${key === "set" ? "name=value" : "fault=count, or several such pairs separated by commas"}`,
        );
      return [name, pair.slice(at + 1)];
    });
  }

  function expectation(key: keyof CheckOptions): Expectation | null {
    const given = raw[key];
    if (given === undefined) return null;
    const [word, ...rest] = String(given).split(":");
    const outcome = OUTCOMES.find((known) => known === word);
    const name = rest.length === 0 ? null : rest.join(":");
    if (outcome === undefined) throw wrong(key, `unknown outcome ${show(word)}${didYouMean(word, OUTCOMES)}`);
    if (name === "" || (name !== null && outcome !== "violated" && outcome !== "unreached"))
      throw wrongOption(
        `${label(key)} ${given}: expected ${OUTCOMES.join(", ")}, violated:NAME or unreached:NAME`,
      );
    return { outcome, name, text: String(given) };
  }
}

/** Formats an option's value for a message. */
export function show(value: unknown): string {
  return orElse(() => JSON.stringify(value), null) ?? String(value);
}

/** Reads and validates single options of a check. options.ts combines them. */

import * as v from "valibot";
import { commaList } from "../../base/comma-list.ts";
import { wrongOption } from "../../base/errors.ts";
import { wholeNumber } from "../../base/numbers.ts";
import { ADDRESS_BYTES_MAX } from "../../base/os/address-space.ts";
import { defaultShare, hardMemoryLimitBytes, memoryLimitBytes, parseMemory } from "../../base/os/memory.ts";
import { isFields } from "../../engine/step/pattern.ts";
import type { TlaFiles } from "../../report/run-info.ts";
import type { CheckpointOptions } from "../../search/checkpoint/options.ts";
import type { SearchOptions } from "../../search/options.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { asAmount } from "../../spec/faults/amounts.ts";
import { faultOfMessageFields } from "../../spec/front-end/guesses.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { type Expectation, expectationOf, OUTCOMES } from "../errors/exit-code.ts";
import { type Caller, type GivenParameter, labelOf, type OptionName } from "./option-table.ts";
import {
  choiceOf,
  expected,
  FLAG,
  isNot,
  nonEmptyText,
  numberOf,
  type OptionSchema,
  show,
  timeFrom,
} from "./shapes.ts";
import { FILE_FIELDS, mapFiles } from "./tla-files.ts";

const CHECKPOINT_MINUTES = 10;

/** Unvalidated options. Numbers may still be strings. */
export type RawOptions = { readonly [K in OptionName]?: unknown };

/** Each method that reads an option returns its value, or the default if the option is not given. */
export class OptionReader {
  readonly raw: RawOptions;
  private readonly caller: Caller;

  constructor(raw: RawOptions, caller: Caller) {
    this.raw = raw;
    this.caller = caller;
  }

  label(key: OptionName): string {
    return labelOf(key, this.caller);
  }

  private wrong(key: OptionName, why: string): Error {
    return wrongOption(`${this.label(key)}: ${why}`);
  }

  private read<Value>(key: OptionName, shape: OptionSchema<Value>): Value | null {
    const { success, output, issues } = v.safeParse(v.optional(shape), this.raw[key]);
    if (!success) throw this.wrong(key, issues[0].message);
    return output ?? null;
  }

  flag(key: OptionName, fallback: boolean): boolean {
    return this.read(key, FLAG) ?? fallback;
  }

  flagOrNames(key: OptionName): boolean | readonly string[] {
    const given = this.raw[key];
    if (given === undefined || typeof given === "boolean") return given === true;
    if (!Array.isArray(given) || given.length === 0)
      throw this.wrong(key, `expected true, false or a list with at least one name, got ${show(given)}`);
    return this.names(key)!;
  }

  choice<Choice extends string>(key: OptionName, choices: readonly Choice[]): Choice | null {
    return this.read(key, choiceOf(choices));
  }

  audit(): SearchOptions["audit"] {
    const given = this.raw.audit;
    if (given === "full" || given === "sample") return given;
    if (this.caller === "program" || typeof given !== "string") return this.flag("audit", true);
    throw wrongOption(
      `--audit: unknown value ${show(given)}; use --audit full, --audit sample, or --no-audit`,
    );
  }

  count(key: OptionName, min: number, max: number): number | null {
    const why = isNot("a whole number");
    const number = this.read(key, v.pipe(numberOf(wholeNumber, why), v.integer(why)));
    if (number === null || (number >= min && number <= max)) return number;
    const range = max === Number.MAX_SAFE_INTEGER ? `${min} or more` : `${min} to ${max}`;
    throw this.wrong(key, `${number} is out of range; choose ${range}`);
  }

  seconds(key: OptionName): number | null {
    return this.read(key, timeFrom(Number.MIN_VALUE, expected("a positive number of seconds")));
  }

  checkpoint(): CheckpointOptions | null {
    const isDisk = this.raw.disk !== undefined;
    const minutes = this.read("checkpointMinutes", timeFrom(0, isNot("a number of minutes")));
    const resume = this.flag("resume", false);
    const directory = this.read(isDisk ? "disk" : "checkpoint", nonEmptyText(expected("a directory name")));
    if (directory === null) return null;
    return { directory, everySeconds: 60 * (minutes ?? CHECKPOINT_MINUTES), resume, isDisk };
  }

  memory(key: OptionName): number {
    const limitBytes = memoryLimitBytes();
    const given = this.raw[key];
    if (given === undefined) return Math.floor(Math.min(limitBytes * defaultShare(), ADDRESS_BYTES_MAX / 8));
    const bytes =
      typeof given === "number" || typeof given === "string" ? parseMemory(String(given), limitBytes) : null;
    if (bytes === null)
      throw this.wrong(
        key,
        `${show(given)} is not a valid memory size; use a value such as 4GiB, 512MiB, 75% or a number of bytes`,
      );
    if (bytes === 0) throw this.wrong(key, `must be at least 1 byte, got ${show(given)}`);
    const bytesMax = hardMemoryLimitBytes();
    if (bytes > bytesMax)
      throw this.wrong(
        key,
        `${show(given)} is more than the ${Math.floor(bytesMax / 2 ** 20)} MiB that this process may use`,
      );
    return bytes;
  }

  names(key: OptionName): readonly string[] | null {
    const names = this.read(key, v.array(v.string(isNot("a name")), isNot("a list of names")));
    const repeated = names?.find((name, at) => names.indexOf(name) !== at);
    if (repeated !== undefined) throw wrongOption(`${this.label(key)} ${repeated} is given twice`);
    return names;
  }

  files(): TlaFiles {
    for (const field of FILE_FIELDS) this.read(field, nonEmptyText(isNot("the name of a file")));
    this.names("library");
    const files = mapFiles(this.raw as TlaFiles, (path) => path);
    const { messageFields } = this.raw;
    if (messageFields === undefined) return files;
    const fault = faultOfMessageFields(messageFields);
    if (fault !== null) throw this.wrong("messageFields", `${show(messageFields)} ${fault}`);
    return { ...files, messageFields: String(messageFields) };
  }

  parameters(): GivenParameter[] {
    const found: GivenParameter[] = [];
    const { nodes } = this.raw;
    if (nodes !== undefined)
      found.push({ name: "nodes", value: this.parameterValue("nodes", "nodes", nodes), by: "nodes" });
    for (const by of ["set", "faults"] as const)
      for (const [name, value] of this.entries(by))
        found.push({ name, value: this.parameterValue(by, name, value), by });
    return found;
  }

  private parameterValue(by: GivenParameter["by"], name: string, value: unknown): ParameterValue {
    if (typeof value === "number" || typeof value === "boolean" || typeof value === "string")
      return by === "faults" ? asAmount(value) : value;
    throw this.wrong(by, `${name} must be a number, boolean or string, got ${show(value)}`);
  }

  /** Returns the `name=value` texts of the command line, or the entries of a plain object, as pairs. */
  private entries(key: "set" | "faults"): [string, unknown][] {
    const given = this.raw[key];
    if (given === undefined) return [];
    if (this.caller === "program") {
      if (!isFields(given))
        throw this.wrong(key, `expected an object of names and values, got ${show(given)}`);
      return Object.entries(given);
    }
    const texts = given as readonly string[];
    const pairs = key === "faults" ? texts.flatMap((text) => commaList(text)) : texts;
    return pairs.map((pair) => {
      const at = pair.indexOf("=");
      const name = pair.slice(0, Math.max(0, at)).trim();
      // A text parameter may be empty. Other types refuse the empty value themselves.
      if (name === "" || (key === "faults" && pair.slice(at + 1).trim() === ""))
        throw wrongOption(
          `${this.label(key)} ${pair}: expected ${key === "set" ? "name=value" : "fault=count, or several such pairs separated by commas"}`,
        );
      return [name, pair.slice(at + 1)];
    });
  }

  expectation(key: OptionName): Expectation | null {
    const given = this.raw[key];
    if (given === undefined) return null;
    const { outcome, name, text } = expectationOf(String(given));
    if (!OUTCOMES.includes(outcome))
      throw this.wrong(key, `unknown outcome ${show(outcome)}${didYouMean(outcome, OUTCOMES)}`);
    if (name === "" || (name !== null && !["violated", "no-progress", "unreached"].includes(outcome)))
      throw wrongOption(
        `${this.label(key)} ${given}: expected ${OUTCOMES.join(", ")}, violated:NAME, no-progress:NAME or unreached:NAME`,
      );
    return { outcome, name, text };
  }
}

/** Converts parsed command-line arguments into the options of a check. */

import { wrongOption } from "../../base/errors.ts";
import type { Features, FeatureUsage } from "../options/combinations/features.ts";
import { FLAG_ROWS, OPTION_ROWS } from "../options/option-table.ts";
import type { GivenDoubtPolicy } from "../options/options.ts";
import { type CheckedOptions, checkOptions, type RawOptions } from "../options/options.ts";
import type { CommandArguments } from "./arguments.ts";

export function formatOf({ values }: CommandArguments): "text" | "json" {
  const format = values.get("format")?.[0] ?? "text";
  if (format === "text" || format === "json") return format;
  throw wrongOption(`--format: unknown format ${JSON.stringify(format)}; choose text or json`);
}

/** Returns the given options under the names that `check()` uses, without validating their values. */
export function rawOptions({ values, flags }: CommandArguments): RawOptions {
  const raw = OPTION_ROWS.map(([name, { on, off }]) => {
    const texts = on === undefined ? undefined : values.get(on.name);
    if (off !== undefined && flags.has(off.name)) {
      if (texts !== undefined)
        throw wrongOption(`--${on!.name} has no effect with --${off.name}; remove one`);
      return [name, on?.repeatable === true ? [] : false];
    }
    if (on === undefined) return [name, undefined];
    if (on.value === undefined) return [name, flags.has(on.name) ? (texts ?? true) : undefined];
    return [name, on.repeatable === true ? texts : texts?.[0]];
  });
  // Only `dscheck resume` sets this flag; it is not a command-line option.
  if (flags.has("resume")) raw.push(["resume", true]);
  return Object.fromEntries(raw.filter(([, value]) => value !== undefined));
}

/** Returns the modes and options of a command line. `--format text` selects nothing. */
export function commandFeatures({ values, flags }: CommandArguments): Features {
  const usages = FLAG_ROWS.flatMap(([name, { on, off }]): [string, FeatureUsage][] => {
    if (off !== undefined && flags.has(off.name)) return [[name, { label: `--${off.name}`, value: false }]];
    if (on === undefined || !(flags.has(on.name) || values.has(on.name))) return [];
    const value = values.get(on.name)?.[0] ?? true;
    if (name === "format") return value === "json" ? [[name, { label: "--format json", value }]] : [];
    return [[name, { label: `--${on.name}`, value }]];
  });
  return Object.fromEntries(usages);
}

/** Returns the validated options. Throws a UserError if one is wrong. */
export function commandOptions(given: CommandArguments): CheckedOptions {
  return checkOptions(rawOptions(given), "command");
}

/** Reads only `--strict` and `--allow-note`, for a command whose other options are not those of a check. */
export function doubtPolicyIn(given: CommandArguments): GivenDoubtPolicy | undefined {
  const { strict, allowNotes } = rawOptions(given);
  return checkOptions({ strict, allowNotes }, "command").notePolicy;
}

/** Returns the given options as the words of a command line. */
export function givenWords({ values, flags }: CommandArguments, omitted: readonly string[] = []): string[] {
  const kept = [...values].filter(([name]) => !omitted.includes(name) && !flags.has(name));
  const words = kept.flatMap(([name, texts]) => texts.flatMap((text) => [`--${name}`, text]));
  const switches = [...flags].map((name) =>
    values.has(name) ? `--${name}=${values.get(name)}` : `--${name}`,
  );
  return [...words, ...switches];
}

/** The options that a command with several checks passes on to each check. */
export type Resources = Pick<RawOptions, "workers" | "maxMemory">;

export function resources(given: CommandArguments): Resources {
  const { workers, maxMemory } = rawOptions(given);
  return { ...(workers === undefined ? {} : { workers }), ...(maxMemory === undefined ? {} : { maxMemory }) };
}

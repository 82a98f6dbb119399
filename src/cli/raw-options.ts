/** Turns the words of a command line into the options of a check. */

import { EXIT, UserError } from "../check/errors.ts";
import { OPTION_ROWS } from "../check/options/option-table.ts";
import type { RawOptions } from "../check/options/options.ts";
import type { Arguments } from "./arguments.ts";

export function formatOf({ values }: Arguments): "text" | "json" {
  const format = values.get("format")?.[0] ?? "text";
  if (format === "text" || format === "json") return format;
  throw new UserError(
    EXIT.option,
    `--format: there is no format ${JSON.stringify(format)}; choose text or json`,
  );
}

/** Returns what was given on the command line, by the names that `check()` uses; unchecked. */
export function rawOptions({ values, flags }: Arguments): RawOptions {
  const raw = OPTION_ROWS.map(([name, { on, off }]) => {
    const texts = on === undefined ? undefined : values.get(on.name);
    if (off !== undefined && flags.has(off.name)) {
      if (texts !== undefined)
        throw new UserError(EXIT.option, `--${on!.name} has no effect with --${off.name}; remove one`);
      return [name, on?.repeatable === true ? [] : false];
    }
    if (on === undefined) return [name, undefined];
    if (on.value === undefined) return [name, flags.has(on.name) ? true : undefined];
    return [name, on.repeatable === true ? texts : texts?.[0]];
  });
  // The command `resume` sets this option.
  return { ...Object.fromEntries(raw), resume: flags.has("resume") ? true : undefined };
}

/** Options that a command which runs several checks passes on to each of them. */
export type Resources = Pick<RawOptions, "workers" | "maxMemory">;

export function resources(given: Arguments): Resources {
  const { workers, maxMemory } = rawOptions(given);
  return { ...(workers === undefined ? {} : { workers }), ...(maxMemory === undefined ? {} : { maxMemory }) };
}

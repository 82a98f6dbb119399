/** Turns `--property A,B` and `--skip-property A,B` into repeated options. Only the spec knows whether "A,B" is one name. */

import { commaList } from "../../base/comma-list.ts";
import { UserError } from "../../base/errors.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandOptions } from "../../check/command-line/raw-options.ts";

/** Loads the spec only if a value has a comma. */
export async function withSingleProperties(given: CommandArguments): Promise<CommandArguments> {
  const flags = ["property", "skip-property"].filter((flag) =>
    given.values.get(flag)?.some((text) => text.includes(",")),
  );
  if (flags.length === 0) return given;
  const names = await propertyNames(given);
  const isKnown = (name: string): boolean => names.includes(name);
  const split = (text: string): string[] => {
    const items = commaList(text, isKnown);
    // The whole text may name a property that the spec has only with other parameters.
    return items.some(isKnown) ? items : [text];
  };
  const values = new Map(given.values);
  for (const flag of flags) values.set(flag, values.get(flag)!.flatMap(split));
  return { ...given, values };
}

/** Returns no names if the spec or an option is wrong. The command then meets the same error, and writes its reports. */
async function propertyNames(given: CommandArguments): Promise<readonly string[]> {
  // Every command loads this module, but few get here.
  const { specPath } = await import("../../check/load/spec-path.ts");
  const { SpecThread } = await import("../../check/load/spec-thread.ts");
  const { preparingLimits } = await import("../../check/load/thread-limits.ts");
  try {
    const options = commandOptions(given);
    const path = specPath(given.specs.at(-1)!);
    const thread = new SpecThread<typeof import("../../check/minimal-faults/declared-thread.ts")>(
      new URL("../../check/minimal-faults/declared-thread.js", import.meta.url),
      { limits: preparingLimits(options.search.secondsMax) },
    );
    // The `--map` of `conform` is no refinement map.
    const files = given.command === "conform" ? {} : options.files;
    const { names } = await thread.callOnce("propertiesOf", path, { ...options, files });
    return names;
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  }
}

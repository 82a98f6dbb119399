/** Turns `--property A,B` and `--skip-property A,B` into repeated options. Only the spec knows whether "A,B" is one name. */

import type { Arguments } from "../../io/arguments.ts";
import { commandOptions } from "../../io/raw-options.ts";
import { UserError } from "../../system/errors.ts";
import { commaList } from "../../util/comma-list.ts";

/** With `--max-seconds`, the spec has at least this long to load. */
export const LOADING_MS = 10_000;

/** Loads the spec only if a value has a comma. */
export async function withSingleProperties(given: Arguments): Promise<Arguments> {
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
async function propertyNames(given: Arguments): Promise<readonly string[]> {
  // Every command loads this module, but few get here.
  const { specPath } = await import("../../load/spec-path.ts");
  const { SpecThread } = await import("../../load/spec-thread.ts");
  const thread = new SpecThread<typeof import("../../minimal-faults/declared-thread.ts")>(
    new URL("../../minimal-faults/declared-thread.js", import.meta.url),
  );
  let timer: NodeJS.Timeout | undefined;
  try {
    const options = commandOptions(given);
    const { secondsMax } = options.search;
    if (secondsMax !== null) timer = setTimeout(thread.interrupt, Math.max(1000 * secondsMax, LOADING_MS));
    // The `--map` of `conform` is no refinement map.
    const files = given.command === "conform" ? {} : options.files;
    const { names } = await thread.call("propertiesOf", specPath(given.specs.at(-1)!), { ...options, files });
    return names;
  } catch (error) {
    if (error instanceof UserError) return [];
    throw error;
  } finally {
    clearTimeout(timer);
    await thread.end();
  }
}

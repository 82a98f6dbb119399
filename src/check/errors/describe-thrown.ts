import { oneLine } from "../../base/errors.ts";
import { withoutHooks } from "../../spec/errors.ts";

/** Returns a text such as `TypeError: x is not a function` for any thrown value; never throws itself. */
export function describeThrown(thrown: unknown): string {
  try {
    if (thrown instanceof Error)
      return thrown.message === "" ? thrown.name : oneLine(`${thrown.name}: ${withoutHooks(thrown.message)}`);
    return `the thrown value is ${oneLine(JSON.stringify(thrown) ?? String(thrown))}`;
  } catch {
    return "the thrown value cannot be printed";
  }
}

/** Finds changes that would outlast a test file, so that this file fails, and not a later one in the same process. */
import fs from "node:fs";
import { State } from "../../../src/spec/state/state.ts";

/** Returns the settings of the process, and a sample of what the guards and `conform` patch. */
function watched(): Record<string, unknown> {
  const variables = Object.entries(process.env).map(([name, value]) => [`process.env.${name}`, value]);
  return {
    ...Object.fromEntries(variables),
    "the working directory": process.cwd(),
    "process.env": process.env,
    Date,
    "Math.random": Math.random,
    "console.log": console.log,
    "fs.readFileSync": fs.readFileSync,
    "State.within": State.prototype.within,
  };
}

/** Returns a function that throws if something has changed since this call. */
export function watchLastingChanges(): () => void {
  const before = watched();
  return () => {
    const after = watched();
    const changed = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
    if (changed.length > 0)
      throw new Error(
        `this file shares its process, but has changed ${changed.join(", ")}; undo that, or add the line "// Needs its own process: REASON"`,
      );
  };
}

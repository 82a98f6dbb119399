/** `dscheck describe`: prints the declarations of a spec. */

import type { Arguments } from "../../io/arguments.ts";
import { commandOptions } from "../../io/raw-options.ts";
import { jsonText, paint, print, width } from "../../io/terminal.ts";
import { SpecThread } from "../../load/spec-thread.ts";
import { EXIT } from "../../system/errors.ts";
import { interruptible, stopHandlingInterrupts } from "../../system/interrupt.ts";
import { describeText } from "./describe-text.ts";

export async function describeCommand(given: Arguments, json: boolean): Promise<number> {
  const options = commandOptions(given);
  interruptible();
  const thread = new SpecThread<typeof import("./describe.ts")>(new URL("./describe.js", import.meta.url));
  const described = await thread.callOnce("describe", given.spec!, options, given.flags.has("rules"));
  await stopHandlingInterrupts();
  await print(json ? jsonText(described) : describeText(described, paint(), width()));
  return EXIT.ok;
}

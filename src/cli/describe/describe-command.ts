/** `dscheck describe`: prints the declarations of a spec. */

import { EXIT } from "../../base/errors.ts";
import { interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandOptions } from "../../check/command-line/raw-options.ts";
import { jsonText, paint, print, width } from "../../check/command-line/terminal.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { describeText } from "./describe-text.ts";

export async function describeCommand(given: CommandArguments, json: boolean): Promise<number> {
  const options = commandOptions(given);
  interruptible();
  const thread = new SpecThread<typeof import("./describe.ts")>(new URL("./describe.js", import.meta.url));
  const described = await thread.callOnce("describe", given.spec!, options, given.flags.has("rules"));
  await stopHandlingInterrupts();
  await print(json ? jsonText(described) : describeText(described, paint(), width()));
  return EXIT.ok;
}

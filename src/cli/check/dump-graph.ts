/** `--dump-graph FILE`: writes the state graph before the check starts. Gives up at a limit or an interrupt. */

import { UserError } from "../../base/errors.ts";
import { removeReport } from "../../base/files/outputs.ts";
import { interrupted } from "../../base/os/interrupt.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { inputsAtRisk, saveOutput } from "../../check/command-line/output-files.ts";
import { commandFeatures, commandOptions } from "../../check/command-line/raw-options.ts";
import { checkOutput } from "../../check/command-line/report-files.ts";
import { tryWriting } from "../../check/command-line/unwritten.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { LimitError } from "../../check/load/thread-limits.ts";
import { refuseInMode } from "../../check/options/combinations/refuse.ts";
import { switchOff } from "../../check/shortcuts/switch-off.ts";
import type { RunInfo } from "../../report/run-info.ts";

/** Writes the graph anew if the check has switched shortcuts off. That graph may be too large, which must not hide the verdict. */
export async function updateGraph(
  given: CommandArguments,
  file: string,
  { shortcuts }: RunInfo,
): Promise<void> {
  if (shortcuts === undefined || shortcuts.switchedOff.length === 0) return;
  try {
    await dumpGraph(given, file, shortcuts.switchedOff.reduce(switchOff, commandOptions(given)));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    process.stderr.write(`dscheck: ${error.message}\n`);
  }
}

export async function dumpGraph(
  given: CommandArguments,
  file: string,
  options = commandOptions(given),
): Promise<void> {
  refuseInMode("dumpGraph", commandFeatures(given));
  const output = { file, syntax: "dot", inputs: await inputsAtRisk(given, [file]) } as const;
  checkOutput(`--dump-graph ${file}`, output);
  // If this run writes no graph, the graph of an earlier run could be mistaken for it.
  tryWriting(`cannot remove the graph ${file}`, () => removeReport(output));
  const thread = new SpecThread<typeof import("../../check/graph/graph-file.ts")>(
    new URL("../../check/graph/graph-file.js", import.meta.url),
    { limits: options.search },
  );
  const graph = await thread.callOnce("graphText", given.spec!, options, file).catch((error: unknown) => {
    if (error instanceof LimitError)
      return { why: `the ${error.by === "memory" ? "memory" : "time"} limit was reached` };
    // Ignore the error if the user interrupted, because the check that runs next reports the interrupt.
    if (!interrupted.aborted) throw error;
    return { why: "the check was interrupted" };
  });
  if ("text" in graph) tryWriting(`cannot write the graph ${file}`, () => saveOutput(output, graph.text));
  else process.stderr.write(`dscheck: ${graph.why}, so ${file} (--dump-graph) was not written\n`);
}

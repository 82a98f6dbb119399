/** `dscheck suite`: selects recorded checks of the packaged specs and published bugs, and runs them. */

import { EXIT, wrongOption } from "../../base/errors.ts";
import { interrupted, interruptible } from "../../base/os/interrupt.ts";
import { commitsAtOnce } from "../../base/os/memory.ts";
import { processorCount } from "../../base/os/processors.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandOptions, resources } from "../../check/command-line/raw-options.ts";
import { documentText, paint, print, printOn } from "../../check/command-line/terminal.ts";
import { readBugs, recordedCheck } from "../bugs/registry.ts";
import { readManifest, runSuite } from "./suite.ts";
import { suiteEnd, suiteHeader, suiteRowLines } from "./suite-text.ts";

export async function suiteCommand(given: CommandArguments, json: boolean): Promise<number> {
  commandOptions(given);
  const published = (await readBugs()).flatMap((bug) => bug.runs.map((run) => recordedCheck(bug, run)));
  const rows = [...(await readManifest()), ...published]
    .filter(({ small = true }) => small || given.flags.has("all"))
    .filter(({ spec }) => given.specs.every((word) => spec.includes(word)));
  if (rows.length === 0)
    throw wrongOption(
      `no packaged spec matches ${given.specs.join(" ")}; change the filter, or add --all to include the large models`,
    );
  const colours = paint();
  interruptible();
  if (!json) await printOn(`${suiteHeader()}\n`);
  // Small models run fastest side by side with one worker each. Large models need all cores and all memory.
  const share = !given.flags.has("all") && !given.values.has("workers") && !commitsAtOnce();
  const done = await runSuite(rows, {
    resources: share ? { ...resources(given), workers: "1" } : resources(given),
    together: share ? processorCount() : 1,
    signal: interrupted,
    onRow: (row) => {
      if (!json) void printOn(`${suiteRowLines(row, colours).join("\n")}\n`);
    },
  });
  const good = done.length === rows.length && done.every((row) => row.differences.length === 0);
  const exitCode = interrupted.aborted ? EXIT.interrupted : good ? EXIT.ok : EXIT.different;
  await print(
    json
      ? documentText({ models: rows.length, rows: done, exitCode })
      : `${suiteEnd(done, rows.length, colours)}\n`,
  );
  return exitCode;
}

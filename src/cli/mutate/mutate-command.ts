/** `dscheck mutate`: checks a spec, then each of its mutants, and prints the mutants that no property catches. */

import { EXIT, UserError } from "../../base/errors.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import { clock, plural } from "../../base/text/layout.ts";
import { mutate } from "../../changes/mutate/mutate.ts";
import { readMutants } from "../../changes/mutate/read-mutants.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandOptions } from "../../check/command-line/raw-options.ts";
import { jsonText, paint, print, width } from "../../check/command-line/terminal.ts";
import { policyFor, withDoubts } from "../../check/doubts/conclude.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { refuseTla } from "../../check/options/tla-files.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { checkLeniently } from "../../check/run/runner.ts";
import { judgementOf } from "../../report/conclusion.ts";
import { doubtsText } from "../../report/text/doubts-text.ts";
import { mutationText } from "./mutation-text.ts";

export async function mutateCommand(given: CommandArguments, json: boolean): Promise<number> {
  const options = commandOptions(given);
  refuseTla(given.spec!, "mutate", "mutate can change only TypeScript source code");
  const path = specPath(given.spec!);
  interruptible();
  const began = performance.now();
  const [checked, mutants] = await Promise.all([
    checkLeniently(path, options, { signal: interrupted }),
    readMutants(path),
  ]);
  if (interrupted.aborted) return EXIT.interrupted;
  mustHold(checked);
  const mutated = await mutate(checked, mutants, { options, began, onProgress: progress() });
  if (process.stderr.isTTY) process.stderr.write("\r\x1b[K");
  await stopHandlingInterrupts();
  // Only the doubts of the unchanged spec count, because a mutant is wrong on purpose.
  const document = withDoubts(mutated, checked.run.notes ?? [], policyFor(path, options.notePolicy));
  const notes = doubtsText(document, { paint: paint(), width: width() });
  await print(json ? jsonText(document) : mutationText(document, paint(), width()) + notes);
  return document.exitCode;
}

function mustHold({ run, result, report }: FinishedRun): void {
  if (judgementOf(result).isPass) return;
  throw new UserError(
    EXIT.different,
    `mutate requires that all properties hold before it changes the spec, but the verdict for ${run.file} is ${report.verdict}; for details, run ${run.command}`,
  );
}

/** Returns a function that shows the progress, if standard error is a terminal. */
function progress(): (tried: number, of: number, survived: number) => void {
  const started = performance.now();
  return (tried, of, survived) => {
    if (!process.stderr.isTTY) return;
    const left = ((performance.now() - started) / 1000 / tried) * (of - tried);
    const text = `${tried} of ${plural(of, "change")}, ${survived} not noticed, about ${clock(left)} left`;
    process.stderr.write(`\r\x1b[K${text}`);
  };
}

/**
 * `dscheck check --watch`: checks again whenever the spec or one of its imports is saved, and prints the new report.
 *
 * Each run has its own process. Two searches would compete for memory, so a save ends the current run, and the next run
 * starts only after that process has exited. If the spec fails to load, the error is printed and watching continues.
 * Ctrl-C is the normal end, so it exits with code 0 whatever the last verdict was.
 */

import { once } from "node:events";
import { existsSync } from "node:fs";
import { EXIT, writeInternalError } from "../../base/errors.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import { displayPath } from "../../base/os/paths.ts";
import { grouped, plural } from "../../base/text/layout.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandFeatures, commandOptions } from "../../check/command-line/raw-options.ts";
import { paint, printOn, warn, width } from "../../check/command-line/terminal.ts";
import { withDebugCommand } from "../../check/debug/saved-failures.ts";
import { concluded, policyFor } from "../../check/doubts/conclude.ts";
import { errorData } from "../../check/errors/error-data.ts";
import { bundledFiles } from "../../check/load/bundle-spec.ts";
import type { VariablesRead } from "../../check/load/content-hash.ts";
import { dataFiles } from "../../check/load/data-files.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { refuseConflicts, refuseInMode } from "../../check/options/combinations/refuse.ts";
import { allowingReduce } from "../../check/options/implied-reduce.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { withSizes } from "../../check/options/several-sizes.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { CheckProcess } from "../../check/run/process.ts";
import { RunningTypeCheck } from "../../check/types/beside-search.ts";
import { typeRequest } from "../../check/types/type-request.ts";
import { progressLine } from "../../report/progress/progress.ts";
import type { Progress } from "../../search/result.ts";
import { fileWatcher } from "./watch-files.ts";
import { differenceLine } from "./watch-text.ts";

export async function watchCommand(given: CommandArguments): Promise<number> {
  const features = commandFeatures(given);
  refuseInMode("watch", features);
  refuseConflicts(features);
  const options = withSizes(allowingReduce(commandOptions(given)));
  await watchUntilInterrupted(specPath(given.spec!), options, given.flags);
  return EXIT.ok;
}

/** Resolves after an interrupt, when every child process has exited. */
async function watchUntilInterrupted(
  path: string,
  options: CheckedOptions,
  flags: CommandArguments["flags"],
): Promise<void> {
  const request = typeRequest(path, options);
  const watcher = fileWatcher(onSave);
  let current: CheckProcess | null = null;
  let line = progressLine(null);
  /** The last run that gave a result. */
  let last: FinishedRun | null = null;
  /** Non-null while an aborted run is still exiting. */
  let ending: Promise<void> | null = null;
  /** The files that were saved since the last run that was not aborted. */
  const saved = new Set<string>();
  let filesReported = 0;
  /** The data files that the last run read or tried to read. */
  let data: readonly string[] = [];
  /** The files that the last type check read. The bundle lacks those with only types. */
  let typed: readonly string[] = [];

  watcher.watch([path]);
  interruptible();
  void start();
  await once(interrupted, "abort");
  watcher.close();
  await abortRun();
  await ending;

  async function start(): Promise<void> {
    const run = new CheckProcess();
    current = run;
    const estimate = options.given.maxDepth === undefined;
    line = progressLine(flags.has("quiet") ? null : process.stderr, { estimate });
    // Watch the files before the run reads them, so that no change is missed.
    const { files, complete } = await bundledFiles(path, options.files);
    if (current !== run) return;
    // A spec that does not compile yields only some of its files, so keep watching the files known from before.
    watcher.watch(complete ? [...files, ...data, ...typed] : [...new Set([...files, ...watcher.watched()])]);
    const onProgress = (progress: Progress): void => {
      if (current === run) line.show(progress);
    };
    const onRead = (read: VariablesRead): void => {
      if (current !== run) return;
      data = dataFiles(read, path).all;
      watcher.watch([...files, ...(complete ? [] : watcher.watched()), ...data, ...typed]);
      // A data file that this run read for the first time may have changed before it was watched.
      const { changed } = dataFiles(read, path);
      if (changed.length > 0) onSave(changed);
    };
    try {
      const types = new RunningTypeCheck(request, interrupted);
      void types.compiled.then((found) => {
        if (current === run && found?.types.notChecked === null) watchTyped(found.files);
      });
      const checked = await types.addTo(run.check(path, options, { onProgress, onRead }));
      if (current === run) await done(concluded(checked, policyFor(path, options.notePolicy)));
    } catch (error) {
      if (current === run) await fail(error);
    }
  }

  function watchTyped(files: readonly string[]): void {
    typed = files;
    watcher.watch([...watcher.watched(), ...files]);
  }

  async function abortRun(): Promise<void> {
    const run = current;
    current = null;
    line.clear();
    await run?.end();
  }

  function onSave(files: readonly string[]): void {
    for (const file of files) saved.add(displayPath(file));
    if (ending !== null) return;
    ending = abortRun().then(async () => {
      ending = null;
      if (interrupted.aborted) return;
      await printOn(`${separator()}${timeOfDay()}  ${savedText([...saved])}\n`);
      void start();
    });
  }

  async function fail(error: unknown): Promise<void> {
    over();
    const { message, stack } = errorData(error);
    if (stack !== null) writeInternalError(stack);
    warn(message);
    if (filesReported === 0) await reportFiles();
  }

  async function done(checked: FinishedRun): Promise<void> {
    over();
    const before = last;
    last = checked;
    if (checked.internalError !== null) writeInternalError(checked.internalError);
    const form = { fullStates: options.fullStates, compact: !flags.has("verbose") };
    const style = { paint: paint(), width: width(), ...form, quiet: flags.has("quiet") };
    await stopHandlingInterrupts();
    const { textReport } = await import("../../report/text/text.ts");
    const text = textReport(withDebugCommand(checked).run, checked.result, null, style);
    interruptible();
    await printOn(text);
    if (before !== null)
      await printOn(`\n${style.paint.faint(differenceLine(before.report, checked.report, style.width))}\n`);
    await reportFiles();
  }

  function over(): void {
    current = null;
    saved.clear();
    line.clear();
  }

  /** Prints the number of watched files, the first time and whenever it changes. */
  async function reportFiles(): Promise<void> {
    // Count only existing files. The list also has missing paths, where an imported file might be created later.
    const count = watcher.watched().filter((file) => existsSync(file)).length;
    if (count === filesReported) return;
    filesReported = count;
    const others = count <= 1 ? "" : ` and ${plural(count - 1, "file")} that it imports`;
    await printOn(`\n${paint().faint(`Watching ${displayPath(path)}${others} (Ctrl-C to stop)`)}\n`);
  }
}

/** Erases the screen, and moves the cursor to its top. The terminal's history remains. */
const CLEAR_SCREEN = "\x1b[2J\x1b[H";

/** On a terminal, a result replaces the previous one. */
function separator(): string {
  return process.stdout.isTTY && process.env.TERM !== "dumb" ? CLEAR_SCREEN : "\n";
}

function savedText(files: readonly string[]): string {
  const shown = files.slice(0, 3).join(", ");
  return files.length <= 3 ? `${shown} changed` : `${shown} and ${grouped(files.length - 3)} more changed`;
}

function timeOfDay(): string {
  return new Date().toTimeString().slice(0, 8);
}

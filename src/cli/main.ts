/**
 * The command `dscheck`: parses the arguments, runs a command and exits with its code. Only the report goes to
 * standard output; errors and progress go to standard error. Modules are imported lazily, because loading them all
 * takes longer than checking a small model.
 *
 * Start here to read `src/cli`, which has the commands. They read arguments, call a lower folder, and print. This folder may
 * not know how a search works.
 */

import { disposable } from "../base/disposal.ts";
import { EXIT, InternalError, writeInternalError, wrongOption } from "../base/errors.ts";
import { startCache } from "../base/files/start-cache.ts";
import { exitOnInterrupt } from "../base/os/interrupt.ts";
import { keepThreadPoolAwake } from "../base/os/thread-pool.ts";
import type { CommandArguments } from "../check/command-line/arguments.ts";
import { jsonText, print, warn } from "../check/command-line/terminal.ts";
import { unwritten } from "../check/command-line/unwritten.ts";
import type { Command } from "../check/options/option-table.ts";
import { saveBytecode } from "../search/threads/bytecode.ts";

/** Runs a command line, given without node and the script, and then exits the process. */
export async function main(words: readonly string[]): Promise<void> {
  watchProcess(words);
  if (startCache?.isUnsafe === true)
    warn(
      `the start cache ${startCache.directory} is not used, because another user can write to it; set DSCHECK_START_CACHE to a directory of your own, or to off`,
    );
  const code = await exitCodeOf(words);
  await (await import("../check/run/runner.ts")).endRunners();
  saveBytecode();
  // If standard error is a full pipe, `exit` would drop the text that is still buffered.
  if (process.stderr.writableLength > 0) await new Promise((done) => process.stderr.write("", done));
  process.exit(code);
}

/**
 * Like `main`, but returns the exit code, and runs the checks in this process. One process can so run many commands,
 * one at a time, and load the modules only once. The tests of the command use this.
 */
export async function runAndReturn(words: readonly string[]): Promise<number> {
  using _awake = keepThreadPoolAwake();
  (await import("../check/run/runner.ts")).checkInThisProcess();
  (await import("../check/doubts/doubt-log.ts")).forgetPrintedDoubts();
  using _watching = watchProcess(words);
  return await exitCodeOf(words);
}

async function exitCodeOf(words: readonly string[]): Promise<number> {
  const code = await run(words).catch((error: unknown) => reportError(error, words));
  const errors = unwritten.splice(0);
  for (const { message } of errors) warn(message);
  return errors.at(0)?.code ?? code;
}

async function run(words: readonly string[]): Promise<number> {
  const { parseArguments } = await import("../check/command-line/arguments.ts");
  const isTlc = words[0] === "tlc";
  const asksHelp = words.some((word) => /^--?h(elp)?$/.test(word));
  if (isTlc && !asksHelp && !words.includes("--version"))
    return (await import("./tlc/tlc-command.ts")).tlcCommand(words.slice(1));
  const given = parseArguments(isTlc ? ["tlc", asksHelp ? "--help" : "--version"] : words);
  if (given.flags.has("help")) {
    const { helpText } = await import("./help/help.ts");
    await print(helpText(given.named || given.specs.length > 0 ? given.command : null));
    return EXIT.ok;
  }
  if (given.flags.has("version")) {
    const { packageVersion } = await import("../base/os/version.ts");
    await print(`${packageVersion()}\n`);
    return EXIT.ok;
  }
  const { formatOf } = await import("../check/command-line/raw-options.ts");
  const json = formatOf(given) === "json";
  const { withPackagedSpecs } = await import("../check/command-line/packaged-spec.ts");
  const specs = withPackagedSpecs(given.command, given.specs, warn);
  if (given.command === "tlc")
    throw wrongOption("tlc must be the first argument: dscheck tlc [options] Spec");
  const runCommand = await COMMANDS[given.command]();
  const { withSingleProperties } = await import("./check/property-lists.ts");
  const located = { ...given, specs, spec: given.spec === null ? null : specs[0] };
  return runCommand(await withSingleProperties(located), json);
}

type RunCommand = (given: CommandArguments, json: boolean) => Promise<number>;

/** Each function imports only the module of its command. */
const COMMANDS: Readonly<Record<Exclude<Command, "tlc">, () => Promise<RunCommand>>> = {
  bugs: async () => (await import("./bugs/bugs-command.ts")).bugsCommand,
  reproduce: async () => (await import("./bugs/reproduce-command.ts")).reproduceCommand,
  ci: async () => (await import("./ci/ci-command.ts")).ciCommand,
  check: async () => (await import("./check/check-command.ts")).checkCommand,
  conform: async () => (await import("./conform/conform-command.ts")).conformCommand,
  diff: async () => (await import("./diff/diff-command.ts")).diffCommand,
  drive: async () => (await import("./drive-command.ts")).driveCommand,
  describe: async () => (await import("./describe/describe-command.ts")).describeCommand,
  explore: async () => (await import("./explore/explore-command.ts")).exploreCommand,
  init: async () => (await import("./init/init-command.ts")).initCommand,
  repl: async () => (await import("./repl/repl-command.ts")).replCommand,
  mutate: async () => (await import("./mutate/mutate-command.ts")).mutateCommand,
  replay: async () => (await import("./replay/replay-command.ts")).replayCommand,
  resume: async () => (await import("./check/resume-command.ts")).resumeCommand,
  spark: async () => (await import("./spark/spark-command.ts")).sparkCommand,
  suite: async () => (await import("./suite/suite-command.ts")).suiteCommand,
};

/** Prints an error in one line, or with the details for a bug report if it is internal. Returns the exit code. */
async function reportError(error: unknown, words: readonly string[]): Promise<number> {
  const { errorData } = await import("../check/errors/error-data.ts");
  const { code, message, place, stack } = errorData(error);
  if (stack !== null) writeInternalError(stack);
  else warn(message);
  const { wantsJson } = await import("../check/command-line/arguments.ts");
  if (wantsJson(words)) {
    const { errorReport } = await import("../report/formats/failed-run.ts");
    const { packageVersion } = await import("../base/os/version.ts");
    const document = errorReport(packageVersion(), { code, message, action: null, location: place });
    // Ignore a failure to print the JSON: the error message has already gone to standard error.
    await print(jsonText(document)).catch(() => {});
  }
  return code;
}

/** Handles signals, and errors that no command catches. The disposal removes the handlers of errors. */
function watchProcess(words: readonly string[]): Disposable {
  // Turn signals into a normal exit, so that the exit handlers run and remove the temporary files.
  exitOnInterrupt();
  const ignore = (): void => {};
  // Ignore the "error" event: `print()` in terminal.ts already reports write errors to its caller.
  process.stdout.on("error", ignore);
  // Ignore errors from a closed terminal, so that the search survives long enough to write its checkpoint.
  process.stderr.on("error", ignore);
  const fatal = (error: unknown): void => {
    // If reporting the error fails too, for example in an incomplete installation, exit instead of looping.
    const failed = (): void => process.exit(EXIT.internal);
    reportError(error, words).then((code) => process.exit(code), failed);
  };
  process.on("uncaughtException", fatal).on("unhandledRejection", fatal);
  // The event loop is empty although the command has not finished, so some promise will never settle.
  const stuck = (): void =>
    fatal(new InternalError("bug in dscheck: the command waits forever on a promise"));
  process.once("beforeExit", stuck);
  return disposable(() => {
    process.stdout.off("error", ignore);
    process.stderr.off("error", ignore);
    process.off("uncaughtException", fatal).off("unhandledRejection", fatal).off("beforeExit", stuck);
  });
}

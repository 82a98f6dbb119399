/** `dscheck tlc`: a check with TLC's command line, files and exit codes. */

import { randomInt } from "node:crypto";
import { basename, dirname, join, parse, resolve } from "node:path";
import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { makeDirectory, obstacleTo, refusalOf } from "../../base/files/outputs.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { reading, statOf } from "../../base/os/stat.ts";
import { type CommandArguments, parseArguments, wantsJson } from "../../check/command-line/arguments.ts";
import { attempt, namesIn } from "../../check/command-line/files.ts";
import { inputsAtRisk, outputOf, TLA_TRACE } from "../../check/command-line/output-files.ts";
import { commandFeatures, formatOf } from "../../check/command-line/raw-options.ts";
import { type Target, withDataFiles, writeReport } from "../../check/command-line/report-files.ts";
import { print } from "../../check/command-line/terminal.ts";
import { unwritten } from "../../check/command-line/unwritten.ts";
import { errorData } from "../../check/errors/error-data.ts";
import type { Features } from "../../check/options/combinations/features.ts";
import { refuseInMode } from "../../check/options/combinations/refuse.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import { isTla } from "../../check/options/tla-files.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { tlcModule, tlcTrace } from "../../report/formats/tlc-trace.ts";
import type { WorkerTask } from "../../search/methods/search-kind.ts";
import type { SearchOptions } from "../../search/options.ts";
import { firstPlan, type Plan } from "../../search/plan/plan.ts";
import { NO_MESSAGE_FIELDS } from "../../spec/front-end/guesses.ts";
import { SEED } from "../../spec/model/front-end.ts";
import type { Dump, Walks } from "../../spec/model/ordered.ts";
import { checkAndReport, type RunningLog } from "../check/check-command.ts";
import { withSingleProperties } from "../check/property-lists.ts";
import { numberOf, type TlcRun, translate, wrongFlag } from "./flags.ts";
import { unsupportedJavaOptions, withJavaOptions } from "./java-options.ts";
import type { OutputStyle } from "./output/message.ts";
import { TlcOutput } from "./output/tlc-output.ts";

export async function tlcCommand(words: readonly string[]): Promise<number> {
  const line = withJavaOptions(words, process.env);
  const style = styleOf(line);
  const printText = (text: () => string) => (wantsJson(line) ? undefined : print(text()));
  let output = new TlcOutput(style, []);
  try {
    const run = translate(line);
    const given = await withSingleProperties(checkOf(run));
    if (style.isTool) output = new TlcOutput(style, await modulesOf(given));
    const writeTraces = await traceWriter(run, given);
    const checked = await check(line, run, given, output);
    const code = given.values.has("expect") ? checked.report.exitCode : exitCodeOf(checked, run);
    writeTraces(checked);
    for (const message of checked.result.unwritten ?? []) unwritten.push(new UserError(EXIT.system, message));
    // A script may ignore the exit code, and look only for an error line.
    const errors = unwritten.map((error) => output.refusal(errorData(error))).join("");
    await printText(() => output.afterReport(checked, code) + errors + output.lastLine(code));
    return code;
  } catch (error) {
    const refusal = errorData(error);
    await printText(() => output.refusal(refusal) + output.lastLine(refusal.code));
    throw error instanceof UserError && error.isOfConfig ? wrongOption(error.message) : error;
  }
}

/** Reads the style from the unparsed command line, because an error in that line is printed in this style too. */
function styleOf(line: readonly string[]): OutputStyle {
  const words = new Set(line.map((word) => word.toLowerCase()));
  const isTool = words.has("-tool");
  const variables = words.has("-difftrace") ? "changed" : "all";
  return {
    isTool,
    isLaunched: process.env.DSCHECK_LAUNCHER === "java",
    isSimulation: words.has("-simulate"),
    hasCoverage: words.has("-coverage"),
    variables: words.has("--quiet") && !isTool ? "none" : variables,
  };
}

/** Returns the absolute paths of the spec's modules. After a syntax error, only those that were read before it. */
async function modulesOf({ spec, values }: CommandArguments): Promise<string[]> {
  const { filesOfTla } = await import("../../check/load/tla-bundle.ts");
  const [config] = values.get("config") ?? [];
  const { files } = filesOfTla(resolve(spec!), {
    ...(config && { config }),
    library: values.get("library") ?? [],
  });
  return files.filter((file) => isTla(file) && statOf(file) !== undefined);
}

/** Runs the search, and prints dscheck's own report. */
async function check(
  line: readonly string[],
  run: TlcRun,
  given: CommandArguments,
  log: RunningLog,
): Promise<FinishedRun> {
  const seed = seedOf(run);
  const walks = run.given.has("-simulate")
    ? await walksOf(run, given, seed ?? randomInt(2 ** 31))
    : undefined;
  const task = await taskOf(run, given, walks);
  for (const why of new Set(run.ignored.values()))
    noteIgnored([...run.ignored].flatMap(([flag, its]) => (its === why ? flag : [])).join(", "), why);
  for (const property of unsupportedJavaOptions(process.env))
    noteIgnored(property, "dscheck does not support this setting, so TLC's result may differ");
  const json = formatOf(given) === "json";
  const command = shellCommand([
    "tlc",
    ...line,
    ...(walks && seed === undefined ? ["-seed", `${walks.seed}`] : []),
  ]);
  const isCheckpointOptional =
    run.given.has("-checkpoint") && !run.given.has("-recover") && given.values.has("checkpoint");
  const adjust = (options: CheckedOptions): CheckedOptions => ({
    ...options,
    command,
    // Scripts read this output, so the changes of a network keep their place in it.
    files: { ...options.files, messageFields: NO_MESSAGE_FIELDS },
    given: { ...options.given, seed: walks?.seed ?? seed },
    search: {
      ...options.search,
      ...(task && withTask(options.search.plan, task)),
      checksAtLimit: false,
      ...(isCheckpointOptional && { checkpoint: { ...options.search.checkpoint!, isOptional: true } }),
    },
  });
  const hasLog = !json && (run.given.has("-tool") || !given.flags.has("quiet"));
  const checked = await checkAndReport(given, json, adjust, hasLog ? log : undefined);
  if (!walks && seed !== undefined && !(SEED in checked.run.parameters))
    noteIgnored("-seed", "the spec makes no random choices");
  if (isCheckpointOptional && checked.result.inOrder)
    noteIgnored("-checkpoint", `dscheck cannot checkpoint a spec that uses ${checked.result.inOrder}`);
  return checked;
}

function noteIgnored(flags: string, why: string): void {
  process.stderr.write(`dscheck: ignoring ${flags}: ${why}\n`);
}

function checkOf(run: TlcRun): CommandArguments {
  const given = parseArguments(["check", ...run.words]);
  const usageOf = (flag: string) => (run.given.has(flag) ? { label: flag } : undefined);
  const features: Features = {
    ...commandFeatures(given),
    tlc: { label: "tlc" },
    tlcDump: usageOf("-dump"),
    tlcSimulate: usageOf("-simulate"),
    resume: usageOf("-recover"),
  };
  for (const mode of ["tlc", "tlcSimulate", "tlcDump"] as const) refuseInMode(mode, features);
  return run.given.has("-recover") ? { ...given, flags: new Set([...given.flags, "resume"]) } : given;
}

/** Returns the value of `-seed`, reduced from TLC's signed 64 bits to dscheck's 31 bits. */
function seedOf({ given }: TlcRun): number | undefined {
  const [text] = given.get("-seed") ?? [];
  if (text !== undefined && !/^-?\d+$/.test(text)) throw wrongFlag(`-seed ${text}: expected an integer`);
  return text === undefined ? undefined : Number(BigInt.asUintN(31, BigInt(text)));
}

function withTask({ asked }: Plan, task: WorkerTask): Pick<SearchOptions, "plan" | "task"> {
  return { plan: firstPlan({ ...asked, method: task.name === "ordered" ? "ordered" : "simulation" }), task };
}

async function taskOf(
  run: TlcRun,
  given: CommandArguments,
  walks: Walks | undefined,
): Promise<WorkerTask | null> {
  if (walks !== undefined) return { name: "tlc-walks", walks };
  const { isDepthFirst } = run;
  const dump = await dumpOf(run, given);
  return dump !== undefined || isDepthFirst ? { name: "ordered", dump, isDepthFirst } : null;
}

async function walksOf(run: TlcRun, given: CommandArguments, seed: number): Promise<Walks> {
  const settings = run.given.get("-simulate")!.flatMap((list) => list.split(","));
  const other = settings.find((one) => !/^(num=[1-9]\d*|file=.+)$/.test(one));
  if (other !== undefined)
    throw wrongFlag(`-simulate ${other} is not supported; use num=N with N above 0, file=PREFIX, or neither`);
  const [count, file] = ["num=", "file="].map((key) =>
    settings.findLast((one) => one.startsWith(key))?.slice(key.length),
  );
  if (file !== undefined) await prepared("-simulate", given, walkFiles(file));
  // In TLC, a depth of -1 means no limit.
  const depth = run.given.get("-depth")?.[0] === "-1" ? 2 ** 31 - 1 : (numberOf(run, "-depth") ?? 100);
  return { count: Number(count ?? Number.POSITIVE_INFINITY), depth, seed, file };
}

/** Returns the first file of `-simulate file=PREFIX`, and the existing files that later walks may replace. */
function walkFiles(prefix: string): string[] {
  const first = `${prefix}_0_0`;
  const others = namesIn(dirname(first)).filter(
    (name) => name.replace(/_\d+_\d+$/, "_0_0") === basename(first),
  );
  return [first, ...others.map((name) => join(dirname(first), name))];
}

/** Converts dscheck's exit code to TLC's. They differ for an error in an initial state, and for some stopped runs. */
function exitCodeOf(
  { report: { exitCode }, result: { stopped, properties, violations, states } }: FinishedRun,
  { given }: TlcRun,
): number {
  if (exitCode === EXIT.propertyThrew && violations[0]?.trace.length === 1) return EXIT.actionThrew;
  // At its time limit, TLC still checks temporal properties and the POSTCONDITION, but dscheck does not.
  // So a run that reaches the time limit exits with 0 only if it has no such property to check. Without a state,
  // the run has checked nothing, and may not even have loaded its properties.
  const isTimeUp =
    states.distinct > 0 &&
    stopped?.by === "seconds" &&
    given.has("-dstopafter") &&
    !properties.some(({ role, kind }) => role || kind === "temporal");
  return exitCode === EXIT.stopped && (stopped?.by === "sample" || isTimeUp) ? EXIT.ok : exitCode;
}

/** Reads `-dump`. As for `-dumpTrace`, unsupported formats and invalid paths are refused before the search. */
async function dumpOf(run: TlcRun, given: CommandArguments): Promise<Dump | undefined> {
  const [name, format] = run.given.get("-dump")?.toReversed() ?? [];
  if (name === undefined) return undefined;
  const dot = format?.toLowerCase().split(",") ?? null;
  const other = [...(dot ?? []), ...(/^\$\{metadir\}/.exec(name) ?? [])].find(
    (word) => !/^(dot|actionlabels|colorize|constrained)$/.test(word),
  );
  if (other !== undefined) throw wrongFlag(`-dump with ${other} is not supported; remove ${other}`);
  const suffix = dot === null ? ".dump" : ".dot";
  const { file } = await prepared("-dump", given, [name.endsWith(suffix) ? name : name + suffix]);
  return { file, dot };
}

/** Returns the function that writes the first counterexample. */
async function traceWriter(run: TlcRun, given: CommandArguments): Promise<(checked: FinishedRun) => void> {
  const targets: Target[] = [];
  for (const [format, file] of run.traces) {
    if (!/^(json|tla)$/i.test(format))
      throw wrongFlag(`-dumpTrace ${format} is not supported; use json or tla`);
    targets.push(await prepared(/json/i.test(format) ? "-dumpTrace" : TLA_TRACE, given, [file]));
  }
  return (checked) => {
    const [first] = checked.result.violations;
    for (const target of targets) {
      const { kind, file } = target;
      const text =
        first &&
        (kind === TLA_TRACE ? tlcModule(parse(file).name, checked.run, first) : tlcTrace(checked.run, first));
      writeReport(withDataFiles(target, checked), { file, text: text ?? null });
    }
  };
}

/** Checks the paths that a flag writes to, and creates their directory, as TLC does. Returns the first. */
async function prepared(flag: string, given: CommandArguments, files: readonly string[]): Promise<Target> {
  const [file] = files;
  if (statOf(file)?.isDirectory() === true)
    throw wrongFlag(`cannot write ${file}: this path is a directory; choose another path`);
  const inputs = await inputsAtRisk(given, files);
  for (const one of files) {
    const obstacle = reading(one, () => obstacleTo(outputOf(flag, one, inputs)));
    if (obstacle !== null) throw wrongFlag(`${flag} ${one}: ${refusalOf(obstacle)}`);
  }
  attempt(`cannot write ${file}`, () => makeDirectory(dirname(file)));
  return { kind: flag, file, inputs };
}

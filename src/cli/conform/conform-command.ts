/** `dscheck conform`: checks logs of a real system against a spec, several logs in parallel. */

import { resolve } from "node:path";
import { disposedTogether } from "../../base/disposal.ts";
import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import { displayPath } from "../../base/os/paths.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { statOfInput } from "../../base/os/stat.ts";
import { after } from "../../base/os/timers.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandOptions, givenWords } from "../../check/command-line/raw-options.ts";
import {
  categoryOfEnvironment,
  emptiedTargets,
  sourceRoot,
  type Target,
  writeTexts,
} from "../../check/command-line/report-files.ts";
import { jsonText, paint, print, warn, width } from "../../check/command-line/terminal.ts";
import { withUnwritten } from "../../check/command-line/unwritten.ts";
import { policyFor, withDoubts } from "../../check/doubts/conclude.ts";
import { DoubtLog } from "../../check/doubts/doubt-log.ts";
import { bundle, bundleData } from "../../check/load/bundle.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { type OnDoubt, SpecThread } from "../../check/load/spec-thread.ts";
import { preparingLimits } from "../../check/load/thread-limits.ts";
import { LIMITED_REPORTS } from "../../check/options/option-table.ts";
import { refuseTla } from "../../check/options/tla-files.ts";
import { reportConditions } from "../../real-code/conform/logs/conditions.ts";
import type { JudgedLog } from "../../real-code/conform/logs/conform-thread.ts";
import { STANDARD_INPUT } from "../../real-code/conform/logs/json-lines.ts";
import type { ConformSetup, SubjectInfo } from "../../real-code/conform/logs/subject.ts";
import { doubtsText } from "../../report/text/doubts-text.ts";
import { FORMATS, type FormatInput } from "./conform-formats.ts";
import { conformReport } from "./conform-report.ts";
import { conformText } from "./conform-text.ts";
import { expandWildcards } from "./wildcards.ts";

/** Extra time that a thread gets after --max-seconds to explain where its search stopped. */
const GRACE_MS = 3000;

const USAGE = "usage: dscheck conform LOG... --map MAP SPEC";

export async function conformCommand(typed: CommandArguments, json: boolean): Promise<number> {
  const specs = [...typed.specs.slice(0, -1).flatMap(expandWildcards), ...typed.specs.slice(-1)];
  const given = { ...typed, specs };
  const began = performance.now();
  const map = given.values.get("map")?.[0];
  if (map === undefined) throw wrongOption(`the option --map is required; ${USAGE}`);
  const files = logFiles(given);
  const targets = await targetsOf(given, map);
  const setup = await setupOf(given, map, targets);
  // Accessing `process.stdin` makes standard input non-blocking. A thread in a blocking read could not be terminated.
  if (files.includes(STANDARD_INPUT)) process.stdin.pause();
  interruptible();
  const { notePolicy } = setup.options;
  const doubtLog = new DoubtLog(notePolicy);
  const executions = setup.isMerged ? [files] : files.map((file) => [file]);
  const { info, judged } = await judgeAll(setup, executions, doubtLog.add);
  await stopHandlingInterrupts();
  const logs = judged.map(({ result }) => result);
  const seconds = Math.round(performance.now() - began) / 1000;
  const report = withDoubts(
    conformReport(info, setup.map.file, logs, seconds),
    doubtLog.notes,
    policyFor(info.run.file, notePolicy),
  );
  const errors = logs.flatMap(({ verdict, error }) => (verdict === "failed" ? [error!] : []));
  for (const { file, line, message } of errors) warn(`${file}:${line}: ${message}`);
  const input: FormatInput = {
    report,
    run: { ...info.run, command: shellCommand(["conform", ...specs, ...givenWords(given)]) },
    traces: judged.map(({ trace }) => trace),
    sourceRoot: sourceRoot(),
    category: categoryOfEnvironment(process.env),
  };
  const printed = writeTexts(targets, (kind) => FORMATS[kind](input));
  const notes = doubtsText(report, { paint: paint(), width: width() });
  const text = errors.length === logs.length ? "" : conformText(report, paint(), width()) + notes;
  const verdict = report.verdict === "conforms" && report.exitCode !== EXIT.ok ? "in-doubt" : report.verdict;
  await print(json ? jsonText(withUnwritten({ ...report, verdict })) : text + printed);
  return report.exitCode;
}

function logFiles({ specs }: CommandArguments): readonly string[] {
  const files = specs.slice(0, -1);
  if (files.length === 0) throw wrongOption(`conform requires a log file and a spec file; ${USAGE}`);
  const seen = new Set<string>();
  for (const file of files) {
    if (seen.has(resolve(file))) throw wrongOption(`the log ${file} is given twice; give it once`);
    seen.add(resolve(file));
    if (file === STANDARD_INPUT) continue;
    const stat = statOfInput(file);
    if (stat === undefined) throw wrongOption(`${file}: there is no such log file`);
    if (stat.isDirectory()) throw wrongOption(`${file}: is a directory; pass the log files in it instead`);
    if (/\.m?[tj]s$/.test(file)) throw wrongOption(`${file} is not a log; the spec goes last; ${USAGE}`);
  }
  return files;
}

function targetsOf(given: CommandArguments, map: string): Promise<Target[]> {
  const specs = [...given.specs.map((file) => (file === STANDARD_INPUT ? "/dev/stdin" : file)), map];
  return emptiedTargets({ ...given, specs }, LIMITED_REPORTS.conform, "conform");
}

async function setupOf(
  given: CommandArguments,
  map: string,
  targets: readonly Target[],
): Promise<ConformSetup> {
  const options = commandOptions(given);
  const isMerged = given.flags.has("merge");
  const unseenMax = numberOf(given, "unseen", /^\d{1,9}$/, "a whole number >= 0");
  const skew = numberOf(
    given,
    "skew",
    /^\d+(\.\d+)?(e-?\d+)?$/,
    "a number >= 0, in the unit that the map's time() function returns",
  );
  if (skew !== null && !isMerged) throw wrongOption("--skew has no effect without --merge");
  refuseTla(given.specs.at(-1)!, "conform", "logs can be checked only against a TypeScript spec");
  const [specFile, mapFile] = [specPath(given.specs.at(-1)!), specPath(map)];
  const specBundle = await bundle(specFile, new Map(), [reportConditions]);
  return {
    spec: { file: displayPath(specFile), bundle: bundleData(specBundle) },
    map: { file: displayPath(mapFile), bundle: bundleData(await bundle(mapFile)) },
    options,
    unseenMax,
    fileCount: given.specs.length - 1,
    isMerged,
    skew,
    wantsTraces: targets.some(({ kind }) => kind === "html"),
  };
}

function numberOf({ values }: CommandArguments, name: string, form: RegExp, wanted: string): number | null {
  const text = values.get(name)?.[0];
  if (text !== undefined && !form.test(text)) throw wrongOption(`--${name} ${text}: expected ${wanted}`);
  return text === undefined ? null : Number(text);
}

/** Distributes the logs over threads; each takes the next log when it is free. Results are in the order of `logs`. */
async function judgeAll(
  setup: ConformSetup,
  logs: readonly (readonly string[])[],
  onDoubt: OnDoubt,
): Promise<{ info: SubjectInfo; judged: JudgedLog[] }> {
  const { workers, secondsMax } = setup.options.search;
  const newThread = () =>
    new SpecThread<typeof import("../../real-code/conform/logs/conform-thread.ts")>(
      new URL("../../real-code/conform/logs/conform-thread.js", import.meta.url),
      { onDoubt, limits: preparingLimits(secondsMax) },
    );
  await using threads = disposedTogether(Array.from({ length: Math.min(workers, logs.length) }, newThread));
  const judged: JudgedLog[] = [];
  const waiting = logs.entries();
  try {
    const [info] = await Promise.all(
      threads.map(async (thread) => {
        const opened = await thread.call("open", setup);
        for (const [at, files] of waiting)
          judged[at] = await inTime(thread.call("judge", files, at === 0), files[0], secondsMax);
        return opened;
      }),
    );
    return { info, judged };
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ERR_WORKER_OUT_OF_MEMORY") throw error;
    throw new UserError(
      EXIT.stopped,
      "no verdict: Node.js ran out of memory while checking a log; raise its limit with NODE_OPTIONS=--max-old-space-size=MEGABYTES",
    );
  }
}

/** Adds a timeout to `answer`. The thread cannot enforce --max-seconds if a spec or map function never returns. */
async function inTime(
  answer: Promise<JudgedLog>,
  file: string,
  secondsMax: number | null,
): Promise<JudgedLog> {
  if (secondsMax === null) return answer;
  const message = `${file}: no verdict: the check did not stop at the --max-seconds limit; look for an infinite loop in the spec or in the --map file`;
  const { promise: late, reject } = Promise.withResolvers<never>();
  using _timer = after(2000 * secondsMax + GRACE_MS, () => reject(new UserError(EXIT.stopped, message)));
  return await Promise.race([answer, late]);
}

/** `--simulate --walks N`: writes passing walks for tests in other languages, and then runs the simulation. */
import { setTimeout as timeout } from "node:timers/promises";
import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { interrupted, interruptible } from "../../base/os/interrupt.ts";
import { every } from "../../base/os/timers.ts";
import { plural } from "../../base/text/layout.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { commandFeatures, commandOptions } from "../../check/command-line/raw-options.ts";
import { reportTargets } from "../../check/command-line/report-files.ts";
import { warn } from "../../check/command-line/terminal.ts";
import { unwritten } from "../../check/command-line/unwritten.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { LimitError } from "../../check/load/thread-limits.ts";
import { refuseInMode } from "../../check/options/combinations/refuse.ts";
import type { CheckedOptions } from "../../check/options/options.ts";
import type { CommandHooks } from "../../check/run/check.ts";
import type { FinishedRun } from "../../check/run/in-this-process.ts";
import { secondsSince } from "../../check/run/whole-time.ts";
import type { Missed } from "../../real-code/trace-tests/api.ts";
import type { WalkTarget, WrittenWalks } from "../../real-code/trace-tests/generate/walk-files.ts";
import type { TraceRequest } from "../../real-code/trace-tests/transferred.ts";
import { CALL_SECONDS_MAX, walkCountOf, walkFile } from "../../real-code/trace-tests/walk-settings.ts";
import { WalkTally } from "../../real-code/trace-tests/walk-tally.ts";
import { reportingFailure } from "./failed-reports.ts";

const PROGRESS_MS = 10_000;
const CLOSING = { pollMs: 2, msMax: 5000 };

const REMEDIES = {
  seconds: "; raise the limit, or lower --walks",
  memory: "; raise the limit, or lower --max-depth",
  call: "",
};

export async function checkWithWalks(
  given: CommandArguments,
  simulate: (adjust: CommandHooks["adjust"]) => Promise<FinishedRun>,
): Promise<number> {
  const began = performance.now();
  interruptible();
  const targets = await reportTargets(given);
  const ofWalks = targets.filter(({ hasWalks }) => hasWalks);
  const written = await reportingFailure(given, targets, () => writeWalks(given, ofWalks));
  const { report } = await simulate((options) => withTimeLeft(options, secondsSince(began)));
  if (!("message" in written)) return report.exitCode;
  if (written.code === EXIT.system) unwritten.push(new UserError(written.code, written.message));
  // These walks are not those of the simulation, so only they may have met the failure.
  else if (report.violations.length === 0) throw new UserError(written.code, written.message);
  else warn("the spec fails, so no walk was written");
  return report.exitCode;
}

/** Returns the `--max-seconds` that the walks and the simulation share. The simulation's default is only for itself. */
function sharedSeconds({ given, search }: CheckedOptions): number | null {
  return given.maxSeconds === undefined ? null : search.secondsMax;
}

/** The report names the limit, so this takes only whole seconds from it. */
function withTimeLeft(options: CheckedOptions, secondsUsed: number): CheckedOptions {
  const shared = sharedSeconds(options);
  if (shared === null) return options;
  const secondsMax = Math.max(shared - Math.floor(secondsUsed), Math.min(shared, 1));
  return { ...options, search: { ...options.search, secondsMax } };
}

async function writeWalks(given: CommandArguments, targets: readonly WalkTarget[]): Promise<WrittenWalks> {
  const features = { check: { label: "check" }, ...commandFeatures(given) };
  for (const mode of ["minimalFaults", "check"] as const) refuseInMode(mode, features);
  const options = commandOptions(given);
  const walkCount = walkCountOf("--walks", given.values.get("walks")![0]);
  if (targets.length === 0)
    throw wrongOption(
      "--walks has no effect without a format; add --report itf=FILE or --report script=FILE",
    );
  const settings = { walkCount, seed: options.seed!, depthMax: options.search.depthMax!, triedActions: null };
  const request = { spec: given.spec!, options, settings };
  const written = await writeInThread(request, targets, given.flags.has("quiet"));
  if ("count" in written) warn(summaryOf(targets, written.count, written.missed));
  return written;
}

/** Throws a UserError at a limit or an interrupt. The walks that are written by then stay. */
async function writeInThread(
  request: TraceRequest,
  targets: readonly WalkTarget[],
  isQuiet: boolean,
): Promise<WrittenWalks> {
  const { options } = request;
  const { memoryBytesMax } = options.search;
  await using thread = new SpecThread<typeof import("../../real-code/trace-tests/generate/walk-files.ts")>(
    new URL("../../real-code/trace-tests/generate/walk-files.js", import.meta.url),
    { limits: { secondsMax: sharedSeconds(options), memoryBytesMax, callSecondsMax: CALL_SECONDS_MAX } },
  );
  const tally = new WalkTally();
  const soFar = (): string => `wrote ${plural(tally.count, "walk")}`;
  using _progress = isQuiet ? null : every(PROGRESS_MS, () => warn(`${soFar()} so far`));
  try {
    return await thread.call("writeWalks", request, targets, tally.memory);
  } catch (error) {
    await close(tally);
    if (error instanceof UserError && error.code === EXIT.system) return error;
    if (!(error instanceof UserError && (error instanceof LimitError || interrupted.aborted))) throw error;
    const remedy = error instanceof LimitError ? REMEDIES[error.by] : "";
    throw new UserError(
      error.code,
      `${error.message}${remedy}. The command ${soFar()}, and ran no simulation`,
    );
  }
}

/** Waits for the walk that is being written. The time limit is for a thread that has died meanwhile. */
async function close(tally: WalkTally): Promise<void> {
  const endAt = performance.now() + CLOSING.msMax;
  while (!tally.close() && performance.now() < endAt) await timeout(CLOSING.pollMs);
}

function summaryOf(targets: readonly WalkTarget[], count: number, { actions, goals }: Missed): string {
  const files = targets.map(({ file }) => walkFile(file, "N")).join(" and ");
  const missed = [...actions.map((name) => `the action ${name}`), ...goals.map((name) => `the goal ${name}`)];
  const coverage =
    missed.length === 0 ? "they cover every action and goal" : `they miss ${missed.join(", ")}`;
  return `wrote ${files} for N from 1 to ${count}; ${coverage}`;
}

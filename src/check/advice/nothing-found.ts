/**
 * The next steps after a simulation that has found nothing. The first widens the model: it switches on the faults that were
 * off, raises the parameters that stayed fixed, and adds `--vary`. A bug may need several of these, so one command has them
 * all. The second step gives the same simulation more time.
 */

import { adviceFrom, SpecThread } from "../../load/spec-thread.ts";
import { commandFor } from "../../options/check-words.ts";
import type { GivenParameter } from "../../options/option-table.ts";
import { listed } from "../../report/layout.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { Pass } from "./beyond.ts";
import type { Widened } from "./beyond-thread.ts";

const LIMIT_FACTOR = 10;

/** The faults that a spec need not declare, and that most protocols must tolerate. A spec may refuse them. */
const USUAL_FAULTS = ["restart", "duplication"];

export async function afterNothingFound(pass: Pass, signal?: AbortSignal): Promise<Advice[]> {
  // `dscheck tlc` has other options.
  if (pass.options.command !== undefined) return [];
  return [...(await wider(pass, signal)), longer(pass)];
}

/** A TLA+ spec declares neither faults nor budgets, and a real library has its own advice. */
async function wider(pass: Pass, signal?: AbortSignal): Promise<Advice[]> {
  const { run, options } = pass;
  if (run.declared.notation !== undefined || run.implementation !== undefined || signal?.aborted) return [];
  const found = await widenedInThread(pass, signal);
  const gaps = found === null ? [] : gapsOf(pass, found);
  if (gaps.length === 0) return [];
  const command = commandFor(run.file, { ...options, ...found }, true);
  return [{ reason: `A bug may need ${listed(gaps)}. To try that:`, commands: [command] }];
}

function widenedInThread(
  { run, result, options, bundle }: Pass,
  signal?: AbortSignal,
): Promise<Widened | null> {
  const { repeat, ...given } = options.given;
  // A user who names the parameters to vary may have a reason to leave the others alone, such as a constant quorum.
  const fixed =
    options.varied === undefined ? Object.entries(result.simulation?.fixed?.parameters ?? {}) : [];
  const changes: GivenParameter[] = [
    ...faultsOffIn(run).map((name) => ({ name, value: 1, by: "faults" as const })),
    ...fixed.map(([name, value]) => ({ name, value: value + 1, by: "set" as const })),
  ];
  const request = { file: run.file, bundle, base: { given, parameters: options.parameters }, changes };
  const thread = new SpecThread<typeof import("./beyond-thread.ts")>(
    new URL("./beyond-thread.js", import.meta.url),
  );
  return adviceFrom(thread, () => thread.callOnce("widened", request), signal);
}

function faultsOffIn({ faultsOff = [], parameters }: RunInfo): string[] {
  return [...faultsOff, ...USUAL_FAULTS.filter((name) => !Object.hasOwn(parameters, name))];
}

function gapsOf({ run, options }: Pass, { changed, given }: Widened): string[] {
  const faults = changed.filter((name) => faultsOffIn(run).includes(name));
  const fixed = changed.filter((name) => !faults.includes(name));
  return [
    ...(faults.length === 0 ? [] : [`a fault that was off (${faults.join(", ")})`]),
    ...(fixed.length === 0 ? [] : [`more of a parameter that stayed fixed (${fixed.join(", ")})`]),
    ...(options.varies || !given.vary ? [] : ["higher bounds or another number of nodes"]),
  ];
}

function longer({ run, options }: Pass): Advice {
  const { secondsMax, statesMax } = options.search;
  const { repeat, ...kept } = options.given;
  const given = {
    ...kept,
    ...(secondsMax !== null && { maxSeconds: Math.ceil(LIMIT_FACTOR * secondsMax) }),
    ...(statesMax !== null && { maxStates: LIMIT_FACTOR * statesMax }),
  };
  return { reason: "To look for longer:", commands: [commandFor(run.file, { ...options, given }, true)] };
}

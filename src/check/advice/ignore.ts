/**
 * Decides for which networks a report advises `m.ignore`. Learning its test may repeat the search and save no state, so a
 * trial on the first levels decides. It cannot foresee a drop that only a later level shows to be wrong.
 */
import { planFor } from "../../plan/plan.ts";
import type { RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { BundleFile } from "../load/bundle.ts";
import { adviceFrom, SpecThread } from "../load/spec-thread.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { IgnoreTrial } from "./ignore-thread.ts";
import { needsShrinking } from "./speed.ts";

/** A trial takes a few seconds, which is too long after a search of fewer states. */
const SEARCHED_STATES_MIN = 100_000;

const TRIAL = { statesMax: 5000, memoryBytesMax: 2 ** 29, secondsMax: 30 };

/** A trial may have this share of the states that the check had in the same levels. */
const STATES_SHARE_MAX = 0.8;

interface Check {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly options: CheckedOptions;
  readonly bundle: BundleFile;
}

export async function networksToIgnore(check: Check, signal?: AbortSignal): Promise<readonly string[]> {
  const { run, result } = check;
  const networks = run.withoutIgnore ?? [];
  // --reduce does not use an m.ignore without a test.
  if (networks.length === 0 || result.reduce?.applied || !needsShrinking(result)) return [];
  if (mayTry(check)) return (await savesStates(check, networks, signal)) ? networks : [];
  // A queue holds few obsolete messages, because its receiver must take them before any later one.
  return networks.filter((name) => !isQueue(name, run));
}

function isQueue(network: string, { declared }: RunInfo): boolean {
  return declared.variables.some(({ name, role }) => name === network && role === "channel");
}

/** The trial must search the same model in the same order as the check. */
function mayTry({ run, result, options }: Check): boolean {
  const hasLevels = options.seed === null && !result.isDepthFirst;
  const isOwnModel = run.implementation === undefined && options.files.refines === undefined;
  const isWorthWaiting = result.states.distinct >= SEARCHED_STATES_MIN && result.stopped?.by !== "interrupt";
  return options.printsText === true && hasLevels && isOwnModel && isWorthWaiting;
}

async function savesStates(
  { run, result, options, bundle }: Check,
  networks: readonly string[],
  signal?: AbortSignal,
): Promise<boolean> {
  const { depth, states } = firstLevels(result.levels);
  if (depth < 1) return false;
  const { properties, deadlock, plan, memoryBytesMax } = options.search;
  const search = {
    plan: planFor("levels", {
      symmetry: plan.symmetry && result.symmetryOff === undefined,
      skipsIdle: result.skipIdle?.applied === true,
    }),
    properties,
    deadlock,
    depthMax: depth,
    statesMax: states,
    memoryBytesMax: Math.min(memoryBytesMax, TRIAL.memoryBytesMax),
  };
  const trial: IgnoreTrial = { file: run.file, bundle, parameters: run.parameters, networks, search };
  const thread = new SpecThread<typeof import("./ignore-thread.ts")>(
    new URL("./ignore-thread.js", import.meta.url),
  );
  const left = await adviceFrom(
    thread,
    () => thread.callOnce("statesWithIgnore", trial),
    signal,
    TRIAL.secondsMax,
  );
  return left !== null && left <= STATES_SHARE_MAX * states;
}

/** Returns the last depth that fits in a trial, and the number of states up to it. */
function firstLevels(levels: readonly number[]): { depth: number; states: number } {
  let [count, states] = [0, 0];
  while (count < levels.length && states + levels[count] <= TRIAL.statesMax) states += levels[count++];
  return { depth: count - 1, states };
}

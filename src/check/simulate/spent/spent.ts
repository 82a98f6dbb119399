/** Adds to a simulation's counterexamples the exhaustive search that contains them, with which a user checks a repair. */

import { disposable, onAbort } from "../../../base/disposal.ts";
import { EXIT, writeInternalError } from "../../../base/errors.ts";
import { every } from "../../../base/os/timers.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import type { RunInfo } from "../../../report/run-info.ts";
import { MemoryGauge } from "../../../search/memory/memory-gauge.ts";
import type { LoweringEnd, Needed } from "../../../search/methods/simulation-result.ts";
import type { SearchOptions } from "../../../search/options.ts";
import type { SearchResult } from "../../../search/result.ts";
import { failureName } from "../../../walks/failure-names.ts";
import { errorData } from "../../errors/error-data.ts";
import { isMet } from "../../errors/exit-code.ts";
import type { BundleFile } from "../../load/bundle.ts";
import { SpecThread } from "../../load/spec-thread.ts";
import { commandFor } from "../../options/check-words.ts";
import type { CheckedOptions } from "../../options/options.ts";
import { withParameters } from "../findings.ts";
import type { SimulationHooks } from "../state.ts";
import type { NeededRequest, UnvariedOptions } from "./spent-thread.ts";

/** One call of the thread takes seconds. The limit ends a spec that never returns for other parameters. */
const CALL_SECONDS_MAX = 60;

/** The search for lower parameters has its own limits on states. This one applies only with a time limit. */
const LOWERING_SECONDS_MAX = 30;

const LOOK_MS = 100;

type Thread = SpecThread<typeof import("./spent-thread.ts")>;

export interface SimulatedRun {
  readonly run: RunInfo;
  readonly result: SearchResult;
  /** The options of the command that repeats the counterexamples. */
  readonly options: CheckedOptions;
  readonly bundle: BundleFile;
}

/**
 * This only adds advice. An interrupt, a limit or an error of the spec ends the work, and the lowest parameters so far
 * stay. `asked` has the user's own options.
 */
export async function withExhaustiveSearch(
  { run, result, options, bundle }: SimulatedRun,
  asked: CheckedOptions,
  hooks: SimulationHooks,
): Promise<SearchResult> {
  const { simulation, violations, bounds, ignoreOff = [] } = result;
  if (simulation?.spent === undefined || result.failure !== null || hooks.signal?.aborted === true)
    return result;
  if (asked.skipsLowering) return result;
  // One search for the repair of several bugs would be too large, and would stop at a known one.
  if ((result.findings?.length ?? 0) > 1) return result;
  const isTla = run.declared.notation !== undefined;
  if (isTla || (bounds.every(({ limit }) => !limit) && !("nodes" in run.parameters))) return result;
  const request = {
    ...{ file: run.file, bundle, parameters: run.parameters, options: options.search, seed: options.seed! },
    ...{ spent: simulation.spent, violations, ignoreOff, origin: originOf(asked) },
    walkSteps: simulation.steps,
    keepsIgnored: simulation.keepsIgnored === true,
  };
  hooks.onFailing?.({ name: failureName(violations.at(-1)!), stage: "lowering", repeating: options });
  // A check that expects the violation is no request to repair it.
  const lowers = options.expect === null || !isMet(options.expect, judgementOf(result));
  const needed = await neededInThread(request, lowers, hooks.signal);
  if (needed === null || Object.keys(needed.parameters).length + needed.fixedBudgets.length === 0)
    return result;
  const command = commandFor(run.file, exhaustiveOptions(run, options, needed), false);
  return { ...result, simulation: { ...simulation, exhaustive: { ...needed, command } } };
}

function originOf({
  varies,
  parameters,
  caller,
  varied,
  given: { seed },
}: CheckedOptions): UnvariedOptions | null {
  if (!varies) return null;
  return {
    parameters,
    caller,
    given: { simulate: true, ...(seed !== undefined && { seed }) },
    ...(varied && { varied }),
  };
}

async function neededInThread(
  request: NeededRequest,
  lowers: boolean,
  signal?: AbortSignal,
): Promise<Needed | null> {
  await using thread: Thread = new SpecThread(new URL("./spent-thread.js", import.meta.url));
  let stoppedBy: LoweringEnd | undefined;
  const stop = (reason: LoweringEnd): void => {
    stoppedBy ??= reason;
    thread.interrupt();
  };
  const stuck = setTimeout(() => stop("seconds"), CALL_SECONDS_MAX * 1000);
  using _timer = disposable(() => clearTimeout(stuck));
  using _listener = onAbort(signal, () => stop("interrupt"));
  let needed: Needed | null = null;
  try {
    needed = await thread.call("neededParameters", request);
    if (!lowers) return needed;
    using _limits = watchLimits(stop, request.options);
    for (let lower: Needed | null = needed; lower !== null; lower = await thread.call("lowerParameters")) {
      needed = lower;
      stuck.refresh();
    }
  } catch (error) {
    const { code, stack } = errorData(error);
    if (code === EXIT.internal) writeInternalError(stack!);
    return needed && { ...needed, cutShortBy: stoppedBy ?? "error" };
  }
  return needed;
}

function watchLimits(
  stop: (reason: LoweringEnd) => void,
  { secondsMax, memoryBytesMax }: SearchOptions,
): Disposable {
  const endAt =
    secondsMax === null ? Number.POSITIVE_INFINITY : performance.now() + 1000 * LOWERING_SECONDS_MAX;
  const gauge = new MemoryGauge();
  return every(LOOK_MS, () => {
    if (performance.now() > endAt) stop("seconds");
    if (gauge.bytes() > memoryBytesMax) stop("memory");
  });
}

export function exhaustiveOptions(run: RunInfo, options: CheckedOptions, needed: Needed): CheckedOptions {
  const { simulate, seed, vary, requireProgress, known, repeat, maxDepth, ...given } = options.given;
  // A parameter may have another default in a simulation, so the command names every value that is not the default.
  const values = Object.entries({ ...run.parameters, ...needed.parameters }).filter(
    ([name, value]) => value !== run.parameters[name] || !run.atDefault?.includes(name),
  );
  const reducing = run.unlimitedRounds && { reduce: true };
  return { ...withParameters(options, Object.fromEntries(values)), given: { ...given, ...reducing } };
}

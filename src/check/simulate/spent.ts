/** Adds to a simulation's counterexamples the exhaustive search that contains them, with which a user checks a repair. */

import type { RunInfo } from "../../report/run-info.ts";
import type { Needed } from "../../search/methods/simulation-result.ts";
import type { SearchResult } from "../../search/result.ts";
import { failureName } from "../../walks/failure-names.ts";
import type { BundleFile } from "../load/bundle.ts";
import { commandFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import { ask } from "../questions/ask.ts";
import { withParameters } from "./findings.ts";
import type { SimulationHooks } from "./state.ts";

/** One call of the thread takes seconds. The limit ends a spec that never returns for other parameters. */
const CALL_SECONDS_MAX = 60;

export interface SimulatedRun {
  readonly run: RunInfo;
  readonly result: SearchResult;
  /** The options of the command that repeats the counterexamples. */
  readonly options: CheckedOptions;
  readonly bundle: BundleFile;
}

/** This only adds advice, so an interrupt or an error of the spec just ends it. `asked` has the user's own options. */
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
  const request = { properties: options.search.properties, spent: simulation.spent, violations, ignoreOff };
  hooks.onFailing?.({ name: failureName(violations.at(-1)!), stage: "lowering", repeating: options });
  const check = { run, options, bundle, signal: hooks.signal, secondsMax: CALL_SECONDS_MAX };
  const answered = await ask(check, "needed", request);
  const needed = answered.outcome === "answered" ? answered.answer : null;
  if (needed === null || Object.keys(needed.parameters).length + needed.fixedBudgets.length === 0)
    return result;
  const command = commandFor(run.file, exhaustiveOptions(run, options, needed), false);
  return { ...result, simulation: { ...simulation, exhaustive: { ...needed, command } } };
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

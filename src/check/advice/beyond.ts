/**
 * Finds the command that looks beyond the bounds of a pass. At best it switches one more fault on, and simulates with
 * `--vary`. A spec may refuse a fault or have nothing to vary, so the candidates are tested before one is printed.
 */

import type { BundleFile } from "../../load/bundle.ts";
import { adviceFrom, SpecThread } from "../../load/spec-thread.ts";
import { commandFor, decisive } from "../../options/check-words.ts";
import type { GivenParameter } from "../../options/option-table.ts";
import type { CheckedOptions } from "../../options/options.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Candidate, CandidatesRequest } from "./beyond-thread.ts";
import { hasWorkForWalks } from "./next-commands.ts";

export interface Pass {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly options: CheckedOptions;
  readonly bundle: BundleFile;
}

/** Returns nothing if no command looks further. A TLA+ spec declares neither faults nor budgets. */
export async function beyondOf(pass: Pass, signal?: AbortSignal): Promise<Advice[]> {
  const { run, bundle } = pass;
  if (run.declared.notation !== undefined) return [];
  const faultsOff = run.faultsOff ?? [];
  const candidates = candidatesFor(pass, faultsOff);
  const request = { file: run.file, bundle, searched: run.parameters, candidates };
  const found =
    candidates.length === 0 || signal?.aborted === true ? null : await firstInThread(request, signal);
  if (found === null) return [];
  const addsFault = found.parameters.some(({ name, value }) => faultsOff.includes(name) && value === 1);
  const how = found.given.simulate ? "look for bugs in random runs" : "check again";
  const larger = found.given.vary ? ", where --vary tries higher bounds" : " with higher bounds";
  const reason = `To ${how}${addsFault ? " with a fault that was off" : larger}:`;
  return [{ reason, commands: [commandFor(run.file, { ...pass.options, ...found }, false)] }];
}

/** Returns the possible commands, the widest first. */
function candidatesFor({ run, result, options }: Pass, faultsOff: readonly string[]): Candidate[] {
  const { parameters, search } = options;
  const changing = (change: GivenParameter): GivenParameter[] => [
    ...parameters.filter(({ name }) => name !== change.name),
    change,
  ];
  const faulty = faultsOff.map((name) => changing({ name, value: 1, by: "faults" }));
  const raised = result.bounds
    .filter(({ name, limit, hit }) => hit && run.parameters[name] === limit)
    .map(({ name, limit }) => changing({ name, value: limit! + 1, by: "set" }));
  // `--vary` refuses `--continue`. A simulation refuses `--skip-idle` and `--reduce`, which also turn deadlocks off.
  const { skipIdle, reduce, continue: keepGoing, maxDepth, repeat, ...kept } = decisive(options.given);
  const inMode = (mode: CheckedOptions["given"], all: readonly CheckedOptions["parameters"][]): Candidate[] =>
    all.map((values) => ({
      given: { ...kept, deadlock: search.deadlock, ...mode },
      parameters: values,
    }));
  const canWalk = hasWorkForWalks(run, result);
  const canVary = canWalk && run.implementation === undefined;
  return [
    ...(canVary ? inMode({ simulate: true, vary: true }, [...faulty, parameters]) : []),
    // A parameter may have a higher default in a simulation.
    ...(canWalk ? inMode({ simulate: true }, [...faulty, parameters]) : []),
    ...inMode({}, [...faulty, ...raised]),
  ];
}

export function firstInThread(request: CandidatesRequest, signal?: AbortSignal): Promise<Candidate | null> {
  const thread = new SpecThread<typeof import("./beyond-thread.ts")>(
    new URL("./beyond-thread.js", import.meta.url),
  );
  return adviceFrom(thread, () => thread.callOnce("firstAccepted", request), signal);
}

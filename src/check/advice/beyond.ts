/**
 * Finds the command that looks beyond the bounds of a pass. At best it switches one more fault on, and simulates with
 * `--vary`. A spec may refuse a fault or have nothing to vary, so the candidates are tested before one is printed.
 */

import type { Advice } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { Proposal } from "../options/changes.ts";
import { withValues } from "../options/changes.ts";
import { commandFor, decisive } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { AdvisedCheck, Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";
import { hasWorkForWalks } from "./next-commands.ts";

/** Returns nothing if no command looks further. A TLA+ spec declares neither faults nor budgets. */
export async function beyondOf(trials: Trials, result: SearchResult): Promise<Advice[]> {
  const { run, options } = trials.check;
  if (run.declared.notation !== undefined) return [];
  const faultsOff = run.faultsOff ?? [];
  const candidates = candidatesFor(trials.check, result, faultsOff);
  const found = candidates.length === 0 ? null : answerOr(await trials.ask("firstWider", candidates), null);
  if (found === null) return [];
  const addsFault = found.parameters.some(({ name, value }) => faultsOff.includes(name) && value === 1);
  const how = found.given.simulate ? "look for bugs in random runs" : "check again";
  const larger = found.given.vary ? ", where --vary tries higher bounds" : " with higher bounds";
  const reason = `To ${how}${addsFault ? " with a fault that was off" : larger}:`;
  return [{ reason, commands: [commandFor(run.file, { ...options, ...found }, false)] }];
}

/** Returns the possible commands, the widest first. */
function candidatesFor(
  { run, options }: AdvisedCheck,
  result: SearchResult,
  faultsOff: readonly string[],
): Proposal[] {
  const { parameters, search } = options;
  const faulty = faultsOff.map((name) => withValues(parameters, { [name]: 1 }, "faults"));
  const raised = result.bounds
    .filter(({ name, limit, hit }) => hit && run.parameters[name] === limit)
    .map(({ name, limit }) => withValues(parameters, { [name]: limit! + 1 }));
  // `--vary` refuses `--continue`. A simulation refuses `--skip-idle` and `--reduce`, which turn
  // deadlocks off.
  const {
    skipIdle,
    reduce,
    continue: keepGoing,
    maxDepth,
    repeat,
    oneModel,
    ...kept
  } = decisive(options.given);
  const inMode = (mode: CheckedOptions["given"], all: readonly CheckedOptions["parameters"][]): Proposal[] =>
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

/**
 * Chooses the searches for the two versions in one model. Any real trace shows a bug, so its check may use walks. For a
 * repair, walks can only refute the pass of a full search.
 */
import { EXIT, UserError } from "../../../check/errors.ts";
import { checkOptions } from "../../../check/options/options.ts";
import { withValues } from "../../../check/shortcuts/switch-off.ts";
import type { RepairSearch } from "../../../diff/repair/repair-report.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import { ANY } from "../../../spec/faults/amounts.ts";
import type { Violation } from "../../../step/trace.ts";
import {
  type Changes,
  type CheckedSubject,
  fitOf,
  type Subject,
  searchSubject,
  walkSubject,
} from "./subject.ts";

/** The budget of the walks that look for a deadlock of a repair. */
const DEADLOCK_STATES = 30_000;

/** Whether `--reduce` finds failures of this kind. */
export function isOfSafety({ kind }: Violation): boolean {
  return kind === "invariant" || kind === "step" || kind === "assertion";
}

/** Whether a check has ended without a failure, and before it had seen all states. */
export function hasStopped({ failure, result: { stopped, simulation } }: CheckedSubject): boolean {
  return failure === null && (stopped === null ? simulation !== undefined : stopped.by !== "bounds");
}

/** `earlier` is the check of a smaller model in which the bug has failed. */
export async function checkBug(
  bug: Subject,
  changes: Changes,
  earlier: CheckedSubject | undefined,
): Promise<CheckedSubject> {
  const repeated = earlier && (await repeatTrace(bug, changes, earlier));
  if (repeated) return repeated;
  if (bug.simulates) return walkSubject(bug, changes);
  const fit = await fitOf(bug, changes);
  const reduces = fit === "reduced" && earlier !== undefined && allowsReduce(earlier);
  let searched: CheckedSubject;
  try {
    searched = await searchSubject(bug, changes, reduces);
  } catch (error) {
    // A bug often breaks a condition of the rounds, such as that a stale message has no effect.
    if (fit !== "unlimited" || !isRefusal(error)) throw error;
    const walked = await walkSubject(bug, changes);
    if (walked.failure === null) throw error;
    return after("any-rounds", walked);
  }
  return hasStopped(searched) ? after(searched.summary.search, await walkSubject(bug, changes)) : searched;
}

/** `bug` has failed in the same model. */
export async function checkRepair(
  repair: Subject,
  changes: Changes,
  bug: CheckedSubject,
): Promise<CheckedSubject> {
  const fit = allowsReduce(bug) ? await fitOf(repair, changes) : "ordinary";
  const searched = await searchRepair(repair, changes, bug, fit);
  if (!judgementOf(searched.result).isPass) return searched;
  // That search assumes that late rounds behave like early ones, and the bug may be that they do not.
  const repeated = searched.summary.search === "any-rounds" && (await repeatTrace(repair, changes, bug));
  if (repeated) return repeated;
  const { reduce, skipIdle, deadlock } = repair.options;
  const wantsDeadlocks = !reduce && !skipIdle && deadlock !== false;
  const isForSize = fit === "reducible" || (fit === "reduced" && bug.summary.search === "walks");
  if (!isForSize || !searched.summary.isReduced || !wantsDeadlocks) return searched;
  // Only the size of the model has kept the search from checking deadlocks.
  const walked = await walkSubject(repair, changes, { maxStates: DEADLOCK_STATES });
  return walked.failure === null ? searched : walked;
}

async function searchRepair(
  repair: Subject,
  changes: Changes,
  bug: CheckedSubject,
  fit: Awaited<ReturnType<typeof fitOf>>,
): Promise<CheckedSubject> {
  if (fit !== "reducible") return searchSubject(repair, changes, fit === "reduced");
  // The ordinary search also checks deadlocks and temporal properties, so it runs first unless the model is known to be large.
  if (repair.options.reduce || bug.summary.search === "walks") return searchSets(repair, changes);
  const searched = await searchSubject(repair, changes, false);
  return hasStopped(searched) ? after("ordinary", await searchSets(repair, changes)) : searched;
}

async function searchSets(repair: Subject, changes: Changes): Promise<CheckedSubject> {
  return (await passForAnyRounds(repair, changes)) ?? searchSubject(repair, changes, true);
}

/** Some specs, such as the paper's Raft, end only without their bound. A pass covers the bound, but a failure may lie beyond it. */
async function passForAnyRounds(repair: Subject, changes: Changes): Promise<CheckedSubject | null> {
  const given = withValues(repair.parameters, changes);
  const { properties } = checkOptions(repair.options, "command").search;
  const name = await repair.thread.call("parameterOfRounds", given, properties);
  if (name === null) return null;
  try {
    const searched = await searchSubject(
      { ...repair, parameters: withValues(given, { [name]: ANY }) },
      {},
      true,
    );
    return judgementOf(searched.result).isPass ? searched : null;
  } catch (error) {
    if (!isRefusal(error)) throw error;
    return null;
  }
}

function isRefusal(error: unknown): boolean {
  return error instanceof UserError && error.code === EXIT.rule;
}

function allowsReduce({ failure, result }: CheckedSubject): boolean {
  return isOfSafety(failure!) && !result.isAllToAll;
}

function after(earlierSearch: RepairSearch, checked: CheckedSubject): CheckedSubject {
  return { ...checked, summary: { ...checked.summary, earlierSearch } };
}

/** Returns null unless the steps of the earlier trace lead to a failure in this model too. */
async function repeatTrace(
  subject: Subject,
  changes: Changes,
  earlier: CheckedSubject,
): Promise<CheckedSubject | null> {
  const { simulation, isAllToAll } = earlier.result;
  const parameters = withValues(subject.parameters, changes);
  const repeat = await subject.thread.call(
    "repeatKey",
    parameters,
    earlier.failure!,
    simulation?.keepsIgnored === true,
  );
  if (repeat === null) return null;
  // If the key shows nothing, the simulation continues as usual. The limit ends it at once.
  const checked = await walkSubject(subject, changes, { repeat, maxStates: 1 });
  // A simulation also tries a key on the models of earlier releases, in which the repair is not checked.
  if (checked.failure === null || checked.run.modelOf !== earlier.run.modelOf) return null;
  return { ...checked, result: { ...checked.result, ...(isAllToAll && { isAllToAll }) } };
}

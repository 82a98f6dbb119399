/**
 * Chooses the searches for the two versions in one model. Any real trace shows a bug, so its check may use walks.
 *
 * The rule for a repair: it passes only if the command that the report prints for it passes. So it gets all sizes of that
 * command (check/sizes). Walks can refute a repair, but never confirm it.
 */

import { EXIT, UserError } from "../../../base/errors.ts";
import { withValues } from "../../../check/options/changes.ts";
import { checkOptions, type RawOptions, SIMULATED } from "../../../check/options/options.ts";
import { parseKeys } from "../../../check/options/repeat-keys.ts";
import type { Violation } from "../../../engine/step/trace.ts";
import { stopTraits } from "../../../engine/stop.ts";
import { judgementOf } from "../../../report/conclusion.ts";
import { failingDoubts } from "../../../report/doubts.ts";
import { ANY } from "../../../spec/faults/amounts.ts";
import { MODEL_OF } from "../../../spec/variants/former-models.ts";
import type { RepairSearch } from "./repair-report.ts";
import {
  type CheckedSubject,
  checkAsCommand,
  fitOf,
  type ParameterOverrides,
  scheduleSubject,
  searchSubject,
  type VersionUnderTest,
  walkSubject,
  withoutReduce,
  withReduce,
} from "./subject.ts";

/** The limit of the ordinary search for a repair whose model is known to be large. It takes a few seconds. */
const ORDINARY_STATES = 200_000;

/** A search with a lower share of queued states has passed its widest levels, or has only narrow ones. It then gets more states. */
const NEAR_END = { queuedShare: 0.25, states: 10 * ORDINARY_STATES };

/** The budget of the walks that follow a stopped search of a repair, or for a shared failure. */
export const WALK_STATES = 30_000;

/** Whether `--reduce` finds failures of this kind. */
export function isOfSafety({ kind }: Violation): boolean {
  return kind === "invariant" || kind === "step" || kind === "assertion";
}

/** Whether a failure is a lasso or a stall. */
export function isOfLiveness({ kind }: Violation): boolean {
  return kind === "temporal" || kind === "no-progress";
}

/** Whether a check has ended without a failure, and before it had seen all states. */
export function hasStopped({ failure, result: { stopped, simulation } }: CheckedSubject): boolean {
  return (
    failure === null && (stopped === null ? simulation !== undefined : stopTraits(stopped).saw !== "all")
  );
}

/** `earlier` is the check of a smaller model in which the bug has failed. */
export async function checkBug(
  bug: VersionUnderTest,
  changes: ParameterOverrides,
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
  if (searched.summary.isUndecided) {
    const tested = await walkSubject(bug, changes, { requireProgress: true, maxStates: WALK_STATES });
    return tested.failure === null ? searched : after("ordinary", tested);
  }
  return hasStopped(searched) ? after(searched.summary.search, await walkSubject(bug, changes)) : searched;
}

/** `bug` has failed in the same model. */
export async function checkRepair(
  repair: VersionUnderTest,
  changes: ParameterOverrides,
  bug: CheckedSubject,
): Promise<CheckedSubject> {
  const searched = await searchRepair(repair, changes, bug);
  if (searched.summary.search !== "any-rounds" || !judgementOf(searched.result).isPass) return searched;
  // That search assumes that late rounds behave like early ones, and the bug may be that they do not.
  return (await repeatTrace(repair, changes, bug)) ?? searched;
}

/**
 * Spends a fixed amount of work on a repair, in a model that may be too large for it. A small model still gets a verdict,
 * and the user's `--max-states` says what is small.
 */
export async function tryRepair(
  repair: VersionUnderTest,
  changes: ParameterOverrides,
  bug: CheckedSubject,
): Promise<CheckedSubject> {
  const repeated = await repeatTrace(repair, changes, bug);
  if (repeated !== null) return repeated;
  if ((await fitOf(repair, changes)) === "unlimited")
    return confirmed(repair, changes, await walkSubject(repair, changes, { maxStates: WALK_STATES }));
  const plain = withoutReduce(repair);
  const hasLimit = plain.options.maxStates !== undefined;
  const ordinary = await (hasLimit ? searchSubject(plain, changes, false) : searchBriefly(plain, changes));
  if (!hasStopped(ordinary)) return confirmed(plain, changes, ordinary);
  const walked = await walkSubject(plain, changes, { maxStates: WALK_STATES });
  return walked.failure !== null || walked.summary.verdict === "stopped"
    ? after("ordinary", walked)
    : ordinary;
}

/** Runs the ordinary search of a model that is probably too large for it. */
async function searchBriefly(plain: VersionUnderTest, changes: ParameterOverrides): Promise<CheckedSubject> {
  const allowed = Number(plain.options.maxStates ?? Number.POSITIVE_INFINITY);
  const upTo = (states: number): Promise<CheckedSubject> =>
    searchSubject(
      { ...plain, options: { ...plain.options, maxStates: Math.min(allowed, states) } },
      changes,
      false,
    );
  const first = await upTo(ORDINARY_STATES);
  const { stopped, states } = first.result;
  const mayEnd = stopped?.by === "states" && states.queued < NEAR_END.queuedShare * states.distinct;
  return mayEnd && allowed > ORDINARY_STATES ? upTo(NEAR_END.states) : first;
}

async function searchRepair(
  repair: VersionUnderTest,
  changes: ParameterOverrides,
  bug: CheckedSubject,
): Promise<CheckedSubject> {
  // A plain check would find more than the user's `--reduce`.
  const plain = repair.options.reduce ? await tryRepair(repair, changes, bug) : null;
  if (plain !== null && !hasStopped(plain)) return plain;
  // `--reduce` says nothing about any other bug, so the ordinary search must not give way to it.
  if (!allowsReduce(bug))
    return confirmed(repair, changes, await scheduleSubject(repair, changes, { sizes: "one" }));
  const searched = await searchByAnyMethod(repair, changes);
  const isOnlySafe = searched.summary.earlierSearch === "ordinary" && searched.failure === null;
  if (!isOnlySafe || plain !== null) return searched;
  // A smaller size may not have the deadlock or the stall that this one has.
  const walked = await walkSubject(repair, changes, { maxStates: WALK_STATES });
  return walked.failure === null ? searched : after("ordinary", walked);
}

/** Runs the whole command after the pass of one model. That pass says more than one for which `--reduce` has taken over. */
async function confirmed(
  repair: VersionUnderTest,
  changes: ParameterOverrides,
  searched: CheckedSubject,
): Promise<CheckedSubject> {
  if (!judgementOf(searched.result).isPass) return searched;
  const whole = await checkAsCommand(repair, changes);
  const saysLess = judgementOf(whole.result).isPass && whole.summary.isReduced;
  return saysLess && failingDoubts(whole.run.doubts).length === 0 ? searched : whole;
}

async function searchByAnyMethod(
  repair: VersionUnderTest,
  changes: ParameterOverrides,
): Promise<CheckedSubject> {
  const searched = await checkAsCommand(repair, changes);
  const mayLift =
    hasStopped(searched) && reachesAllGoals(searched) && (await fitOf(repair, changes)) !== "unlimited";
  const ofAnyRounds = mayLift ? await passForAnyRounds(repair, changes) : null;
  return ofAnyRounds === null ? searched : after("ordinary", ofAnyRounds);
}

/** A larger model may reach a goal that this one misses, so only a search of this model is evidence for a goal. */
function reachesAllGoals({ result }: CheckedSubject): boolean {
  return result.properties.every(
    ({ kind, verdict }) => kind !== "reachable" || ["not-checked", "reached"].includes(verdict),
  );
}

/** Some specs, such as the paper's Raft, end only without their bound. A pass covers the bound, but a failure may lie beyond it. */
async function passForAnyRounds(
  repair: VersionUnderTest,
  changes: ParameterOverrides,
): Promise<CheckedSubject | null> {
  const given = withValues(repair.parameters, changes);
  const { properties } = checkOptions(repair.options, "command").search;
  const name = await repair.thread.call("parameterOfRounds", given, properties);
  if (name === null) return null;
  try {
    const searched = await checkAsCommand(
      withReduce({ ...repair, parameters: withValues(given, { [name]: ANY }) }),
      {},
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
export async function repeatTrace(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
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
  const checked = await repeatKey(subject, changes, repeat);
  return checked && { ...checked, result: { ...checked.result, ...(isAllToAll && { isAllToAll }) } };
}

/** Runs the search that a key of `--repeat` names. Returns null unless that search fails, in exactly this model. */
export async function repeatKey(
  subject: VersionUnderTest,
  changes: ParameterOverrides,
  repeat: string,
  added: RawOptions = {},
): Promise<CheckedSubject | null> {
  const mayStall = subject.isBug && parseKeys(repeat)?.some((key) => "testsProgress" in key);
  const options = { repeat, ...limitsFor(repeat), ...(mayStall && { requireProgress: true }), ...added };
  const checked = await walkSubject(subject, changes, options);
  const { failure, run, result } = checked;
  // A simulation also tries a key on the models of earlier releases, in which the repair is not checked.
  const isFormer = run.modelOf !== undefined && !subject.parameters.some(({ name }) => name === MODEL_OF);
  return failure === null || isFormer || result.simulation?.isNotRepeated ? null : checked;
}

/** If a key shows nothing, the simulation continues as usual. A guide needs no states, so a limit can end that at once. */
function limitsFor(repeat: string): RawOptions {
  const keys = parseKeys(repeat) ?? [];
  if (!keys.every((key) => "guide" in key)) return {};
  const steps = Math.max(...keys.map(({ guide }) => guide.split(".").length));
  return { maxStates: 1, ...(steps > SIMULATED.depthMax && { maxDepth: steps }) };
}

/**
 * Builds the command that leaves out the properties which prevent a reduction (search/attempt/obstacles.ts). A search drops
 * the reduction at its first obstacle, so it cannot know whether an action is one too. A trial of the command shows that.
 */

import { decisive, leavingOut, wordsFor } from "../../options/check-words.ts";
import { type CheckedOptions, checkOptions } from "../../options/options.ts";
import type { Objection, Reason } from "../../plan/objection.ts";
import { listed } from "../../report/layout.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { resultOfAttempt } from "../../search/attempt/outcome.ts";
import type { UnloadedSpec } from "../../search/options.ts";
import type { Obstacles, SearchResult } from "../../search/result.ts";
import { NeverLoaded, RefusedSpec, searchInThreads } from "../../search/search.ts";
import { shellCommand } from "../../system/shell.ts";
import { runAttempts, SPLIT_FROM } from "../attempts/run-attempts.ts";

/** The limit of a trial: sets for rounds, and states for learning. Either takes a few seconds with Raft. */
const TRIAL_SIZE = { rounds: 1000, learning: 50_000 };

/** A trial may take this share of `--max-seconds` in addition. */
const TRIAL_TIME_SHARE = 0.1;

export interface Obstructed {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly options: CheckedOptions;
  /** Returns the spec as a trial with these options loads it. */
  readonly specFor: (options: CheckedOptions) => UnloadedSpec;
  readonly signal: AbortSignal | undefined;
}

type Fields = Pick<RunInfo, "obstacles"> & { readonly furtherObstacle?: string };

/** Advises the command, or says why the reduction would stay off all the same. */
export function obstacleAdvice({ obstacles, furtherObstacle }: Fields, result: SearchResult): Advice[] {
  const prevented = result.obstacles?.reduction === "rounds" ? "rounds" : "m.ignore from learning its test";
  if (furtherObstacle !== undefined) {
    const reason = `Besides the properties, another obstacle prevents ${prevented}: ${furtherObstacle}.`;
    return [{ reason, commands: [] }];
  }
  if (obstacles === undefined) return [];
  const { properties, isConfirmed, command } = obstacles;
  const subject = `${listed(properties)} ${properties.length === 1 ? "prevents" : "prevent"}`;
  const caveat = isConfirmed ? "" : " A full search may meet another obstacle.";
  const reason = `${subject} ${prevented}.${caveat} To check only the other properties:`;
  return [{ reason, commands: [command] }];
}

/** Returns no field after a violation or a simulation, where the size of the model is of no concern. */
export async function withoutObstacles(check: Obstructed): Promise<Fields> {
  const { run, result, options } = check;
  const { obstacles, violations, stopped } = result;
  if (obstacles === undefined || violations.length > 0 || options.seed !== null) return {};
  const fewer = leavingOut(obstacles.properties, options.search.properties);
  if (fewer.properties?.length === 0) return {};
  const advised = { ...options, given: { ...options.given, ...fewer } };
  const advice = { ...obstacles, command: shellCommand([run.file, ...wordsFor(advised, false)]) };
  const mayTry =
    options.caller === "command" && stopped?.by !== "interrupt" && run.implementation === undefined;
  if (!mayTry) return { obstacles: advice };

  const tried = await tryAdvice(check, trialOptions(advised, obstacles)).catch((error) => {
    // The command would be refused too, for example if it leaves no property of `--only`.
    if (error instanceof RefusedSpec || error instanceof NeverLoaded) return null;
    throw error;
  });
  if (tried === null) return {};
  const { trial, furtherObstacle } = tried;
  if (furtherObstacle !== undefined) return { furtherObstacle };
  if (trial.failure !== null) return {};
  return { obstacles: { ...advice, ...(trial.stopped === null && { isConfirmed: true }) } };
}

function trialOptions(advised: CheckedOptions, { reduction }: Obstacles): CheckedOptions {
  const { secondsMax, memoryBytesMax } = advised.search;
  const search = {
    ...checkOptions(decisive(advised.given), advised.caller).search,
    statesMax: TRIAL_SIZE[reduction],
    secondsMax: secondsMax === null ? null : secondsMax * TRIAL_TIME_SHARE,
    memoryBytesMax,
    workers: 1,
  };
  return { ...advised, search };
}

/** The trial ends as soon as it loses the reduction. */
async function tryAdvice({ result, specFor, signal }: Obstructed, options: CheckedOptions) {
  const search = { ...options.search, splitFrom: SPLIT_FROM };
  const hooks = signal ? { signal } : {};
  let furtherObstacle: string | undefined;
  const { result: trial } = await runAttempts(specFor(options), search, hooks, async (spec, now) => {
    const outcome = await searchInThreads(spec, now, hooks);
    if ("objection" in outcome) furtherObstacle ??= obstacleIn(outcome.objection, result);
    return furtherObstacle === undefined ? outcome : { ...resultOfAttempt(outcome), failure: null };
  });
  return { trial, furtherObstacle };
}

/** After these objections, the plan gives up the rounds or the sets. */
const AGAINST_ROUNDS: readonly Reason[] = [
  "breaks-rounds",
  "stale-effect",
  "unfit-model",
  "unfit-steps",
  "large-closure",
];

function obstacleIn(objection: Objection, { ignoreOff = [], obstacles }: SearchResult): string | undefined {
  if (AGAINST_ROUNDS.includes(objection.reason)) return objection.because;
  if (objection.reason !== "needs-messages" || obstacles!.reduction !== "learning") return undefined;
  const wanted = ignoreOff.filter(({ property }) => property !== undefined).map(({ network }) => network);
  return objection.networks.find(({ network }) => wanted.includes(network))?.because;
}

/**
 * Builds the command that leaves out the properties which prevent a reduction (search/attempt/obstacles.ts). A search drops
 * the reduction at its first obstacle, so it cannot know whether an action is one too. A trial of the command shows that.
 */

import { shellCommand } from "../../base/os/shell.ts";
import { listed } from "../../base/text/layout.ts";
import type { Objection, ObjectionReason } from "../../engine/objections/objection.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { resultOfAttempt } from "../../search/attempt/outcome.ts";
import type { Obstacles, SearchResult } from "../../search/result.ts";
import { searchInThreads } from "../../search/search.ts";
import type { SearchOnce } from "../attempts/run-attempts.ts";
import { leavingOut, wordsFor } from "../options/check-words.ts";
import type { Trials } from "../trials/trials.ts";
import { answerOr } from "../trials/tried.ts";

/** The limit of a trial: sets for rounds, and states for learning. Either takes a few seconds with Raft. */
const TRIAL_SIZE = { rounds: 1000, learning: 50_000 };

/** A trial may take this share of `--max-seconds` in addition. */
const TRIAL_TIME_SHARE = 0.1;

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
export async function withoutObstacles(trials: Trials, result: SearchResult): Promise<Fields> {
  const { run, options } = trials.check;
  const { obstacles, violations, stopped } = result;
  if (obstacles === undefined || violations.length > 0 || options.seed !== null) return {};
  const fewer = leavingOut(obstacles.properties, options.search.properties);
  if (fewer.properties?.length === 0) return {};
  const advised = { ...options, given: { ...options.given, ...fewer } };
  const advice = { ...obstacles, command: shellCommand([run.file, ...wordsFor(advised, false)]) };
  const mayTry =
    options.caller === "command" && stopped?.by !== "interrupt" && run.implementation === undefined;
  if (!mayTry) return { obstacles: advice };

  const { tried, furtherObstacle } = await tryAdvice(trials, result, obstacles);
  if (furtherObstacle !== undefined) return { furtherObstacle };
  // The command would be refused too, for example if it leaves no property of `--only`.
  if (tried.outcome === "refused") return {};
  const isConfirmed = answerOr(tried, null)?.result.stopped === null;
  return { obstacles: { ...advice, ...(isConfirmed && { isConfirmed }) } };
}

/** The trial ends as soon as it loses the reduction. */
async function tryAdvice(trials: Trials, result: SearchResult, { properties, reduction }: Obstacles) {
  let furtherObstacle: string | undefined;
  const searchOnce: SearchOnce = async (spec, options, hooks) => {
    const outcome = await searchInThreads(spec, options, hooks);
    if ("objection" in outcome) furtherObstacle ??= obstacleIn(outcome.objection, result);
    return furtherObstacle === undefined ? outcome : { ...resultOfAttempt(outcome), failure: null };
  };
  const { secondsMax } = trials.check.options.search;
  const limits = {
    statesMax: TRIAL_SIZE[reduction],
    secondsMax: secondsMax && secondsMax * TRIAL_TIME_SHARE,
  };
  const tried = await trials.run({ skip: properties }, { ...limits, searchOnce, keepsShortcuts: true });
  return { tried, furtherObstacle };
}

/** After these objections, the plan gives up the rounds or the sets. */
const AGAINST_ROUNDS: readonly ObjectionReason[] = [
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

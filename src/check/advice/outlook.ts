/** Says how far a search got before it stopped at a limit, and which command to run next. */

import { grouped, plural } from "../../base/text/layout.ts";
import { statesLeft } from "../../report/progress/estimate.ts";
import type { Advice, NextCommands } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { AdvisedCheck } from "./advised-check.ts";

/** A search is nearly done if the high estimate of the states left is at most this share of all states. */
const NEARLY_DONE_SHARE = 0.25;

const LOOK_FOR_BUGS = "To look for bugs without a full search, simulate:";

/** A search of sets has no levels to estimate from, so it gets only the command of the simulation. */
export function outlookAdvice({ next, result }: AdvisedCheck): Advice[] {
  if (next === null) return [];
  if (result.reduce?.sets === undefined) return [outlookOf(next, result)];
  return next.simulate === null
    ? []
    : [{ topic: "outlook", reason: LOOK_FOR_BUGS, commands: [next.simulate] }];
}

export function outlookOf(
  { longer, simulate }: NextCommands,
  { levels, states, stopped }: SearchResult,
): Advice {
  const { text, isShrinking } = trendOf(levels, states.distinct - states.queued);
  const advise = (step: string, ...commands: string[]): Advice => ({
    topic: "outlook",
    reason: text + step,
    commands,
  });
  if (isShrinking && longer !== null) return advise(" Give it more time.", longer);
  if (isShrinking && stopped?.by === "memory") return advise(" Raise --max-memory.");
  if (simulate === null) return longer === null ? advise("") : advise("", longer);
  // More time does not help if a variable grows without a bound.
  if (longer === null || stopped?.growing) return advise(" Look for bugs by simulation.", simulate);
  return advise(" Look for bugs by simulation, or search for longer.", simulate, longer);
}

/** Whether more time is the best remedy. */
export function isShrinking({ levels, states }: SearchResult): boolean {
  return trendOf(levels, states.distinct - states.queued).isShrinking;
}

function trendOf(levels: readonly number[], expanded: number): { text: string; isShrinking: boolean } {
  const whole = wholeLevels(levels, expanded);
  if (whole.length < 2) return { text: "The search stopped too early for an estimate.", isShrinking: false };
  const [before, last] = whole.slice(-2);
  const widths = `${grouped(before)}, then ${plural(last, "state")}`;
  if (last >= before) {
    const trend = last > before ? "still grow" : "do not shrink";
    return { text: `The levels ${trend} (${widths}), so no end is in sight.`, isShrinking: false };
  }
  const left = statesLeft(whole);
  if (left === null)
    return {
      text: `The last level shrank (${widths}), but the search has no estimate yet.`,
      isShrinking: true,
    };
  const earlier = whole.reduce((sum, width) => sum + width, 0) - last;
  const percent = Math.min(99, Math.floor((100 * expanded) / (earlier + left.about)));
  const isNear = expanded >= (1 - NEARLY_DONE_SHARE) * (earlier + left.high);
  const done = isNear ? `nearly done (about ${percent}%)` : `about ${percent}% done`;
  return { text: `The search is ${done}, if its levels keep shrinking.`, isShrinking: true };
}

/** Omits a level that was still being filled, because it would look like a shrinking one. */
function wholeLevels(levels: readonly number[], expanded: number): readonly number[] {
  let count = 0;
  for (let earlier = 0; count < levels.length && earlier <= expanded; count++) earlier += levels[count];
  return levels.slice(0, count);
}

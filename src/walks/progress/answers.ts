/** The answers of the fair runs for each temporal property. A property counts as tested only on this evidence. */

import type { ProgressObstacle } from "../../search/methods/simulation-result.ts";

/**
 * The answer of one fair run for one property.
 *
 * - "decided": the run met the property's goals, or has a finding.
 * - "idle": no goal of the property was open.
 * - "open": a goal is still open, but is no suspect.
 * - "stopped": a limit of the simulation ended the run while a goal was open.
 * - An obstacle: the spec ended the run while a goal was open.
 */
export type FairRunVerdict = "decided" | "idle" | "open" | "stopped" | ProgressObstacle;

/** By property: the number of runs with each answer. */
export type FairRunTally = Map<string, Map<FairRunVerdict, number>>;

const OBSTACLES: readonly ProgressObstacle[] = ["error", "slow", "large"];

export function addAnswer(answers: FairRunTally, property: string, answer: FairRunVerdict, count = 1): void {
  const counts = answers.getOrInsertComputed(property, () => new Map<FairRunVerdict, number>());
  counts.set(answer, (counts.get(answer) ?? 0) + count);
}

export function addAnswers(sum: FairRunTally, answers: FairRunTally): void {
  for (const [property, counts] of answers)
    for (const [answer, count] of counts) addAnswer(sum, property, answer, count);
}

/** Returns whether some run has reached its end for some property. */
export function hasResult(answers: FairRunTally): boolean {
  return [...answers.values()].some(
    (counts) => counts.has("decided") || counts.has("idle") || counts.has("open"),
  );
}

/** Idle runs are evidence only if no run with an open goal was cut short. Otherwise they would hide that the goal was never met. */
export function isTested(answers: FairRunTally, property: string): boolean {
  const has = (answer: FairRunVerdict): boolean => answers.get(property)?.has(answer) === true;
  return has("decided") || (has("idle") && !has("stopped") && !OBSTACLES.some(has));
}

/** Returns the obstacles that have ended runs of a property, with the number of these runs. */
export function obstaclesOf(
  answers: FairRunTally,
  property: string,
): { obstacle: ProgressObstacle; runs: number }[] {
  const all = OBSTACLES.map((obstacle) => ({ obstacle, runs: answers.get(property)?.get(obstacle) ?? 0 }));
  return all.filter(({ runs }) => runs > 0);
}

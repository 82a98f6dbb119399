/** The advice for a model that is too large. */

import { documentPath } from "../../base/os/documents.ts";
import { shellCommand } from "../../base/os/shell.ts";
import { listed } from "../../base/text/layout.ts";
import type { Advice, RunInfo } from "../../report/run-info.ts";
import { largestRow } from "../../report/text/sizes-text.ts";
import type { SearchResult } from "../../search/result.ts";
import { commandFor, decisive, leavingOut, wordsFor } from "../options/check-words.ts";
import type { CheckedOptions } from "../options/options.ts";
import type { AdvisedCheck } from "./advised-check.ts";
import { isShrinking } from "./outlook.ts";
import { isLarge, isTooLarge } from "./speed.ts";

/** A search that has stopped below this says nothing about the size of its model. */
const TELLING_STATES = 100_000;

/** After a stop in a main size that is out of reach, gives the command of the largest size that holds. */
export function largestSize({ run: { sizes }, result: { violations, stopped } }: AdvisedCheck): Advice[] {
  const largest = sizes && largestRow(sizes.rows);
  if (largest?.role !== "smaller" || violations.length > 0 || stopped === null || stopped.by === "bounds")
    return [];
  const sentences = [sizes!.obstacle ?? [], "To search only the largest size that holds:"].flat();
  return [{ reason: sentences.join(" "), commands: [largest.command!] }];
}

export function missingIgnore({ run, result, options }: AdvisedCheck): Advice[] {
  const isUnfinished = isTooLarge(result) || result.stopped?.by === "interrupt";
  const isWorth = isUnfinished ? result.states.distinct >= TELLING_STATES : isLarge(result);
  const isOrdinary = options.seed === null && !result.isDepthFirst && !result.reduce?.applied;
  if (!isWorth || !isOrdinary || result.violations.length > 0) return [];
  const { withoutIgnore = [], implementation, files } = run;
  if (withoutIgnore.length === 0 || implementation !== undefined || files !== undefined) return [];
  const calls = listed(withoutIgnore.map((network) => `m.ignore(${network})`));
  const reason = `If old messages can have no effect, add ${calls}, and let their handlers "return s".`;
  return [{ reason, commands: [] }];
}

/** After a search of one model has stopped, advises the command that searches several sizes. */
export function severalSizes({ run, result, options }: AdvisedCheck): Advice[] {
  const isOwnModel = run.declared.notation === undefined && run.implementation === undefined;
  if (options.sizes !== "one" || options.seed !== null || options.files.refines !== undefined || !isOwnModel)
    return [];
  if (!isTooLarge(result) || result.states.distinct < TELLING_STATES || isShrinking(result)) return [];
  const reason = "To search smaller sizes too, and to try faster methods on this one:";
  return [{ reason, commands: [severalSizesCommand(run.file, options)] }];
}

export function severalSizesCommand(file: string, options: CheckedOptions): string {
  const { maxDepth, oneModel, ...given } = decisive(options.given);
  return commandFor(file, { ...options, given }, false);
}

/** Returns the properties that prevent a reduction (search/attempt/obstacles.ts), with the command that leaves them out. */
export function obstaclesOf({
  run,
  result,
  options,
}: Pick<AdvisedCheck, "run" | "result" | "options">): RunInfo["obstacles"] {
  const { obstacles, violations } = result;
  if (obstacles === undefined || violations.length > 0 || options.seed !== null) return undefined;
  if (!leavesProperty(result, obstacles.properties)) return undefined;
  const given = { ...options.given, ...leavingOut(obstacles.properties, options.search.properties) };
  return { ...obstacles, command: shellCommand([run.file, ...wordsFor({ ...options, given }, false)]) };
}

function leavesProperty({ properties }: SearchResult, skipped: readonly string[]): boolean {
  return properties.some(({ name, verdict }) => verdict !== "not-checked" && !skipped.includes(name));
}

/** A search drops the reduction at its first obstacle, so it cannot know whether an action is one too. */
export function withoutObstacles(check: AdvisedCheck): Advice[] {
  const obstacles = obstaclesOf(check);
  if (obstacles === undefined) return [];
  const { properties, reduction, command } = obstacles;
  const prevented = reduction === "rounds" ? "rounds" : "m.ignore from learning its test";
  const subject = `${listed(properties)} ${properties.length === 1 ? "prevents" : "prevent"}`;
  const reason = `${subject} ${prevented}, and an action may do so too. To check only the other properties:`;
  return [{ reason, commands: [command] }];
}

export function smallerModel({ run, result }: AdvisedCheck): Advice[] {
  if (!isTooLarge(result)) return [];
  if (run.declared.notation !== undefined) {
    const reason = "Lower constants with --set, or add a CONSTRAINT or SYMMETRY to the configuration.";
    return [{ reason, commands: [] }];
  }
  const path = documentPath("guides/RECIPES.md");
  return [{ reason: `To shrink the model, see "Specs that are fast" in ${path}.`, commands: [], path }];
}

/** Words the last refusal of a check for any number of rounds. */

import { dismissSpecError } from "../../../engine/evaluation/evaluate-spec.ts";
import type { AboutSets } from "../../../engine/objections/objection.ts";
import { ObjectionError } from "../../../engine/objections/objection-error.ts";
import { isTemporal } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { PropertySelection } from "../../../spec/selection.ts";
import { atPlace } from "../../advice/place.ts";
import { NAMED_FIELDS } from "../renumbering/numbers.ts";
import { NO_CLOCK } from "./inferred-rounds.ts";
import { obstaclesInWords, sampleObstacles } from "./obstacles.ts";
import { preventsRounds, type RoundsObstacle } from "./remedies.ts";
import { declaredObstacles, hasUnfitStructure } from "./structure.ts";

/** Refuses a model whose declarations rule out any number of rounds. Call it before any walk or search. */
export function expectFitStructure(model: Model): void {
  if (!hasUnfitStructure(model)) return;
  const because = numbered(obstaclesInWords(declaredObstacles(model)));
  throw new ObjectionError({
    reason: "unfit-model",
    because,
    bounded: { hasRounds: false },
    hasNoClock: true,
  });
}

export function obstaclesOf(model: Model, selection: PropertySelection): RoundsObstacle[] {
  dismissSpecError();
  const checked = model
    .checkedProperties(selection)
    .filter(({ kind, isRequired }) => !isTemporal(kind) && !isRequired);
  return sampleObstacles(model, checked);
}

/** Adds the other obstacles to the one that has ended the search. `isExact`: whether the search has needed no added behaviour. */
export function wholeRefusal(
  error: ObjectionError,
  model: Model,
  selection: PropertySelection,
  isExact: boolean,
): ObjectionError {
  const obstacles = obstaclesOf(model, selection);
  const place = error.place ?? model.properties.find(({ name }) => name === error.culprit)?.location ?? null;
  const isListed = obstacles.some(
    (one) =>
      error.message.startsWith(`${one.subject} `) ||
      (one.kind === "unstamped" && error.message.startsWith("`ofMessage`")) ||
      (one.kind === "variables" && error.message === NO_CLOCK) ||
      (place !== null && atPlace(one.place) === atPlace(place)),
  );
  const isWritten = model.roundsDefinition !== null && model.roundsDefinition.isInferred !== true;
  const cause = isWritten ? error.message : error.message.replace(NAMED_FIELDS, "");
  const placed = place === null ? cause : `${cause} (${atPlace(place).trim()})`;
  const because = numbered([...obstaclesInWords(obstacles), ...(isListed ? [] : [placed])]);
  const hasRounds = isWritten && isExact && !obstacles.some(preventsRounds);
  // No selection leaves out the property of `--refines`.
  const maySkip = model.checkedProperties([]).every(({ name }) => name !== error.culprit);
  const property = maySkip && obstacles.length === 0 ? error.culprit : null;
  const { reason } = error.objection as AboutSets;
  return new ObjectionError({
    reason,
    because,
    ...(property !== null && { property }),
    bounded: { hasRounds },
    ...(model.roundsDefinition === null && { hasNoClock: true }),
  });
}

function numbered(reasons: readonly string[]): string {
  if (reasons.length === 1) return reasons[0];
  return `of ${reasons.length} obstacles. ${reasons.map((text, at) => `(${at + 1}) ${text}`).join(". ")}`;
}

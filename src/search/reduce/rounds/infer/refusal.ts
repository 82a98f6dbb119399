/** Words the last refusal of a check for any number of rounds. */

import { dismissSpecError } from "../../../../engine/evaluation/evaluate-spec.ts";
import type { RuleError } from "../../../../spec/errors.ts";
import { isTemporal } from "../../../../spec/model/definitions.ts";
import type { Model } from "../../../../spec/model/model.ts";
import type { PropertySelection } from "../../../../spec/selection.ts";
import { atPlace } from "../../advice/place.ts";
import { RoundsRefused } from "../../reduce-off.ts";
import { NAMED_FIELDS } from "../renumbering/numbers.ts";
import { obstaclesInWords, sampleObstacles } from "./obstacles.ts";
import { type Obstacle, preventsRounds } from "./remedies.ts";

export function obstaclesOf(model: Model, selection: PropertySelection): Obstacle[] {
  dismissSpecError();
  const checked = model
    .checkedProperties(selection)
    .filter(({ kind, isRequired }) => !isTemporal(kind) && !isRequired);
  return sampleObstacles(model, checked);
}

/** Adds the other obstacles to the one that has ended the search. `isExact`: whether the search has needed no added behaviour. */
export function wholeRefusal(
  error: RuleError,
  model: Model,
  selection: PropertySelection,
  isExact: boolean,
): RoundsRefused {
  const obstacles = obstaclesOf(model, selection);
  const place = error.place ?? model.properties.find(({ name }) => name === error.culprit)?.location ?? null;
  const isListed = obstacles.some(
    (one) =>
      error.message.startsWith(`${one.subject} `) ||
      (one.kind === "unstamped" && error.message.startsWith("`ofMessage`")) ||
      (place !== null && atPlace(one.place) === atPlace(place)),
  );
  const isWritten = model.roundsDefinition !== null && model.roundsDefinition.isInferred !== true;
  const cause = isWritten ? error.message : error.message.replace(NAMED_FIELDS, "");
  const placed = place === null ? cause : `${cause} (${atPlace(place).trim()})`;
  const all = [...obstaclesInWords(obstacles), ...(isListed ? [] : [placed])];
  const because =
    all.length === 1
      ? all[0]
      : `of ${all.length} obstacles. ${all.map((text, at) => `(${at + 1}) ${text}`).join(". ")}`;
  const hasRounds = isWritten && isExact && !obstacles.some(preventsRounds);
  // No selection leaves out the property of `--refines`.
  const maySkip = model.checkedProperties([]).every(({ name }) => name !== error.culprit);
  return new RoundsRefused(because, maySkip && obstacles.length === 0 ? error.culprit : null, { hasRounds });
}

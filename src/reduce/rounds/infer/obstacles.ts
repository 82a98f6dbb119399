/** Lists the obstacles to any number of rounds that a few walks show, so that one refusal names them all. */

import { firstByKey, groups } from "../../../base/maps.ts";
import { ask } from "../../../engine/evaluation/evaluate-spec.ts";
import { productOf } from "../../../engine/evaluation/instances.ts";
import { partsOf, Recorder } from "../../../engine/evaluation/observe.ts";
import { readerOf, type Stepper, type Successor } from "../../../engine/step/stepper.ts";
import type { PropertyDefinition } from "../../../spec/model/definitions.ts";
import type { Model } from "../../../spec/model/model.ts";
import { findGrowingValue } from "../../advice/growing-value.ts";
import { atPlace } from "../../advice/place.ts";
import { guessClock } from "./clock-guess.ts";
import { REMEDIES, type RoundsObstacle } from "./remedies.ts";
import { SampleWalk, unnoticed } from "./sample-walk.ts";
import { StepObstacles, sharingIn } from "./step-obstacles.ts";
import { declaredObstacles, hasUnfitStructure } from "./structure.ts";

/** Budgets run out early in a walk, so several short walks show more than a long one. */
const WALKS = { count: 6, tries: 400 };

/** Properties are evaluated after one step in so many. */
const PROPERTY_INTERVAL = 40;

/** Returns one obstacle for each subject and kind. A walk that fails still gives those that it has found. */
export function sampleObstacles(model: Model, properties: readonly PropertyDefinition[]): RoundsObstacle[] {
  const found = declaredObstacles(model);
  if (hasUnfitStructure(model)) return found;
  const definition = model.roundsDefinition;
  const guess = definition === null ? unnoticed(model, () => guessClock(model)) : null;
  const variable = definition?.variable.kind ?? guess?.variable;
  if (variable === undefined) return [...found, ...usesOfCells(model)];
  const ofClock = { subject: variable.name, place: variable.place };
  if (guess?.path.length === 0)
    found.push({ ...ofClock, kind: "variables", does: "holds the round outside a record" });
  if (guess !== null && guess.path.length > 1)
    found.push({ ...ofClock, kind: "owned", does: `has rounds of several parts in ${guess.path[0]}` });
  for (let seed = 1; seed <= WALKS.count; seed++)
    unnoticed(model, () => {
      const walk = new SampleWalk(model, seed);
      const ofSteps = definition && new StepObstacles(walk.stepper, definition);
      let count = 0;
      for (const step of walk.steps(WALKS.tries, true)) {
        found.push(...sharingIn(step, walk.stepper, variable), ...(ofSteps?.of(step) ?? []));
        if (count++ % PROPERTY_INTERVAL === 0)
          found.push(...properties.flatMap((property) => obstaclesIn(property, step, walk.stepper)));
      }
    });
  // A node with several variables may have several clocks, so the order of its steps is unknown.
  const hasSeveral = found.some(({ kind }) => kind === "variables");
  if (!hasSeveral) found.push(...growthIn(model));
  const sure = found.filter(({ kind }) => !hasSeveral || !["stale", "early", "unstamped"].includes(kind));
  return firstByKey(sure, ({ kind, subject }) => `${kind} ${subject}`);
}

/** Returns the actions that use a cell in a short walk. They are obstacles wherever the spec keeps its rounds. */
export function usesOfCells(model: Model): RoundsObstacle[] {
  const found: RoundsObstacle[] = [];
  if (model.variables.every(({ role }) => role !== "cell")) return found;
  unnoticed(model, () => {
    const walk = new SampleWalk(model, 1);
    for (const step of walk.steps(WALKS.tries, false)) found.push(...sharingIn(step, walk.stepper, null));
  });
  return firstByKey(
    found.filter(({ kind }) => kind === "variables"),
    ({ subject }) => subject,
  );
}

/** Returns a text for each kind, with all its places and one remedy. It can follow the word "because". */
export function obstaclesInWords(obstacles: readonly RoundsObstacle[]): string[] {
  return groups(obstacles, ({ kind }) => kind).map((all) => {
    // One example of each kind suffices.
    const [{ subject, place, does }, ...others] = all;
    const also = others.map((one) => one.subject + atPlace(one.place)).join(", ");
    return `${subject}${atPlace(place)} ${does}${also === "" ? "" : ` (also ${also})`}. ${REMEDIES[all[0].kind]}`;
  });
}

function growthIn(model: Model): RoundsObstacle[] {
  const definition = model.roundsDefinition;
  const growing = definition && unnoticed(model, () => findGrowingValue(model, definition));
  if (!growing?.hasTooManyRounds) return [];
  const { kind, name, action } = growing;
  return [
    {
      kind,
      subject: `action ${action.name}`,
      place: action.location,
      does: `lets ${name} grow with every round`,
    },
  ];
}

function obstaclesIn(
  property: PropertyDefinition,
  { from, parts }: Successor,
  stepper: Stepper,
): RoundsObstacle[] {
  const { name: subject, location: place, kind, sees } = property;
  if (sees !== undefined) return [{ kind: "step", subject, place, does: "has the option sees" }];
  return productOf(property.bindings).flatMap((bound): RoundsObstacle[] => {
    const recorder = new Recorder();
    ask({ kind, of: property }, bound, partsOf(readerOf(from)), partsOf(readerOf(parts)), recorder);
    const slots = [...new Set(recorder.reads.map(({ slot }) => slot))];
    if (slots.some((slot) => stepper.variableAt(slot).network !== null))
      return [{ kind: "watching", subject, place, does: "reads the network" }];
    const isWide =
      kind === "step" && slots.some((slot, at) => at > 0 || stepper.variableAt(slot).role !== "perNode");
    return isWide ? [{ kind: "step", subject, place, does: "reads more than the variable of one node" }] : [];
  });
}

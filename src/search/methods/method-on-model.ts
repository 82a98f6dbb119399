/** The method that a plan has on a loaded model. */

import type { Model } from "../../spec/model/model.ts";
import { unlimitedRoundsOf } from "../../spec/rounds.ts";
import type { SearchOptions } from "../options.ts";
import { type Method, type RoundsOfModel, reducedMethod } from "../plan/plan.ts";
import { hasTrait } from "./search-kind.ts";

export function methodOn(model: Model, options: SearchOptions): Method {
  const { method } = options.plan;
  return hasTrait(options, "counts-sets") ? reducedMethod(method, roundsOf(model)) : method;
}

function roundsOf(model: Model): RoundsOfModel {
  const definition = model.roundsDefinition;
  if (unlimitedRoundsOf(model) === null)
    return definition === null || definition.isInferred ? "none" : "bounded";
  return hasWrittenRenumbering(model) && definition!.network.network === "bag" ? "any-declared" : "any-other";
}

export function hasWrittenRenumbering({ roundsDefinition: definition }: Model): boolean {
  return definition?.renumber != null && definition.isInferred !== true;
}

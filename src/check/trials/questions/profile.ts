/** The facts about a model that the search of other sizes needs, and that only its declarations show. */

import { mayReduce, whyNotReduced } from "../../../reduce/reduce-off.ts";
import type { ParameterAssignment } from "../../../search/bounds/declare.ts";
import { type Resizing, resizingsOf } from "../../../search/bounds/resizing.ts";
import { impliedFaults } from "../../../spec/faults/implied.ts";
import type { AskedModel } from "./question.ts";

export interface Profile {
  readonly resizings: readonly Resizing[];
  /** The faults that the spec implies and tolerates, and that are off. */
  readonly impliedFaults: readonly string[];
  /** The check's values of the parameters that have another default in a simulation. */
  readonly searchValues: ParameterAssignment;
  /** Whether `--reduce` can check the model's safety. */
  readonly allowsReduce: boolean;
  /** Whether it is also likely to be faster than the ordinary search. */
  readonly fitsReduce: boolean;
  /** Whether an `m.ignore` has no test. Only the ordinary search learns one, so `--reduce` may store more than that search. */
  readonly learnsIgnore: boolean;
}

export function profileOf({ loaded, parameters: given }: AskedModel): Profile {
  const { spec } = loaded;
  const parameters = loaded.resolve(given);
  const model = loaded.instantiate(parameters);
  const withOtherDefault = Object.entries(spec.parameters).flatMap(([name, one]) =>
    one.type === "integer" && one.simulate !== undefined ? name : [],
  );
  const asked = { properties: { only: "safety", skipped: [] } } as const;
  return {
    resizings: resizingsOf(spec, { parameters, model }),
    impliedFaults: impliedFaults(model).filter((name) => !spec.notTolerated.includes(name)),
    searchValues: Object.fromEntries(withOtherDefault.map((name) => [name, parameters[name]])),
    allowsReduce: whyNotReduced(model, asked) === null,
    fitsReduce: mayReduce(model, asked),
    learnsIgnore: model.learnedNetworks.size > 0,
  };
}

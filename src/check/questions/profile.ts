/** The facts about a model that the search of other sizes needs, and that only its declarations show. */

import { whyNoPaths } from "../../reduce/paths/accepted.ts";
import { mayReduce, whyNotReduced } from "../../reduce/reduce-off.ts";
import { type ParameterAssignment, startableWith } from "../../search/bounds/declare.ts";
import { type Resizing, resizingsOf } from "../../search/bounds/resizing.ts";
import { ANY } from "../../spec/faults/amounts.ts";
import { impliedFaults } from "../../spec/faults/implied.ts";
import { STANDARD_FAULTS } from "../../spec/faults/index.ts";
import type { AskedModel } from "./question.ts";

export interface Profile {
  readonly resizings: readonly Resizing[];
  /** The faults that the spec implies and tolerates, and that are off. */
  readonly impliedFaults: readonly string[];
  /** Those that leave no lasting damage, and of which the spec accepts any number. */
  readonly repeatableFaults: readonly string[];
  /** The table of standard faults, which the main thread cannot load. */
  readonly standardFaults: Readonly<
    Record<string, { readonly isPassing: boolean; readonly actions: readonly string[] }>
  >;
  /** The check's values of the parameters that have another default in a simulation. */
  readonly searchValues: ParameterAssignment;
  /** Whether `--reduce` can check the model's safety. */
  readonly allowsReduce: boolean;
  /** Whether it is also likely to be faster than the ordinary search. */
  readonly fitsReduce: boolean;
  /** Why the declarations rule out the search by paths, with the line; null if they allow it. */
  readonly noPaths: string | null;
  /** Whether an `m.ignore` has no test. Only the ordinary search learns one, so `--reduce` may store more than that search. */
  readonly learnsIgnore: boolean;
}

const REPEATABLE = ["restart", "duplication"];

export function profileOf({ loaded, parameters: given }: AskedModel): Profile {
  const { spec } = loaded;
  const parameters = loaded.resolve(given);
  const model = loaded.instantiate(parameters);
  const withOtherDefault = Object.entries(spec.parameters).flatMap(([name, one]) =>
    one.type === "integer" && one.simulate !== undefined ? name : [],
  );
  const asked = { properties: { only: "safety", skipped: [] } } as const;
  const fitsReduce = mayReduce(model, asked);
  const noReduce = whyNotReduced(model, asked) ?? "no action receives a message";
  const implied = impliedFaults(model).filter((name) => !spec.notTolerated.includes(name));
  const acceptsAny = (name: string): boolean => startableWith(spec, { ...parameters, [name]: ANY }) !== null;
  return {
    resizings: resizingsOf(spec, { parameters, model }),
    impliedFaults: implied,
    repeatableFaults: implied.filter((name) => REPEATABLE.includes(name) && acceptsAny(name)),
    standardFaults: Object.fromEntries(
      Object.entries(STANDARD_FAULTS).map(([name, { isPassing, actions }]) => [name, { isPassing, actions }]),
    ),
    searchValues: Object.fromEntries(withOtherDefault.map((name) => [name, parameters[name]])),
    allowsReduce: whyNotReduced(model, asked) === null,
    fitsReduce,
    noPaths: fitsReduce
      ? (whyNoPaths(model, asked.properties)?.advice ?? null)
      : `--reduce does not fit, because ${noReduce}.`,
    learnsIgnore: model.learnedNetworks.size > 0,
  };
}

/**
 * The spec that `--refines` checks: the concrete spec, with properties that compare it with the abstract spec in place
 * of its own. The bundle's generated entry calls `refiningSpec` (check/load/refinement-entry.ts). The ordinary search
 * does the rest, so the map is memoized and audited like any property, and may switch `m.ignore` off like one.
 */

import { startsOf } from "../../engine/step/starts.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import { REFINES } from "../../report/run-info.ts";
import { callSite } from "../../spec/call-site.ts";
import { Spec } from "../../spec/define-spec.ts";
import { SpecError } from "../../spec/errors.ts";
import { PROPERTY_DEFAULTS } from "../../spec/model/declare-properties.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { AbstractSteps } from "./abstract-steps.ts";
import { Refinement } from "./map.ts";
import { type AppliedRefinement, mappingOf } from "./mapping.ts";

type Values = Readonly<Record<string, ParameterValue>>;

/** Takes the default exports of the three files. */
export function refiningSpec(concrete: unknown, abstract: unknown, map: unknown): Spec {
  if (!(concrete instanceof Spec)) throw wrongExport("the spec", "defineSpec");
  if (!(abstract instanceof Spec)) throw wrongExport("--refines", "defineSpec");
  if (!(map instanceof Refinement)) throw wrongExport("--map", "defineRefinement");
  return concrete.amended((model: Model, values: Values) => {
    if (model.givenSteps.length > 0)
      throw new SpecError("--refines must start in the initial states of the spec; remove m.startAfter()");
    const mapping = mappingOf(map, model, values, abstract);
    const added = propertiesFor(model, mapping);
    const kept = keptProperties(model, mapping.model);
    model.assumed.push(...assumedOfHistories(abstract.name, mapping.model));
    const clash = kept.find(({ name }) => added.some((one) => one.name === name));
    if (clash !== undefined)
      throw new SpecError(`--refines adds a property named ${clash.name}; rename the spec's own`);
    const common = { ...PROPERTY_DEFAULTS, bindings: [], feature: null, location: callSite(map.made) };
    const all = [...added.map((one) => ({ ...common, ...one })), ...kept];
    model.properties.splice(0, Number.POSITIVE_INFINITY, ...all.map((one, ordinal) => ({ ...one, ordinal })));
  });
}

/**
 * Keeps the properties that the spec's reductions rest on: if one fails, the search may miss steps. Also keeps
 * `m.linearizable` if the abstract spec has it, because the map does not show which results the clients get.
 */
function keptProperties(concrete: Model, abstract: Model): readonly PropertyDefinition[] {
  const linearizable = abstract.monitors.size === 0 ? [] : [...concrete.monitors];
  return concrete.checkedProperties(linearizable.map(({ name }) => name));
}

function assumedOfHistories(spec: string, { variables }: Model): string[] {
  const names = variables.filter(({ role }) => role === "history").map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `the spec records the same events as the histories of ${spec} (${names.join(", ")}), or else the properties that read them do not carry over`,
  ];
}

/** The error has no stack, because the report would name a line of the generated entry. */
function wrongExport(file: string, define: string): SpecError {
  const message = `the file of ${file} must have the default export ${define}({ ... })`;
  return Object.assign(new SpecError(message), { stack: "" });
}

type Added = Pick<PropertyDefinition, "name" | "kind" | "meaning"> & Partial<PropertyDefinition>;

function propertiesFor(concrete: Model, mapping: AppliedRefinement): Added[] {
  const { title, stateOf } = mapping;
  const abstract = new AbstractSteps(mapping);
  const stepper = new Stepper(concrete);
  const starts = new Set(startsOf(stepper).map((parts) => abstract.keyOf(stepper.look(parts, stateOf))));
  const meaning = `under the map, every behaviour is a behaviour of ${title}, up to stuttering`;
  const refines = { name: REFINES, meaning, isRequired: true } as const;
  return [
    {
      ...refines,
      kind: "invariant",
      isInitial: true,
      test: (s) => abstract.isInitial(stateOf(s)),
      explain: (s) => abstract.whyNotInitial(stateOf(s)),
    },
    {
      ...refines,
      kind: "step",
      step: (before, after) => abstract.allows(stateOf(before), stateOf(after)),
      explain: (before, after) => abstract.whyNoStep(stateOf(before), stateOf(after)),
    },
    {
      name: "MappedStateVaries",
      kind: "reachable",
      meaning: "the map is not constant; with a constant map, every spec refines every other",
      test: (s) => !starts.has(abstract.keyOf(stateOf(s))) || starts.size > 1,
    },
  ];
}

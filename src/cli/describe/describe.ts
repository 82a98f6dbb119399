/** The thread program of `dscheck describe`: loads a spec and returns its declarations as data. */

import { EXIT, UserError } from "../../base/errors.ts";
import { FORMATS } from "../../base/formats.ts";
import { packageVersion } from "../../base/os/version.ts";
import { type LoadedFile, loadSpec } from "../../check/load/load-spec.ts";
import { sourcePlace } from "../../check/load/source-map.ts";
import {
  declaredChecksOf,
  expectFaultsNotTolerated,
  optionsOfEntry,
} from "../../check/options/declared-checks.ts";
import { allowingReduce } from "../../check/options/implied-reduce.ts";
import { type CheckedOptions, checkOptions } from "../../check/options/options.ts";
import { checkAgainstModel, givenParameters } from "../../check/options/options-for-spec.ts";
import { byName, declaredBy } from "../../check/prepare/model-info.ts";
import type { SpecCheck } from "../../spec/checks.ts";
import { asAmount } from "../../spec/faults/amounts.ts";
import { STANDARD_FAULTS } from "../../spec/faults/index.ts";
import type { Guesses } from "../../spec/front-end/guesses.ts";
import type { Binding } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { caveatsOf, packagedInputs, rulesOf } from "./packaged-protocols.ts";
import type { VariantRule } from "./variant-rules.ts";

/** The JSON document of `dscheck describe`. */
export type Description = ReturnType<typeof description> & {
  readonly guesses?: Guesses;
  readonly rules?: readonly VariantRule[];
};

export async function describe(
  spec: string,
  options: CheckedOptions,
  listsRules: boolean,
): Promise<Description> {
  const loaded = await loadSpec(spec, options.files);
  const values = loaded.resolve(givenParameters(loaded.spec, options));
  const model = loaded.instantiate(values);
  expectFaultsNotTolerated(loaded.spec);
  const described = description(loaded, values, model);
  if (listsRules) return { ...described, rules: await rulesOf(loaded) };
  return model.frontEnd === null ? described : inOwnTerms(described, model);
}

/** Describes a TLA+ spec's variables and action arguments as the spec declares them, before dscheck splits them. */
function inOwnTerms(described: Description, model: Model): Description {
  return {
    ...described,
    guesses: model.frontEnd!.guesses(),
    parameters: described.parameters.filter(({ name, value }) => name !== value),
    variables: declaredBy(model).variables.map((one) => ({
      ...one,
      network: null,
      persistent: [],
      feature: null,
    })),
    bounds: [...new Map(described.bounds.map((one) => [one.name, one])).values()],
    actions: model.actions.map(({ bindings, call }, at) => {
      const first = Object.fromEntries(bindings.map(({ name, values }) => [name, values[0]]));
      return {
        ...described.actions[at],
        parameters: Object.keys(call!(first).arguments).map((name) => ({ name, values: null })),
      };
    }),
    properties: byName(model.properties).map(({ ordinal, refusal }) => ({
      ...described.properties[ordinal],
      parameters: [],
      ...(refusal && { meaning: `dscheck cannot check this property: ${refusal.message}` }),
    })),
  };
}

function description(loaded: LoadedFile, values: Record<string, ParameterValue>, model: Model) {
  const { spec, bundle } = loaded;
  const inputs = packagedInputs(loaded);
  const { idSets } = declaredBy(model);
  const ranges = (bindings: readonly Binding[]): { name: string; values: number | null }[] =>
    bindings.map((binding) => ({ name: binding.name, values: binding.values.length }));
  return {
    dscheck: packageVersion(),
    schemaVersion: FORMATS.report,
    spec: spec.name,
    summary: spec.summary,
    source: spec.source,
    location: sourcePlace(spec.location, bundle),
    parameters: Object.entries(spec.parameters).map(([name, parameter]) => ({
      name,
      type: parameter.type,
      value: values[name],
      default: asAmount(parameter.default),
      meaning: [parameter.meaning || [], caveatsOf(name, inputs)].flat().join("; "),
      fault: parameter.type === "integer" && parameter.fault,
      ...(parameter.type === "integer" ? { min: parameter.min, max: parameter.max } : {}),
      ...(parameter.type === "choice" ? { choices: parameter.choices } : {}),
    })),
    ids: idSets.map(({ name, members, ordered }) => ({ name, members, interchangeable: !ordered })),
    variables: model.variables
      .filter((variable) => variable.role !== "budget")
      .map(({ name, role, printedFor, network, persistent, feature }) => ({
        name,
        role,
        owners: printedFor.map((set) => set.name) as readonly string[],
        network,
        persistent,
        /** The feature that declares the variable; null if the spec declares it directly. */
        feature,
      })),
    bounds: [
      ...model.variables
        .filter((variable) => variable.role === "budget")
        .map(({ name, limit, fault }) => ({ name, limit, kind: fault ? "fault" : "budget" })),
      ...model.bounds.map(({ name, limit }) => ({ name, limit, kind: "bound" })),
      ...model.constraints.map(({ name }) => ({ name, limit: null, kind: "constraint" })),
      ...[...model.declaredLimits].map(([name, { limit }]) => ({ name, limit, kind: "bound" })),
    ],
    actions: model.actions.map((action) => ({
      name: action.name,
      parameters: [
        ...ranges(action.bindings),
        ...action.computed.map(({ name }) => ({ name, values: null })),
      ],
      receives:
        action.receive === null ? null : { network: action.receive.network.name, type: action.receive.type },
      fault: action.fault !== null,
      meaning: action.meaning,
      feature: action.feature,
      location: sourcePlace(action.location, bundle),
    })),
    properties: model.properties.map((property) => ({
      name: property.name,
      kind: property.kind,
      meaning: property.meaning,
      parameters: ranges(property.bindings),
      checked: property.expected,
      feature: property.feature,
      location: sourcePlace(property.location, bundle),
    })),
    /** The standard faults that --faults can add to the model although the spec does not declare them. */
    faults: model
      .possibleFaults()
      .filter((name) => !Object.hasOwn(spec.parameters, name))
      .map((name) => ({ name, meaning: STANDARD_FAULTS[name].meaning })),
    /** The actions that are declared fair, for temporal properties. */
    fairness: model.fairness.map(({ strength, actions, per }) => ({ strength, actions, per })),
    finals: model.finals.map(({ name }) => name),
    /** The sizes that the spec declares. */
    checks: validChecksOf(loaded),
    notTolerated: spec.notTolerated,
  };
}

/** Declares the model of each entry, because only that shows a wrong name of a property. */
function validChecksOf(loaded: LoadedFile): SpecCheck[] {
  const { spec } = loaded;
  return declaredChecksOf(spec).map(({ entry, values }, at) => {
    try {
      const options = allowingReduce(checkOptions(optionsOfEntry(entry), "program"));
      checkAgainstModel(spec, loaded.instantiate(values), options);
      return entry;
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      throw new UserError(EXIT.spec, `${spec.name}: checks[${at}]: ${error.message}`, error.place);
    }
  });
}

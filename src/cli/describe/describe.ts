/** The thread program of `dscheck describe`: loads a spec and returns its declarations as data. */

import { type LoadedFile, loadSpec } from "../../check/load/load-spec.ts";
import { sourcePlace } from "../../check/load/source-map.ts";
import { checkOptions, type RawOptions } from "../../check/options/options.ts";
import { givenParameters } from "../../check/options/options-for-spec.ts";
import { byName, declaredBy } from "../../check/run/model-info.ts";
import { packageVersion } from "../../check/version.ts";
import type { BoundResult } from "../../search/result.ts";
import { STANDARD_FAULTS } from "../../spec/faults/index.ts";
import type { Binding } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Parameter, ParameterValue } from "../../spec/parameters.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { membersOf, nameOfId } from "../../spec/values/ids.ts";
import type { Place } from "../../walk/trace.ts";

/** An action or a property. */
interface Declaration {
  readonly name: string;
  readonly parameters: readonly { readonly name: string; readonly values: number | null }[];
  readonly meaning: string;
  readonly feature: string | null;
  readonly location: Place | null;
}

export interface Description {
  readonly dscheck: string;
  readonly schemaVersion: 1;
  readonly spec: string;
  readonly summary: string;
  readonly source: string;
  readonly location: Place | null;
  readonly parameters: readonly {
    readonly name: string;
    readonly type: Parameter["type"];
    readonly value: ParameterValue;
    readonly default: ParameterValue;
    readonly meaning: string;
    readonly fault: boolean;
    readonly min?: number;
    readonly max?: number;
    readonly choices?: readonly string[];
  }[];
  readonly ids: readonly {
    readonly name: string;
    readonly members: readonly string[];
    readonly interchangeable: boolean;
  }[];
  readonly variables: readonly {
    readonly name: string;
    readonly role: StateVariable["role"];
    readonly owners: readonly string[];
    readonly network: string | null;
    readonly persistent: readonly string[];
    /** The feature that declares the variable; null if the spec declares it directly. */
    readonly feature: string | null;
  }[];
  readonly bounds: readonly Omit<BoundResult, "hit">[];
  readonly actions: readonly (Declaration & {
    readonly receives: { readonly network: string; readonly type: string | null } | null;
    readonly fault: boolean;
  })[];
  /** The standard faults that --faults can add to the model although the spec does not declare them. */
  readonly faults: readonly { readonly name: string; readonly meaning: string }[];
  readonly properties: readonly (Declaration & { readonly kind: string; readonly checked: boolean })[];
  /** The actions that are declared fair, for temporal properties. */
  readonly fairness: readonly {
    readonly strength: "weak" | "strong";
    readonly actions: readonly string[];
    readonly per: "instance" | "action" | "group";
  }[];
  readonly finals: readonly string[];
}

export async function describe(spec: string, raw: RawOptions): Promise<Description> {
  const options = checkOptions(raw, "command");
  const loaded = await loadSpec(spec, options.files);
  try {
    const values = loaded.resolve(givenParameters(loaded.spec, options));
    const model = loaded.instantiate(values);
    const described = description(loaded, values, model);
    return model.frontEnd === null ? described : inOwnTerms(described, model);
  } finally {
    loaded.dispose();
  }
}

/** Describes a TLA+ spec's variables and action arguments as the spec declares them, before dscheck splits them. */
function inOwnTerms(described: Description, model: Model): Description {
  const { idSets, variables } = declaredBy(model);
  return {
    ...described,
    parameters: described.parameters.filter(({ name, value }) => name !== value),
    ids: idSets.map(({ name, members, ordered }) => ({ name, members, interchangeable: !ordered })),
    variables: variables.map((one) => ({ ...one, network: null, persistent: [], feature: null })),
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

function description(
  { spec, bundle }: LoadedFile,
  values: Record<string, ParameterValue>,
  model: Model,
): Description {
  const ranges = (bindings: readonly Binding[]): { name: string; values: number | null }[] =>
    bindings.map((binding) => ({ name: binding.name, values: binding.values.length }));
  return {
    dscheck: packageVersion(),
    schemaVersion: 1,
    spec: spec.name,
    summary: spec.summary,
    source: spec.source,
    location: sourcePlace(spec.location, bundle),
    parameters: Object.entries(spec.parameters).map(([name, parameter]) => ({
      name,
      type: parameter.type,
      value: values[name],
      default: parameter.default,
      meaning: parameter.meaning,
      fault: parameter.type === "integer" && parameter.fault,
      ...(parameter.type === "integer" ? { min: parameter.min, max: parameter.max } : {}),
      ...(parameter.type === "choice" ? { choices: parameter.choices } : {}),
    })),
    ids: model.idSets.map((set) => ({
      name: set.name,
      members: membersOf(set).map(nameOfId),
      interchangeable: !set.ordered,
    })),
    variables: model.variables
      .filter((variable) => variable.role !== "budget")
      .map(({ name, role, printedFor, network, persistent, feature }) => ({
        name,
        role,
        owners: printedFor.map((set) => set.name),
        network,
        persistent,
        feature,
      })),
    bounds: [
      ...model.variables
        .filter((variable) => variable.role === "budget")
        .map(({ name, limit, fault }) => ({
          name,
          limit,
          kind: fault ? ("fault" as const) : ("budget" as const),
        })),
      ...model.bounds.map(({ name, limit }) => ({ name, limit, kind: "bound" as const })),
      ...model.constraints.map(({ name }) => ({ name, limit: null, kind: "constraint" as const })),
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
    faults: model
      .possibleFaults()
      .filter((name) => !Object.hasOwn(spec.parameters, name))
      .map((name) => ({ name, meaning: STANDARD_FAULTS[name].meaning })),
    fairness: model.fairness.map(({ strength, actions, per }) => ({ strength, actions, per })),
    finals: model.finals.map(({ name }) => name),
  };
}

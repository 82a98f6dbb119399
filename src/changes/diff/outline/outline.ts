/** Describes the model of one check without a search, so that two versions can be compared. Runs in the spec's thread. */

import type { LoadedFile } from "../../../check/load/load-spec.ts";
import { limitsOf } from "../../../search/bounds/sizes.ts";
import type { Spec } from "../../../spec/define-spec.ts";
import { ANY } from "../../../spec/faults/amounts.ts";
import { SEED } from "../../../spec/model/front-end.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { ParameterValue } from "../../../spec/parameters.ts";
import { type PropertySelection, selectedAmong } from "../../../spec/selection.ts";
import type { GateSetting, Outline } from "./change.ts";
import { declarationsOf, nameGroupsOf } from "./declarations.ts";

export function outlineOf(
  loaded: LoadedFile,
  values: Readonly<Record<string, ParameterValue>>,
  selection: PropertySelection,
): Outline {
  const model = loaded.instantiate(values);
  const parameters = Object.entries(values).filter(([name]) => name !== SEED);
  return {
    declarations: declarationsOf(loaded.bundle, model),
    selected: selectedAmong(model.properties, selection).map(({ name }) => name),
    optionalActions: model.actions.flatMap(({ name, isOptional }) => (isOptional ? name : [])),
    nameGroups: nameGroupsOf(loaded.bundle, model),
    parameters: new Map(parameters.map(([name, value]) => [name, settingOf(loaded.spec, name, value)])),
    limits: new Map([...limitSettings(model), ...networkSettings(model)]),
  };
}

function settingOf(spec: Spec, name: string, value: GateSetting["value"]): GateSetting {
  const declared = spec.parameterNamed(name);
  if (declared?.type !== "integer") return { kind: "parameter", value };
  return {
    kind: declared.fault ? "fault" : "bound",
    value: value === ANY ? Number.POSITIVE_INFINITY : value,
  };
}

function limitSettings(model: Model): Map<string, GateSetting> {
  const faults = [...model.variables, ...model.unlimitedBudgets].filter(({ fault }) => fault);
  const limits = [
    ...limitsOf(model),
    ...model.unlimitedBudgets.map(({ name }) => [name, Number.POSITIVE_INFINITY] as const),
    ...model.idSets.map(({ name, size }) => [`number of ${name} ids`, size] as const),
  ];
  const kindOf = (name: string): GateSetting["kind"] =>
    faults.some((one) => one.name === name) ? "fault" : "bound";
  return new Map(limits.map(([name, value]) => [name, { kind: kindOf(name), value }]));
}

function networkSettings({ variables }: Model): [string, GateSetting][] {
  return variables.flatMap(({ name, network }): [string, GateSetting][] =>
    network === null ? [] : [[name, { kind: "network", value: network }]],
  );
}

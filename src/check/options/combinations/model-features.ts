/** Finds the kinds of a loaded model. Only the bundle shows whether a TypeScript spec may read files. */
import { isTemporal } from "../../../spec/model/definitions.ts";
import { appliedView, type FrontEnd } from "../../../spec/model/front-end.ts";
import type { Model } from "../../../spec/model/model.ts";
import type { OperatorUse } from "../../../spec/model/ordered.ts";
import type { PropertySelection } from "../../../spec/selection.ts";
import type { Features, FeatureUsage } from "./features.ts";

/** The options that decide which parts of a model a search uses. */
interface Selection {
  readonly properties: PropertySelection;
  readonly trustsView?: boolean;
}

/** `specName` is for messages. */
export function modelFeatures(
  model: Model,
  { properties, trustsView }: Selection,
  specName = "the spec",
): Features {
  const temporal = model
    .checkedProperties(properties)
    .filter(({ kind, role }) => isTemporal(kind) && role === undefined);
  return {
    ...(temporal.length > 0 && { temporal: { label: temporal.map(({ name }) => name).join(", ") } }),
    ...(model.driverHooks && { driver: { label: "m.implementation" } }),
    ...(model.frontEnd && tlaFeatures(model.frontEnd, trustsView === true, specName)),
  };
}

function tlaFeatures(frontEnd: FrontEnd, trustsView: boolean, specName: string): Features {
  const { run, view, modeAskedAt, hasBehaviour, fileRead } = frontEnd;
  const viewKind = appliedView(frontEnd, trustsView) === null ? "unappliedView" : "view";
  return {
    tla: { label: specName },
    ...(run.order && { ordered: usageOf(run.order) }),
    ...(run.level && { level: usageOf(run.level) }),
    ...(view && { [viewKind]: { ...usageOf(view), label: `VIEW ${view.name}` } }),
    ...(modeAskedAt && { asksMode: { label: 'TLCGet("config").mode', location: modeAskedAt } }),
    ...(!hasBehaviour && { noBehaviour: { label: specName } }),
    ...(fileRead && { tlaFiles: usageOf(fileRead) }),
  };
}

function usageOf({ name, location }: OperatorUse): FeatureUsage {
  return { label: name, value: name, location };
}

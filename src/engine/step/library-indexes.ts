/**
 * Shows the indexes in the views of a real library as the library counts them, so that they agree with its messages.
 * A view has 0 for any index below `firstIndex`, so a trace shows such an index as `firstIndex` minus 1.
 */
import type { Model } from "../../spec/model/model.ts";
import { isFields } from "./pattern.ts";
import type { Itf } from "./trace.ts";

/** `value` is a node's part of `variable`, or one `field` of that part. */
export function withLibraryIndexes(model: Model, variable: string, field: string | null, value: Itf): Itf {
  const hooks = model.driverHooks;
  if (hooks?.variables.views !== variable) return value;
  const shifted = (one: Itf): Itf => {
    if (Array.isArray(one)) return one.map(shifted);
    return typeof one === "number" ? one + hooks.variables.firstIndex - 1 : one;
  };
  const shown = (name: string, one: Itf): Itf => (hooks.indexFields.includes(name) ? shifted(one) : one);
  if (field !== null) return shown(field, value);
  if (!isFields<Itf>(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, shown(name, one)]));
}

/** The thread program that lists a model's properties, for `--minimal-faults` and for lists such as `--property A,B`. */

import { specScope } from "../../base/spec-scope.ts";
import { type LoadedFile, loadSpec } from "../load/load-spec.ts";
import type { CheckedOptions } from "../options/options.ts";
import { givenParameters } from "../options/options-for-spec.ts";
import { byName } from "../prepare/model-info.ts";
import type { DeclaredProperty } from "./minimal-faults.ts";

const loaded = specScope.variable<LoadedFile | null>(null);

export interface ModelProperties {
  /** The properties that a check evaluates. */
  readonly checked: readonly DeclaredProperty[];
  /** The names of all properties. */
  readonly names: readonly string[];
}

/** A selected or skipped property that the model lacks is ignored. */
export async function propertiesOf(path: string, options: CheckedOptions): Promise<ModelProperties> {
  loaded.value ??= await loadSpec(path, options.files);
  const model = loaded.value.instantiate(loaded.value.resolve(givenParameters(loaded.value.spec, options)));
  const checked = byName(model.checkedProperties(options.search.properties));
  return {
    checked: checked.map(({ name, kind }) => ({ name, kind })),
    names: model.properties.map(({ name }) => name),
  };
}

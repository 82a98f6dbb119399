/** Adds a property to a model. */
import { callSite } from "../call-site.ts";
import { SpecError } from "../errors.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";
import type { PropertyDefinition } from "./definitions.ts";
import type { InvariantOptions } from "./options.ts";
import { bindingsOf, type Ranges } from "./ranges.ts";

export const PROPERTY_DEFAULTS = {
  test: () => true,
  step: () => true,
  premise: null,
  except: [],
  only: null,
  expected: true,
} as const;

export function addProperty(
  model: Declarations,
  definition: Pick<PropertyDefinition, "name" | "kind"> & Partial<PropertyDefinition>,
  ranges: Ranges,
  options: InvariantOptions | undefined,
): void {
  const bindings = bindingsOf(definition.name, ranges);
  expectDeclaring(model, `the property ${definition.name}`);
  if (model.properties.some((property) => property.name === definition.name))
    throw new SpecError(`two properties are named ${definition.name}`);
  model.properties.push({
    ...PROPERTY_DEFAULTS,
    feature: model.building.feature.value,
    ...definition,
    bindings,
    meaning: options?.meaning ?? "",
    location: callSite(),
    ordinal: model.properties.length,
  });
}

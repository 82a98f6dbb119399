/** Adds a property to a model. */
import { callSite } from "../call-site.ts";
import { SpecError } from "../errors.ts";
import { unranged } from "../unranged.ts";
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

type Definition = Pick<PropertyDefinition, "name" | "kind"> & Partial<PropertyDefinition>;

/** `ranges` is null if the spec has used the form without ranges. */
export function addProperty(
  model: Declarations,
  definition: Definition,
  ranges: Ranges | null,
  options: InvariantOptions | undefined,
): void {
  const bindings = bindingsOf(definition.name, ranges ?? {});
  expectDeclaring(model, `the property ${definition.name}`);
  const { properties: names } = model.building.names;
  const { naming } = model;
  const name = naming.declare(["property"], definition.name);
  // The front end for TLA+ renames and removes properties, so a name that was declared may be free again.
  const isUsed = names.has(name) && model.properties.some((property) => property.name === name);
  if (isUsed && !naming.isPending("property", name)) throw new SpecError(`two properties are named ${name}`);
  names.add(name);
  const actionNamed = (action: string): string => naming.resolve("action", action);
  model.properties.push({
    ...PROPERTY_DEFAULTS,
    feature: model.building.feature.value,
    ...(ranges === null ? withoutParameters(model, definition) : definition),
    name,
    ...(definition.except && { except: Array.from(definition.except, actionNamed) }),
    ...(definition.only && { only: Array.from(definition.only, actionNamed) }),
    bindings,
    meaning: options?.meaning ?? "",
    location: callSite(),
    ordinal: model.properties.length,
  });
}

function withoutParameters(model: Declarations, definition: Definition): Definition {
  const { test, step, premise, sees } = definition;
  return {
    ...definition,
    ...(test && { test: unranged(model, test) }),
    ...(premise && { premise: unranged(model, premise) }),
    // The third argument holds the actions that the property sees.
    ...(step && sees === undefined && { step: unranged(model, step, 2) }),
  };
}

/** Validates and adds the properties of a model. `rest` holds the arguments of the Model method after the name. */
import { callSite } from "../call-site.ts";
import { SpecError } from "../errors.ts";
import { type Declarations, expectDeclaring } from "./declarations.ts";
import { checkDeclaration } from "./declared.ts";
import type { PropertyDefinition, TemporalKind } from "./definitions.ts";
import type { InvariantOptions, PremiseOptions, StepOptions } from "./options.ts";
import { bindingsOf, type Ranges } from "./ranges.ts";

type Test = PropertyDefinition["test"];

/** Returns the arguments, with empty ranges in front if the caller gave none. */
function withRanges<Others extends unknown[]>(rest: readonly unknown[]): [Ranges, ...Others] {
  return (typeof rest[0] === "function" ? [{}, ...rest] : rest) as [Ranges, ...Others];
}

export function addInvariant(model: Declarations, name: string, rest: readonly unknown[]): void {
  const [ranges, test, options] = withRanges<[Test, PremiseOptions<Ranges>?]>(rest);
  checkDeclaration({ method: "invariant", name, run: test, options, known: ["premise", "meaning"] });
  addProperty(model, { name, kind: "invariant", test, premise: options?.premise ?? null }, ranges, options);
}

export function addStepProperty(model: Declarations, name: string, rest: readonly unknown[]): void {
  const [ranges, step, options] = withRanges<[PropertyDefinition["step"], StepOptions?]>(rest);
  checkDeclaration({
    method: "stepProperty",
    name,
    run: step,
    options,
    known: ["except", "only", "meaning"],
  });
  if (options?.except !== undefined && options.only !== undefined)
    throw new SpecError(`${name}: the option "except" cannot be combined with "only"; remove one`);
  const steps = { except: options?.except ?? [], only: options?.only ?? null };
  addProperty(model, { name, kind: "step", step, ...steps }, ranges, options);
}

export function addTemporal(
  model: Declarations,
  kind: TemporalKind,
  name: string,
  rest: readonly unknown[],
): void {
  const [ranges, first, ...others] = withRanges<[Test, ...unknown[]]>(rest);
  const [test, options] = (kind === "leadsTo" ? others : [first, ...others]) as [Test, InvariantOptions?];
  for (const run of [first, test]) checkDeclaration({ method: kind, name, run, options, known: ["meaning"] });
  addProperty(model, { name, kind, test, premise: kind === "leadsTo" ? first : null }, ranges, options);
}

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

export function addReduction(model: Declarations, reduction: string, properties: readonly string[]): void {
  expectDeclaring(model, `m.restsOn("${reduction}")`);
  if (typeof reduction !== "string" || reduction === "")
    throw new SpecError(
      'the first argument of m.restsOn() must be the name of a reduction, as in m.restsOn("entries", ["OneLeader"])',
    );
  if (!Array.isArray(properties) || properties.some((name) => typeof name !== "string"))
    throw new SpecError(`m.restsOn("${reduction}"): the second argument must be a list of property names`);
  if (properties.length === 0)
    throw new SpecError(`m.restsOn("${reduction}") names no property, and has no effect; remove it`);
  const isKnown = model.reductions.some(
    ({ name, restsOn }) => name === reduction && properties.every((one) => restsOn.includes(one)),
  );
  if (!isKnown) model.reductions.push({ name: reduction, restsOn: properties });
}

/** Applies a user's refinement map: declares the abstract model, and converts concrete states to its states. */

import { Codec } from "../../engine/parts/codec.ts";
import { isFields } from "../../engine/step/pattern.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { Spec } from "../../spec/define-spec.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { messageOf, ParameterError, SpecError, ValueError } from "../../spec/errors.ts";
import { UNLIMITED } from "../../spec/faults/amounts.ts";
import { checkOptions } from "../../spec/model/declared.ts";
import type { Model } from "../../spec/model/model.ts";
import type { ParameterValue } from "../../spec/parameters.ts";
import { readsStoredLinks } from "../../spec/state/messages.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { undeclaredAny } from "../../spec/unlimited/parameters.ts";
import { type IdSet, indexOfId, membersOf, nameOfId } from "../../spec/values/ids.ts";
import { show } from "../../spec/values/show.ts";
import type { Refinement, RefinementMap } from "./map.ts";

type Values = Readonly<Record<string, ParameterValue>>;

export type AppliedRefinement = ReturnType<typeof mappingOf>;

export function mappingOf(map: Refinement, concrete: Model, values: Values, abstract: Spec) {
  // The map's stack makes the report name the map's file and line.
  const wrong = (message: string): SpecError =>
    Object.assign(new SpecError(`the refinement map ${message}`), { stack: map.made.stack });

  /** Makes reading an unknown name throw, because `undefined` could silently make the map constant. */
  const byName = <T>(what: string, entries: readonly (readonly [string, T])[]): Record<string, T> =>
    new Proxy(Object.fromEntries(entries), {
      get: (all, name) => {
        if (typeof name === "symbol" || name in all) return Reflect.get(all, name);
        throw wrong(
          `reads the ${what} ${name}, which the concrete spec lacks${didYouMean(name, Object.keys(all))}`,
        );
      },
    });
  const expectKnown = (given: object, what: string, known: readonly { readonly name: string }[]): void => {
    const names = known.map(({ name }) => name);
    const other = Object.keys(given).find((name) => !names.includes(name));
    if (other !== undefined)
      throw wrong(`gives ${other}, but ${abstract.name} has no such ${what}${didYouMean(other, names)}`);
  };

  const definition = map.definition as RefinementMap<Spec, Spec, unknown>;
  checkOptions("defineRefinement()", definition, ["parameters", "ids", "state"]);
  const { parameters = () => ({}), ids = {}, state } = definition ?? {};
  if (typeof state !== "function" || typeof parameters !== "function")
    throw wrong("must have the form { parameters: (p) => ({ ... }), state: (s, variables) => ({ ... }) }");
  const p = byName("parameter", Object.entries(values));
  const { given, unlimited } = abstractParameters(parameters, p);
  if (!isFields(given) || Object.values(given).includes(undefined))
    throw wrong(`must return the values of parameters by name, got ${show(given)}`);
  const resolved = resolvedFor(abstract, given as Values, unlimited);
  const model = abstract.instantiate(resolved);

  expectKnown(ids, "id set", model.idSets);
  const sets = byName(
    "id set",
    concrete.idSets.map((set) => [set.name, set] as const),
  );
  /** The concrete id set for each abstract one. Their members correspond by position. */
  const partners = model.idSets.map(({ name, size, ordered, ordinal }): IdSet => {
    const partner = concrete.idSets.find((set) => set.name === (ids[name] ?? name));
    const what = `cannot translate the id set ${name} of ${abstract.name}`;
    if (partner === undefined)
      throw wrong(
        `${what}: the concrete spec has no id set ${ids[name] ?? name}; name one with ids: { ${name}: "..." }`,
      );
    if (partner.size !== size)
      throw wrong(
        `${what}: it has size ${size}, and the concrete set has size ${partner.size}; set the size in "parameters"`,
      );
    // The search visits only one renaming of each state, which an ordered abstract spec could tell from the others.
    if (ordered && !partner.ordered)
      throw wrong(`${what}: it is ordered, but the concrete set is a scalarset; declare both sets alike`);
    const [ours, theirs] = [model.idSets[ordinal], partner].map((set) => membersOf(set).map(nameOfId));
    const moved = ours.find((id, at) => theirs.includes(id) && theirs[at] !== id);
    if (moved !== undefined)
      throw wrong(`${what}: ${moved} has another position in the concrete set; list the names in one order`);
    return partner;
  });
  if (new Set(partners).size < partners.length)
    throw wrong("uses one concrete id set for two abstract id sets");
  // Bytes name an id by the positions of its set and of itself, so decoding with the other sets translates all ids.
  const encoder = new Codec(partners);
  const decoder = new Codec(concrete.idSets.map((set) => model.idSets[partners.indexOf(set)] ?? set));

  const variables = byName(
    "variable",
    concrete.variables.map((kind) => [kind.name, { kind, limit: kind.limit }] as const),
  );
  const mapped = model.variables.filter(({ role }) => role !== "history");

  const partOf = (variable: StateVariable, slot: number, value: unknown): unknown => {
    const owners = variable
      .ownerIds(slot)
      .map((id, at) => membersOf(partners[variable.owners[at].ordinal])[indexOfId(id)]);
    if (owners.length > 0 && typeof value !== "function")
      throw wrong(
        `must give ${variable.name} as a function of the ${variable.owners.map(({ name }) => name).join(" and the ")}`,
      );
    // Both specs store a message without a sender on the link from its receiver to itself.
    const part = readsStoredLinks.during(variable.role === "mailbox", () =>
      owners.length === 0 ? value : (value as (...owners: unknown[]) => unknown)(...owners),
    );
    if (part === undefined && !variable.holdsUndefined)
      throw wrong(`gives no value for ${variable.describe(slot)}, a variable of ${abstract.name}`);
    try {
      return decoder.decode(encoder.encode(part));
    } catch (error) {
      throw error instanceof ValueError ? wrong(`for ${variable.describe(slot)} ${messageOf(error)}`) : error;
    }
  };

  return {
    /** The abstract model, and its name with its parameter values. */
    model,
    title: [abstract.name, ...Object.entries(resolved).map(([name, value]) => `${name}=${value}`)].join(" "),
    /** Returns the abstract state of a concrete state. It has no values for histories. */
    stateOf(s: StateView): Parts {
      const made = state(s, variables, sets, p);
      if (!isFields(made)) throw wrong(`must return the values of variables by name, got ${show(made)}`);
      expectKnown(made, "variable (histories are not mapped)", mapped);
      const parts: unknown[] = Array.from({ length: model.slotCount });
      for (const variable of mapped) {
        const { name, role, limit, slots } = variable;
        // A budget of 0, such as that of a fault which is switched off, has only one value.
        const value = role === "budget" && limit === 0 ? (made[name] ?? 0) : made[name];
        for (const slot of slots) parts[slot] = partOf(variable, slot, value);
      }
      return parts;
    },
  };
}

/** Calls the map's function `parameters`. `unlimited` names the parameters that it has read, and that are "any". */
function abstractParameters(
  parameters: (p: Values) => unknown,
  values: Values,
): { given: unknown; unlimited: string[] } {
  const unlimited = new Set<string>();
  const watched = new Proxy(values, {
    get: (all, name) => {
      const value: unknown = Reflect.get(all, name);
      if (value === UNLIMITED) unlimited.add(String(name));
      return value;
    },
  });
  const given = parameters(watched);
  return { given, unlimited: [...unlimited] };
}

function resolvedFor(abstract: Spec, given: Values, unlimited: readonly string[]): Values {
  try {
    const values = abstract.resolve(given);
    // No walk tests the abstract spec, so it must allow "any" itself.
    const [[name] = []] = undeclaredAny(abstract.parameters, abstract.withLimits(values));
    if (name !== undefined) throw new ParameterError(`parameter ${name} needs a whole number`);
    return values;
  } catch (error) {
    if (!(error instanceof ParameterError) || unlimited.length === 0) throw error;
    const names = unlimited.join(" and ");
    throw new ParameterError(
      `--refines: the map computes the parameters of ${abstract.name} from ${names}, and fails for "any" (${error.message}); give ${names} a number`,
    );
  }
}

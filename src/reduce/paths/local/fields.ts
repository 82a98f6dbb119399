/**
 * The fields of a model, and how precisely the graphs follow each. Every choice is sound: it decides only how large the
 * graphs are, and how many of their paths are impossible.
 */
import { isCollection, isMap, isSet } from "immutable";
import type { Engine } from "../../../engine/engine.ts";
import { isPlainMap } from "../../../engine/split/split.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { type Id, isId, membersOf } from "../../../spec/values/ids.ts";
import { isValueObject } from "../../../spec/values/value.ts";

/**
 * A "concrete" field is part of a vertex. An "abstract" field is not: each vertex has a set of its possible values. A "keyed" field
 * is an abstract Map with one such set for each key. The list is in the order in which a search refines a field.
 */
export const PRECISIONS = ["keyed", "abstract", "concrete"] as const;
export type Precision = (typeof PRECISIONS)[number];

/** A field of a variable that holds records, or all of another variable. */
export interface Field {
  readonly index: number;
  readonly variable: StateVariable;
  /** Null if the field is the whole variable. */
  readonly name: string | null;
  /** The position among the members of the variable's parts; -1 if the field is the whole variable. */
  readonly position: number;
  /** The part kind of the field's values. */
  readonly kind: number;
  /** The keys that the field may have while it is "keyed". */
  readonly keys: readonly Id[];
  /** The precision with which the search begins. */
  readonly precision: Precision;
}

/** Thrown if a field needs more precision. The work on the case then begins again. */
export class NeedsRefinement extends Error {
  readonly field: Field;
  readonly precision: Precision;

  constructor(field: Field, precision: Precision) {
    super(`${titleOf(field)} must be ${precision}`);
    this.field = field;
    this.precision = precision;
  }
}

export function titleOf({ variable, name }: Field): string {
  return name === null ? variable.name : `${variable.name}.${name}`;
}

/** Returns some values that a variable has in reachable states. */
export type Samples = (variable: StateVariable) => readonly unknown[];

export function fieldsOf(engine: Engine, starts: readonly Int32Array[], samples: Samples): Field[] {
  const { model, parts } = engine;
  const fields: Field[] = [];
  for (const variable of model.variables) {
    if (variable.role === "budget" || variable.network !== null) continue;
    const names = recordFields(engine, variable, starts);
    for (const [at, name] of (names ?? [null]).entries()) {
      const values = samples(variable).map((value) => (name === null ? value : Object(value)[name]));
      const keys = keysOf(engine, variable, values);
      fields.push({
        index: fields.length,
        variable,
        name,
        position: name === null ? -1 : at + 1,
        kind: name === null ? variable.ordinal : parts.kinds[variable.ordinal].members,
        keys: keys ?? [],
        precision: firstPrecision(variable, values, keys !== null),
      });
    }
  }
  return fields;
}

/** Returns null unless the variable always starts with records of one type. */
function recordFields(
  { parts }: Engine,
  { role, ordinal, slots }: StateVariable,
  starts: readonly Int32Array[],
): readonly string[] | null {
  const stored = parts.kinds[ordinal];
  const shapes = new Set(starts.flatMap((start) => slots.map((slot) => parts.shapeAt(stored, start[slot]))));
  const [shape] = shapes;
  return role !== "history" && shapes.size === 1 && shape.type !== null ? shape.fields : null;
}

/** Returns the ids of one set, if all values are Maps with such keys; else null. */
function keysOf(
  { model }: Engine,
  { role, owners }: StateVariable,
  values: readonly unknown[],
): readonly Id[] | null {
  if (role !== "perNode" || !values.every(isPlainMap)) return null;
  const keys = new Set(values.flatMap((map) => [...map.keys()]));
  const fitting = [owners[0], ...model.idSets].map((set) => membersOf(set));
  return fitting.find((ids) => [...keys].every((key) => ids.includes(key as Id))) ?? null;
}

/** A node's notes about its peers, such as its votes or `nextIndex`, take many values, and properties seldom read them. */
function firstPrecision(variable: StateVariable, values: readonly unknown[], hasKeys: boolean): Precision {
  if (variable.role !== "perNode") return "concrete";
  if (hasKeys) return "keyed";
  const isAboutPeers = values.some((value) => isSet(value) || (isMap(value) && holdsId(value)));
  return isAboutPeers || variable.owners.length > 1 ? "abstract" : "concrete";
}

function holdsId(value: unknown): boolean {
  if (isCollection(value)) return value.some((member, key) => holdsId(member) || holdsId(key));
  return isId(value) || (isValueObject(value) && Object.values(value).some(holdsId));
}

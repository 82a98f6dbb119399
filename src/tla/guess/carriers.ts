/** Finds the variables that hold messages in sampled states: records with a sender and a receiver. */

import { NO_MESSAGE_FIELDS } from "../../spec/front-end/guesses.ts";
import { profileOf } from "../model/sampling-profile.ts";
import type { Program } from "../program.ts";
import type { Variable } from "../terms/term.ts";
import { FiniteSet, isString, keysOf, Mapping, type TlaValue } from "../values/value.ts";
import { namesReceiver, namesSender } from "./names.ts";
import { guessedNodes, isId } from "./nodes.ts";

/** A variable that holds messages. It may be a network, or a copy such as the votes that a node has received. */
export interface Carrier {
  readonly variable: Variable;
  readonly form: "set" | "bag" | "queue";
  /** The number of nodes that select a collection: 1 for `inbox[to]`, and 2 for `channel[from][to]`. */
  readonly depth: number;
  /** The fields that name the sender and the receiver; null if the nodes that select the collection do so. */
  readonly from: TlaValue | null;
  readonly to: TlaValue | null;
}

/** One set, bag or queue of a carrier, and the nodes that select it. */
export interface MessageCollection {
  readonly owners: readonly TlaValue[];
  readonly value: TlaValue;
}

const known = new WeakMap<Program, readonly Carrier[]>();

export function carriersOf(program: Program): readonly Carrier[] {
  if (program.messageFields === NO_MESSAGE_FIELDS) return [];
  return known.getOrInsertComputed(program, () =>
    program.variables.flatMap((variable) => {
      const values = [...new Set(profileOf(program).sample.map((state) => state[variable.index]))];
      for (const depth of [0, 1, 2])
        for (const value of values) {
          const found = carrierIn(program, value, { variable, depth });
          if (found !== null) return found;
        }
      return [];
    }),
  );
}

function carrierIn(
  program: Program,
  whole: TlaValue,
  at: Pick<Carrier, "variable" | "depth">,
): Carrier | null {
  const nodes = guessedNodes(program);
  const [sender, receiver] = program.messageFields?.split(",") ?? [];
  for (const { owners, value } of collectionsOf(whole, at.depth)) {
    const form = formOf(value);
    if (form === null || !owners.every((owner) => nodes.includes(owner))) return null;
    const [message] = membersOf(value, form);
    if (!(message instanceof Mapping) || message.keys?.every(isString) !== true) continue;
    const field = (given: string | undefined, isNamed: (name: string) => boolean): TlaValue | null =>
      message.keys!.find(
        (key, n) =>
          isString(key) &&
          (given === undefined ? isNamed(key.text) : key.text === given) &&
          isId(message.values[n]),
      ) ?? null;
    const [from, to] = [field(sender, namesSender), field(receiver, namesReceiver)];
    const isChannel = at.depth === 2 && form === "queue";
    if (isChannel || (from !== null && (to !== null || at.depth === 1))) return { ...at, form, from, to };
  }
  return null;
}

export function formOf(value: TlaValue): Carrier["form"] | null {
  if (value instanceof FiniteSet) return "set";
  if (!(value instanceof Mapping)) return null;
  if (value.keys === null) return "queue";
  return value.values.every((count) => typeof count === "number") ? "bag" : null;
}

export function collectionsOf(
  value: TlaValue,
  depth: number,
  owners: readonly TlaValue[] = [],
): MessageCollection[] {
  if (depth === 0) return [{ owners, value }];
  if (!(value instanceof Mapping)) return [];
  return keysOf(value).flatMap((key, at) => collectionsOf(value.values[at], depth - 1, [...owners, key]));
}

/** Returns the members of a collection. Those of a bag may have the count 0. */
export function membersOf(value: TlaValue, form: Carrier["form"]): readonly TlaValue[] {
  if (value instanceof FiniteSet) return value.members;
  if (!(value instanceof Mapping)) return [];
  return form === "bag" ? (value.keys ?? []) : value.values;
}

/** Returns the sender and the receiver of a message. An end is null if no field names it. */
export function endsOf(
  { from, to }: Carrier,
  message: TlaValue,
): { readonly from: TlaValue | null; readonly to: TlaValue | null } {
  const end = (field: TlaValue | null): TlaValue | null => {
    const at = field !== null && message instanceof Mapping ? (message.keys?.indexOf(field) ?? -1) : -1;
    const value = at < 0 ? null : (message as Mapping).values[at];
    return value !== null && isId(value) ? value : null;
  };
  return { from: end(from), to: end(to) };
}

/** Guesses the nodes of a spec from sampled states. A guess steers walks and pictures, and never affects a verdict. */
import { profileOf } from "../model/sampling-profile.ts";
import type { Program } from "../program.ts";
import { areSame } from "../values/order.ts";
import { Atom, isModelValue, isString, keysOf, Mapping, type TlaValue } from "../values/value.ts";

/** A larger domain is more likely a range of slots or keys. */
const NODES_MAX = 16;

const known = new WeakMap<Program, readonly TlaValue[]>();

/** Returns the model values, strings or numbers that are the domain of the most variables; none if there are none. */
export function guessedNodes(program: Program): readonly TlaValue[] {
  return known.getOrInsertComputed(program, () => {
    const { sample } = profileOf(program);
    const domains = program.variables.flatMap(({ index }) => {
      const domain = fixedDomain(sample.map((state) => state[index]));
      return domain === null ? [] : [domain];
    });
    // Of two equally common domains, prefer model values.
    const scoreOf = (domain: readonly TlaValue[]): number =>
      2 * domains.filter((other) => areSame(other, domain)).length + (domain.every(isModelValue) ? 1 : 0);
    return domains.toSorted((a, b) => scoreOf(b) - scoreOf(a))[0] ?? [];
  });
}

/** Returns the domain that all values of a variable share, if its members could be nodes. */
function fixedDomain(values: readonly TlaValue[]): readonly TlaValue[] | null {
  const [first] = values;
  if (!(first instanceof Mapping)) return null;
  const keys = keysOf(first);
  if (keys.length < 2 || keys.length > NODES_MAX || !keys.every(isId)) return null;
  // A record is a function of strings too. But nodes mostly begin alike, and the fields of a record do not.
  if (keys.every(isString) && !areSame(first.values.slice(1), first.values.slice(0, -1))) return null;
  return values.every((value) => value instanceof Mapping && areSame(keysOf(value), keys)) ? keys : null;
}

export function isId(value: TlaValue): boolean {
  return typeof value === "number" || value instanceof Atom;
}

/** Returns the name of a node in reports. */
export function nameOfNode(node: TlaValue): string {
  return node instanceof Atom ? node.text : String(node);
}

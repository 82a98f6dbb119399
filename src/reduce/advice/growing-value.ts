/** Follows one behaviour through many rounds, to find a field or a history that grows with them. */
import { isCollection } from "immutable";
import type { Successor } from "../../engine/step/stepper.ts";
import type { ActionDefinition, RoundsDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { fieldsOf } from "../rounds/fields.ts";
import { CLOSED_MAX } from "../rounds/renumbering/numbers.ts";
import { RoundWalk } from "./round-walk.ts";

/** A value that stores few rounds counts as growing once it has grown in this many rounds. */
export const GROWING_ROUNDS = 30;

/** The walk ends if nothing has grown for this many rounds. */
const CALM_ROUNDS = 15;

export interface GrowingValue {
  /** Such as `server.log`. */
  readonly name: string;
  readonly kind: "growingField" | "growingHistory";
  /** The action of the last growth. */
  readonly action: ActionDefinition;
  /** Whether the value has more rounds than a closed box can store. Otherwise it may have a bound, and the search may end. */
  readonly hasTooManyRounds: boolean;
}

/** A value that outlasts its round. `field` is the name that `renumber.fields` may have. */
interface Kept {
  readonly name: string;
  readonly kind: GrowingValue["kind"];
  readonly field: string;
  readonly values: readonly unknown[];
}

interface Measure {
  readonly rounds: Set<number>;
  /** The greatest size of a collection, depth of nesting, or number that is no round. */
  size: number;
}

/** `definition` must have the option `renumber`. */
export function findGrowingValue(model: Model, definition: RoundsDefinition): GrowingValue | null {
  const walk = new RoundWalk(model, definition);
  const peaks = new Map<string, { size: number; readonly grewIn: Set<number> }>();
  let initial: number | null = null;
  let lastGrowth = 0;
  for (const step of walk.steps()) {
    initial ??= walk.roundOf(step.from);
    const round = walk.roundOf(step.parts) - initial;
    if (round > lastGrowth + CALM_ROUNDS) break;
    const { action } = step.instance;
    for (const kept of changedBy(step, definition)) {
      const { name, kind } = kept;
      const { rounds, size } = measure(kept, definition.renumber!.fields, initial);
      if (rounds.size > CLOSED_MAX) return { name, kind, action, hasTooManyRounds: true };
      const peak = peaks.getOrInsertComputed(name, () => ({ size: 0, grewIn: new Set<number>() }));
      if (size <= peak.size) continue;
      peak.size = size;
      peak.grewIn.add(round);
      lastGrowth = round;
      if (peak.grewIn.size === GROWING_ROUNDS) return { name, kind, action, hasTooManyRounds: false };
    }
  }
  return null;
}

/** Returns the histories that a step has written, and the fields of the records that it has written, after `forget`. */
function changedBy(
  { operations, parts }: Successor,
  { variable, forget, renumber }: RoundsDefinition,
): Kept[] {
  return operations.flatMap(({ kind, slot }): Kept[] => {
    const part = parts[slot];
    if (kind === variable.kind) {
      const record = forget === null ? part : forget(part, kind.ownerIds(slot)[0]);
      return fieldsOf(record).map(([field, value]) => ({
        name: `${kind.name}.${field}`,
        kind: "growingField",
        field,
        values: [value],
      }));
    }
    if (kind.role !== "history") return [];
    // The search merges the entries of such a history, so their number does not matter.
    const isByRound = renumber!.byRound.includes(kind);
    const values = isByRound && isCollection(part) ? [...part.values()] : [part];
    return [{ name: `the history ${kind.name}`, kind: "growingHistory", field: kind.name, values }];
  });
}

/** Counts a number as a round only if rounds/renumbering/occurrences.ts does. Omits the keys of Maps. */
function measure({ field, values }: Kept, roundFields: ReadonlySet<string>, initial: number): Measure {
  const found: Measure = { rounds: new Set(), size: 0 };
  const visit = (value: unknown, innermost: string, depth: number): void => {
    found.size = Math.max(found.size, depth);
    if (typeof value === "number") {
      if (!roundFields.has(innermost)) found.size = Math.max(found.size, value);
      else if (value > initial) found.rounds.add(value);
    } else if (isCollection(value)) {
      found.size = Math.max(found.size, value.count());
      for (const member of value.values()) visit(member, innermost, depth + 1);
    } else for (const [name, member] of fieldsOf(value)) visit(member, name, depth + 1);
  };
  for (const value of values) visit(value, field, 0);
  return found;
}

/**
 * Sorts any value into one of some buckets by the values of a few fields. Each bucket has a label: a function with those of
 * the fields that its members have. The last bucket has no label, and takes all other values.
 */
import { positionOf } from "../values/functions.ts";
import { Mapping, type Value } from "../values/value.ts";

interface Branch {
  readonly next: Map<Value | undefined, Branch>;
  bucket: number;
}

/** Returns the value of a field. A function whose keys are of another kind than the field does not have it. */
export function fieldOf(member: Mapping, field: Value): Value | undefined {
  return member.values[member.keys === null ? positionOf(member, field) : member.keys.indexOf(field)];
}

export class Buckets {
  readonly fields: readonly Value[];
  /** Their values are neither sets nor functions. */
  readonly labels: readonly Mapping[];
  /** Of all buckets. */
  readonly numbers: readonly number[];
  readonly #root: Branch = { next: new Map(), bucket: 0 };

  constructor(fields: readonly Value[], labels: readonly Mapping[]) {
    this.fields = fields;
    this.labels = labels;
    this.numbers = [...labels.keys(), labels.length];
    for (const [bucket, label] of labels.entries()) {
      let branch = this.#root;
      for (const value of fields.map((field) => fieldOf(label, field))) {
        if (!branch.next.has(value)) branch.next.set(value, { next: new Map(), bucket });
        branch = branch.next.get(value)!;
      }
    }
  }

  /** One value of each bucket. Renaming symmetric values gives the same list in another order. */
  get examples(): Value[] {
    return [...this.labels, false];
  }

  of(member: Value): number {
    if (!(member instanceof Mapping)) return this.labels.length;
    let branch: Branch | undefined = this.#root;
    for (const field of this.fields) branch = branch?.next.get(fieldOf(member, field));
    return branch?.bucket ?? this.labels.length;
  }
}

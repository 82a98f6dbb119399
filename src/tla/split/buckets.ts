/**
 * Assigns any value to a bucket, based on a few of its fields. Each bucket has a label, a record such as `[type |->
 * "1b"]`, and takes the values whose fields match it. The last bucket has no label and takes the rest.
 */
import { positionOf } from "../values/functions.ts";
import { Mapping, type TlaValue } from "../values/value.ts";

interface Branch {
  readonly next: Map<TlaValue | undefined, Branch>;
  bucket: number;
}

/** Returns the value of a field, or undefined if it is absent. Never throws, even if the keys have another type. */
export function fieldOf(member: Mapping, field: TlaValue): TlaValue | undefined {
  return member.values[member.keys === null ? positionOf(member, field) : member.keys.indexOf(field)];
}

export class FieldBuckets {
  readonly fields: readonly TlaValue[];
  /** One label for each bucket but the last. The values in a label are never sets or functions. */
  readonly labels: readonly Mapping[];
  readonly numbers: readonly number[];
  readonly #root: Branch = { next: new Map(), bucket: 0 };

  constructor(fields: readonly TlaValue[], labels: readonly Mapping[]) {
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

  /** Returns one value from each bucket. Permuting symmetric model values yields the same list in another order. */
  get examples(): TlaValue[] {
    return [...this.labels, false];
  }

  of(member: TlaValue): number {
    if (!(member instanceof Mapping)) return this.labels.length;
    let branch: Branch | undefined = this.#root;
    for (const field of this.fields) branch = branch?.next.get(fieldOf(member, field));
    return branch?.bucket ?? this.labels.length;
  }
}

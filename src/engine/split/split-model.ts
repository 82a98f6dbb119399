/**
 * Builds the model that a search explores when variables are split. The declared variables keep their slots, and a
 * split variable holds null there; its parts get new slots at the end. The states correspond one to one to the states
 * of the declared model, in which traces are reported.
 */
import { Map as ImmutableMap } from "immutable";
import { Model } from "../../spec/model/model.ts";
import { StateVariable } from "../../spec/state/state-variable.ts";
import { membersOf } from "../../spec/values/ids.ts";
import { findRecordType } from "../../spec/values/record-types.ts";
import { Codec, compareBytes } from "../parts/codec.ts";
import { type Bucket, bucketOf } from "./buckets.ts";
import { byField } from "./by-field.ts";
import { byKey, type Slot } from "./by-key.ts";
import { ByMember } from "./by-member.ts";
import { forEachMember } from "./member-actions.ts";
import type { SplitRule, Splits } from "./plan.ts";
import { inOnePart, type SplitValue } from "./split.ts";

export interface Splitting {
  readonly declared: Model;
  readonly plans: Splits;
  /** By the slot of the split variable. */
  readonly splits: ReadonlyMap<number, SplitValue>;
}

/** Limit on state variables, which cost memory and time. Buckets for node names are not added beyond it. */
const KINDS_MAX = 128;

const splittings = new WeakMap<Model, Splitting>();

/** Returns how a model is split. For a declared model, the result has no splits. */
export function splittingOf(model: Model): Splitting {
  return splittings.get(model) ?? { declared: model, plans: {}, splits: new Map() };
}

export function splitModel(declared: Model, plans: Splits = {}): Model {
  if (Object.keys(plans).length === 0) return declared;
  const all = [...declared.variables];
  let { slotCount } = declared;
  const splits = new Map<number, SplitValue>();
  for (const variable of declared.variables) {
    const plan = plans[variable.ordinal];
    if (plan?.by === "member" && variable.role === "perNode") {
      // Each node's collection has a bucket of its own, so a renaming moves the bucket with the node.
      const owners = variable.owners.map(({ ordinal }) => ordinal);
      const kind = add(variable, variable.name, owners, true);
      for (const [at, bucket] of bucketsIn(kind).entries())
        splits.set(variable.firstSlot + at, new ByMember(plan.isMap, [bucket], () => bucket));
    } else if (plan !== undefined && plan.by !== "nothing")
      splits.set(variable.firstSlot, splitOf(variable, variable.name, plan));
  }
  const model = Object.assign(copyOf(declared), {
    variables: all,
    slotCount,
    actions: declared.actions.map((action) => forEachMember(action, splits)),
  });
  splittings.set(model, { declared, plans, splits });
  return model;

  /** Adds the slots that store one value inside the variable `of`. `name` is the path to that value. */
  function splitOf(of: StateVariable, name: string, plan: SplitRule): SplitValue {
    switch (plan.by) {
      case "nothing":
        return inOnePart(add(of, name, []));
      case "id": {
        const kind = add(of, name, [plan.set]);
        return sortedByKey(membersOf(kind.owners[0]).map((key) => ({ key, kind, slot: kind.locate([key]) })));
      }
      case "key": {
        const slots = plan.keys.map((key) => {
          const kind = add(of, `${name}[${key}]`, []);
          return { key, kind, slot: kind.firstSlot };
        });
        return sortedByKey(slots);
      }
      case "member": {
        const variables = plan.buckets.map((owners) => add(of, name, owners.toReversed(), true));
        const hasRoom = all.length + (plan.names?.length ?? 0) ** 2 <= KINDS_MAX;
        const names = hasRoom ? (plan.names ?? []) : [];
        const named = names.flatMap(() => names.map(() => add(of, name, [], true)));
        const buckets = [...named, ...variables].flatMap(bucketsIn);
        return new ByMember(plan.isMap, buckets, (key) => bucketOf({ variables, names, named }, key));
      }
      case "field": {
        const fields = new Map(
          plan.fields.map(([field, inner]) => [field, splitOf(of, `${name}.${field}`, inner)]),
        );
        const type = plan.type === null ? undefined : findRecordType(plan.type, [...fields.keys()]);
        return byField(type ?? null, fields);
      }
    }
  }

  function sortedByKey(slots: Slot[]): SplitValue {
    const codec = new Codec(declared.idSets);
    slots.sort((a, b) => compareBytes(codec.encode(a.key), codec.encode(b.key)));
    return byKey(slots);
  }

  function add(
    partOf: StateVariable,
    name: string,
    owners: readonly number[],
    isBucket = false,
  ): StateVariable {
    const variable = new StateVariable(all.length, slotCount, {
      name,
      partOf,
      owners: owners.map((ordinal) => declared.idSets[ordinal]),
      feature: partOf.feature,
      place: partOf.place,
      ...(isBucket
        ? { role: "mailbox", network: "set", initial: () => ImmutableMap() }
        : { role: owners.length === 0 ? "cell" : "perNode", initial: () => null }),
    });
    all.push(variable);
    slotCount += variable.slotCount;
    return variable;
  }
}

const bucketsIn = (kind: StateVariable): Bucket[] => kind.slots.map((slot) => ({ kind, slot }));

/** Returns a mutable object with the fields and methods of a sealed model. */
function copyOf(model: Model): Model {
  const namesIn = (prototype: object): string[] =>
    prototype === Object.prototype
      ? []
      : [...Object.getOwnPropertyNames(prototype), ...namesIn(Object.getPrototypeOf(prototype))];
  const members = namesIn(Model.prototype).map((name) => {
    const member: unknown = Reflect.get(model, name);
    return [name, typeof member === "function" ? member.bind(model) : member];
  });
  return { ...model, ...Object.fromEntries(members) };
}

/**
 * The kinds of parts. A kind is a space of ids: every state variable is a kind, under its own ordinal. Further kinds
 * hold the values of fields, the messages of networks, the events of histories, operations and notes.
 */
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { RecordType } from "../../spec/values/record-types.ts";

/**
 * The content of a part is one of these: the bytes of an encoding; the ids of a record's shape and fields; pairs of
 * message and count; messages in order; the three words of an operation; pairs of a field's position and its value.
 */
export type Form = "value" | "fields" | "unordered" | "ordered" | "operation" | "changes";

/** Tells which kind of value a part is. */
export interface Shape {
  /** Null for value objects, and for what has no fields. */
  readonly type: RecordType | null;
  readonly fields: readonly string[] | null;
  /** Where each field stands in the content. */
  readonly positions: ReadonlyMap<string, number>;
}

/** A part kind of the engine is a declared one, or holds the members of others. */
interface KindForm {
  readonly form: Form;
  readonly declared: StateVariable | null;
  /** The kind of its members: fields, messages or events; -1 for those that have none. */
  readonly members: number;
  /**
   * How many rows of signatures a part has: one for each location at which it may stand. What can stand at one
   * location only, as messages name their link, has one.
   */
  readonly signatureLists: number;
}

export interface StoredKind extends KindForm {
  readonly ordinal: number;
  /** Ids of the values that were decoded here, which a spec cannot change, and of simple ones. */
  readonly objects: WeakMap<object, number>;
  readonly primitives: Map<unknown, number>;
  /** By id: where the content begins in the arena; 0 while unknown. */
  starts: Int32Array;
  /** By the id that stands for them. */
  readonly shapes: (Shape | undefined)[];
  /** Ids of shapes among these values, by record type or by the names of fields. */
  readonly shapeIds: WeakMap<object, number>;
  readonly freeIds: number[];
}

/** Returns the kinds of a model, and the ordinals of the special kinds. Every worker gets the same ordinals. */
export function kindsOf(model: Model, hasSymmetry: boolean) {
  const eventKind = new Int32Array(model.variables.length).fill(-1);
  const others: KindForm[] = [];
  const add = (kind: KindForm): number => model.variables.length + others.push(kind) - 1;
  // Values of fields have one kind for all variables of the same owners. Keys of buckets have their own.
  const valueKinds = new Map<string, number>();
  const valuesFor = ({ owners, slotCount, isBucket, ordinal: own }: StateVariable): number => {
    const key = isBucket ? `bucket ${own}` : owners.map(({ ordinal }) => ordinal).join();
    const known = valueKinds.get(key);
    if (known !== undefined) return known;
    const made = add({ form: "value", members: -1, declared: null, signatureLists: slotCount });
    valueKinds.set(key, made);
    return made;
  };
  const declared = model.variables.map((variable): KindForm => {
    const { role, rules, slotCount, ordinal } = variable;
    if (role === "budget")
      return { form: "value", members: -1, declared: variable, signatureLists: slotCount };
    if (rules !== null) {
      const form = rules.order === "fifo" ? "ordered" : "unordered";
      const members = add({
        form: "fields",
        members: valuesFor(variable),
        declared: null,
        signatureLists: 1,
      });
      return { form, members, declared: variable, signatureLists: 1 };
    }
    if (variable.takesEvents)
      eventKind[ordinal] = add({ form: "value", members: -1, declared: null, signatureLists: 0 });
    return { form: "fields", members: valuesFor(variable), declared: variable, signatureLists: slotCount };
  });
  const operationKind = add({ form: "operation", members: -1, declared: null, signatureLists: 0 });
  const changesKind = add({ form: "changes", members: -1, declared: null, signatureLists: 0 });
  const notesKind = add({ form: "changes", members: -1, declared: null, signatureLists: 0 });
  const kinds = [...declared, ...others].map(
    (kind, ordinal): StoredKind => ({
      ...kind,
      ordinal,
      signatureLists: hasSymmetry ? kind.signatureLists : 0,
      objects: new WeakMap(),
      primitives: new Map(),
      starts: new Int32Array(1024),
      shapes: [],
      shapeIds: new WeakMap(),
      freeIds: [],
    }),
  );
  return { kinds, eventKind, operationKind, changesKind, notesKind };
}

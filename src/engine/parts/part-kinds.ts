/**
 * A part is an interned value, and a part kind is a separate space of part ids. Each state variable has a kind with the
 * variable's ordinal. Other kinds hold field values, messages, history events, operations and checkpoint notes.
 */
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { RecordType } from "../../spec/values/record-types.ts";

/**
 * How the content of a part is stored:
 *
 * `value` is encoded bytes. `fields` is a shape id followed by the ids of the fields. `unordered` is a list of
 * (message, count) pairs. `ordered` is a queue of messages. `operation` is a (slot, code, operand) triple. `changes` is
 * a list of (field position, value) pairs.
 */
export type PartForm = "value" | "fields" | "unordered" | "ordered" | "operation" | "changes";

/** The type and the field names of a part's value. */
export interface PartShape {
  /** Null for value objects and for values without fields. */
  readonly type: RecordType | null;
  readonly fields: readonly string[] | null;
  readonly positions: ReadonlyMap<string, number>;
}

interface KindForm {
  readonly form: PartForm;
  readonly declared: StateVariable | null;
  /** The kind of the part's members (fields or messages); -1 if the part has no members. */
  readonly members: number;
  /**
   * The number of symmetry signature lists per part. Signatures depend on the slot, so there is one list for each
   * slot that can hold the part. A message needs only one list, because its content determines its link.
   */
  readonly signatureLists: number;
}

export interface StoredKind extends KindForm {
  readonly ordinal: number;
  /** Caches from value to part id, for small primitives and for the immutable objects that this worker decoded. */
  readonly objects: WeakMap<object, number>;
  readonly primitives: Map<unknown, number>;
  /** By part id: the offset of the part's content in the arena; 0 if not cached yet. */
  starts: Int32Array;
  /** By shape id. */
  readonly shapes: (PartShape | undefined)[];
  /** Shape ids, by record type or by array of field names. */
  readonly shapeIds: WeakMap<object, number>;
  readonly freeIds: number[];
}

/** Returns the kinds of a model, and the ordinals of the special kinds. Every worker gets the same ordinals. */
export function kindsOf(model: Model, hasSymmetry: boolean) {
  const eventKind = new Int32Array(model.variables.length).fill(-1);
  const others: KindForm[] = [];
  const add = (form: PartForm, signatureLists = 0, members = -1): number =>
    model.variables.length + others.push({ form, members, declared: null, signatureLists }) - 1;
  // Variables with the same owners share one part kind for their field values. Bucket variables share with none.
  const valueKinds = new Map<string, number>();
  const valuesFor = ({ owners, slotCount, isBucket, ordinal: own }: StateVariable): number => {
    const key = isBucket ? `bucket ${own}` : owners.map(({ ordinal }) => ordinal).join();
    return valueKinds.getOrInsertComputed(key, () => add("value", slotCount));
  };
  const declared = model.variables.map((variable): KindForm => {
    const { role, rules, slotCount, ordinal } = variable;
    if (role === "budget")
      return { form: "value", members: -1, declared: variable, signatureLists: slotCount };
    if (rules !== null) {
      const form = rules.order === "fifo" ? "ordered" : "unordered";
      // A message determines its link, but an entry of a per-node collection can be in the bucket of any node.
      const signatureLists = variable.partOf?.role === "perNode" ? slotCount : 1;
      const members = add("fields", signatureLists, valuesFor(variable));
      return { form, members, declared: variable, signatureLists };
    }
    if (variable.takesEvents) eventKind[ordinal] = add("value");
    return { form: "fields", members: valuesFor(variable), declared: variable, signatureLists: slotCount };
  });
  const [operationKind, changesKind, notesKind] = [add("operation"), add("changes"), add("changes")];
  const kinds = [...declared, ...others].map(
    (kind, ordinal): StoredKind => ({
      // Name the fields: a spread gives the kinds several V8 shapes, which slows every access.
      form: kind.form,
      declared: kind.declared,
      members: kind.members,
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

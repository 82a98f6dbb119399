/**
 * Declares the parts of all variables in a Model. A part is found by a path of keys, as in `log[n1][2]`. The symmetric
 * model values in those keys become the part's owner ids, so symmetry reduction moves the part when it permutes them.
 * If there are none, the first key becomes the owner, so that the engine groups the parts that share this key.
 *
 * A value that does not fit its variable's shape (shape.ts) is a *fallback value*. All parts of the variable are then
 * null, and the whole value is stored in the fallback cell, which all split variables share. So every state has exactly
 * one encoding, whatever shapes were chosen.
 */
import { List } from "immutable";
import { placing } from "../../spec/call-site.ts";
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import type { Cell } from "../../spec/state/variables.ts";
import { type Id, type IdSet, membersOf } from "../../spec/values/ids.ts";
import type { Variable } from "../terms/term.ts";
import { textOf } from "../values/text.ts";
import { Atom, hasSymmetric, keysOf, Mapping, type TlaValue } from "../values/value.ts";
import { nothingJoined } from "./joined.ts";
import { type SplitShape, symmetricIn } from "./shape.ts";
import type { ValueStore } from "./stored.ts";
import type { NumberedShape } from "./views.ts";

export interface VariablePart {
  readonly kind: StateVariable;
  readonly owners: readonly Id[];
  readonly slot: number;
  readonly variable: Variable;
  /** The keys that lead from the variable to this part. For a bucket, they lead to its collection. */
  readonly keys: readonly TlaValue[];
}

/** The content of the fallback cell: each variable's fallback value or null, by index. Null if no variable has one. */
export type Fallbacks = List<unknown> | null;

export function fallbacksOf(values: readonly unknown[]): Fallbacks {
  return values.every((one) => one === null) ? null : List(values);
}

export class PartLayout {
  readonly store: ValueStore;
  readonly parts: VariablePart[] = [];
  readonly bySlot: ReadonlyMap<number, VariablePart>;
  readonly splits: readonly NumberedShape[];
  /** The cell that holds the fallback values. Null if no variable is split. */
  readonly fallbacks: Cell<Fallbacks> | null;
  /** The cell that holds TLCGet("level"). Null unless a formula uses it. */
  level: Cell<number> | null = null;
  readonly #model: Model;
  readonly #kinds = new Map<string, StateVariable>();
  readonly #idSets = new Map<string, IdSet>();

  constructor(model: Model, store: ValueStore, plan: ReadonlyMap<Variable, SplitShape>) {
    this.#model = model;
    this.store = store;
    this.splits = [...plan].map(([variable, shape]) =>
      placing(variable.place, () => this.#split(variable, shape, [], null)),
    );
    this.bySlot = new Map(this.parts.map((part) => [part.slot, part]));
    const isSplit = this.splits.some(({ kind }) => kind !== "whole");
    this.fallbacks = isSplit
      ? placing(this.parts[0].variable.place, () => model.cell("#misfits", fallbacksOf([])))
      : null;
  }

  /** Declares the parts for the value at the path `keys`. `domain` is the variable's DOMAIN, or null for no keys. */
  #split(
    variable: Variable,
    shape: SplitShape,
    keys: readonly TlaValue[],
    domain: readonly TlaValue[] | null,
  ): NumberedShape {
    if (shape.kind === "whole") return { kind: "whole", part: this.#part(variable, keys, null, domain) };
    if (shape.kind === "sorted")
      return {
        ...{ ...shape, whole: nothingJoined(), members: nothingJoined() },
        parts: shape.buckets.examples.map((label) => this.#part(variable, keys, label, domain)),
      };
    const all = keysOf(shape.example);
    return {
      ...{ ...shape, whole: nothingJoined() },
      children: shape.children.map((child, at) =>
        this.#split(variable, child, [...keys, all[at]], domain ?? all),
      ),
    };
  }

  #part(
    variable: Variable,
    keys: readonly TlaValue[],
    label: TlaValue | null,
    domain: readonly TlaValue[] | null,
  ): number {
    const path = [...keys, ...(label instanceof Mapping ? label.values : [])];
    // The engine groups a part under its last owner id. Reverse the path, so that the outermost key comes last.
    const atoms = path.flatMap((key) => symmetricIn(key)!).reverse();
    const sets = atoms.map(({ orbit }) => this.store.sets[orbit]);
    const owners = atoms.map((atom) => this.store.idOf(atom));
    const texts = path.map((key) => textOf(anonymous(key)));
    if (atoms.length === 0 && domain !== null) {
      const names = domain.filter((key) => !hasSymmetric(key)).map(textOf);
      sets.push(this.#idSet(names));
      owners.push(membersOf(sets[0])[names.indexOf(texts[0])]);
      texts[0] = `#${sets[0].ordinal}`;
    }
    const fields = label === null ? "" : `{${label instanceof Mapping ? keysOf(label).map(textOf) : "..."}}`;
    const kind = this.#kind(`${variable.name}${texts.map((text) => `[${text}]`).join("")}${fields}`, sets);
    return this.parts.push({ kind, owners, slot: kind.locate(owners), variable, keys }) - 1;
  }

  #idSet(names: readonly string[]): IdSet {
    const name = `{${names.join(", ")}}`;
    return this.#idSets.getOrInsertComputed(name, () => this.#model.namedIds(name, names, true));
  }

  /** Returns the state variable with this name, declaring it on first use. Slots that no part uses stay null. */
  #kind(name: string, [first, second]: readonly IdSet[]): StateVariable {
    const m = this.#model;
    return this.#kinds.getOrInsertComputed(name, () => {
      if (first === undefined) return m.cell(name, null).kind;
      return (second === undefined ? m.perNode(name, first, null) : m.perPair(name, [first, second], null))
        .kind;
    });
  }
}

/** Replaces each symmetric model value in a key by a placeholder such as `#0`, which names only its symmetry set. */
function anonymous(key: TlaValue): TlaValue {
  if (key instanceof Atom) return key.orbit < 0 ? key : new Atom(`#${key.orbit}`, true, 0);
  return key instanceof Mapping ? new Mapping(key.keys, key.values.map(anonymous)) : key;
}

/** The states that the ordered search has found. Equal values of variables are stored once. */
import { Frame } from "../compile/frame.ts";
import type { Program } from "../program.ts";
import { factsOf } from "../terms/level.ts";
import { storedCodeOf } from "../values/code.ts";
import { Mapping, type TlaValue, tupleOf } from "../values/value.ts";
import type { SolvableInstance } from "./moves.ts";
import { Orbits } from "./orbits.ts";

export interface SeenState {
  readonly values: readonly TlaValue[];
  readonly level: number;
  /** `parent` and `move` are null for an initial state. */
  readonly parent: SeenState | null;
  readonly move: SolvableInstance | null;
}

export function frameOf({ values, level }: SeenState, next: SeenState | null = null): Frame {
  const frame = Frame.of(values, level);
  frame.next = next && frameOf(next);
  return frame;
}

export function pathTo(last: SeenState | null): SeenState[] {
  const path: SeenState[] = [];
  for (let node = last; node !== null; node = node.parent) path.push(node);
  return path.reverse();
}

export class OrderedStateSet {
  readonly #nodes = new Map<string, SeenState>();
  readonly #numbers = new Map<string, number>();
  readonly #values: TlaValue[] = [];
  /** Replaces `#nodes` under SYMMETRY. */
  readonly #orbits: Orbits<SeenState> | null;
  readonly #viewOf: (node: SeenState) => readonly TlaValue[];

  constructor(
    { symmetry, view, compiler }: Pick<Program, "symmetry" | "view" | "compiler">,
    usesView: boolean,
    isSymmetric: boolean,
  ) {
    this.#orbits = isSymmetric ? new Orbits(symmetry!) : null;
    // A VIEW that reads TLCGet("level") or a register can distinguish states whose variables are equal. So such a VIEW
    // is part of a state's key even if `usesView` is off.
    const compiled = view && (usesView || factsOf(view.term).hasEffect) ? compiler.value(view.term) : null;
    this.#viewOf = (node) => [
      ...(usesView ? [] : node.values),
      ...(compiled === null ? [] : partsOf(compiled(frameOf(node), []))),
    ];
  }

  /** Stores a state if it is new. Returns the stored representative. */
  add(node: SeenState): { readonly stored: SeenState; readonly isNew: boolean } {
    const view = this.#viewOf(node);
    let isNew = false;
    const store = (): SeenState => {
      isNew = true;
      return { ...node, values: this.#interned(node.values) };
    };
    const stored =
      this.#orbits === null
        ? this.#nodes.getOrInsertComputed(view.map((value) => this.#numberOf(value)).join(), store)
        : this.#orbits.itemOf(tupleOf(view), () => [tupleOf(this.#interned(view)), store()]);
    return { stored, isNew };
  }

  #interned(values: readonly TlaValue[]): TlaValue[] {
    return values.map((value) => this.#values[this.#numberOf(value)]);
  }

  #numberOf(value: TlaValue): number {
    const code = storedCodeOf(value);
    if (!this.#numbers.has(code)) this.#numbers.set(code, this.#values.push(value) - 1);
    return this.#numbers.get(code)!;
  }
}

/** Splits a VIEW tuple into its length and items, which are cheaper to intern. A non-tuple gets the length -1. */
function partsOf(view: TlaValue): readonly TlaValue[] {
  return view instanceof Mapping && view.keys === null ? [view.values.length, ...view.values] : [-1, view];
}

/** Applies permutations of scalarset members to the slots of a state, and to instances of actions and checks. */
import { Set as ImmutableSet, List } from "immutable";
import { ValueError } from "../../spec/errors.ts";
import type { ActionDefinition } from "../../spec/model/definitions.ts";
import type { Model } from "../../spec/model/model.ts";
import { type Instance as ActionInstance, boundValue } from "../evaluation/instances.ts";
import type { PartStore } from "../parts/part-store.ts";
import type { Permutation, ScalarsetMembers } from "./permutation.ts";

export class Renaming implements Permutation {
  readonly rank: number;
  readonly to: Int32Array;
  /** By slot: the slot to which its part moves. */
  readonly slots: Int32Array;
  readonly #model: Model;
  readonly #names: ScalarsetMembers;
  #inverse: Renaming | null = null;

  constructor(model: Model, names: ScalarsetMembers, permutation: Permutation) {
    this.rank = permutation.rank;
    this.to = permutation.to;
    this.slots = names.slotsUnder(model.variables, permutation);
    this.#model = model;
    this.#names = names;
  }

  get inverse(): Renaming {
    this.#inverse ??= new Renaming(this.#model, this.#names, this.#names.inverseOf(this));
    return this.#inverse;
  }
}

/** Returns all swaps of two scalarset members or, with `nearest`, of adjacent ones, which still generate the group. */
export function swapsOf(model: Model, names: ScalarsetMembers, nearest: boolean): Renaming[] {
  const swaps: Renaming[] = [];
  names.sets.forEach((set, s) => {
    const start = names.starts[s];
    const end = start + set.size;
    for (let a = start; a < end; a++)
      for (let b = a + 1; b < (nearest ? Math.min(a + 2, end) : end); b++)
        swaps.push(new Renaming(model, names, names.swap(a, b)));
  });
  return swaps;
}

/** Returns all renamings, the identity first. */
export function allRenamingsOf(model: Model, names: ScalarsetMembers): Renaming[] {
  return Array.from(
    { length: names.order },
    (_, rank) => new Renaming(model, names, names.permutationOf(rank)),
  );
}

interface Bound {
  readonly ordinal: number;
  readonly bound: Readonly<Record<string, unknown>>;
  readonly bucket?: unknown;
}

/** Maps an instance of an action or check to the instance that it becomes under a permutation. */
export class RenamedInstances<Instance extends Bound> {
  readonly #name: string;
  readonly #instances: readonly Instance[];
  readonly #parts: PartStore;
  /** Caches the results of `of`, by permutation rank and then by instance ordinal. */
  readonly #known = new Map<number, Map<number, Instance | null>>();
  readonly #byBinding = new Map<unknown, Map<string, Instance>>();
  /** The functions that occur as parameter values. They cannot be encoded, so `#keyOf` uses their index here. */
  readonly #functions: unknown[] = [];

  constructor(name: string, instances: readonly Instance[], parts: PartStore) {
    this.#name = name;
    this.#instances = instances;
    this.#parts = parts;
  }

  /** Returns the instance with the renamed parameters of `instance`; null if the ranges have no such values. */
  of(instance: Instance, permutation: Permutation): Instance | null {
    if (permutation.rank === 0) return instance;
    let known = this.#known.get(permutation.rank);
    if (known === undefined) {
      known = new Map();
      this.#known.set(permutation.rank, known);
    }
    let renamed = known.get(instance.ordinal);
    if (renamed === undefined) {
      // An array parameter may stand for a subset, and renaming may reorder a subset. So if no instance matches with
      // arrays compared as lists, compare them as sets.
      renamed =
        this.#boundTo(instance, permutation, List) ??
        this.#boundTo(instance, permutation, ImmutableSet) ??
        null;
      known.set(instance.ordinal, renamed);
    }
    return renamed;
  }

  #boundTo(
    instance: Instance,
    permutation: Permutation,
    ofArray: typeof List | typeof ImmutableSet,
  ): Instance | undefined {
    let byBinding = this.#byBinding.get(ofArray);
    if (byBinding === undefined) {
      byBinding = new Map(this.#instances.map((other) => [this.#keyOf(other, ofArray, null), other]));
      this.#byBinding.set(ofArray, byBinding);
    }
    return byBinding.get(this.#keyOf(instance, ofArray, permutation));
  }

  /** Returns a unique string for an instance's parameters. Immutable's equality would confuse some distinct values. */
  #keyOf(
    { bound, bucket }: Bound,
    ofArray: typeof List | typeof ImmutableSet,
    permutation: Permutation | null,
  ): string {
    const keys = Object.entries(bound).map(([name, value]) => {
      if (typeof value === "function") {
        if (!this.#functions.includes(value)) this.#functions.push(value);
        return `function ${this.#functions.indexOf(value)}`;
      }
      try {
        return textOf(this.#parts.encodeRenamed(boundValue(value, ofArray), permutation));
      } catch (error) {
        if (error instanceof ValueError)
          throw error.restated(
            `${this.#name}: a value in the range of its parameter ${name} ${error.message}`,
            this.#name,
          );
        throw error;
      }
    });
    if (bucket !== undefined) keys.push(textOf(this.#parts.encodeRenamed(bucket, permutation)));
    return keys.join("\u0100");
  }
}

/** Returns the `RenamedInstances` of each action, in the order of `actions`. */
export function renamedInstancesByAction(
  actions: readonly ActionDefinition[],
  instances: readonly ActionInstance[],
  parts: PartStore,
): RenamedInstances<ActionInstance>[] {
  const byAction = Map.groupBy(instances, ({ action }) => action);
  return actions.map(
    (action) => new RenamedInstances(`action ${action.name}`, byAction.get(action) ?? [], parts),
  );
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("latin1");
}

/**
 * Divides the slots of a state among the nodes. Each id that owns a variable or receives messages is a node. The cells
 * together are one more node, and each history is another. Budgets and links belong to no node.
 */
import type { Model } from "../../../spec/model/model.ts";
import type { StateVariable } from "../../../spec/state/state-variable.ts";
import { type Id, isId, membersOf } from "../../../spec/values/ids.ts";

export interface LocalNode {
  readonly index: number;
  /** The steps of other nodes may read and write the "cells", and append to a "history". */
  readonly role: "id" | "cells" | "history";
  readonly slots: number[];
}

export class LocalNodes {
  readonly all: LocalNode[] = [];
  /** This node also takes the steps that belong to no id. */
  readonly cells: LocalNode;
  readonly #byId = new Map<Id, LocalNode>();
  readonly #bySlot: (LocalNode | undefined)[] = [];

  constructor({ idSets, variables }: Model) {
    const ownerSets = variables.map(({ role, owners }) => (role === "perNode" ? owners[0] : owners[1]));
    for (const set of idSets.filter((one) => ownerSets.includes(one)))
      for (const id of membersOf(set)) this.#byId.set(id, this.#add("id"));
    this.cells = this.#add("cells");
    for (const variable of variables)
      for (const slot of variable.slots) {
        const node = this.#ownerOf(variable, slot);
        this.#bySlot[slot] = node;
        node?.slots.push(slot);
      }
  }

  /** Returns undefined for a budget or a link. */
  at(slot: number): LocalNode | undefined {
    return this.#bySlot[slot];
  }

  /** Returns undefined if the value is not the id of a node. */
  named(value: unknown): LocalNode | undefined {
    return isId(value) ? this.#byId.get(value) : undefined;
  }

  /** The ids of the nodes that have one, in the order of `all`. */
  get ids(): Id[] {
    return [...this.#byId.keys()];
  }

  #add(role: LocalNode["role"]): LocalNode {
    const node = { index: this.all.length, role, slots: [] };
    this.all.push(node);
    return node;
  }

  #ownerOf(variable: StateVariable, slot: number): LocalNode | undefined {
    if (variable.role === "perNode") return this.#byId.get(variable.ownerIds(slot)[0]);
    if (variable.role === "history") return this.#add("history");
    return variable.role === "cell" ? this.cells : undefined;
  }
}

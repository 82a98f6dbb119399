/**
 * Divides the slots of a state among components. Each node is a component, and the centre has the rest.
 *
 * A component stores a slot in a cell. A link of a `bag` or `fifo` network has two cells. Its inbox is at the receiver.
 * Its outbox is at the sender, and holds what the sender's local steps have sent. So a local step changes one component.
 * The link's value is the inbox followed by the outbox, without the messages that the receiver ignores.
 */
import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { type Id, type IdSet, membersOf } from "../../spec/values/ids.ts";

export const CENTRE = 0;
export const FIRST_NODE = CENTRE + 1;

export interface ComponentSlot {
  readonly component: number;
  /** The position in the row of a local state. Position 0 has the component. */
  readonly position: number;
  readonly slot: number;
  readonly variable: StateVariable;
  readonly isOutbox: boolean;
}

export class Components {
  /** The component after the centre is that of the first node, and so on. */
  readonly nodes: readonly Id[];
  readonly count: number;
  readonly cellsOf: readonly (readonly ComponentSlot[])[];
  /** By slot: its only cell, or the inbox. */
  readonly cellAt: readonly ComponentSlot[];
  /** By slot: the outbox, or null. */
  readonly outboxAt: readonly (ComponentSlot | null)[];

  /** `lasting`: a network that gets outboxes whatever its kind is (rounds/relaxed/lasting/post.ts). */
  constructor({ variables }: Model, lasting: StateVariable | null = null) {
    const nodes = nodeSetsOf(variables).flatMap((set) => [...membersOf(set)]);
    const cellsOf: ComponentSlot[][] = Array.from({ length: nodes.length + 1 }, () => []);
    const cellAt: ComponentSlot[] = [];
    const outboxAt: (ComponentSlot | null)[] = [];
    const add = (
      component: number,
      variable: StateVariable,
      slot: number,
      isOutbox: boolean,
    ): ComponentSlot => {
      const cell = { component, position: cellsOf[component].length + 1, slot, variable, isOutbox };
      cellsOf[component].push(cell);
      return cell;
    };
    for (const variable of variables)
      for (const slot of variable.slots) {
        const owners = variable.ownerIds(slot).map((id) => nodes.indexOf(id) + 1);
        const owner = variable.network === null ? owners.find((one) => one !== CENTRE) : owners[1];
        cellAt[slot] = add(owner ?? CENTRE, variable, slot, false);
        const isDivided = (hasOutboxes(variable) || variable === lasting) && owners[0] !== owner;
        outboxAt[slot] = isDivided ? add(owners[0], variable, slot, true) : null;
      }
    this.nodes = nodes;
    this.count = cellsOf.length;
    this.cellsOf = cellsOf;
    this.cellAt = cellAt;
    this.outboxAt = outboxAt;
  }
}

/**
 * The nodes are the ends of the networks. Other owners of variables, such as keys, stay in the centre, where a local step
 * can read them. In a spec without a network, the nodes are the owners of the per-node variables.
 */
export function nodeSetsOf(variables: readonly StateVariable[]): IdSet[] {
  const ends = variables.flatMap(({ network, owners }) => (network === null ? [] : owners));
  return [...new Set(ends.length > 0 ? ends : variables.flatMap(({ owners }) => owners.slice(0, 1)))];
}

/** On the other kinds of network, the effect of a send depends on the messages that the link has. */
export function hasOutboxes({ network }: StateVariable): boolean {
  return network === "bag" || network === "fifo";
}

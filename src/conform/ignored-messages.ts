/**
 * Messages that `m.ignore` names. A check takes them from the network, but the real system still delivers them, and a log
 * may show it handle one wrongly. So they stay where an action can receive them and a property sees them, and are out
 * of the way for all else.
 */

import { ignores } from "../engine/evaluation/evaluate-spec.ts";
import type { PartAt } from "../engine/evaluation/observe.ts";
import { droppedFrom, type IgnoringLink, ignoringLinks } from "../engine/ignore/ignored.ts";
import type { Model } from "../spec/model/model.ts";
import type { Operation } from "../spec/state/state.ts";
import type { Channel } from "../spec/state/state-variable.ts";

export class IgnoredMessages {
  readonly #links: ReadonlyMap<number, IgnoringLink>;

  constructor(model: Model) {
    this.#links = new Map(ignoringLinks(model).map((link) => [link.slot, link]));
    for (const { network } of model.ignores) network.ignoring!.isApplied = false;
  }

  /** Returns a state whose links lack them. */
  hiding(partAt: PartAt): PartAt {
    if (this.#links.size === 0) return partAt;
    return (slot) => {
      const link = this.#links.get(slot);
      return (link && droppedFrom(link, partAt)?.left) ?? partAt(slot);
    };
  }

  /** Returns the removals of those at the head of a queue, after each of which the next message can be received. */
  skips(slot: number, part: unknown, partAt: PartAt): Operation[] {
    const link = this.#links.get(slot);
    if (link?.network.role !== "channel") return [];
    const skipped = (part as Channel).takeWhile((message) =>
      ignores(link.rules, message, link.receiver, partAt),
    );
    return [...skipped].map((operand) => ({ kind: link.network, slot, code: "remove", operand }));
  }

  /** Returns operations in which none of them keeps `sendOnce` from sending it again. */
  withoutFaults(operations: readonly Operation[], partAt: PartAt): readonly Operation[] {
    if (this.#links.size === 0) return operations;
    return operations.map((operation) => {
      const link = operation.code === "sendOnce" && this.#links.get(operation.slot);
      return link && ignores(link.rules, operation.operand, link.receiver, partAt)
        ? { ...operation, code: "send" }
        : operation;
    });
  }
}

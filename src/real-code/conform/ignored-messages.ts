/**
 * Handles the messages that `m.ignore` matches. Model checking drops them, but the real system still delivers them, and
 * a log may show that it mishandles one. So here they stay in the network. An action can receive such a message, and
 * properties see it. Any other read of the network omits it, and its presence never makes an operation impossible.
 */

import { ignores } from "../../engine/evaluation/evaluate-spec.ts";
import type { PartAt } from "../../engine/evaluation/observe.ts";
import { droppedFrom, type IgnoringLink, ignoringLinks } from "../../engine/ignore/ignored.ts";
import type { Model } from "../../spec/model/model.ts";
import type { Operation } from "../../spec/state/made.ts";
import type { Channel } from "../../spec/state/state-variable.ts";

export class IgnorableMessages {
  /** By slot: the link, once for each variable that its tests get. */
  readonly #links: ReadonlyMap<number, readonly IgnoringLink[]>;

  constructor(model: Model) {
    this.#links = Map.groupBy(ignoringLinks(model), ({ slot }) => slot);
    for (const { network } of model.ignores) network.ignoring!.isApplied = false;
  }

  /** Returns a reader of the same state that omits ignored messages from the links. */
  hiding(partAt: PartAt): PartAt {
    if (this.#links.size === 0) return partAt;
    return (slot) =>
      (this.#links.get(slot) ?? []).reduce(
        (part, link) => droppedFrom(link, (at) => (at === slot ? part : partAt(at)))?.left ?? part,
        partAt(slot),
      );
  }

  /** Returns a `remove` operation for each ignored message at the front of a channel, in queue order. */
  skips(slot: number, part: unknown, partAt: PartAt): Operation[] {
    const kind = this.#links.get(slot)?.[0].network;
    if (kind?.role !== "channel") return [];
    const skipped = (part as Channel).takeWhile((message) => this.#isIgnored(slot, message, partAt));
    return [...skipped].map((operand) => ({ kind, slot, code: "remove", operand }));
  }

  /** Replaces `sendOnce` by `send` for ignored messages, so that an earlier copy does not block sending them again. */
  withoutFaults(operations: readonly Operation[], partAt: PartAt): readonly Operation[] {
    if (this.#links.size === 0) return operations;
    return operations.map((operation) =>
      operation.code === "sendOnce" && this.#isIgnored(operation.slot, operation.operand, partAt)
        ? { ...operation, code: "send" }
        : operation,
    );
  }

  #isIgnored(slot: number, message: unknown, partAt: PartAt): boolean {
    return (this.#links.get(slot) ?? []).some((link) => ignores(link.rules, message, link.receiver, partAt));
  }
}

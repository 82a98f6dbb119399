/**
 * Partial-order reduction: finds log lines whose order across machines cannot matter, so that one order stands for all.
 *
 * Suppose that a machine's next line matches a step of the spec. That line may "go first": the search takes it now, and
 * tries no order in which another machine moves before it. This is allowed if no step of another machine interferes
 * with the line. A step interferes if it accesses one of the line's slots in a way that does not commute, or if it
 * sends another message that the line could receive instead. Unseen (unlogged) steps count as one more machine.
 *
 * Interference is observed, not declared. A pass (one search of the whole log) assumes that there is no interference
 * except what has been seen so far. It records the accesses of every step that it tries, even of a step that fails. If
 * they show new interference, the pass is repeated.
 *
 * A pass that sees no new interference has missed no behaviour. Proof: suppose that line L went first, but in a missed
 * behaviour, steps of other machines precede L. Let S be the first of these steps that interferes with L. The steps
 * before S commute with L. The pass continues until all machines are stuck, so it has tried S after L. There, either S
 * accesses the same slots as it does before L, or it reads a slot that L changed. Either way, the pass has seen the
 * interference.
 *
 * The reduction preserves the number of lines that can be explained. It does not preserve the intermediate states or
 * the number of unseen steps between two lines.
 */

import { is } from "immutable";
import { type Instance, messagesFor } from "../../engine/evaluation/instances.ts";
import type { Parts } from "../../engine/step/stepper.ts";
import type { Operation } from "../../spec/state/made.ts";
import { type Channel, SENDING } from "../../spec/state/state-variable.ts";
import type { ClaimingLine, LogClaim } from "./claims.ts";
import { fits } from "./pattern.ts";
import type { SlotWatcher } from "./steps.ts";

export const UNSEEN_MACHINE = -1;

type Access = "read" | "write" | "send" | "take" | "add";

/** Maps an access to the access that commutes with it on the same slot. "add" changes a history or budget. */
const COMMUTES_WITH: Readonly<Record<Access, Access | null>> = {
  read: "read",
  write: null,
  send: "take",
  take: "send",
  add: "add",
};

/**
 * The kinds of network on which a send commutes with a receive. Other kinds drop a sent message if an equal message
 * is still queued, so the order matters there.
 */
const COUNTING_NETWORKS: readonly unknown[] = ["bag", "fifo", "sent-bag", "sent-set"];

/** A log line that went first (see the file header). `offered`: the messages that matched the line at that time. */
interface Choice {
  readonly line: ClaimingLine;
  readonly claim: LogClaim;
  readonly instance: Instance;
  readonly offered: readonly unknown[];
}

export class Independence implements SlotWatcher {
  /** For each slot and kind of access: the machines that have made that access. */
  readonly #accesses = new Map<number, Map<Access, Set<number>>>();
  readonly #contested = new Set<number>();
  /** Lines that also match a message that is sent later, so they must not be ordered first. */
  readonly #ambiguous = new Set<ClaimingLine>();
  #sent = new Map<number, unknown[]>();
  #choices: Choice[] = [];
  #knownCount = 0;
  #machine = UNSEEN_MACHINE;
  #touchesContested = false;

  /** Attributes the following accesses to `machine`. */
  begin(machine: number): void {
    this.#machine = machine;
    this.#touchesContested = false;
  }

  /** Whether `line`, which has just matched, may go before all other machines' lines without trying other orders. */
  goesFirst(line: ClaimingLine, parts: Parts): boolean {
    if (this.#touchesContested || this.#ambiguous.has(line)) return false;
    for (const claim of line.claims)
      for (const instance of claim.instances) {
        const { receive } = instance.action;
        if (receive === null) break;
        // On a non-empty channel, a later send cannot change which message the line receives.
        if (receive.network.role === "channel" && !(parts[instance.slot] as Channel).isEmpty()) continue;
        const offered = messagesFor(instance, (at) => parts[at]).filter((one) => fits(claim.argument, one));
        this.#choices.push({ line, claim, instance, offered });
      }
    return true;
  }

  /** Ends a pass. Returns whether it has seen new interference, so that it must be repeated. */
  hasLearned(): boolean {
    for (const { line, claim, instance, offered } of this.#choices) {
      const { type } = instance.action.receive!;
      const isRival = (message: unknown): boolean =>
        (type === null || (message as { type?: unknown }).type === type) &&
        fits(claim.argument, message) &&
        !offered.some((one) => is(one, message));
      if (!this.#ambiguous.has(line) && this.#sent.get(instance.slot)?.some(isRival))
        this.#ambiguous.add(line);
    }
    this.#choices = [];
    this.#sent = new Map();
    const before = this.#knownCount;
    this.#knownCount = this.#contested.size + this.#ambiguous.size;
    return this.#knownCount > before;
  }

  reads(slot: number): void {
    this.#note(slot, "read");
  }

  receives(slot: number): void {
    this.#note(slot, "take");
  }

  operates(operation: Operation, isDelivery: boolean): void {
    const { slot, code, operand } = operation;
    this.#note(slot, accessOf(operation, isDelivery));
    if (SENDING.has(code)) this.#sent.getOrInsert(slot, []).push(operand);
  }

  #note(slot: number, access: Access): void {
    const accesses = this.#accesses.get(slot) ?? new Map<Access, Set<number>>();
    const machines = accesses.get(access) ?? new Set();
    if (!machines.has(this.#machine)) {
      for (const [other, by] of accesses)
        if (other !== COMMUTES_WITH[access] && [...by].some((one) => one !== this.#machine))
          this.#contested.add(slot);
      this.#accesses.set(slot, accesses.set(access, machines.add(this.#machine)));
    }
    this.#touchesContested ||= this.#contested.has(slot);
  }
}

function accessOf({ kind, code }: Operation, isDelivery: boolean): Access {
  if (isDelivery) return "take";
  if (kind.role === "history" || kind.role === "budget") return "add";
  return code === "send" && COUNTING_NETWORKS.includes(kind.network) ? "send" : "write";
}

/**
 * Finds lines whose order among machines cannot matter, so that one order stands for all (partial-order reduction).
 *
 * A line that fits now may go first if no step of another machine interferes with it: none touches what it touches, but
 * for sending what it receives, and none sends another message that it could receive instead. Unseen steps count as one
 * more machine. Nothing is declared. A pass assumes that there is no interference but what was seen so far, and notes what
 * every step touches, also a step that fails. If it sees new interference, it is repeated.
 *
 * A pass that sees none has missed no run. To see this, take a run in which steps of other machines come before such a line, and
 * the first of them that interferes. Those before it commute with the line, so the pass, which goes on until all machines
 * are stuck, has tried that step after the line. There it touches the same parts, at least until it reads one that the
 * line has changed. Either way the interference was seen.
 *
 * This keeps how many lines can be explained. It keeps neither the states on the way, nor the number of unseen steps
 * between two lines.
 */
import { is } from "immutable";
import { type Instance, messagesFor } from "../engine/evaluation/instances.ts";
import type { Operation } from "../spec/state/state.ts";
import { type Channel, SENDING } from "../spec/state/state-variable.ts";
import type { Parts } from "../walk/stepper.ts";
import type { Claim, Line } from "./claims.ts";
import { fits } from "./pattern.ts";
import type { Watcher } from "./steps.ts";

export const UNSEEN_MACHINE = -1;

type Access = "read" | "write" | "send" | "take" | "add";

/** The access of another machine with which each commutes. Histories and budgets are added to; steps do not read them. */
const COMMUTES_WITH: Readonly<Record<Access, Access | null>> = {
  read: "read",
  write: null,
  send: "take",
  take: "send",
  add: "add",
};

/** On other kinds a message that is sent again is dropped or not, depending on whether the first was received. */
const COUNTING_NETWORKS: readonly unknown[] = ["bag", "fifo", "sent-bag", "sent-set"];

/** A line went first, and had these messages of a link to choose from. */
interface Choice {
  readonly line: Line;
  readonly claim: Claim;
  readonly instance: Instance;
  readonly offered: readonly unknown[];
}

export class Independence implements Watcher {
  /** By location: the machines that have made each access. */
  readonly #accesses = new Map<number, Map<Access, Set<number>>>();
  readonly #contested = new Set<number>();
  /** Lines that may receive a message which is sent later. */
  readonly #ambiguous = new Set<Line>();
  #sent = new Map<number, unknown[]>();
  #choices: Choice[] = [];
  #knownCount = 0;
  #machine = UNSEEN_MACHINE;
  #touchesContested = false;

  /** Says whose steps are tried next. */
  begin(machine: number): void {
    this.#machine = machine;
    this.#touchesContested = false;
  }

  /** Whether the line that was tried since `begin`, and fits, may go before those of all other machines. */
  goesFirst(line: Line, parts: Parts): boolean {
    if (this.#touchesContested || this.#ambiguous.has(line)) return false;
    for (const claim of line.claims)
      for (const instance of claim.instances) {
        const { receive } = instance.action;
        if (receive === null) break;
        // Later messages queue behind the head.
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
    if (!SENDING.has(code)) return;
    if (!this.#sent.has(slot)) this.#sent.set(slot, []);
    this.#sent.get(slot)!.push(operand);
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

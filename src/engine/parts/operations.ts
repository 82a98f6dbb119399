/** Operations: changes of a part that an action makes without reading the part. Each distinct operation has an id. */

import { hash, is } from "immutable";
import { addsCopy, type FifoRules, MERGED_COPIES_MAX, type UnorderedRules } from "../../spec/networks.ts";
import { Disabled, type OperationCode, SENDING } from "../../spec/state/state-variable.ts";
import { applied, storing } from "../evaluation/evaluate-spec.ts";
import type { FieldChange } from "../evaluation/record-proxy.ts";
import { KEY_OF_ENTRY, KEY_POSITION } from "../split/key-reads.ts";
import type { ClientCalls } from "./client-calls.ts";
import { looksFor, mistakenMessage } from "./equal-messages.ts";
import { PartCache } from "./part-cache.ts";
import type { StoredKind } from "./part-kinds.ts";
import { ROW } from "./part-table.ts";
import type { PartValues } from "./part-values.ts";
import { sortPairs } from "./words.ts";

/** Capacity of each of the two generations of the `#hashes` cache, in messages. */
const HASHES_MAX = 2 ** 17;

/** An operation returns a part id, NOT_POSSIBLE, or `refusedBy(ordinal)` if a budget has too little left. */
export const NOT_POSSIBLE = -1;
function refusedBy(budget: number): number {
  return -2 - budget;
}

export type Code = OperationCode | "change" | "ignore" | "put" | "drop";
export const CODES: readonly Code[] = [
  "assign",
  "spend",
  "record",
  "send",
  "sendOnce",
  "remove",
  "clear",
  "change",
  "ignore",
  "sendIfNew",
  "put",
  "drop",
  "sendCopy",
];
export const ASSIGN = 0;
/** Index in CODES of the operation that replaces some fields of a record and keeps the others. */
const CHANGE = 7;
/** Index in CODES of the operation that removes ignored messages from a link; see ignored.ts. */
export const IGNORE = 8;

export const REMOVE = CODES.indexOf("remove");
export const SEND_ONCE = CODES.indexOf("sendOnce");

export class PartOperations {
  readonly #parts: PartValues;
  readonly #clientCalls: ClientCalls;
  readonly #hashes = new PartCache<number>(HASHES_MAX);

  constructor(parts: PartValues, clientCalls: ClientCalls) {
    this.#parts = parts;
    this.#clientCalls = clientCalls;
  }

  /** Returns the id of an operation on the part in a slot. */
  intern(slot: number, code: OperationCode | "put" | "drop", operand: unknown): number {
    const kind = this.#parts.kindAt[slot];
    let id = 0;
    if (code === "assign") id = this.#parts.intern(kind, operand);
    else if (code === "spend") id = operand as number;
    else if (code === "record") id = this.#parts.intern(this.#parts.eventKind[kind], operand);
    else if (code !== "clear") id = this.#parts.internMessage(kind, operand);
    return this.#parts.internOperationWords(slot, CODES.indexOf(code), id);
  }

  /** Returns the id of an operation that sets the `changed` fields. It fits any record of the same shape as `part`. */
  internChange(slot: number, part: number, changed: readonly FieldChange[]): number {
    const stored = this.#parts.kinds[this.#parts.kindAt[slot]];
    const members = this.#parts.kinds[stored.members];
    const shape = this.#parts.shapeAt(stored, part);
    const words: number[] = [];
    for (const { 0: field, 1: value } of changed)
      words.push(shape.positions.get(field)!, this.#parts.internField(members, field, value));
    const id = this.#parts.internWords(this.#parts.kinds[this.#parts.changesKind], sortPairs(words));
    return this.#parts.internOperationWords(slot, CHANGE, id);
  }

  wordsOf(operation: number): { readonly slot: number; readonly code: number; readonly operand: number } {
    const { arena } = this.#parts.memory;
    const start = this.#parts.rowOf(this.#parts.operationKind, operation) + ROW.signatures;
    return { slot: arena[start], code: arena[start + 1], operand: arena[start + 2] };
  }

  /** Decodes an operation for a trace. A message operand is returned as its value, not as its id. */
  describe(operation: number): { code: Code; kind: number; operand: unknown } {
    const { slot, code, operand } = this.wordsOf(operation);
    const kind = this.#parts.kindAt[slot];
    const name = CODES[code];
    return { code: name, kind, operand: isOfMessage(name) ? this.#parts.message(kind, operand) : operand };
  }

  operationOf(operation: number): { readonly code: Code; readonly operand: number } {
    const { code, operand } = this.wordsOf(operation);
    return { code: CODES[code], operand };
  }

  /** Whether an operation calls a function of the spec, such as the `append` of a history. */
  isRecording(operation: number): boolean {
    return CODES[this.wordsOf(operation).code] === "record";
  }

  /** Whether an operation can return NOT_POSSIBLE. Not valid for operations on budgets. */
  mayRefuse(operation: number): boolean {
    const code = CODES[this.wordsOf(operation).code];
    return code === "remove" || code === "sendOnce" || code === "sendCopy";
  }

  /** Returns a bit mask of the record fields that an operation replaces; -1 if it is not a change of fields. */
  positionsChanged(operation: number): number {
    const { code, operand: changes } = this.wordsOf(operation);
    if (code !== CHANGE) return -1;
    const words = this.#parts.content(this.#parts.kinds[this.#parts.changesKind], changes);
    let bits = 0;
    for (let at = 0; at < words.length; at += 2) bits |= words[at] < 31 ? 1 << words[at] : -1;
    return bits;
  }

  /** Returns the id of the message that a `remove` operation takes from a network; -1 for other operations. */
  messageTaken(operation: number): number {
    const { code, operand: message } = this.wordsOf(operation);
    return code === REMOVE ? message : -1;
  }

  /** Returns the message of a `sendOnce` operation; -1 for other operations. */
  messageSentOnce(operation: number): number {
    const { code, operand: message } = this.wordsOf(operation);
    return code === SEND_ONCE ? message : -1;
  }

  /** Returns the messages of all `sendOnce` operations on a network so far. */
  messagesSentOnce(network: number): Set<number> {
    const found = new Set<number>();
    for (let operation = 0; operation < this.#parts.storedCount(this.#parts.operationKind); operation++) {
      const { slot, code, operand: message } = this.wordsOf(operation);
      if (code === SEND_ONCE && this.#parts.kindAt[slot] === network) found.add(message);
    }
    return found;
  }

  /** Returns the event that an operation appends to a history, as [part kind, part id]. */
  appended(operation: number): readonly [number, number] {
    const { slot, operand: event } = this.wordsOf(operation);
    return [this.#parts.eventKind[this.#parts.kindAt[slot]], event];
  }

  /** Hashes how a write changes its slot: the operation code and the changed fields, but not the new values. */
  hashOfWrite(step: number): number {
    if (step < 0) return ASSIGN;
    const { code, operand } = this.wordsOf(step);
    if (code !== CHANGE) return code;
    return this.#parts
      .content(this.#parts.kinds[this.#parts.changesKind], operand)
      .reduce((hash, word, at) => (at % 2 === 0 ? Math.imul(hash ^ word, 0x9e3779b1) : hash), code);
  }

  /**
   * Applies an operation to a part. Returns the id of the new part, NOT_POSSIBLE, or `refusedBy(budget)`. The audit
   * sets `reversed`, so that a history's `append` gets collections that were filled in the opposite order.
   */
  apply(operation: number, part: number, reversed = false): number {
    const words = this.wordsOf(operation);
    const kind = this.#parts.kindAt[words.slot];
    const code = CODES[words.code];
    const { operand } = words;
    if (code === "assign") return operand;
    if (code === "ignore") throw new Error("bug in dscheck: m.ignore ran without the receiver's state");
    const stored = this.#parts.kinds[kind];
    if (code === "change") return this.#applyChange(stored, part, operand);
    if (code === "put" || code === "drop") return this.#applyToBucket(stored, part, code, operand);
    if (stored.declared!.rules === null) {
      const event =
        code === "spend" ? operand : this.#parts.value(this.#parts.eventKind[kind], operand, reversed);
      const before = this.#parts.value(kind, part, reversed);
      this.#clientCalls.noteEvent(stored.declared!, before, event);
      const result = applied(stored.declared!, before, code, event);
      if (result instanceof Disabled)
        return result.budget === null ? NOT_POSSIBLE : refusedBy(result.budget.ordinal);
      return storing(
        () => stored.declared!.eventNames.result,
        null,
        () => this.#parts.intern(kind, result),
        code === "record" ? stored.declared!.placeOfRecorder(event) : null,
      );
    }
    return stored.form === "ordered"
      ? this.#applyOrdered(stored, part, code, operand)
      : this.#applyUnordered(stored, part, code, operand);
  }

  /** Replaces fields of a record. The positions are valid because the action has read the record's shape. */
  #applyChange(stored: StoredKind, part: number, changes: number): number {
    const parts = this.#parts;
    const pairs = parts.content(parts.kinds[parts.changesKind], changes);
    const words = parts.content(stored, part);
    for (let at = 0; at < pairs.length; at += 2) words[pairs[at]] = pairs[at + 1];
    return this.#parts.internCollection(stored, words);
  }

  #applyToBucket(stored: StoredKind, part: number, code: "put" | "drop", entry: number): number {
    const key = this.#parts.member(stored.members, entry, KEY_OF_ENTRY);
    const old = this.#parts.member(stored.ordinal, part, KEY_POSITION + key) - 1;
    const words = this.#parts.content(stored, part).filter((_, at, all) => all[at & ~1] !== old);
    if (code === "put") words.push(entry, 1);
    return this.#parts.internCollection(stored, sortPairs(words));
  }

  #applyUnordered(stored: StoredKind, part: number, code: OperationCode, message: number): number {
    const rules = stored.declared!.rules as UnorderedRules;
    const words = this.#parts.content(stored, part);
    if (code === "clear") words.length = 0;
    else {
      let at = 0;
      while (at < words.length && words[at] < message) at += 2;
      const held = at < words.length && words[at] === message;
      if (!held) this.#refuseMistakes(stored, words, 2, code, message);
      if (code === "remove") {
        if (!held || words[at + 1] === 0) return NOT_POSSIBLE;
        const left = rules.taken(words[at + 1]);
        if (left === 0 && !rules.retainsDelivered) words.splice(at, 2);
        else words[at + 1] = left;
      } else {
        if (held && code === "sendOnce") return NOT_POSSIBLE;
        if (held && code === "sendIfNew") return part;
        const copies = held ? words[at + 1] : 0;
        if (code === "sendCopy" && copies >= MERGED_COPIES_MAX) return NOT_POSSIBLE;
        if (!addsCopy(rules, code, copies)) return part;
        words.splice(at, held ? 2 : 0, message, copies + 1);
      }
    }
    return this.#parts.internCollection(stored, words);
  }

  #applyOrdered(stored: StoredKind, part: number, code: OperationCode, message: number): number {
    const rules = stored.declared!.rules as FifoRules;
    const words = this.#parts.content(stored, part);
    if (code === "clear") words.length = 0;
    else if (code === "remove") {
      const at = words.indexOf(message);
      // Immutable.js removes the first message that it considers equal. Throw if that would be a different message.
      if (at !== 0) this.#refuseMistakes(stored, at === -1 ? words : words.slice(0, at), 1, code, message);
      if (at === -1) return NOT_POSSIBLE;
      words.splice(at, 1);
    } else {
      const copies = words.filter((queued) => queued === message).length;
      if (copies === 0) this.#refuseMistakes(stored, words, 1, code, message);
      if (copies > 0 && code === "sendOnce") return NOT_POSSIBLE;
      if (copies > 0 && code === "sendIfNew") return part;
      if (code === "sendCopy" && copies >= MERGED_COPIES_MAX) return NOT_POSSIBLE;
      if (addsCopy(rules, code, copies)) words.push(message);
    }
    return this.#parts.internCollection(stored, words);
  }

  /** Throws if Immutable.js equates `message` with a different message in `words`; see equal-messages.ts. */
  #refuseMistakes(
    stored: StoredKind,
    words: readonly number[],
    step: 1 | 2,
    code: OperationCode,
    message: number,
  ): void {
    if (looksFor(stored.declared!, code) === "nothing") return;
    const messages = stored.members;
    for (let at = 0; at < words.length; at += step)
      if (
        this.#hashOf(messages, words[at]) === this.#hashOf(messages, message) &&
        is(this.#parts.value(messages, words[at]), this.#parts.value(messages, message))
      )
        throw mistakenMessage(stored.declared!);
  }

  #hashOf(kind: number, id: number): number {
    const known = this.#hashes.get(kind, id);
    if (known !== undefined) return known;
    const made = hash(this.#parts.value(kind, id));
    this.#hashes.put(kind, id, made, 1);
    return made;
  }
}

export function isOfMessage(code: Code): boolean {
  return SENDING.has(code) || code === "remove" || code === "put" || code === "drop";
}

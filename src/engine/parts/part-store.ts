/** Adds symmetry to the part table: renamings and signatures. In this file, a "name" is a scalarset member. */

import type { Model } from "../../spec/model/model.ts";
import type { StateVariable } from "../../spec/state/state-variable.ts";
import { fieldOfKey, keyOfField } from "../split/key-reads.ts";
import type { SharedMemory } from "../store/memory.ts";
import type { Permutation, ScalarsetMembers } from "../symmetry/permutation.ts";
import { LINK_MASK, Ranking, VARIABLE_MASK } from "../symmetry/ranking.ts";
import { ClientCalls } from "./client-calls.ts";
import type { IdNumbering } from "./codec.ts";
import { CODES, type Code, isOfMessage, PartOperations } from "./operations.ts";
import type { StoredKind } from "./part-kinds.ts";
import { ROW } from "./part-table.ts";
import { PartValues } from "./part-values.ts";
import { avalanche, sortPairs } from "./words.ts";

export class PartStore extends PartValues {
  readonly clientCalls: ClientCalls;
  readonly operations: PartOperations;
  /** By slot: its index among the slots of its state variable. */
  readonly #offsetAt: Int32Array;
  readonly #declared: readonly StateVariable[];

  constructor(model: Model, names: ScalarsetMembers, memory: SharedMemory) {
    super(model, names, memory);
    this.clientCalls = new ClientCalls(this, model);
    this.operations = new PartOperations(this, this.clientCalls);
    this.#declared = model.variables;
    this.#offsetAt = this.kindAt.map((kind, slot) => slot - model.variables[kind].firstSlot);
  }

  /** Returns the scalarset members that occur in a part, as bits. */
  namesOf(kind: number, id: number): number {
    return this.memory.arena[this.rowOf(kind, id) + ROW.names];
  }

  /** Returns the id of the part with its scalarset members permuted. */
  rename(kind: number, id: number, permutation: Permutation): number {
    const stored = this.kinds[kind];
    const { arena } = this.memory;
    const row = this.rowOf(kind, id);
    if (arena[row + ROW.names] === 0) return id;
    if (this.denseOrder > 0 && stored.signatureLists > 0) {
      const at = row + ROW.signatures + stored.signatureLists * (1 + this.listWords) + permutation.rank;
      // Pairs with the store below, so the row of the renamed part is complete when its id is visible.
      const known = Atomics.load(arena, at);
      if (known !== 0) return known - 1;
      const renamed = this.#renamed(stored, id, permutation);
      // This race is harmless, because every worker computes the same id.
      Atomics.store(arena, at, renamed + 1);
      return renamed;
    }
    const found = this.renames.find(row, permutation.rank);
    if (found >= 0) return this.renames.words[found];
    const renamed = this.#renamed(stored, id, permutation);
    this.renames.put(row, permutation.rank, [renamed]);
    return renamed;
  }

  renameMessage(link: number, message: number, permutation: Permutation): number {
    return this.rename(this.kinds[this.kindAt[link]].members, message, permutation);
  }

  /** Renames the field that a function read. Only a bucket's fields are affected, as they stand for collection keys. */
  renameField(kind: number, field: string | null, permutation: Permutation): string | null {
    const key = this.isBucket(kind) ? keyOfField(field) : -1;
    return key < 0 ? field : fieldOfKey(this.rename(this.keyKindOf(kind), key, permutation));
  }

  /** Interns every renaming of every value of a part kind. `swaps` must generate all permutations. */
  closeValues(kind: number, swaps: readonly Permutation[]): void {
    // The loop also visits the values that it adds.
    for (let id = 0; id < this.storedCount(kind); id++) for (const swap of swaps) this.rename(kind, id, swap);
  }

  /** Interns every renaming of every message of a network. */
  closeMessages(network: number, swaps: readonly Permutation[]): void {
    this.closeValues(this.kinds[network].members, swaps);
  }

  /** Returns the renamed operation. `slots` maps each slot to its slot under the permutation. */
  renameOperation(operation: number, permutation: Permutation, slots: Int32Array): number {
    const { slot, code, operand } = this.operations.wordsOf(operation);
    const kind = this.kindAt[slot];
    const renamed = this.#renamedOperand(kind, CODES[code], operand, permutation);
    return this.internOperationWords(slots[slot], code, renamed);
  }

  #renamedOperand(kind: number, code: Code, operand: number, permutation: Permutation): number {
    if (code === "assign") return this.rename(kind, operand, permutation);
    if (code === "record") return this.rename(this.eventKind[kind], operand, permutation);
    const { members } = this.kinds[kind];
    if (isOfMessage(code)) return this.rename(members, operand, permutation);
    if (code !== "change") return operand;
    const changes = this.kinds[this.changesKind];
    const words = this.content(changes, operand);
    for (let at = 1; at < words.length; at += 2) words[at] = this.rename(members, words[at], permutation);
    return this.internWords(changes, words);
  }

  encodeRenamed(value: unknown, permutation: Permutation | null): Uint8Array {
    return this.codec.encode(value, permutation === null ? null : this.#namingOf(permutation));
  }

  #namingOf(permutation: Permutation): IdNumbering {
    const { firstName } = this.names;
    return (set, index) => {
      const first = firstName[set];
      return first < 0 ? index : permutation.to[first + index];
    };
  }

  #renamed(stored: StoredKind, id: number, permutation: Permutation): number {
    if (stored.form === "value")
      return this.internBytes(
        stored,
        this.codec.renamed(this.viewOf(stored.ordinal, id), this.#namingOf(permutation)),
      );
    const words = this.content(stored, id);
    const step = stored.form === "unordered" ? 2 : 1;
    for (let at = 0; at < words.length; at += step)
      words[at] = this.rename(stored.members, words[at], permutation);
    return this.internCollection(stored, step === 1 ? words : sortPairs(words));
  }

  /**
   * Returns the arena offset of a part's signatures. Each scalarset member has one signature. It is a hash of where the
   * member occurs in the part, and of whether the member owns `slot`. Renaming a state permutes the signatures but does
   * not change their values.
   */
  signaturesAt(kind: number, id: number, slot: number): number {
    const stored = this.kinds[kind];
    const { arena } = this.memory;
    const row = this.rowOf(kind, id);
    const list = stored.signatureLists === 1 ? 0 : this.#offsetAt[slot];
    const ready = row + ROW.signatures + list;
    const signatures = row + ROW.signatures + stored.signatureLists + list * this.listWords;
    // Pairs with the store below.
    if (Atomics.load(arena, ready) === 0) {
      this.#fillSignatures(stored, id, slot, signatures);
      Atomics.store(arena, ready, 1);
    }
    return signatures;
  }

  #fillSignatures(stored: StoredKind, id: number, slot: number, signatures: number): void {
    const { arena } = this.memory;
    // Leave a budget's signatures at 0, so that the canonicalizer can skip budgets.
    if (stored.declared?.role === "budget") return;
    if (stored.form === "value") {
      this.signValue(stored.ordinal, id, slot, null, (name, signature) => {
        arena[signatures + name] = signature;
      });
      return;
    }
    const words = this.content(stored, id);
    const { nameCount } = this.names;
    // Sum locally and write once: another worker may be filling or reading the same list.
    const sums = new Int32Array(nameCount);
    const rules = stored.declared?.rules;
    const ranking = rules === null ? new Ranking(this.names, this.#ownerNames(slot)) : null;
    const step = stored.form === "unordered" ? 2 : 1;
    for (let at = 0; at < words.length; at += step) {
      const from = this.signaturesAt(stored.members, words[at], slot);
      const weight = weightOf(stored, words, at);
      for (let name = 0; name < nameCount; name++)
        sums[name] = (sums[name] + avalanche(arena[from + name] ^ weight)) | 0;
      ranking?.addField(this.namesOf(stored.members, words[at]), arena, from);
    }
    const mask = rules === undefined ? -1 : rules === null ? VARIABLE_MASK : LINK_MASK;
    for (let name = 0; name < nameCount; name++)
      arena[signatures + name] = (sums[name] & mask) + (ranking?.of(name) ?? 0);
  }

  /** Returns the scalarset members that own a slot, in the order of `owners`. An owner that is not permuted is -1. */
  #ownerNames(slot: number): number[] {
    const declared = this.#declared[this.kindAt[slot]];
    return declared.ownersAt(slot).map((position, at) => {
      const first = this.names.firstName[declared.owners[at].ordinal];
      return first < 0 ? -1 : first + position;
    });
  }

  /**
   * Calls `put` with a signature for each scalarset member: a hash of where that member occurs in the value. The hash
   * treats all other members as alike or, if `colours` is given, tells them apart by colour. The colours must be
   * invariant under renaming.
   */
  signValue(
    kind: number,
    id: number,
    slot: number,
    colours: Int32Array | null,
    put: (name: number, signature: number) => void,
  ): void {
    const { firstName, nameCount } = this.names;
    const encoded = this.viewOf(kind, id);
    const owners = this.#ownerNames(slot);
    const declared = this.#declared[this.kindAt[slot]];
    let salt = Math.imul(kind + 1, 0x9e3779b1);
    declared.ownersAt(slot).forEach((position, at) => {
      if (owners[at] === -1) salt = Math.imul(salt ^ (position + 1), 0x85ebca6b);
      else if (colours !== null) salt = Math.imul(salt ^ (colours[owners[at]] + 1), 0xc2b2ae35);
    });
    const namesHere = this.namesOf(kind, id);
    const sign = (marked: number): number => {
      const bytes = this.codec.renamed(encoded, (set, index) => {
        const first = firstName[set];
        if (first < 0) return index;
        const name = first + index;
        const owner = owners.indexOf(name);
        const base = colours === null ? 0 : colours[name] * 64;
        return base + (owner >= 0 ? 2 + owner : name === marked ? 1 : 0);
      });
      let hash = salt;
      for (let at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ bytes[at], 0x01000193);
      return avalanche(hash);
    };
    let plain: number | undefined;
    for (let name = 0; name < nameCount; name++) {
      const owner = owners.indexOf(name);
      if (owner < 0 && (nameCount > 31 || ((namesHere >>> name) & 1) === 1)) put(name, sign(name));
      else {
        plain ??= sign(-1);
        put(name, owner < 0 ? plain : avalanche(plain ^ Math.imul(owner + 2, 0x7feb352d)));
      }
    }
  }

  /** Adds a part's signatures to `sums`, telling scalarset members apart by `colours`. Needed only for rare ties. */
  signColoured(kind: number, id: number, slot: number, colours: Int32Array, sums: Int32Array): void {
    const stored = this.kinds[kind];
    // Colours add nothing if the part contains no scalarset member and has at most one owner.
    if (this.namesOf(kind, id) === 0 && this.#declared[this.kindAt[slot]].owners.length < 2) return;
    if (stored.form === "value") {
      this.signValue(kind, id, slot, colours, (name, signature) => {
        sums[name] = (sums[name] + avalanche(signature)) | 0;
      });
      return;
    }
    const words = this.content(stored, id);
    const own = new Int32Array(sums.length);
    for (let at = 0; at < words.length; at += stored.form === "unordered" ? 2 : 1) {
      own.fill(0);
      this.signColoured(stored.members, words[at], slot, colours, own);
      const weight = weightOf(stored, words, at);
      for (let name = 0; name < sums.length; name++)
        sums[name] = (sums[name] + avalanche(own[name] ^ weight)) | 0;
    }
  }

  /** Returns a hash of a part that is invariant under renaming. It is used to choose samples. */
  hashOfPart(slot: number, id: number): number {
    const { arena } = this.memory;
    const kind = this.kindAt[slot];
    const { nameCount } = this.names;
    if (nameCount === 0 || this.kinds[kind].signatureLists === 0)
      return arena[this.rowOf(kind, id) + ROW.hashHigh];
    const signatures = this.signaturesAt(kind, id, slot);
    let hash = 0;
    for (let name = 0; name < nameCount; name++) hash = (hash + arena[signatures + name]) | 0;
    return avalanche(hash);
  }

  /**
   * Adds a part's signatures to `sums` and returns 0. If the part has no signatures, returns its hash instead. `salt`
   * identifies where the part was read.
   */
  addPattern(kind: number, id: number, slot: number, salt: number, sums: Int32Array): number {
    const { arena } = this.memory;
    const stored = this.kinds[kind];
    if (sums.length === 0 || stored.signatureLists === 0 || stored.declared?.role === "budget")
      return avalanche(salt ^ arena[this.rowOf(kind, id) + ROW.hashHigh]);
    const signatures = this.signaturesAt(kind, id, slot);
    for (let name = 0; name < sums.length; name++)
      sums[name] = (sums[name] + avalanche(salt ^ arena[signatures + name])) | 0;
    return 0;
  }
}

/** Returns a weight for a member of a part, from the part's kind and the member's position or count. */
function weightOf({ ordinal, form }: StoredKind, words: readonly number[], at: number): number {
  const place = form === "unordered" ? words[at + 1] + 0x1000 : at + 1;
  return Math.imul(place, 0x9e3779b1) ^ Math.imul(ordinal + 1, 0x3c6ef372);
}

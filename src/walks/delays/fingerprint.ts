/**
 * A 64-bit fingerprint of some parts that is the same for all renamings of scalarset members. It adds up the signatures of
 * each member, and needs no representative. States that are not symmetric may have equal signatures, for example if
 * a record names two peers. That can hide a failure, so a search that uses fingerprints claims no coverage.
 */
import type { PartStore } from "../../engine/parts/part-store.ts";
import { avalanche, withRoomFor } from "../../engine/parts/words.ts";

const GOLDEN_RATIO = 0x9e3779b1;
const HIGH_SALT = 0x3c6ef372;

export class Fingerprint {
  low = 0;
  high = 0;
  readonly #parts: PartStore;
  /** By slot. A signature says who owns the slot, so symmetric slots must have the same salt. */
  readonly #salts: Int32Array;
  /** By scalarset member. */
  readonly #sums: Int32Array;
  /** By slot and part; 0 if not computed yet. */
  readonly #blindHashes: Int32Array[];

  constructor(parts: PartStore) {
    const { nameCount } = parts.names;
    this.#parts = parts;
    this.#salts = parts.kindAt.map((kind, slot) =>
      Math.imul(1 + (nameCount === 0 ? slot : kind), GOLDEN_RATIO),
    );
    this.#sums = new Int32Array(nameCount);
    this.#blindHashes = Array.from(parts.kindAt, () => new Int32Array(0));
  }

  begin(): void {
    for (let name = 0; name < this.#sums.length; name++) this.#sums[name] = 0;
    this.low = 0;
    this.high = 0;
  }

  /** Adds the part in a slot. The order of the additions does not matter. */
  addPart(slot: number, part: number): void {
    const salt = this.#salts[slot] ^ this.#blindHashOf(slot, part);
    this.addHash(this.#parts.addPattern(this.#parts.kindAt[slot], part, slot, salt, this.#sums));
  }

  /** The signatures of a record or a link have few bits. So this hashes its members, and treats all scalarset members alike. */
  #blindHashOf(slot: number, part: number): number {
    const parts = this.#parts;
    const stored = parts.kinds[parts.kindAt[slot]];
    if (this.#sums.length === 0 || stored.form === "value") return 0;
    const known = part < this.#blindHashes[slot].length ? this.#blindHashes[slot][part] : 0;
    if (known !== 0) return known;
    const words = parts.content(stored, part);
    const isCounted = stored.form === "unordered";
    const sums = new Int32Array(this.#sums.length);
    let hash = 0;
    for (let at = 0; at < words.length; at += isCounted ? 2 : 1)
      hash += parts.addPattern(
        stored.members,
        words[at],
        slot,
        avalanche(isCounted ? words[at + 1] : at),
        sums,
      );
    this.#blindHashes[slot] = withRoomFor(this.#blindHashes[slot], part);
    this.#blindHashes[slot][part] = sums.reduce((total, sum) => total + avalanche(sum), hash) | 1;
    return this.#blindHashes[slot][part];
  }

  /** Adds a field or a message of the part in a slot. `role` tells it from the other members. */
  addMember(slot: number, member: number, role: number): void {
    const parts = this.#parts;
    const salt = this.#salts[slot] ^ avalanche(role + 1);
    this.addHash(parts.addPattern(parts.kinds[parts.kindAt[slot]].members, member, slot, salt, this.#sums));
  }

  /** Completes `low` and `high`. */
  end(): void {
    const { setOf } = this.#parts.names;
    for (let name = 0; name < this.#sums.length; name++) this.addHash(this.#sums[name] + setOf[name]);
  }

  addHash(hash: number): void {
    if (hash === 0) return;
    this.low = (this.low + avalanche(hash)) | 0;
    this.high = (this.high + avalanche(Math.imul(hash, GOLDEN_RATIO) ^ HIGH_SALT)) | 0;
  }
}

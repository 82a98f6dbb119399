/**
 * The evaluations that have passed the test of equivariance in any worker, so that the others need not repeat it.
 *
 * A worker's own tree already lets one test stand for all states that agree on the evaluation's reads. This cache does the same
 * across workers. It holds only tests whose renamings have read nothing more, so skipping a test changes no tree, and no result.
 * Each worker has its own ids, so an evaluation is identified by hashes of content, as in the audit's cache.
 */
import type { PartStore } from "../../../engine/parts/part-store.ts";
import { ROW } from "../../../engine/parts/part-table.ts";
import { fnv } from "../../../engine/parts/words.ts";
import { wideHash } from "../../../sanitizer/audit/audited-evaluation.ts";
import type { Verified } from "../../../sanitizer/audit/verified.ts";
import type { Precision } from "../local/fields.ts";
import { type Column, NO_ENTRY } from "../local/layout.ts";
import type { ValueAt } from "../local/tree.ts";

/** Returns a text for the value with this id. It is the same in all workers. */
export function contentText(parts: PartStore, kind: number, id: number): string {
  const { arena } = parts.memory;
  const row = parts.rowOf(kind, id);
  return `${arena[row + ROW.hashLow]},${arena[row + ROW.hashHigh]}`;
}

/** The cache compares a third hash of the key, so these two start with other values than the usual one. */
function hashOf(key: string): number {
  return wideHash(fnv(key, 0x2c1b3c6d), fnv(key, 0x51ed270b));
}

/** One worker's access to the shared cache. */
export interface SharedTests {
  readonly cache: Verified;
  /** False while the worker's evaluations count as work, which must not depend on the other workers. */
  maySkip: boolean;
}

export class PassedTests {
  readonly #parts: PartStore;
  readonly #shared: SharedTests;
  /** The precisions decide what a column means. */
  readonly #precisions: string;

  constructor(parts: PartStore, shared: SharedTests, precisions: readonly Precision[]) {
    this.#parts = parts;
    this.#shared = shared;
    this.#precisions = precisions.join();
  }

  /** `call` names the function and its arguments. */
  keyOf(call: string, reads: readonly Column[], valueAt: ValueAt): string {
    const values = reads.map((column) => this.#textOf(column, valueAt(column)));
    return `${this.#precisions} ${call} ${values.join(" ")}`;
  }

  has(key: string): boolean {
    return this.#shared.maySkip && this.#shared.cache.agrees(0, hashOf(key), () => key) === true;
  }

  add(key: string): void {
    this.#shared.cache.add(0, hashOf(key), key);
  }

  #textOf({ node, offset, isAfter, field, key }: Column, value: number): string {
    const parts = this.#parts;
    const place = `${node}.${offset}${isAfter ? "'" : ""}`;
    if (field === null || (key !== null && value === NO_ENTRY)) return `${place}=${value}`;
    if (key === null) return `${place}=${contentText(parts, field.kind, value)}`;
    return `${place}=${contentText(parts, parts.kinds[field.variable.ordinal].members, value - 1)}`;
  }
}

/**
 * Notes when a function of a spec reads the iteration order of an unordered collection.
 *
 * `votes.first()`, `votes.find(...)`, a loop over `votes`, or a tie in `maxBy` can single out one of several
 * interchangeable ids. Most such code is symmetric: it computes a sum, or another Set. But a single evaluation cannot
 * prove that. So the read is noted, and the audit repeats the evaluation with the ids in other orders
 * (sanitizer/audit/audit-plan.ts). Reads are noted by the patched methods of Immutable.js (sanitizer/patches/order-reads.ts)
 * and by the arrays of unordered.ts.
 */

import { specScope } from "../../base/spec-scope.ts";
import { callSite, type SourceLocation } from "../call-site.ts";
import type { OrderSite } from "../errors.ts";
import { Scoped } from "../scoped.ts";

/** The state of this thread. Only this file and sanitizer/patches/order-reads.ts touch it. */
export const orderReads = specScope.object(() => ({ wasRead: false, traversalCount: 0 }));

export function noteOrderRead(site?: OrderSite): void {
  orderReads.wasRead = true;
  if (site !== undefined) sites.value?.add(site);
}

/** Lists the members of a collection, and notes no read. The caller's result must not depend on their order. */
export function inAnyOrder<T>(members: Iterable<T>): T[] {
  const { wasRead } = orderReads;
  const all = [...members];
  orderReads.wasRead = wasRead;
  return all;
}

const sites = new Scoped<Set<OrderSite> | null>(null);

/** Calls `run`, and adds to `into` the TLA+ constructs that read an order during the call. */
export function collectingOrderSites<T>(into: Set<OrderSite>, run: () => T): T {
  return sites.during(into, run);
}

/**
 * Calls `evaluate`, and returns the place at which a TypeScript spec first reads an order; null if the stack has none.
 * This takes stack traces, so use it only to explain. An accessor sees the reads, so that they cost nothing at other times.
 */
export function placeOfOrderRead(evaluate: () => unknown): SourceLocation | null {
  let place: SourceLocation | null = null;
  let { wasRead } = orderReads;
  Object.defineProperty(orderReads, "wasRead", {
    get: () => wasRead,
    set(isRead: boolean) {
      // A method such as `union` withdraws the reads that it makes itself. A later read then replaces the place.
      if (isRead && !wasRead) place = callSite() ?? place;
      wasRead = isRead;
    },
  });
  try {
    evaluate();
    return place;
  } finally {
    Object.defineProperty(orderReads, "wasRead", { value: wasRead, writable: true });
  }
}

/** Returns whether an order was read since the last call. */
export function takeOrderRead(): boolean {
  const { wasRead } = orderReads;
  orderReads.wasRead = false;
  return wasRead;
}

/** Returns how often this thread has traversed a Set or Map with several members, even by `every` or the like. */
export function traversals(): number {
  return orderReads.traversalCount;
}

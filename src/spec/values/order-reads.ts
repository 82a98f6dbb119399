/**
 * Notes that a function of a spec went through a collection without an order in the order that it happens to have.
 *
 * `votes.first()`, `votes.find(...)`, a loop over `votes`, or a tie in `maxBy` can single out one of several
 * interchangeable ids. Most such functions do not (they sum up, or build another Set), and nothing in the result tells
 * the two kinds apart. So the order is noted where it is read, and the audit runs each of these functions again with the
 * ids in other orders (guard/audit/audit-plan.ts).
 * The patched methods of Immutable.js (guard/patches/order-reads.ts) and the arrays of unordered.ts note the reads.
 */
import type { OrderSite } from "../errors.ts";

/** The state of this thread. Only this file and guard/patches/order-reads.ts touch it. */
export const orderReads = { wasRead: false, traversalCount: 0 };

/** Notes that the order of a collection without one was read. */
export function noteOrderRead(site?: OrderSite): void {
  orderReads.wasRead = true;
  if (site !== undefined) sites?.add(site);
}

let sites: Set<OrderSite> | null = null;

/** Calls `run`, and adds to a set the constructs of TLA+ that read an order meanwhile. */
export function collectingOrderSites<T>(into: Set<OrderSite>, run: () => T): T {
  const outer = sites;
  sites = into;
  try {
    return run();
  } finally {
    sites = outer;
  }
}

/** Whether an order was read since this was asked last. */
export function takeOrderRead(): boolean {
  const { wasRead } = orderReads;
  orderReads.wasRead = false;
  return wasRead;
}

/** How often this thread has gone through a Set or Map with several members, by any method, such as `every`. */
export function traversals(): number {
  return orderReads.traversalCount;
}

/** Refuses lists that are too long for memory, before they fill it. Otherwise the search would stop without a reason. */

import { specScope } from "../../base/spec-scope.ts";
import { RuleError } from "../errors.ts";

/** A successor takes more memory than this while its action is evaluated and memoized. */
const SUCCESSOR_BYTES_MIN = 400;

/** So many items fit in any process. If the memory limit is lower still, the search stops and says so. */
const ITEMS_ALWAYS_ALLOWED = 100_000;

/** The limit on the instances of all actions, and on those of all properties. */
export const INSTANCES_MAX = 2 ** 20;

/** The limit on the results of one `subsets()`. So many take about 6 GiB in each worker. */
const SUBSETS_MAX = 2 ** 24;

/** The default suits the largest heap that Node.js gives a thread by itself. */
const itemsMax = specScope.variable(Math.floor(2 ** 32 / SUCCESSOR_BYTES_MIN));

/** Sets the memory limit of the search that runs in this thread. */
export function limitLists(memoryBytesMax: number): void {
  itemsMax.value = Math.max(ITEMS_ALWAYS_ALLOWED, Math.floor(memoryBytesMax / SUCCESSOR_BYTES_MIN));
}

/** Calls `run` with a lower limit on the length of lists. */
export function withListsUpTo<Result>(count: number, run: () => Result): Result {
  const outer = itemsMax.value;
  itemsMax.value = Math.min(outer, count);
  try {
    return run();
  } finally {
    itemsMax.value = outer;
  }
}

/** Throws if one call of a spec's function has too many results. `what` names them, as in "successors". */
export function expectRoom(count: number, what: string): void {
  if (count > itemsMax.value)
    throw new RuleError(
      `has more than ${grouped(itemsMax.value)} ${what}, which do not fit in memory; raise --max-memory, or split the choice into several steps`,
    );
}

/** Lists an iterable that may be lazy or endless. */
export function listWithin<T>(items: Iterable<T>, what: string): T[] {
  const listed: T[] = [];
  for (const item of items) expectRoom(listed.push(item), what);
  return listed;
}

/** Returns the number of subsets of this size, or of any size if it is undefined. Throws if there are too many. */
export function countSubsets(itemCount: number, size: number | undefined): number {
  const count = size === undefined ? 2n ** BigInt(itemCount) : binomial(itemCount, size);
  if (count > SUBSETS_MAX)
    throw new RuleError(
      `calls subsets(${size ?? ""}) on ${itemCount} members, which gives ${grouped(count)} subsets, and the limit is ${grouped(SUBSETS_MAX)}; use fewer members, or test a quorum with count()`,
    );
  return Number(count);
}

function binomial(all: number, chosen: number): bigint {
  let count = chosen > all ? 0n : 1n;
  for (let k = 0; k < Math.min(chosen, all - chosen); k++) count = (count * BigInt(all - k)) / BigInt(k + 1);
  return count;
}

export function grouped(count: number | bigint): string {
  return count.toLocaleString("en-US");
}

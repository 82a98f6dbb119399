/**
 * Raft: logs whose first entries are gone (modules/compaction.ts).
 *
 * A state keeps compacted entries, because the properties compare whole logs. A rule gets a log in which placeholders
 * replace them. Reading any member of a placeholder fails an assertion. Placeholders never enter a state.
 */
import { assert } from "dscheck";
import { COMPACTED, type Entry, type Log, termOf } from "./server.ts";

interface Original {
  readonly index: number;
  readonly entry: Entry;
}

/** `isLast` marks the snapshot's last entry. `termAt` and `lastTerm` answer for it, as a snapshot's header does. */
function placeholder(index: number, entry: Entry, isLast: boolean): Entry {
  const known = { [COMPACTED]: { index, entry }, ...(isLast ? { lastIncludedTerm: termOf(entry) } : {}) };
  const fail = (): never => {
    assert(false, `a rule reads log entry ${index}, which its server has compacted`);
  };
  return new Proxy(known, {
    get: (_, key) => (Object.hasOwn(known, key) ? Reflect.get(known, key) : fail()),
    has: (_, key) => Object.hasOwn(known, key) || fail(),
    ownKeys: fail,
    getOwnPropertyDescriptor: fail,
  }) as unknown as Entry;
}

const originalOf = (entry: Entry): Original | undefined =>
  typeof entry === "object" ? Reflect.get(entry, COMPACTED) : undefined;

/** Returns whether an entry is gone. With `compaction=true`, a rule that reads such an entry fails an assertion. */
export const isCompacted = (entry: Entry): boolean => originalOf(entry) !== undefined;

/** Replaces the first `count` entries by placeholders. */
export function hidden(log: Log, count: number): Log {
  return log.map((entry, at) =>
    at < count && !isCompacted(entry) ? placeholder(at + 1, entry, at + 1 === count) : entry,
  );
}

/** Undoes `hidden`. Fails if a placeholder has moved, or is no longer among the first `count` entries. */
export function revealed(log: Log, count = log.size): Log {
  if (!log.some(isCompacted)) return log;
  return log.map((entry, at) => {
    const original = originalOf(entry);
    if (original === undefined) return entry;
    const { index } = original;
    assert(
      index === at + 1 && index <= count,
      `a rule moves or restores log entry ${index}, which its server has compacted`,
    );
    return original.entry;
  });
}

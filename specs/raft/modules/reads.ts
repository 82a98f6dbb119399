/**
 * The clients' side of reads, shared by the modules that serve them. A read must see every write that was committed
 * before the read began.
 *
 * A read returns the state at a log index. Empty entries and configurations do not count as writes, because a client
 * cannot observe them.
 */
import { type Model, register, type State, type Value, value } from "dscheck";
import { Map, Record, Set } from "immutable";
import { type AnyFeature, allReductions, feature, type ServerWith } from "../feature.ts";
import { type Entry, hasCommittedInTerm } from "../server.ts";

/** Switch this module on with `readIndex=true`, `followerReads=true` or `leases=true`. */
export interface Reads {
  readonly rules: ReadRules<ServerWith<this>>;
}

export interface ReadRules<Me> {
  /** Returns whether a leader knows every commit from before its term (dissertation, section 6.4, step 1). */
  readonly mayRead: (me: Me) => boolean;
}

export interface Readers {
  readonly feature: AnyFeature;
  /** Starts a client's read. Returns the next state and the number of the read. */
  readonly begin: (s: State) => readonly [State, number];
  /** Completes a read: the client receives the state at this log index. */
  readonly answer: (s: State, read: number, index: number) => State;
}

type Event = Value<{
  readonly kind: "write" | "begin" | "answer";
  readonly read: number;
  readonly index: number;
}>;

/** `mustSee` maps each open read to the index of the last write that was committed before the read began. */
const Observed = Record(
  { lastWrite: 0, mustSee: Map<number, number>(), answers: "none" as "none" | "fresh" | "stale" },
  "Observed",
);

const isWrite = (entry: Entry): boolean =>
  typeof entry === "number" || !("isNoOp" in entry || "configuration" in entry || "expires" in entry);

export function declareReaders(m: Model, count: number): Readers {
  const budget = m.budget("reads", count);
  const observed = m.history("observed", Observed(), (all, { kind, read, index }: Event) => {
    if (kind === "write") return all.set("lastWrite", Math.max(all.lastWrite, index));
    if (kind === "begin") return all.set("mustSee", all.mustSee.set(read, all.lastWrite));
    const isStale = all.answers === "stale" || index < all.mustSee.get(read, 0);
    return all.merge({ mustSee: all.mustSee.delete(read), answers: isStale ? "stale" : "fresh" });
  });
  m.invariant("NoStaleRead", (s) => s.get(observed).answers !== "stale", {
    premise: (s) => s.get(observed).answers !== "none",
    meaning: "a read sees every write that was committed before the read started",
  });
  return {
    feature: feature<Reads>({
      name: "reads",
      ownRules: () => ({ mayRead: hasCommittedInTerm }),
      committed: (s, index, entry) =>
        isWrite(entry) ? s.record(observed, value({ kind: "write", read: 0, index })) : s,
      keeps: allReductions(),
    }),
    begin: (s) => {
      const read = count - s.left(budget) + 1;
      return [s.spend(budget).record(observed, value({ kind: "begin", read, index: 0 })), read];
    },
    answer: (s, read, index) => s.record(observed, value({ kind: "answer", read, index })),
  };
}

/**
 * Adds the property LinearizableReads. The clients see a register that holds the index of the last write. A write is
 * called and returns in the step that first commits it. A real write spans that step, so this hides no violation.
 */
export function withLinearizableReads(m: Model, readers: Readers): Readers {
  const ops = m.linearizable("LinearizableReads", register<number>(0));
  const writes = m.cell("writes", Set<number>());
  return {
    feature: {
      ...readers.feature,
      committed(before, index, entry, leader) {
        const s = readers.feature.committed?.(before, index, entry, leader) ?? before;
        if (!isWrite(entry) || s.get(writes).has(index)) return s;
        const called = ops.call(s, "writer", { type: "write", value: index });
        return ops.returns(called, "writer", "ok").update(writes, (all) => all.add(index));
      },
    },
    begin(s) {
      const [next, read] = readers.begin(s);
      return [ops.call(next, `reader${read}`, { type: "read" }), read];
    },
    answer(s, read, index) {
      const seen = s.get(writes).filter((write) => write <= index);
      return ops.returns(readers.answer(s, read, index), `reader${read}`, seen.max() ?? 0);
    },
  };
}

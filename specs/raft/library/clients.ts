/** Two ways to check that the clients' reads and writes of one register are linearizable. Client n writes the value n. */
import { changed, type Model, register, type State, value } from "dscheck";
import { type List, Map, Set } from "immutable";

export interface Call {
  readonly client: number;
  readonly isRead: boolean;
}

export interface Clients {
  call(s: State, call: Call): State;
  /** `writes` are the writes of the log, up to the index at which the operation takes effect. */
  returns(s: State, call: Call, writes: List<number>): State;
}

/** Tries every order of the operations. The cost is exponential in the number of open calls. */
export function clientsInAnyOrder(m: Model): Clients {
  const operations = m.linearizable("Linearizable", register<number | null>(null));
  m.accept("left-open:Linearizable", "a leader that loses its term never answers its open writes");
  return {
    call: (s, { client, isRead }) =>
      operations.call(s, client, isRead ? { type: "read" } : { type: "write", value: client }),
    returns: (s, { client, isRead }, writes) =>
      operations.returns(s, client, isRead ? writes.last(null) : "ok"),
  };
}

interface Calls {
  readonly proposed: Set<number>;
  /** The writes up to the last one that was acknowledged or read. */
  readonly visible: Set<number>;
  /** For each open call, the writes that were visible when it began. */
  readonly mustSee: Map<number, Set<number>>;
  readonly wrong: string | null;
}

/** `writes` is null when the call begins. */
type Event = Call & { readonly writes: List<number> | null };

/** Tries only the order of the log, which is the order that Raft promises. */
export function clientsInLogOrder(m: Model): Clients {
  const none: Calls = value({
    proposed: Set<number>(),
    visible: Set<number>(),
    mustSee: Map<number, Set<number>>(),
    wrong: null,
  });
  const calls = m.history("calls", none, callsAfter);
  m.invariant("Linearizable", (s) => s.get(calls).wrong === null, {
    meaning: "each operation comes after all writes that were acknowledged or read before it began",
  });
  return {
    call: (s, call) => s.record(calls, { ...call, writes: null }),
    returns: (s, call, writes) => s.record(calls, { ...call, writes }),
  };
}

function callsAfter(calls: Calls, { client, isRead, writes }: Event): Calls {
  const { proposed, visible, mustSee, wrong } = calls;
  if (wrong !== null) return calls;
  if (writes === null)
    return changed(calls, {
      proposed: isRead ? proposed : proposed.add(client),
      mustSee: mustSee.set(client, visible),
    });
  const operation = `${isRead ? "read" : "write"} ${client}`;
  const missed = mustSee.get(client, Set<number>()).subtract(writes).max();
  if (missed !== undefined)
    return changed(calls, { wrong: `${operation} misses the earlier write ${missed}` });
  const invented = writes.find((write) => !proposed.has(write));
  if (invented !== undefined)
    return changed(calls, { wrong: `${operation} sees ${invented}, which no client wrote` });
  return changed(calls, { visible: visible.union(writes), mustSee: mustSee.delete(client) });
}

/**
 * Clients of a Raft cluster, which submit operations with an id and may retry them.
 *
 * Published bugs need this file. New specs should use ../modules/sessions.ts.
 *
 * A leader responds to an operation once it has committed it. A client that gets no response may resubmit the operation
 * to the current leader. If a leader refuses an operation because too many are pending, the refusal is final. A server
 * applies committed entries in order.
 */
import {
  type Environment,
  type IdSet,
  type Model,
  type ModelValue,
  type State,
  type StateView,
  type Value,
  value,
} from "dscheck";
import { List, Record, type RecordOf, Set } from "immutable";
import type { Cluster } from "../cluster-interface.ts";
import { COUNTER } from "../counter.ts";
import { asFollower, type Entry, type Log, type Node, termOf } from "../server.ts";

type Operation = ModelValue<"operation">;
interface OperationEntry {
  readonly term: number;
  readonly operation: Operation;
}

export interface ClientsOptions {
  readonly operations: number;
  /** The number of resubmissions, over all operations. */
  readonly retries: number;
  /** Whether a server applies an operation that it has applied before. */
  readonly repeats: "applied" | "ignored";
  /** The maximum number of uncommitted entries at a leader; 0 means no limit. */
  readonly waitingMax: number;
  /** When a leader enforces `waitingMax`: before it appends the entry, after it, or never. */
  readonly refuses: "before" | "after" | "never";
  /** `restarts`: crashed servers may restart. `partitions`: the network may be partitioned. */
  readonly restarts: boolean;
  readonly partitions: boolean;
  /** Which servers execute operations. RedisRaft executed them only on a server with a waiting client. */
  readonly applies: "everywhere" | "for-clients";
  /** Whether to check that the results of the operations are linearizable. */
  readonly linearizable?: boolean;
}

interface MachineFields {
  readonly applied: number;
  /** The operations that the server has executed, in order. */
  readonly data: List<Operation>;
}
type MachineRecord = RecordOf<MachineFields>;
const Machine = Record<MachineFields>({ applied: 0, data: List() }, "Machine");

type Place = Value<{ readonly index: number; readonly term: number }>;

const placesIn = (log: Log): List<Place> =>
  log.map((entry, at) => value({ index: at + 1, term: termOf(entry) }));

const operationIn = (entry: Entry): Operation => (entry as unknown as OperationEntry).operation;

/** Declares the property Linearizable. Each operation is its own client, which accepts only the first response. */
function declareResponses(m: Model) {
  const ops = m.linearizable("Linearizable", COUNTER);
  const waiting = m.cell("waiting", Set<Operation>());
  return {
    call: (s: State, operation: Operation): State =>
      ops.call(s, operation, "increment").update(waiting, (all) => all.add(operation)),
    /** `count` is the number of operations executed so far; null for a refusal. */
    respond(s: State, operation: Operation, count: number | null): State {
      if (!s.get(waiting).has(operation)) return s;
      const next = s.update(waiting, (all) => all.delete(operation));
      return count === null ? ops.fails(next, operation) : ops.returns(next, operation, count);
    },
  };
}

export function declareClients(
  m: Model,
  nodes: IdSet<Node>,
  { server, become }: Cluster,
  environment: Environment,
  options: ClientsOptions,
): void {
  const operations = m.scalarset("operation", options.operations);
  m.limit("operations", options.operations);
  const submitted = m.cell("submitted", Set<Operation>());
  const refused = m.cell("refused", Set<Operation>());
  const retries = m.budget("retries", options.retries);
  const machine = m.perNode("machine", nodes, Machine());
  /** The index and term of each entry that a leader accepted while at least half of the servers were down. */
  const stranded = m.history("stranded", Set<Place>(), (all, place: Place) => all.add(place));
  /** The index and term of each entry that was uncommitted when its leader stepped down. */
  const abandoned = m.history("abandoned", Set<Place>(), (all, place: Place) => all.add(place));
  /** The index and term of each entry that a leader accepted while another server led a later term. */
  const late = m.history("late", Set<Place>(), (all, place: Place) => all.add(place));
  const responses = options.linearizable ? declareResponses(m) : null;

  const leads = (s: StateView, i: Node): boolean =>
    s.get(server, i).role === "leader" && !environment.isDown(s, i);

  // A client submits or resubmits an operation to leader i.
  m.action("Submit", { i: nodes, operation: operations }, (s, { i, operation }) => {
    const me = s.get(server, i);
    if (me.role !== "leader" || s.get(refused).has(operation)) return;
    const isRepeated = s.get(submitted).has(operation);
    const isAlone = nodes.some((j) => leads(s, j) && s.get(server, j).currentTerm > me.currentTerm);
    const sent = isRepeated ? s.spend(retries) : (responses?.call(s, operation) ?? s);
    const next = sent.update(submitted, (all) => all.add(operation));
    const entry: Entry = value({ term: me.currentTerm, operation });
    const place: Place = value({ index: me.log.size + 1, term: me.currentTerm });
    const isStranded = 2 * nodes.count((j) => environment.isDown(s, j)) >= nodes.size;
    const append = (given: State): State => {
      const outdated = isAlone ? given.record(late, place) : given;
      const from = isStranded ? outdated.record(stranded, place) : outdated;
      return become(
        from,
        i,
        me.update("log", (log) => log.push(entry)),
      );
    };
    const isFull = options.waitingMax > 0 && me.log.size - me.commitIndex >= options.waitingMax;
    if (!isFull || options.refuses === "never") return append(next);
    const refusing = (responses?.respond(next, operation, null) ?? next).update(refused, (all) =>
      all.add(operation),
    );
    return options.refuses === "before" ? refusing : append(refusing);
  });

  // Server i applies the next entry that it knows to be committed.
  m.action("Apply", { i: nodes }, (s, { i }) => {
    const { log, commitIndex, role } = s.get(server, i);
    const { applied, data } = s.get(machine, i);
    if (applied >= commitIndex) return;
    const operation = operationIn(log.get(applied)!);
    const executes = options.applies === "everywhere" || role === "leader";
    const isRepeated = options.repeats === "ignored" && data.includes(operation);
    const after = executes && !isRepeated ? data.push(operation) : data;
    const next = s.set(machine, i, Machine({ applied: applied + 1, data: after }));
    if (responses === null || role !== "leader") return next;
    return responses.respond(next, operation, after.indexOf(operation) + 1);
  });

  // Leader i cannot reach a majority and steps down. A later leader may still commit its pending entries.
  m.action(
    "StepDown",
    { i: nodes },
    (s, { i }) => {
      const me = s.get(server, i);
      const reached = nodes.count(
        (j) => !environment.isDown(s, j) && !environment.isPaused(s, j) && !environment.isCut(s, j, i),
      );
      if (me.role !== "leader" || reached >= nodes.majority) return;
      const next = s.set(server, i, asFollower(me));
      return placesIn(me.log)
        .skip(me.commitIndex)
        .reduce((made, place) => made.record(abandoned, place), next);
    },
    // Only a partition, or crashes of half the servers, keep a leader from a majority.
    { expected: options.partitions && nodes.size >= 2 },
  );

  const one = { i: nodes };
  const committed = (s: StateView, i: Node): Log => {
    const { log, commitIndex } = s.get(server, i);
    return log.take(commitIndex);
  };

  m.invariant(
    "ApplyEffect",
    one,
    (s, { i }) => {
      const { applied, data }: MachineRecord = s.get(machine, i);
      const all = committed(s, i).take(applied).map(operationIn);
      return data.equals(options.repeats === "ignored" ? List(all.toOrderedSet()) : all);
    },
    { meaning: "a server's state machine contains exactly the operations of its applied log entries" },
  );
  m.invariant(
    "AppliedOnce",
    one,
    (s, { i }) => {
      const { data } = s.get(machine, i);
      return data.toSet().size === data.size;
    },
    { meaning: "no operation is executed twice (plain Raft does not guarantee this if clients retry)" },
  );
  m.invariant(
    "FewWait",
    one,
    (s, { i }) => {
      const { role, log, commitIndex } = s.get(server, i);
      return role !== "leader" || options.waitingMax === 0 || log.size - commitIndex <= options.waitingMax;
    },
    { meaning: "a leader has at most waitingMax uncommitted entries" },
  );
  m.invariant(
    "RefusedIsFinal",
    one,
    (s, { i }) => committed(s, i).every((entry) => !s.get(refused).has(operationIn(entry))),
    { meaning: "an operation that was refused is never committed" },
  );
  // This invariant fails with restarts: a restarted server may acknowledge entries that were sent while it was down.
  if (!options.restarts)
    m.invariant(
      "NoCommitWithoutMajority",
      one,
      (s, { i }) => {
        const taken = s.get(stranded);
        return taken.isEmpty() || placesIn(committed(s, i)).every((place) => !taken.has(place));
      },
      { meaning: "if a leader appends an entry while no majority is up, that entry is never committed" },
    );
  m.reachable(
    "AbandonedCommitted",
    (s) => {
      const left = s.get(abandoned);
      return !left.isEmpty() && nodes.some((i) => placesIn(committed(s, i)).some((place) => left.has(place)));
    },
    {
      meaning: "an operation is committed after the leader that accepted it has stepped down",
      expected: options.partitions && nodes.size >= 3,
    },
  );
  m.invariant(
    "FunctionalLeader",
    one,
    (s, { i }) => {
      const { role, currentTerm } = s.get(server, i);
      if (role !== "leader") return true;
      const taken = s.get(late);
      return placesIn(committed(s, i)).every((place) => place.term !== currentTerm || !taken.has(place));
    },
    { meaning: "a stale leader never commits an entry that it appended after it became stale" },
  );
}

/** etcd-raft: the variables of a cluster, and how actions read and write the memory of a node. */
import { type Model, type State, type StateView, type Value, value } from "dscheck";
import { List, Map, Set } from "immutable";
import { paperRules } from "../../raft/protocol.ts";
import { type Entry, type Log, type Node, Server } from "../../raft/server.ts";
import { Disk, type DiskRecord, Library, type Memory, type Message, type Outbox } from "./node.ts";

export interface Parameters {
  readonly nodes: number;
  readonly founders: number;
  readonly elections: number;
  readonly proposals: number;
  readonly appends: number;
  readonly heartbeats: number;
  readonly changes: number;
  readonly snapshots: number;
  readonly restart: number;
  readonly batching: boolean;
  readonly atomicReady: boolean;
  readonly bug: "none" | "send-before-save" | "vote-not-saved";
}

/** A committed entry. `by` is the term of the first leader that committed it. */
type Chosen = Value<{ readonly entry: Entry; readonly by: number }>;

export type Cluster = ReturnType<typeof declareCluster>;

export function declareCluster(m: Model, p: Parameters) {
  const nodes = m.scalarset("node", p.nodes);
  // The library's memory.
  const server = m.perNode("server", nodes, Server());
  const library = m.perNode("library", nodes, Library());
  const outbox = m.perNode<Node, Outbox>("outbox", nodes, Map());
  // The application: the unsaved and unsent parts of its current Ready, its disk, and its last applied index.
  const unsaved = m.perNode<Node, DiskRecord | null>("unsaved", nodes, null);
  const unsent = m.perNode<Node, Outbox | null>("unsent", nodes, null);
  const disk = m.perNode("disk", nodes, Disk());
  const applied = m.perNode("applied", nodes, 0);
  const net = m.network<Message>("net", nodes, { kind: "bag" });

  const leaders = m.history(
    "leaders",
    Map<number, Set<Node>>(),
    (all, { term, i }: { term: number; i: Node }) => all.set(term, all.get(term, Set<Node>()).add(i)),
  );
  const chosen = m.history("chosen", List<Chosen>(), (all, { log, by }: { log: Log; by: number }) =>
    all.concat(log.skip(all.size).map((entry) => value({ entry, by }))),
  );

  const memoryOf = (s: StateView, i: Node): Memory => ({
    i,
    me: s.get(server, i),
    library: s.get(library, i),
    outbox: s.get(outbox, i),
  });

  /** Returns the state with a node's memory replaced. Records a new leader or a leader's commit in the histories. */
  const withMemory = (s: State, node: Memory): State => {
    const { i, me } = node;
    const before = s.get(server, i);
    const next = s.set(server, i, me).set(library, i, node.library).set(outbox, i, node.outbox);
    if (me.role !== "leader") return next;
    if (before.role !== "leader" || before.currentTerm !== me.currentTerm)
      return next.record(leaders, { term: me.currentTerm, i });
    if (me.commitIndex === before.commitIndex) return next;
    return next.record(chosen, { log: me.log.take(me.commitIndex), by: me.currentTerm });
  };

  /** Returns whether the application is processing a Ready. */
  const isBusy = (s: StateView, i: Node): boolean => s.get(unsaved, i) !== null || s.get(unsent, i) !== null;

  /**
   * Returns whether the library has anything to save or send. It need not compare the log with the disk, because every
   * change of the log also puts a message into the outbox.
   */
  const hasOutput = (s: StateView, i: Node): boolean =>
    !s.get(outbox, i).isEmpty() ||
    s.get(server, i).currentTerm !== s.get(disk, i).currentTerm ||
    s.get(server, i).commitIndex !== s.get(disk, i).commitIndex;

  return {
    nodes,
    rules: paperRules(nodes),
    variables: { server, library, outbox, unsaved, unsent, disk, applied, net },
    histories: { leaders, chosen },
    memoryOf,
    withMemory,
    isBusy,
    hasOutput,
  };
}

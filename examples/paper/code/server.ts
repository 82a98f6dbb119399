/**
 * A Raft server (Ongaro, Ousterhout 2014, figure 2), as ordinary code. It has no timers and no sockets: its owner calls
 * its methods, and passes on its messages. server.test.ts tests it with the traces of ../raft.ts.
 */
export interface Entry {
  readonly term: number;
  readonly command: number;
}

interface Envelope {
  readonly from: string;
  readonly to: string;
  readonly term: number;
}

type RequestVote = { type: "RequestVote"; lastLogIndex: number; lastLogTerm: number };
type VoteReply = { type: "VoteReply"; granted: boolean };
type Append = {
  type: "Append";
  prevLogIndex: number;
  prevLogTerm: number;
  entries: Entry[];
  leaderCommit: number;
};
type AppendReply = { type: "AppendReply"; success: boolean; match: number };
type Body = RequestVote | VoteReply | Append | AppendReply;

export type Message = Envelope & Body;

/** The fields that survive a restart. */
export interface Disk {
  currentTerm: number;
  votedFor: string | null;
  log: Entry[];
}

export class Server {
  readonly disk: Disk;
  role: "follower" | "candidate" | "leader" = "follower";
  commitIndex = 0;
  /** These two have a meaning only while this server leads. */
  readonly nextIndex = new Map<string, number>();
  readonly matchIndex = new Map<string, number>();
  readonly #id: string;
  readonly #peers: readonly string[];
  readonly #transmit: (message: Message) => void;
  readonly #votes = new Set<string>();

  constructor(id: string, cluster: readonly string[], disk: Disk, transmit: (message: Message) => void) {
    this.disk = disk;
    this.#id = id;
    this.#peers = cluster.filter((other) => other !== id);
    this.#transmit = transmit;
  }

  /** Starts an election, unless this server leads. */
  timeout(): void {
    if (this.role === "leader") return;
    this.role = "candidate";
    this.disk.currentTerm += 1;
    this.disk.votedFor = this.#id;
    this.#votes.clear();
    this.#votes.add(this.#id);
    const lastLogIndex = this.disk.log.length;
    for (const peer of this.#peers)
      this.#send(peer, { type: "RequestVote", lastLogIndex, lastLogTerm: this.#termAt(lastLogIndex) });
  }

  /** Returns whether this server leads, and so has accepted the command. */
  propose(command: number): boolean {
    if (this.role !== "leader") return false;
    this.disk.log.push({ term: this.disk.currentTerm, command });
    return true;
  }

  /** Sends a peer the entries that it may lack, or a heartbeat. */
  replicate(peer: string): void {
    if (this.role !== "leader" || !this.#peers.includes(peer)) return;
    const prevLogIndex = this.nextIndex.get(peer)! - 1;
    this.#send(peer, {
      type: "Append",
      prevLogIndex,
      prevLogTerm: this.#termAt(prevLogIndex),
      entries: this.disk.log.slice(prevLogIndex),
      leaderCommit: this.commitIndex,
    });
  }

  /** Commits the last entry that a majority stores, if it is of this term. */
  advanceCommit(): void {
    if (this.role !== "leader") return;
    const stored = [this.disk.log.length, ...this.matchIndex.values()].sort((a, b) => b - a);
    const index = stored[this.#majority - 1];
    if (index > this.commitIndex && this.#termAt(index) === this.disk.currentTerm) this.commitIndex = index;
  }

  receive(message: Message): void {
    if (message.term > this.disk.currentTerm) {
      this.disk.currentTerm = message.term;
      this.disk.votedFor = null;
      this.role = "follower";
    }
    if (message.type === "RequestVote") this.#onRequestVote(message);
    else if (message.type === "VoteReply") this.#onVoteReply(message);
    else if (message.type === "Append") this.#onAppend(message);
    else this.#onAppendReply(message);
  }

  #onRequestVote({ from, term, lastLogIndex, lastLogTerm }: Envelope & RequestVote): void {
    const { currentTerm, votedFor, log } = this.disk;
    const ownLastTerm = this.#termAt(log.length);
    const isUpToDate = lastLogTerm === ownLastTerm ? lastLogIndex >= log.length : lastLogTerm > ownLastTerm;
    const granted = term === currentTerm && (votedFor === null || votedFor === from) && isUpToDate;
    if (granted) this.disk.votedFor = from;
    this.#send(from, { type: "VoteReply", granted });
  }

  #onVoteReply({ from, term, granted }: Envelope & VoteReply): void {
    if (this.role !== "candidate" || term !== this.disk.currentTerm || !granted) return;
    this.#votes.add(from);
    if (this.#votes.size < this.#majority) return;
    this.role = "leader";
    for (const peer of this.#peers) {
      this.nextIndex.set(peer, this.disk.log.length + 1);
      this.matchIndex.set(peer, 0);
    }
  }

  #onAppend({ from, term, prevLogIndex, prevLogTerm, entries, leaderCommit }: Envelope & Append): void {
    const isCurrent = term === this.disk.currentTerm;
    if (isCurrent && this.role === "candidate") this.role = "follower";
    if (!isCurrent || this.#termAt(prevLogIndex) !== prevLogTerm) {
      this.#send(from, { type: "AppendReply", success: false, match: 0 });
      return;
    }
    for (const [offset, entry] of entries.entries()) {
      const index = prevLogIndex + offset + 1;
      if (this.#termAt(index) !== entry.term)
        this.disk.log.splice(index - 1, Number.POSITIVE_INFINITY, entry);
    }
    const match = prevLogIndex + entries.length;
    this.commitIndex = Math.max(this.commitIndex, Math.min(leaderCommit, match));
    this.#send(from, { type: "AppendReply", success: true, match });
  }

  #onAppendReply({ from, term, success, match }: Envelope & AppendReply): void {
    if (this.role !== "leader" || term !== this.disk.currentTerm) return;
    if (!success) {
      this.nextIndex.set(from, Math.max(1, this.nextIndex.get(from)! - 1));
      return;
    }
    const known = Math.max(match, this.matchIndex.get(from)!);
    this.matchIndex.set(from, known);
    this.nextIndex.set(from, known + 1);
  }

  get #majority(): number {
    return Math.floor((this.#peers.length + 1) / 2) + 1;
  }

  /** Indexes count from 1. A missing entry has the term 0. */
  #termAt(index: number): number {
    return this.disk.log[index - 1]?.term ?? 0;
  }

  #send(to: string, body: Body): void {
    this.#transmit({ ...body, from: this.#id, to, term: this.disk.currentTerm });
  }
}

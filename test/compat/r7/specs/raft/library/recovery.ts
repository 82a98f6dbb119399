/**
 * A generous schedule without faults. It delivers all messages after each input, so candidates never duel. It tries the
 * cheapest remedy first: a write and heartbeats, then the further timers, then an election of each node in turn.
 */
import type { Trial } from "dscheck";
import { hasTimer, isWaitingSpare } from "./inputs.ts";
import type { Plan } from "./plan.ts";
import { committedIn, leads, membersIn, type Node, type RaftView, votersIn } from "./view.ts";

/** How often each node gets its turn as the candidate. */
const TURNS = 3;
/** Added to the heartbeats and timeouts that the lengths of the logs and the differences of the terms call for. */
const RETRIES = 3;
/** Nodes may answer each other until a timer fires, so the next input comes after this many deliveries for each node. */
const DELIVERIES_PER_INPUT = 50;
/** The schedule ends after this many deliveries for each node. */
const DELIVERIES_MAX = 2500;

export class Recovery {
  private readonly trial: Trial<Node, RaftView>;
  private readonly plan: Plan;
  private readonly nodes: readonly Node[];
  /** The nodes whose removal was never requested. Only they must commit. */
  private readonly staying: readonly Node[];
  private readonly firstWrite: number;
  private readonly given: { readonly input: string; readonly node: Node }[] = [];
  private readonly delivered: string[] = [];
  private writes = 0;

  constructor(trial: Trial<Node, RaftView>, plan: Plan, nodes: readonly Node[], staying: readonly Node[]) {
    this.trial = trial;
    this.plan = plan;
    this.nodes = nodes;
    this.staying = staying;
    this.firstWrite = plan.limit("propose") + plan.limit("read") + 1;
  }

  succeeds(): boolean {
    return (this.run() || this.needsRemovedNode()) && this.trial.crashed() === null;
  }

  /** Returns lines that say how each node ended, and what was tried. */
  report(): string[] {
    const inputs = this.given.map(({ input }) => input).filter((input, at, all) => all.indexOf(input) === at);
    return [
      ...this.nodes.map((i) => {
        const { role, term, commit, log } = this.trial.view(i);
        return `${i.name} ends as ${role} in term ${term}, with ${commit} of ${log.size} entries committed`;
      }),
      ...inputs.map((input) => {
        const given = this.given.filter((one) => one.input === input);
        return `tried ${given.length} x ${input} at ${names(this.nodes.filter((i) => given.some(({ node }) => node === i)))}`;
      }),
      `delivered ${this.delivered.length} messages; the last ones: ${this.delivered.slice(-4).join(", ") || "none"}`,
    ];
  }

  symptom(): string {
    const [leader, crash] = [this.leader(), this.trial.crashed()];
    if (crash !== null) return crash;
    if (leader === undefined) return "no leader is elected";
    return `no new write commits on ${names(this.behind(leader))}, although ${leader.name} leads`;
  }

  private run(): boolean {
    this.deliverAll();
    if (this.commitsWrite()) return true;
    for (let turn = 0; turn < TURNS; turn++)
      for (const candidate of this.candidates()) {
        if (this.delivered.length > DELIVERIES_MAX * this.nodes.length) return false;
        this.fireTimers();
        if (this.commitsWrite()) return true;
        this.holdElection(candidate, turn);
        if (this.commitsWrite()) return true;
      }
    return false;
  }

  /** A removal may have been refused or lost. Its node is then still a voter, and may be the only one that can win. */
  private candidates(): Node[] {
    const isVoter = (i: Node): boolean => votersIn(this.trial.view(i), this.plan).includes(i.number);
    return [...this.staying, ...this.nodes.filter((i) => !this.staying.includes(i) && isVoter(i))];
  }

  private commitsWrite(): boolean {
    const leader = this.leader();
    if (leader === undefined) return false;
    this.give(leader, "propose", this.firstWrite + this.writes++);
    // A leader may go back by only one entry for each heartbeat, and then send only one.
    const entries = this.trial.view(leader).log.count((entry) => (entry.value ?? 0) < this.firstWrite);
    const heartbeats = this.plan.hello.inputs.includes("heartbeat") ? 2 * entries + RETRIES : 0;
    for (let count = 0; count < heartbeats && this.behind(leader).length > 0; count++)
      for (const i of this.nodes) if (leads(this.trial.view(i))) this.give(i, "heartbeat");
    return this.behind(leader).length === 0;
  }

  private fireTimers(): void {
    for (const input of this.plan.timers)
      for (const i of this.nodes) if (hasTimer(this.trial.view(i), this.plan, input)) this.give(i, input);
  }

  /** A node that a working leader serves does not time out. A needless change of leader would hide a stuck follower. */
  private holdElection(candidate: Node, turn: number): void {
    const [leader, lastWrite] = [this.leader(), this.firstWrite + this.writes - 1];
    const works = leader !== undefined && this.writes > 0 && this.hasCommitted(leader, lastWrite);
    const unserved = works ? this.behind(leader) : this.candidates();
    if (!unserved.includes(candidate)) return;
    // The heartbeats have renewed the followers' trust in their leader. Some libraries end it only at a timeout.
    if (!works) this.fireTimers();
    if (turn > 0) for (const i of unserved) if (i !== candidate) this.timeOut(i);
    const gap = Math.max(...this.nodes.map((i) => this.trial.view(i).term)) - this.trial.view(candidate).term;
    for (let count = 0; count < gap + RETRIES; count++) this.timeOut(candidate);
  }

  private timeOut(i: Node): void {
    if (!leads(this.trial.view(i))) this.give(i, "timeout");
  }

  private give(node: Node, input: string, argument?: number): void {
    if (this.trial.crashed() !== null || this.isOutside(node)) return;
    this.given.push({ input, node });
    this.trial.input(node, input, argument);
    this.deliverAll();
  }

  /** A new voter needs its timers even without an entry: it may refuse votes until it stops trusting an old leader. */
  private isOutside(node: Node): boolean {
    return (
      isWaitingSpare(this.trial.view(node), this.plan, node) &&
      !this.nodes.some((i) => votersIn(this.trial.view(i), this.plan).includes(node.number))
    );
  }

  private deliverAll(): void {
    for (let count = 0; count < DELIVERIES_PER_INPUT * this.nodes.length; count++) {
      const type = this.trial.deliver();
      if (type === null) return;
      this.delivered.push(type);
    }
  }

  /** Returns the leader with the highest term. A removed node may consider itself the leader forever, so it comes last. */
  private leader(): Node | undefined {
    const highest = (nodes: readonly Node[]) =>
      nodes
        .filter((i) => leads(this.trial.view(i)))
        .sort((i, j) => this.trial.view(i).term - this.trial.view(j).term)
        .at(-1);
    return highest(this.staying) ?? highest(this.nodes);
  }

  /** Returns the nodes that have yet to commit a new write: the leader and its members. */
  private behind(leader: Node): Node[] {
    const members = membersIn(this.trial.view(leader), this.plan);
    return this.nodes
      .filter((i) => i === leader || (this.staying.includes(i) && members.includes(i.number)))
      .filter((i) => !this.hasCommitted(i, this.firstWrite));
  }

  /** Whether a node has committed this write or a later one. */
  private hasCommitted(i: Node, write: number): boolean {
    return committedIn(this.trial.view(i)).some((entry) => (entry.value ?? 0) >= write);
  }

  /**
   * A removed node may stop at once. So no progress is promised while a node's configuration has no majority without it,
   * or while no other node has a configuration.
   */
  private needsRemovedNode(): boolean {
    if (this.staying.every((i) => votersIn(this.trial.view(i), this.plan).isEmpty())) return true;
    return this.staying.some((i) => {
      const voters = votersIn(this.trial.view(i), this.plan);
      return (
        voters.size > 0 && 2 * this.staying.filter((j) => voters.includes(j.number)).length <= voters.size
      );
    });
  }
}

const names = (nodes: readonly Node[]): string => nodes.map((i) => i.name).join(", ");

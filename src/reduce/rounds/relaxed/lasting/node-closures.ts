/**
 * Closes the records of one node under its local moves: those that leave the centre alone, and send only messages that the
 * box already has. The other moves are grouped into offers, each of which leads to another box.
 */

import { groups } from "../../../../base/maps.ts";
import { grouped } from "../../../../base/text/layout.ts";
import type { ObjectionError } from "../../../../engine/objections/objection-error.ts";
import { unfitSteps } from "../../../reduce-off.ts";
import { CLOSURE_MAX } from "../../../sets/closure.ts";
import type { LocalSets } from "../../../sets/local-sets.ts";
import { Rows } from "../../../sets/tables.ts";
import type { Relaxation } from "../relaxation.ts";
import type { Moves, RecordStep } from "./moves.ts";
import { NO_MAIL, type Post } from "./post.ts";

/** The lists of the messages that a node can receive, and of those that it has sent. */
export interface Mail {
  readonly inbox: number;
  readonly sent: number;
}

/** Moves that send the same messages, and change the centre alike. */
export interface RecordStepGroup {
  readonly moves: readonly RecordStep[];
  /** The set that the node has afterwards. */
  readonly targets: number;
}

export interface NodeClosure {
  readonly set: number;
  readonly mail: Mail;
  readonly offers: readonly RecordStepGroup[];
  readonly throwing: readonly RecordStep[];
  /** The list of the messages that the node can send without losing a record; null until it is needed. */
  free: number | null;
}

/** By local state: the local states that one local move leads to, or comes from. */
type Edges = Map<number, number[]>;

export class NodeClosures {
  readonly #sets: LocalSets;
  readonly #moves: Moves;
  readonly #post: Post;
  readonly #relaxation: Relaxation;
  readonly #keys = new Rows();
  readonly #closures: NodeClosure[] = [];
  readonly #ofClosed = new Map<number, NodeClosure>();

  constructor(sets: LocalSets, moves: Moves, post: Post, relaxation: Relaxation) {
    this.#sets = sets;
    this.#moves = moves;
    this.#post = post;
    this.#relaxation = relaxation;
  }

  of(set: number, mail: Mail): NodeClosure {
    const key = this.#keys.intern([set, mail.inbox, mail.sent]);
    this.#closures[key] ??= this.#close(set, mail);
    return this.#closures[key];
  }

  /** In a closed box, each move opens a round, so none is local. */
  ofClosed(set: number): NodeClosure {
    const known = this.#ofClosed.get(set);
    if (known !== undefined) return known;
    const moves = this.#sets.sets.list(set).flatMap((local) => this.#moves.own(local));
    const closure = this.#closureWith(set, { inbox: NO_MAIL, sent: NO_MAIL }, moves, new Map());
    this.#ofClosed.set(set, closure);
    return closure;
  }

  /** Returns the messages of the offers whose boxes would dominate this one. The caller may add them at once. */
  freeOf(closure: NodeClosure): number {
    if (closure.free !== null) return closure.free;
    const { set, mail, offers } = closure;
    const sending = offers.filter(({ moves: [move] }) => move.ofCentre === null && !move.isEntering);
    const leadsBack = ({ moves, targets }: RecordStepGroup): boolean => {
      const after = this.of(targets, { ...mail, sent: this.#post.union(mail.sent, moves[0].sent) }).set;
      return this.#sets.sets.list(set).every((local) => this.#sets.sets.has(after, local));
    };
    const keeping = sending.filter(({ targets }) => targets === set);
    const free = keeping.length > 0 ? keeping : sending.filter(leadsBack);
    closure.free = free.reduce((all, { moves }) => this.#post.union(all, moves[0].sent), NO_MAIL);
    return closure.free;
  }

  localMovesOf(local: number, mail: Mail): RecordStep[] {
    const deliveries = this.#post.lists.list(mail.inbox).flatMap((one) => this.#moves.receiving(local, one));
    return [...this.#moves.own(local), ...deliveries].filter((move) => this.#isLocal(move, mail));
  }

  #isLocal({ effect, ofCentre, sent }: RecordStep, mail: Mail): boolean {
    return effect !== null && ofCentre === null && this.#post.union(mail.sent, sent) === mail.sent;
  }

  #close(seed: number, mail: Mail): NodeClosure {
    const members = new Set(this.#sets.sets.list(seed));
    const inbox = this.#post.lists.list(mail.inbox);
    const successors: Edges = new Map();
    const others: RecordStep[] = [];
    for (const local of members) {
      const targets: number[] = [];
      for (let at = -1; at < inbox.length; at++)
        for (const move of at < 0 ? this.#moves.own(local) : this.#moves.receiving(local, inbox[at])) {
          if (!this.#isLocal(move, mail)) others.push(move);
          else if (move.target !== local) targets.push(move.target);
        }
      successors.set(local, targets);
      this.#relaxation.deliveryCount += inbox.length;
      this.#relaxation.onClosing(members.size);
      for (const target of targets) members.add(target);
      if (members.size > CLOSURE_MAX) throw tooManyRecords(this.localMovesOf(local, mail));
    }
    const set = this.#sets.setOf([...members]);
    const key = this.#keys.intern([set, mail.inbox, mail.sent]);
    this.#closures[key] ??= this.#closureWith(set, mail, others, successors);
    return this.#closures[key];
  }

  #closureWith(set: number, mail: Mail, others: readonly RecordStep[], successors: Edges): NodeClosure {
    const isEarly = ({ source, target, ofCentre }: RecordStep): boolean =>
      source === target && ofCentre === null && this.#relaxation.allowsEarlySends;
    const predecessors = others.some(isEarly) ? reversed(successors) : new Map();
    const taken = others.filter(({ effect }) => effect !== null);
    const kinds = groups(taken, ({ ofCentre }) => ofCentre).flatMap((moves) =>
      groups(moves, ({ sent, isEntering }) => 2 * sent + Number(isEntering)),
    );
    const offers = kinds.map((moves): RecordStepGroup => {
      const senders = new Set(moves.filter(isEarly).map(({ source }) => source));
      const earlier = reached(senders, predecessors);
      if (earlier.size > senders.size) this.#relaxation.rules.add("early-sends");
      const targets = reached(earlier, successors);
      for (const { target } of moves) targets.add(target);
      return { moves, targets: this.#sets.setOf([...targets]) };
    });
    return { set, mail, offers, throwing: others.filter(({ effect }) => effect === null), free: null };
  }
}

function reversed(edges: Edges): Edges {
  const back: Edges = new Map();
  for (const [source, targets] of edges)
    for (const target of targets) back.getOrInsert(target, []).push(source);
  return back;
}

function reached(starts: Iterable<number>, edges: Edges): Set<number> {
  const all = new Set(starts);
  for (const local of all) for (const next of edges.get(local) ?? []) all.add(next);
  return all;
}

function tooManyRecords(moves: readonly RecordStep[]): ObjectionError {
  const last = moves.reduce((one, other) => (other.target > one.target ? other : one));
  const { name, location } = last.call.instance.action;
  return unfitSteps(
    `action ${name} gives a node more than ${grouped(CLOSURE_MAX)} records in one round if a message may arrive repeatedly; if it counts messages, collect their senders in a Set`,
    location,
  );
}

/**
 * Finds the steps between the states of one round on the path to a suspicion. That path has only records, and one of its
 * states may be several steps after the last. The result serves only the report and the aim of walks, and no verdict.
 */
import type { BoxSpace } from "../../../sets/box-space.ts";
import { CENTRE } from "../../../sets/components.ts";
import { canPay } from "../../../sets/expansion.ts";
import type { Box } from "../../../sets/local-sets.ts";
import type { Rounds } from "../../rounds.ts";
import { Moves, type RecordStep } from "../lasting/moves.ts";
import { Post } from "../lasting/post.ts";

/** The records that one search for steps or for messages may visit. */
const RECORDS_MAX = 2000;

/** Two nodes may answer each other forever, so a round gets no further senders once it has so many steps. */
const STEPS_MAX = 100;

export interface RoundStep {
  /** Null if no steps were found that change the node like this. */
  readonly move: RecordStep | null;
  readonly component: number;
  readonly before: Box;
  readonly after: Box;
}

export class RoundSteps {
  readonly #space: BoxSpace;
  readonly #rounds: Rounds;
  readonly #post: Post;
  readonly #moves: Moves;
  readonly #steps: RoundStep[] = [];
  #current: Box;

  constructor(space: BoxSpace, rounds: Rounds, first: Int32Array) {
    this.#space = space;
    this.#rounds = rounds;
    this.#post = new Post(space, rounds.renumbering!.frame.clock.network, rounds.start);
    this.#moves = new Moves(space, rounds, this.#post, rounds.start);
    this.#current = this.#withoutMessages(first);
  }

  /** Adds the steps to the next state. It prefers steps whose messages the path has sent. */
  advanceTo(state: Int32Array): void {
    const target = this.#withoutMessages(state);
    const { answers } = this.#rounds.relaxation!;
    const mails = [
      () => this.#steps.flatMap(({ move }) => this.sentBy(move)),
      () => this.#sendable(false),
      () => [...this.#sendable(false), ...answers],
      () => [...this.#sendable(true), ...answers],
    ];
    const changed = (): number[] => this.#nodes.filter((node) => target[node] !== this.#current[node]);
    while (changed().length > 0) {
      const [first] = changed();
      if (!mails.some((mail) => this.#moveOneOf(changed(), target, mail())))
        this.#take(null, first, this.#current.with(first, target[first]));
    }
    if (this.#current[CENTRE] !== target[CENTRE])
      this.#changeOnlyCentre(target, [...this.#sendable(true), ...answers]);
    this.#current = target;
  }

  /** Returns the steps, with those that only send a message which a later step receives. */
  finished(): RoundStep[] {
    const steps = [...this.#steps];
    const mail = this.#sendable(false);
    for (let at = 0; at < steps.length && steps.length < STEPS_MAX; at++) {
      const message = steps[at].move?.call.message ?? -1;
      const sends = (move: RecordStep | null): boolean => this.sentBy(move).includes(message);
      if (message < 0 || steps.slice(0, at).some(({ move }) => sends(move))) continue;
      const senderIn = ({ before }: RoundStep): RecordStep | undefined =>
        this.#localsOf(before)
          .flatMap((local) => this.#movesOf(local, mail))
          .find((move) => onlySends(move) && sends(move));
      const place = steps.slice(0, at + 1).findLastIndex((step) => senderIn(step) !== undefined);
      if (place < 0) continue;
      const move = senderIn(steps[place])!;
      const { before } = steps[place];
      steps.splice(place, 0, {
        move,
        component: this.#space.sets.componentOf(move.source),
        before,
        after: before,
      });
      // The new step may need a sender too.
      at = place - 1;
    }
    return steps;
  }

  sentBy(move: RecordStep | null): readonly number[] {
    return move?.effect == null ? [] : this.#rounds.acts.all[move.effect.id].sent;
  }

  get #nodes(): number[] {
    return [...this.#current.keys()].filter((component) => component !== CENTRE);
  }

  /** Takes the steps of the first node that can reach its record in `target`. Returns whether there is one. */
  #moveOneOf(nodes: readonly number[], target: Box, mail: readonly number[]): boolean {
    for (const node of nodes) {
      const route = this.#route(node, target, mail);
      if (route === null) continue;
      for (const move of route) {
        const after = this.#current.with(node, this.#space.sets.singleton(move.target));
        this.#take(move, node, move.ofCentre === null ? after : after.with(CENTRE, target[CENTRE]));
      }
      return true;
    }
    return false;
  }

  #route(node: number, target: Box, mail: readonly number[]): RecordStep[] | null {
    const { sets } = this.#space;
    const routes = new Map<number, RecordStep[]>([[sets.firstOf(this.#current[node]), []]]);
    for (const [local, route] of routes) {
      if (local === sets.firstOf(target[node])) return route;
      if (routes.size > RECORDS_MAX) continue;
      const maySpend = route.every(({ ofCentre }) => ofCentre === null);
      for (const move of this.#movesOf(local, mail)) {
        const fits = move.ofCentre === null || (maySpend && this.#givesCentre(move, target));
        if (fits && !routes.has(move.target)) routes.set(move.target, [...route, move]);
      }
    }
    return null;
  }

  #changeOnlyCentre(target: Box, mail: readonly number[]): void {
    const move = this.#localsOf(target)
      .flatMap((local) => this.#movesOf(local, mail))
      .find((one) => one.source === one.target && this.#givesCentre(one, target));
    if (move !== undefined) this.#take(move, this.#space.sets.componentOf(move.source), target);
  }

  #givesCentre({ effect, ofCentre }: RecordStep, target: Box): boolean {
    if (ofCentre === null || !canPay(this.#space, effect!, this.#current)) return false;
    return this.#space.sets.image(this.#current[CENTRE], ofCentre) === target[CENTRE];
  }

  #take(move: RecordStep | null, component: number, after: Box): void {
    this.#steps.push({ move, component, before: this.#current, after });
    this.#current = after;
  }

  /** Returns the messages that the path has sent or could have sent. `isEarly`: also those that need further local steps. */
  #sendable(isEarly: boolean): number[] {
    const boxes = [...this.#steps.map(({ before }) => before), this.#current];
    const locals = new Set(boxes.flatMap((box) => this.#localsOf(box)));
    const mail = new Set(this.#steps.flatMap(({ move }) => this.sentBy(move)));
    const answers = isEarly ? this.#rounds.relaxation!.answers : [];
    for (let count = -1; count < mail.size && mail.size < RECORDS_MAX;) {
      count = mail.size;
      for (const local of locals)
        for (const move of this.#movesOf(local, [...mail, ...answers])) {
          if (isEarly ? move.ofCentre !== null || move.isEntering : !onlySends(move)) continue;
          if (locals.size < RECORDS_MAX) locals.add(move.target);
          for (const message of this.sentBy(move)) mail.add(message);
        }
    }
    return [...mail];
  }

  #movesOf(local: number, mail: readonly number[]): RecordStep[] {
    const component = this.#space.sets.componentOf(local);
    const inbox = mail.filter((message) => this.#post.addressOf(message).inbox.component === component);
    const deliveries = inbox.flatMap((message) => this.#moves.receiving(local, message));
    return [...deliveries, ...this.#moves.own(local)].filter(({ effect }) => effect !== null);
  }

  #localsOf(box: Box): number[] {
    return this.#nodes.map((node) => this.#space.sets.firstOf(box[node]));
  }

  #withoutMessages(state: Int32Array): Box {
    const { start, renumbering } = this.#rounds;
    const { slots } = renumbering!.frame.clock.network;
    return this.#space.outboxes.boxOf(state.map((part, slot) => (slots.includes(slot) ? start[slot] : part)));
  }
}

function onlySends({ source, target, ofCentre }: RecordStep): boolean {
  return source === target && ofCentre === null;
}

/** Checks and expands a box if a delivery leaves its message in the network. Otherwise the search uses expansion.ts. */

import type { Check } from "../../../../engine/properties/check.ts";
import { failureOfAction } from "../../../../search/finding-names.ts";
import type { BoxSpace } from "../../../sets/box-space.ts";
import { StateChecks } from "../../../sets/checks/state-checks.ts";
import { StepChecks } from "../../../sets/checks/step-checks.ts";
import { CENTRE, FIRST_NODE } from "../../../sets/components.ts";
import { canPay, type Expanding, type StepSelection } from "../../../sets/expansion.ts";
import type { Box } from "../../../sets/local-sets.ts";
import { LAGGING } from "../../renumbering/numbers.ts";
import type { Rounds } from "../../rounds.ts";
import { Moves, type RecordStep } from "./moves.ts";
import { type NodeClosure, NodeClosures, type RecordStepGroup } from "./node-closures.ts";
import { NO_MAIL, Post, type Unpacked } from "./post.ts";

export class LastingExpansion implements Expanding {
  hasOmittedCompetingStep = false;
  readonly hasLocalSteps = true;
  readonly findings = new Set<string | Check>();
  /** For each of `findings`: records in which it was made, or from which its step starts. */
  readonly places = new Map<string | Check, Box>();
  readonly states: StateChecks;
  readonly post: Post;
  readonly closures: NodeClosures;
  readonly #space: BoxSpace;
  readonly #rounds: Rounds;
  readonly #steps: StepChecks;
  /** By round: the list of the stale answers. */
  readonly #answers = new Map<number, number>();
  /** The `stepVersion` at which these have been shown to the step properties. */
  readonly #checked = new Map<NodeClosure | RecordStepGroup | RecordStep, number>();
  /** The box that is being checked. A walk narrows it in place. */
  #current: Box = [];

  constructor(space: BoxSpace, rounds: Rounds, start: Int32Array) {
    const onFinding = (finding: string | Check): void => this.#note(finding);
    this.#space = space;
    this.#rounds = rounds;
    this.post = new Post(space, rounds.clock.network, start);
    const moves = new Moves(space, rounds, this.post, start);
    this.closures = new NodeClosures(space.sets, moves, this.post, rounds.relaxation!);
    this.states = new StateChecks(space, rounds.readers, onFinding);
    this.#steps = new StepChecks(space, this.states, onFinding);
  }

  expand(packed: Box, _whole: Box | null, steps: StepSelection): Box[] {
    const box = this.post.unpacked(packed);
    const { records } = box;
    const isClosed = this.#rounds.isClosed(records);
    this.hasOmittedCompetingStep = false;
    this.#current = records.slice();
    if (isClosed) this.states.checkForSteps(this.#current);
    else if (steps !== "onlyCompeting") this.states.check(this.#current);
    const seeds = this.#rounds.closed(records, null);
    const end = steps === "ofFirstNode" ? FIRST_NODE + 1 : records.length;
    for (let component = FIRST_NODE; component < end; component++) {
      const closure = this.closureOf(box, component);
      for (const move of closure.throwing) this.#noteThrown(move, records);
      if (!isClosed) this.#checkLocalMoves(closure, records);
      for (const offer of closure.offers) {
        const { isEntering } = offer.moves[0];
        if (steps === "exceptCompeting" && isEntering) this.hasOmittedCompetingStep = true;
        else if (steps !== "onlyCompeting" || isEntering) seeds.push(...this.#take(offer, box));
      }
    }
    return seeds;
  }

  /** Closes the sets of a seed, and adds the messages that cost no record, in place. */
  close(seed: Box): void {
    const { records, held } = this.post.unpacked(seed);
    if (this.#rounds.isClosed(records)) return;
    const box = { records, held };
    for (let hasGrown = true; hasGrown;) {
      const before = box.held;
      for (let component = FIRST_NODE; component < records.length; component++) {
        const closure = this.closureOf(box, component);
        const free = this.closures.freeOf(closure);
        records[component] = closure.set;
        if (free !== NO_MAIL) box.held = this.post.withSent(box.held, free);
      }
      hasGrown = box.held.some((list, component) => list !== before[component]);
    }
    seed.splice(0, seed.length, ...this.post.packed(box));
  }

  closureOf({ records, held }: Unpacked, component: number): NodeClosure {
    const { post } = this;
    const round = this.#rounds.roundOf(records);
    if (round === LAGGING) return this.closures.ofClosed(records[component]);
    const inbox = post.inboxOf([this.#answersIn(round), ...held], component);
    const sent = post.sentBy(held, component);
    return this.closures.of(records[component], { inbox, sent });
  }

  /** Returns the box after an offer, before it is closed; null if a budget is too small. */
  after({ moves: [move], targets }: RecordStepGroup, { records, held }: Unpacked): Unpacked | null {
    const { sets } = this.#space;
    if (!canPay(this.#space, move.effect!, records)) return null;
    const next = records.with(sets.componentOf(move.source), targets);
    if (move.ofCentre !== null) {
      this.#rounds.noteEvents(move.effect!, move.round, records);
      next[CENTRE] = sets.image(records[CENTRE], move.ofCentre);
    }
    return { records: next, held: this.post.withSent(held, move.sent) };
  }

  #take(offer: RecordStepGroup, box: Unpacked): Box[] {
    const after = this.after(offer, box);
    if (after === null) return [];
    if (this.#isDue(offer)) for (const move of offer.moves) this.#checkMove(move, box.records);
    if (this.#rounds.acts.all[offer.moves[0].effect!.id].events.size > 0) {
      // The audit may need to see the call with each value of a history.
      for (const { call, given } of offer.moves)
        this.#space.trees.walk(call.tree, this.#narrowed(box.records, given), () => {});
      this.#current = this.#narrowed(box.records, offer.moves[0].source);
      this.states.checkAfterEvent(box.records[CENTRE], after.records);
    }
    return [this.post.packed(after)];
  }

  #checkLocalMoves(closure: NodeClosure, records: Box): void {
    if (!this.#steps.hasQuestions || !this.#isDue(closure)) return;
    for (const local of this.#space.sets.sets.list(closure.set))
      for (const move of this.closures.localMovesOf(local, closure.mail)) this.#checkMove(move, records);
  }

  /** A step property reads only one node (property-reads.ts), so one box decides it for all. */
  #checkMove(move: RecordStep, records: Box): void {
    this.#space.noteStep(move.effect!.action);
    if (!this.#steps.hasQuestions || !this.#isDue(move)) return;
    this.#current = this.#narrowed(records, move.source);
    this.#steps.check(this.#narrowed(records, move.given), move.effect!);
  }

  #isDue(subject: NodeClosure | RecordStepGroup | RecordStep): boolean {
    if (this.#checked.get(subject) === this.states.stepVersion) return false;
    this.#checked.set(subject, this.states.stepVersion);
    return true;
  }

  #noteThrown({ call, source }: RecordStep, records: Box): void {
    const { model, findings } = this.#space.engine;
    findings.noteActionError(call.instance.action.ordinal);
    this.#current = this.#narrowed(records, source);
    this.#note(failureOfAction(model, call.instance.action.name));
  }

  #note(finding: string | Check): void {
    if (!this.findings.has(finding)) this.places.set(finding, this.#current.slice());
    this.findings.add(finding);
  }

  #narrowed(records: Box, local: number): Box {
    const { sets } = this.#space;
    return records.with(sets.componentOf(local), sets.singleton(local));
  }

  #answersIn(round: number): number {
    return this.#answers.getOrInsertComputed(round, () => {
      const { relaxation, clock } = this.#rounds;
      const answers = [...relaxation!.answers];
      return this.post.listOf(answers.filter((one) => clock.ofMessage(one) === round));
    });
  }
}

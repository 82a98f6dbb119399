/** Evaluates invariants, goals, premises and constraints on all states of a box, and records the findings. */

import { groups } from "../../../base/maps.ts";
import type { Check, CheckInstance } from "../../../engine/properties/check.ts";
import {
  type AnswerWithReads,
  type AskedCheck,
  type CheckAnswer,
  FOUND,
} from "../../../engine/properties/checks.ts";
import { unfitSteps } from "../../reduce-off.ts";
import type { AskableCheck, LaggingChecks } from "../../rounds/compact/lagging-checks.ts";
import type { Readers } from "../../rounds/readers.ts";
import type { BoxSpace } from "../box-space.ts";
import type { BoxTree, LeafEvaluation } from "../box-trees.ts";
import { CENTRE } from "../components.ts";
import type { Box, SlotView } from "../local-sets.ts";
import { EqualSets } from "./equal-sets.ts";

/** Gets the name of a property, constraint or action that fails, or a goal or premise that is true. */
export type OnFinding = (finding: string | Check) => void;

/** An instance of a check on states. A step property is asked about the step from each state to itself. */
export interface StateCheckInstance {
  readonly check: Check;
  readonly instance: CheckInstance;
  /** The slots that the instance has read. */
  readonly slots: Set<number>;
  /** For a step property: whether it has failed on a step from a state to itself. */
  isIrreflexive: boolean;
}

interface Asking {
  readonly question: StateCheckInstance;
  readonly tree: BoxTree<CheckAnswer>;
  readonly visit: (answer: CheckAnswer) => void;
}

const ASKED: ReadonlySet<string> = new Set(["invariant", "step", "reachable", "premise"]);

/** Once a check has had this many answers for each instance in one box, it is worth looking for the symmetry of that box. */
const ANSWERS_MAX = 100;

export class StateChecks {
  readonly questions: readonly StateCheckInstance[];
  /** Grows whenever a step property reads a new slot, or turns out to be irreflexive. */
  stepVersion = 0;
  /** Watches the reads of properties; null without rounds. */
  readonly #readers: Readers | null;
  readonly #space: BoxSpace;
  readonly #onFinding: OnFinding;
  /** The instances of each check. */
  readonly #askings: readonly (readonly Asking[])[];
  /** By the centre before an event: the instances of the invariants that have a disregarded failure. */
  readonly #afterEvents = new Map<number, readonly Asking[]>();
  readonly #equalSets: EqualSets;
  readonly #constraints: readonly Check[];
  /** A leaf has the FOUND bits of each constraint. */
  readonly #constraintTree: BoxTree<readonly number[]>;

  // The current box before any walk has narrowed it, and the progress of the current check in it.
  #whole: Box = [];
  #answerCount = 0;
  #hasSortedState: ((part: Box) => boolean) | null = null;

  constructor(space: BoxSpace, readers: Readers | null, onFinding: OnFinding) {
    const { all } = space.engine.checks;
    this.#equalSets = new EqualSets(space);
    this.#readers = readers;
    this.#space = space;
    this.#onFinding = onFinding;
    this.questions = all
      .filter(({ kind }) => ASKED.has(kind))
      .flatMap((check) =>
        check.instances.map((instance) => ({
          check,
          instance,
          slots: new Set<number>(),
          isIrreflexive: false,
        })),
      );
    const isWanted = (part: Box): boolean => this.#hasSortedState?.(part) ?? true;
    const askings = this.questions.map(
      (question): Asking => ({
        question,
        tree: space.trees.tree((state) => this.#ask(question, state), isWanted),
        visit: (answer) => this.#note(question, answer),
      }),
    );
    this.#askings = groups(askings, ({ question }) => question.check.ordinal);
    this.#constraints = all.filter(({ kind }) => kind === "constraint");
    this.#constraintTree = space.trees.tree((state) => this.#askConstraints(state));
  }

  check(box: Box): void {
    this.#space.watchers.slowness.noteBox();
    this.#walk(box, ({ active }) => active);
  }

  /** Asks only what step-checks.ts needs. */
  checkForSteps(box: Box): void {
    this.#walk(box, ({ active, kind }) => active && kind === "step");
  }

  /** Checks the states after a step that records events, in a compact search. `centre` is the centre before that step. */
  checkAfterEvent(centre: number, after: Box): void {
    const lagging = this.#readers?.lagging ?? null;
    if (lagging === null) return;
    const askings = this.#afterEvents.getOrInsertComputed(centre, () =>
      this.questions
        .filter(({ check }) => lagging.facts.disregarded.has(check))
        .map((question) => this.#askingAfterEvent(question, centre, lagging)),
    );
    for (const { question, tree, visit } of askings)
      if (question.check.active) this.#space.trees.walk(tree, after, visit);
  }

  /** Checks the properties that concern only initial states, such as the first half of `--refines`. They are never active. */
  checkInitial(box: Box): void {
    this.#walk(box, ({ property }) => property?.isInitial === true);
  }

  /** Evaluates an instance in a state or on a step, and shows that to the watchers. */
  pathOf(asked: AskedCheck): AnswerWithReads {
    const { engine, watchers } = this.#space;
    const evaluate = (): AnswerWithReads => {
      const path = engine.checks.pathOf(asked.check, asked.instance, asked.before, asked.after);
      watchers.propertyReads?.note(asked, path);
      return path;
    };
    return this.#readers?.watch(asked, evaluate) ?? evaluate();
  }

  /** Returns boxes with the states of `box` that satisfy the constraints. Checks the other states, as no box gets them. */
  inside(box: Box): Box[] {
    if (this.#constraints.length === 0) return [box];
    const pieces: Box[] = [];
    let isWhole = true;
    this.#space.trees.walk(this.#constraintTree, box, (found) => {
      if (found.every((bits) => bits === 0)) return void pieces.push(box.slice());
      isWhole = false;
      for (const [at, check] of this.#constraints.entries()) {
        this.#space.engine.findings.noteFound(check, found[at]);
        if ((found[at] & FOUND.error) !== 0) this.#onFinding(check.name);
      }
      this.check(box);
    });
    return isWhole ? [box] : pieces;
  }

  #walk(box: Box, isDue: (check: Check) => boolean): void {
    this.#whole = box.slice();
    for (const askings of this.#askings) {
      if (!isDue(askings[0].question.check)) continue;
      this.#answerCount = 0;
      this.#hasSortedState = null;
      for (const { tree, visit } of askings) this.#space.trees.walk(tree, box, visit);
    }
  }

  /** A step property gets no symmetry, because step-checks.ts needs the reads of each instance in each state. */
  #count(check: Check): void {
    this.#space.watchers.slowness.noteAnswer(check);
    if (++this.#answerCount === ANSWERS_MAX * check.instances.length && check.kind !== "step")
      this.#hasSortedState = this.#equalSets.sortedTest(check, this.#whole);
  }

  #note(question: StateCheckInstance, answer: CheckAnswer): void {
    const { check } = question;
    this.#count(check);
    const { checks } = this.#space.engine;
    if (check.kind === "step") {
      if (answer === true || question.isIrreflexive) return;
      question.isIrreflexive = true;
      this.stepVersion++;
      checks.reads.noteIrreflexive(check);
    } else if (check.kind !== "invariant") this.#noteGoal(check, answer);
    else this.#noteInvariant(check, answer);
  }

  #noteInvariant(check: Check, answer: CheckAnswer): void {
    if (answer === true) return;
    this.#space.engine.findings.noteFound(check, answer === false ? FOUND.false : FOUND.error);
    this.#onFinding(check.name);
  }

  /**
   * A goal or premise may throw in the states that are deeper than the first one in which it is true. Boxes have no depth,
   * so only the ordinary search can judge an error.
   */
  #noteGoal(check: Check, answer: CheckAnswer): void {
    if (answer === false) return;
    // Findings record a goal or premise that is true like an invariant that is false.
    if (answer === true) {
      this.#space.engine.findings.noteFound(check, FOUND.false);
      return this.#onFinding(check);
    }
    // If a forgotten field may be the cause, it is enough to give up the rounds.
    this.#readers?.test();
    const subject = check.kind === "premise" ? "the premise of" : "the goal";
    throw unfitSteps(`${subject} ${check.name} throws in some states`);
  }

  #ask({ check, instance, slots }: StateCheckInstance, state: Int32Array): LeafEvaluation<CheckAnswer> {
    const reads: SlotView[] = [];
    let answer = this.#answer(check, instance, state, reads);
    // A premise may throw for one instance if it is true for another.
    if (check.kind === "premise" && answer instanceof Error)
      if (check.instances.some((other) => this.#answer(check, other, state, reads) === true)) answer = true;
    for (const { cell } of reads) {
      if (check.kind === "step" && !slots.has(cell.slot)) this.stepVersion++;
      slots.add(cell.slot);
    }
    return { reads, leaf: () => answer };
  }

  #askingAfterEvent(question: StateCheckInstance, centre: number, lagging: LaggingChecks): Asking {
    const { sets, trees } = this.#space;
    const { check, instance } = question;
    const tree = trees.tree((state) => {
      const earlier = state.slice();
      for (const cell of sets.components.cellsOf[CENTRE])
        earlier[cell.slot] = sets.partIn(sets.firstOf(centre), cell);
      const reads: SlotView[] = [];
      const answer = lagging.answerAfterEvent(this.#inquiryOf(check, instance, reads), state, earlier);
      return { reads, leaf: () => answer };
    });
    return { question, tree, visit: (answer) => this.#noteInvariant(check, answer) };
  }

  #inquiryOf(check: Check, instance: CheckInstance, reads: SlotView[]): AskableCheck {
    return {
      check,
      instance,
      reads,
      ask: (state) => this.pathOf({ check, instance, before: state, after: state }),
    };
  }

  #askConstraints(state: Int32Array): LeafEvaluation<readonly number[]> {
    const reads: SlotView[] = [];
    const found = this.#constraints.map((check) => {
      const own: SlotView[] = [];
      const answer = this.#answer(check, check.instances[0], state, own);
      this.#space.locality.noteConstraint(check.name, own);
      reads.push(...own);
      return answer === true ? 0 : answer === false ? FOUND.false : FOUND.error;
    });
    return { reads, leaf: () => found };
  }

  /** Evaluates an instance in a state, and appends its reads to `reads`. */
  #answer(check: Check, instance: CheckInstance, state: Int32Array, reads: SlotView[]): CheckAnswer {
    const { engine, trees, watchers } = this.#space;
    watchers.slowness.noteEvaluation(check);
    const lagging = this.#readers?.lagging ?? null;
    if (lagging !== null && check.kind !== "step")
      return lagging.answer(this.#inquiryOf(check, instance, reads), state);
    const path = this.pathOf({ check, instance, before: state, after: state });
    for (const { slot, position } of engine.checks.allReads(path)) reads.push(trees.view(slot, position));
    return path.answer;
  }
}

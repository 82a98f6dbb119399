/**
 * Evaluates step properties on boxes. For a given effect, the state after a step is a function of the state before it.
 * So a step property on that effect is a question about the state before, and has a decision tree like any other.
 *
 * The engine's skip rule applies: an instance is not asked about an effect that changes no slot that it has read, unless
 * it has failed on a step from a state to itself. So state-checks.ts must have checked the box first.
 */

import { equalWords } from "../../../engine/parts/words.ts";
import { instanceOn } from "../../../engine/properties/check.ts";
import { FOUND } from "../../../engine/properties/checks.ts";
import type { BoxSpace } from "../box-space.ts";
import type { BoxTree, LeafEvaluation } from "../box-trees.ts";
import type { CallEffect } from "../calls.ts";
import type { Closure } from "../closure.ts";
import type { Box, SlotView } from "../local-sets.ts";
import { PairMap } from "../tables.ts";
import type { OnFinding, StateCheckInstance, StateChecks } from "./state-checks.ts";

/** The questions about one effect. A leaf has FOUND bits. */
interface Concerned {
  /** The `stepVersion` for which `questions` is complete. */
  version: number;
  questions: readonly StateCheckInstance[];
  readonly trees: Map<StateCheckInstance, BoxTree<number>>;
}

export class StepChecks {
  readonly #space: BoxSpace;
  readonly #states: StateChecks;
  readonly #onFinding: OnFinding;
  readonly #questions: readonly StateCheckInstance[];
  /** By the id of an effect. */
  readonly #concerned: Concerned[] = [];
  /** By local state or set, and by context: the `stepVersion` at which its local steps passed without other components. */
  readonly #passedLocals = new PairMap();
  readonly #passedSets = new PairMap();
  #failureCount = 0;

  constructor(space: BoxSpace, states: StateChecks, onFinding: OnFinding) {
    this.#space = space;
    this.#states = states;
    this.#onFinding = onFinding;
    this.#questions = states.questions.filter(({ check }) => check.kind === "step");
  }

  get hasQuestions(): boolean {
    return this.#questions.length > 0;
  }

  /** Checks the step with this effect from each state of a box. */
  check(box: Box, effect: CallEffect): void {
    if (!this.hasQuestions) return;
    const { engine, trees } = this.#space;
    const concerned = this.#concernedBy(effect);
    for (const question of concerned.questions) {
      const { check } = question;
      if (!check.active) continue;
      const tree = concerned.trees.getOrInsertComputed(question, () =>
        trees.tree((state) => this.#ask(question, effect, state)),
      );
      trees.walk(tree, box, (found) => {
        if (found === 0) return;
        engine.findings.noteFound(check, found);
        this.#failureCount++;
        this.#onFinding(check.name);
      });
    }
  }

  /** Checks the local steps of one component from each state of a box. */
  checkLocal(box: Box, component: number, closure: Closure): void {
    if (!this.hasQuestions) return;
    const { sets } = this.#space;
    const set = box[component];
    const context = closure.contextOf(box);
    const version = this.#states.stepVersion;
    if (this.#passedSets.get(set, context) === version) return;
    let hasPassed = true;
    for (const local of sets.sets.list(set)) {
      if (this.#passedLocals.get(local, context) === version) continue;
      box[component] = sets.singleton(local);
      if (this.#passesAlone(box, component, local, closure)) this.#passedLocals.set(local, context, version);
      else hasPassed = false;
    }
    box[component] = set;
    if (hasPassed) this.#passedSets.set(set, context, version);
  }

  /** Checks the steps of a local state. Returns whether they pass whatever the other components hold. */
  #passesAlone(box: Box, component: number, local: number, closure: Closure): boolean {
    const { trees } = this.#space;
    const before = trees.readsOutside(component) + this.#failureCount;
    for (const effect of closure.stepsOf(local, box).effects) this.check(box, effect);
    return trees.readsOutside(component) + this.#failureCount === before;
  }

  #concernedBy(effect: CallEffect): Concerned {
    this.#concerned[effect.id] ??= { version: -1, questions: [], trees: new Map() };
    const concerned = this.#concerned[effect.id];
    if (concerned.version === this.#states.stepVersion) return concerned;
    const changed = this.#changedBy(effect);
    concerned.version = this.#states.stepVersion;
    concerned.questions = this.#questions.filter(
      ({ check, slots, isIrreflexive }) =>
        !check.except.has(effect.action) &&
        (isIrreflexive || check.seen.has(effect.action) || changed.some((slot) => slots.has(slot))),
    );
    return concerned;
  }

  /** Returns the slots that an effect may change: those that it writes, and the links that `m.ignore` then shortens. */
  #changedBy({ steps }: CallEffect): number[] {
    const { linksAt } = this.#space.engine.ignored;
    const written = [...steps].filter((_, at) => at % 2 === 0);
    return [...new Set(written.flatMap((slot) => [slot, ...linksAt[slot].map((link) => link.slot)]))];
  }

  /** Returns the reads before a step that decide the value of a changed slot after it. */
  #sourcesOf(slot: number): SlotView[] {
    const { engine, trees } = this.#space;
    const links = engine.ignored.linksAt[slot].filter((link) => link.slot === slot);
    return [slot, ...links.map(({ receiver }) => receiver)].map((source) => trees.view(source));
  }

  #ask(
    { check, instance }: StateCheckInstance,
    effect: CallEffect,
    before: Int32Array,
  ): LeafEvaluation<number> {
    const { engine, trees } = this.#space;
    const changed = this.#changedBy(effect);
    // These reads decide whether the step is possible, and whether it is a stuttering step. The budgets decide neither,
    // because the caller has tested them. A read of one would prevent its subsumption.
    const deciding = changed.filter((slot) => engine.transitions.isBudget[slot] === 0);
    const wholeStep = (): SlotView[] => deciding.flatMap((slot) => this.#sourcesOf(slot));
    const after = engine.transitions.replay.applyTo(effect.steps, before);
    const isStuttering = after !== null && equalWords(before, 0, after, after.length);
    if (after === null || (isStuttering && !check.stuttering.has(effect.action)))
      return { reads: wholeStep(), leaf: () => 0 };
    const label = effect.label !== null && isStuttering ? { ...effect.label, isStuttering } : effect.label;
    const path = this.#states.pathOf({ check, instance: instanceOn(check, instance, label), before, after });
    const reads = engine.checks
      .allReads(path)
      .flatMap(({ slot, side, position }) =>
        side === 1 && changed.includes(slot) ? this.#sourcesOf(slot) : [trees.view(slot, position)],
      );
    // A true answer without a label also covers the states in which the step is impossible or exempt.
    if (path.answer !== true || check.seen.has(effect.action)) reads.push(...wholeStep());
    const found = path.answer === true ? 0 : path.answer === false ? FOUND.false : FOUND.error;
    return { reads, leaf: () => found };
  }
}

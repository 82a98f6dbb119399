/**
 * Shrinks a failing path on live nodes, where a step costs far more than a memoized one.
 *
 * Trying a deletion repeats all later steps. So the shrinker works from the end, where the later steps are already few,
 * and doubles the size of the deleted block after each success. Its limits count steps and not time.
 *
 * A test of progress may give thousands of commands before it fails, and only a few if it passes. The shrinker cuts such
 * a step short and assumes that it fails. It then takes the whole step once, to verify the shortest path.
 */
import type { LiveLibrary } from "../../spec/model/implementation.ts";
import type { Random } from "../random.ts";
import { Shrinker } from "../shrink.ts";
import type { ActionInstance, Choice, System, WalkTrace } from "../system.ts";
import type { LiveState } from "./live-state.ts";
import type { LiveChoice, LiveStep } from "./live-steps.ts";
import { MessageOrigins } from "./message-origins.ts";

type LivePath = WalkTrace<LiveState>;

/** The limit on the steps of all deletions, for each step of the failing walk. */
const WORK_PER_STEP = 40;

/** The work of the general shrinker on a path that deletions have already made short. */
const POLISH_WORK = 400;

/** A failing step is costly if it gives more commands than COSTLY_COMMANDS. It is then cut after CUT_COMMANDS. */
const COSTLY_COMMANDS = 3000;
const CUT_COMMANDS = 1000;

/** How a delivery is repeated if its message is absent, and its sender has sent no successor: with another message of its link, or not at all. */
type Matching = "loose" | "exact";

export class LiveShrinker {
  /** The number of steps that were tried. */
  #work = 0;
  readonly #system: System<LiveState>;
  readonly #library: LiveLibrary;
  readonly #mustStop: () => boolean;
  readonly #workMax: number;
  #best: LivePath;
  /** Set while costly steps are cut short: the last path that is certain to fail. */
  #verified: LivePath | null = null;

  constructor(system: System<LiveState>, library: LiveLibrary, path: LivePath, mustStop: () => boolean) {
    this.#system = system;
    this.#library = library;
    this.#best = path;
    this.#mustStop = mustStop;
    this.#workMax = WORK_PER_STEP * path.steps.length;
  }

  /** The shortest failing path so far. */
  get best(): LivePath {
    return this.#verified ?? this.#best;
  }

  deleteSteps(): void {
    this.#cuttingCostlySteps(() => this.#deleteAll());
  }

  /** Tries to replace each input that is not routine by a routine one of its nodes, as a timeout may replace a restart. */
  replaceSteps(isRoutine: (instance: ActionInstance) => boolean): void {
    this.#cuttingCostlySteps(() => this.#replaceInputs(isRoutine));
  }

  get #isCostly(): boolean {
    const last: LiveStep | undefined = this.#best.steps.at(-1);
    return (last?.commands ?? 0) > COSTLY_COMMANDS;
  }

  /** Runs `shrink`. If the result of a cut step was assumed wrongly, runs it again with whole steps. */
  #cuttingCostlySteps(shrink: () => void): void {
    if (!this.#isCostly) return shrink();
    const verified = this.#best;
    this.#verified = verified;
    shrink();
    const { steps } = this.#best;
    const isShorter = this.#best !== verified;
    this.#best = verified;
    this.#verified = null;
    if (isShorter && !this.#keeps(this.#followed(steps.slice(0, -1), steps.slice(-1), "loose"))) shrink();
  }

  #deleteAll(): void {
    this.#deleteGroups(({ choice }) => choice.instance.kind);
    this.#deleteBlocks();
    for (let length = Number.POSITIVE_INFINITY; this.#best.steps.length < length;) {
      length = this.#best.steps.length;
      this.#deleteGroups(({ choice }) => choice.instance.kind);
      this.#deleteGroups(({ node }) => node);
      this.#deleteSingles();
    }
  }

  #replaceInputs(isRoutine: (instance: ActionInstance) => boolean): void {
    const routine = this.#system.instances.filter(
      (instance) => instance.role !== "delivery" && isRoutine(instance),
    );
    const before = this.#best;
    for (let at = before.steps.length - 2; at >= 0; at = Math.min(at, this.#best.steps.length - 1) - 1) {
      const { instance } = this.#best.steps[at].choice;
      if (instance.role === "delivery" || isRoutine(instance)) continue;
      for (const other of routine)
        if ((other.from === instance.from || other.from === instance.to) && this.#tryReplacing(at, other))
          break;
    }
    if (this.#best !== before) this.#deleteSingles();
  }

  /** Changes the path at random, to leave a detour that no deletion removes. */
  polish(random: Random): void {
    if (this.#isCostly) return;
    const polished = new Shrinker(this.#system, random, this.#mustStop, POLISH_WORK).shrunk(this.#best);
    const isShorter = polished.steps.length < this.#best.steps.length;
    this.#best = polished;
    if (isShorter) this.#deleteSingles();
  }

  get #isOver(): boolean {
    return this.#work > this.#workMax || this.#mustStop();
  }

  /** Tries to delete all steps of each group, apart from the last step of the path. */
  #deleteGroups(groupOf: (step: LiveStep) => number): void {
    // The last step's group comes first. If that step is a costly test, its earlier runs would slow every attempt.
    for (const group of new Set(this.#best.steps.map(groupOf).reverse())) {
      const { steps } = this.#best;
      const isDeleted = (step: LiveStep, at: number): boolean =>
        groupOf(step) === group && at < steps.length - 1;
      this.#tryWithout(isDeleted, "loose");
    }
  }

  #deleteBlocks(): void {
    for (let end = this.#best.steps.length - 1, size = 4; end > 0 && !this.#isOver;) {
      const from = Math.max(0, end - size);
      const isDeleted = this.#tryWithout((_, at) => at >= from && at < end, "loose");
      if (isDeleted || size === 1) end = Math.min(from, this.#best.steps.length - 1);
      size = isDeleted ? 2 * size : Math.max(1, size >> 1);
    }
  }

  /** With exact matching, the deletion of a step also deletes the deliveries of its messages, and of their answers. */
  #deleteSingles(): void {
    for (let at = this.#best.steps.length - 2; at >= 0; at = Math.min(at, this.#best.steps.length - 1) - 1) {
      const isDeleted = (_: LiveStep, place: number): boolean => place === at;
      const isInput = this.#best.steps[at].choice.instance.role !== "delivery";
      if (!this.#tryWithout(isDeleted, "exact") && isInput) this.#tryWithout(isDeleted, "loose");
    }
  }

  /** Keeps the path without these steps, if it still fails in the same way. Returns whether it does. */
  #tryWithout(isDeleted: (step: LiveStep, at: number) => boolean, matching: Matching): boolean {
    const { steps } = this.#best;
    const first = steps.findIndex(isDeleted);
    if (first === -1 || this.#isOver) return false;
    const rest = steps.filter((step, at) => at > first && !isDeleted(step, at));
    return this.#keeps(this.#followed(steps.slice(0, first), rest, matching));
  }

  #tryReplacing(at: number, instance: ActionInstance): boolean {
    if (this.#isOver) return false;
    const { steps } = this.#best;
    const other = { choice: { instance, message: -1, content: 0 }, outcome: 0 };
    return this.#keeps(this.#followed(steps.slice(0, at), [other, ...steps.slice(at + 1)], "loose"));
  }

  #keeps(tried: LivePath): boolean {
    const isSame = tried.failure === this.#best.failure;
    if (isSame) this.#best = tried;
    return isSame;
  }

  /** Returns null if the step was cut short. */
  #outcomesOf(state: LiveState, choice: Choice): readonly LiveStep[] | null {
    const take = (): readonly LiveStep[] => this.#system.steps(state, choice);
    const mayCut = this.#verified?.steps.at(-1)?.choice.instance.kind === choice.instance.kind;
    return mayCut ? this.#library.limitedTo(CUT_COMMANDS, take) : take();
  }

  /** Extends `steps` by those of `planned` that are enabled, until one fails. */
  #followed(
    steps: LiveStep[],
    planned: readonly Pick<LiveStep, "choice" | "outcome">[],
    matching: Matching,
  ): LivePath {
    const system = this.#system;
    const { start } = this.#best;
    let state = steps.at(-1)?.to ?? system.starts[start];
    const origins = new MessageOrigins(this.#best.steps, steps);
    for (const old of planned) {
      const choices = system.choicesOf(state, old.choice.instance);
      const choice = origins.choiceFor(old, choices) ?? closestChoice(choices, old.choice, matching);
      if (choice === undefined) continue;
      this.#work++;
      const outcomes = this.#outcomesOf(state, choice);
      if (outcomes === null)
        return {
          ...this.#best,
          steps: [...steps, { ...this.#best.steps.at(-1)!, choice, outcome: old.outcome }],
        };
      const step = outcomes.at(old.outcome) ?? outcomes.at(0);
      const checked = step === undefined ? "outside" : system.check(state, step);
      if (step === undefined || checked === "outside") continue;
      steps.push(step);
      origins.noteRepeated(old, step);
      if (checked !== "inside") return { start, steps, failure: checked.failure };
      state = step.to;
    }
    return { start, steps, failure: system.checkEnd(state) };
  }
}

function closestChoice(choices: readonly Choice[], old: Choice, matching: Matching): Choice | undefined {
  const same = choices.find(({ content }) => content === old.content);
  if (same !== undefined || matching === "exact") return same;
  return choices.find((choice) => messageType(choice) === messageType(old)) ?? choices.at(0);
}

/** Returns null if the choice receives no message, or one without a type. */
export function messageType(choice: Choice): string | null {
  const type = ((choice as LiveChoice).received as { readonly type?: unknown } | null | undefined)?.type;
  return typeof type === "string" ? type : null;
}

/**
 * A model as a system to walk on: its steps, and the checks of each step. It has an engine that no other thread uses,
 * so walks need no barrier, and the engine can be emptied at any time between two walks.
 *
 * The engine has no audit. A failure that is found here is only a candidate, which a real search confirms (guide.ts).
 */

import { Engine } from "../engine/engine.ts";
import { off, reducedNetworks } from "../engine/ignore/ignore-off.ts";
import { avalanche } from "../engine/parts/words.ts";
import type { Check } from "../engine/properties/check.ts";
import { FOUND } from "../engine/properties/checks.ts";
import type { SharedMemory } from "../engine/store/memory.ts";
import { initialStates } from "../search/bfs/initial-states.ts";
import { DEADLOCK, failureOfAction } from "../search/finding-names.ts";
import { isInside } from "../search/trace/counterexample.ts";
import type { Model } from "../spec/model/model.ts";
import type { PropertySelection } from "../spec/selection.ts";
import { type Ids, ModelSteps } from "./model-steps.ts";
import type { Checked, WalkedSystem, WalkStep, WalkTrace } from "./system.ts";

export interface ModelSystemOptions {
  readonly properties: PropertySelection;
  readonly deadlock: boolean;
  /** The names of the failures that are already reported. Walks pass them. */
  readonly known: readonly string[];
  /** Set if the caller uses the system only to find failures, and not the reads of its properties. */
  readonly isOnlyWalked?: boolean;
  /** Whether the parts get signatures, from which a search can tell that two states are symmetric. */
  readonly signsParts?: boolean;
}

export { DEADLOCK };

/** The size of the engine's index of states, which stays empty. */
const STATE_SLOTS = 1024;

export class ModelSystem extends ModelSteps implements WalkedSystem<Ids> {
  readonly engine: Engine;
  readonly starts: readonly Ids[];
  readonly reached = new Set<string>();
  readonly startFailures: readonly (string | null)[];
  /** The share of the table of parts that the initial states fill. */
  readonly fillAtStart: number;
  /** Unlike `networksReadByChecks`, this does not depend on what the system was used for. */
  readonly networksReadAtStart: readonly number[];
  checkPath: ((path: WalkTrace<Ids>) => string | null) | null = null;
  /** Gets the state after each step that is checked. */
  onStep: ((to: Ids) => void) | null = null;
  /** The number of steps that were checked so far. */
  stepCount = 0;
  readonly #options: ModelSystemOptions;
  readonly #checks: readonly Check[];
  /** A bitmap of the slots that the current step changes. */
  readonly #changed: Int32Array;

  /** `memory` must be empty. */
  constructor(model: Model, memory: SharedMemory, options: ModelSystemOptions) {
    const engine = new Engine(
      model,
      memory,
      { symmetry: options.signsParts === true, properties: options.properties, workers: 1 },
      0,
    );
    // Many invariants get two records, and return after a look at the first. The second must not become part of the memo key.
    engine.checks.notesUnused = options.isOnlyWalked !== true;
    engine.begin(STATE_SLOTS);
    engine.refresh();
    super(engine);
    this.engine = engine;
    this.#options = options;
    this.#checks = engine.checks.all.filter(
      ({ active, name, kind }) => kind === "constraint" || (active && !options.known.includes(name)),
    );
    this.#changed = new Int32Array(Math.floor(model.slotCount / 32) + 1);
    this.starts = startsOf(engine);
    // A step skips the checks that have never read a slot which it changes. That needs their reads in the first state.
    this.startFailures = this.starts.map((start) => {
      this.makeRoom();
      return this.#checks.find((check) => this.#fails(check, start, null))?.name ?? null;
    });
    this.fillAtStart = engine.parts.fill;
    this.networksReadAtStart = this.networksReadByChecks;
  }

  /** The ordinals of the networks that a property or a constraint has read so far. */
  get networksReadByChecks(): number[] {
    const { model, checks } = this.engine;
    const isRead = (slot: number): boolean =>
      checks.reads.projectionOf(checks.all, slot).positions?.length !== 0;
    return model.variables.flatMap(({ network, slots, ordinal }) =>
      network !== null && slots.some(isRead) ? ordinal : [],
    );
  }

  check(from: Ids, { to, choice, threw }: WalkStep<Ids>): Checked {
    return this.checkStep(from, to, choice.instance.kind, threw);
  }

  /** `from` must be an initial state, or a state that has passed its checks. */
  checkStep(from: Ids, to: Ids, action: number, threw: boolean): Checked {
    const { model, checks, findings } = this.engine;
    this.stepCount++;
    this.onStep?.(to);
    if (threw) {
      const name = failureOfAction(model, model.actions[action].name);
      return this.#options.known.includes(name) ? "outside" : { failure: name };
    }
    this.makeRoom();
    const changed = this.#changed.fill(0);
    for (let slot = 0; slot < to.length; slot++)
      if (from[slot] !== to[slot]) changed[slot >>> 5] |= 1 << slot;
    const affected = this.checksAffected(from, to);
    for (const check of this.#checks) {
      // An invariant was true in `from`. A goal was false there, unless it has been reached.
      if ((check.kind === "invariant" || check.kind === "reachable") && (affected & check.bit) === 0)
        continue;
      const fails =
        check.kind === "step"
          ? findings.evaluateStep(check, action, from, to) !== 0
          : this.#fails(check, to, changed);
      if (fails) return { failure: check.name };
    }
    return isInside(checks, to) ? "inside" : "outside";
  }

  /** Returns the bits of the checks that have ever read a field which differs in the two states. */
  checksAffected(from: Ids, to: Ids): number {
    const { checks, parts } = this.engine;
    let affected = 0;
    for (let slot = 0; slot < to.length; slot++)
      if (from[slot] !== to[slot])
        affected |= checks.reads.maskOfChange(parts.kindAt[slot], from[slot], to[slot]);
    return affected;
  }

  /** Like `checkStep`, for a step to a state that is known to pass. */
  checkStepProperties(from: Ids, to: Ids, action: number): Checked {
    const { findings } = this.engine;
    this.stepCount++;
    this.onStep?.(to);
    this.makeRoom();
    for (const check of this.#checks)
      if (check.kind === "step" && findings.evaluateStep(check, action, from, to) !== 0)
        return { failure: check.name };
    return "inside";
  }

  protected override failsByStuttering(state: Ids, action: number): boolean {
    const { findings } = this.engine;
    return this.#checks.some(
      (check) => check.stuttering.has(action) && findings.evaluateStep(check, action, state, state) !== 0,
    );
  }

  checkEnd(state: Ids): string | null {
    const { deadlock, known } = this.#options;
    if (!deadlock || known.includes(DEADLOCK)) return null;
    this.makeRoom();
    return this.engine.transitions.deadlocks.standstillIn(state) === "deadlock" ? DEADLOCK : null;
  }

  changedValues(from: Ids, to: Ids): number[] {
    const { model, parts } = this.engine;
    const hashes: number[] = [];
    for (let slot = 0; slot < to.length; slot++) {
      const kind = parts.kindAt[slot];
      if (from[slot] !== to[slot] && model.variables[kind].network === null)
        hashes.push(avalanche(parts.hashOfPart(slot, to[slot]) + kind));
    }
    return hashes;
  }

  /** Evaluates a check of one state. A goal or a constraint fails only by throwing. */
  #fails(check: Check, state: Ids, changed: Int32Array | null): boolean {
    const { checks } = this.engine;
    const { kind, name } = check;
    if (kind === "invariant") return checks.evaluate(check, state, state, changed) !== 0;
    if (kind === "constraint")
      return (
        (checks.evaluate(check, state, state, changed) & FOUND.error) !== 0 &&
        !this.#options.known.includes(name)
      );
    if (kind !== "reachable" || this.reached.has(name)) return false;
    const answer = checks.some(check, state);
    if (answer !== true) return answer instanceof Error;
    // The goal is true for one combination of its ranges, but may throw for another.
    const throws = (checks.evaluate(check, state, state, null) & FOUND.error) !== 0;
    if (!throws) this.reached.add(name);
    return throws;
  }

  makeRoom(): void {
    const { parts, tree } = this.engine;
    parts.resizeIfNeeded();
    if (!tree.needsResizing) return;
    tree.makeRoom();
    tree.refresh();
  }
}

/** Returns the initial states that satisfy the constraints, in the spec's order. */
function startsOf(engine: Engine): Ids[] {
  return initialStates(engine).filter((ids) => isInside(engine.checks, ids));
}

/** Switches off the learned `m.ignore` tests, which need a whole search, and the written ones too if `keepsIgnored`. */
export function keepMessages(model: Model, keepsIgnored: boolean): void {
  const networks = keepsIgnored ? reducedNetworks(model) : [...model.learnedNetworks];
  model.switchIgnoreOff(off(networks, "random walks keep these messages"));
}

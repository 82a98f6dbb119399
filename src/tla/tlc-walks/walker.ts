/**
 * The random walks of one worker, as in TLC's simulation mode. A step starts at a random action instance, and goes
 * round the instances with a random stride until one has successors within the constraints. The walker checks all
 * successors of that instance, and moves to a random one. It keeps only the initial states and the current walk.
 */

import type {
  OrderedResult,
  Team,
  TlcStatistics,
  WalkerResults,
  WalkOptions,
  WriteText,
} from "../../spec/model/ordered.ts";
import type { Frame } from "../compile/frame.ts";
import { valuesIn } from "../model/sample.ts";
import type { TlaModel } from "../model/tla-model.ts";
import { fileName } from "../parameters.ts";
import { emptyResult, FormulaChecks } from "../run/checks.ts";
import type { SolvableInstance } from "../run/moves.ts";
import { OrderedGraph } from "../run/ordered-graph.ts";
import { LIVE } from "../run/run.ts";
import { frameOf, pathTo, type SeenState } from "../run/seen.ts";
import { stateText } from "../run/state-dump.ts";
import { callOf } from "../run/trace.ts";
import { useOf } from "../terms/effects.ts";
import { LEVEL } from "../terms/level.ts";
import { areSame } from "../values/order.ts";
import { choicesOf, type GuardedInstance, type InstanceGroup } from "./choices.ts";
import { Dice, stridesFor } from "./dice.ts";
import { Inputs } from "./inputs.ts";
import { walkedOf } from "./merge.ts";
import { exchangeRegisters, readsAllRegisters } from "./registers.ts";

/** How long one call of `advance` takes steps. */
const SLICE_MS = 100;

export class Walker {
  readonly #tla: TlaModel;
  readonly #options: WalkOptions;
  readonly #result: OrderedResult;
  readonly #checks: FormulaChecks;
  readonly #dice: Dice;
  readonly #choices: readonly InstanceGroup[];
  /** For each invariant, the inputs of its last evaluation. */
  readonly #checkedBy: readonly Inputs[];
  readonly #strides: readonly number[];
  readonly #starts: readonly SeenState[];
  readonly #sharesRegisters: boolean;
  readonly #foundAt: number[] = [];
  /** The last state of the current walk, or null between walks. */
  #node: SeenState | null = null;
  /** The move that is being tried, and its successors within the constraints. */
  #move: SolvableInstance | null = null;
  #successors: SeenState[] = [];
  /** The actions that were found enabled in this step. */
  #enabled: string[] = [];
  #stepCount = 0;
  #walkCount = 0;
  #longest = 0;

  /** Computes and checks the initial states. */
  constructor(tla: TlaModel, options: WalkOptions) {
    const { run, compiler, init, formulas, periodic } = tla.program;
    const { team, walks } = options;
    this.#tla = tla;
    this.#options = options;
    this.#result = emptyResult(tla, false);
    this.#checks = new FormulaChecks(tla, options, this.#result);
    this.#dice = new Dice(walks.seed, team.worker);
    this.#choices = choicesOf(tla);
    this.#checkedBy = this.#checks.tests.states.map(({ term }) => new Inputs(term));
    this.#strides = stridesFor(this.#choices.length);
    const { counts } = this.#result;
    run.counts = Object.assign(counts, { traces: 0 });
    run.now = Date.now();
    this.#withEffects(() => compiler.solver(init!, [], "initial")(null, [], this.#add));
    this.#starts = this.#successors;
    this.#dateFindings();
    // Each worker computes the same initial states, but they count once.
    if (team.worker > 0) counts.generated = 0;
    run.counts = sharedCounts(counts, team);
    run.worker = team.worker;
    run.otherRegisters = Array.from({ length: team.size - 1 }, () => run.registers);
    this.#sharesRegisters = team.size > 1 && readsAllRegisters(tla.program);
    if (team.size > 1 && useOf([...formulas, periodic], ["write"])) compiler.host.files.share?.();
  }

  advance(): boolean {
    const { run } = this.#tla.program;
    const pauseAt = Date.now() + SLICE_MS;
    const hasMore = this.#withEffects(() => {
      run.trace = () => pathTo(this.#node).map(({ values }) => values);
      for (run.now = Date.now(); run.now < pauseAt; run.now = Date.now()) if (!this.#step()) return false;
      return true;
    });
    if (this.#sharesRegisters) exchangeRegisters(this.#tla.program, this.#options.team);
    return hasMore;
  }

  walked(): WalkerResults {
    return walkedOf(this.#tla.program, { ...this.#result, longest: this.#longest }, this.#foundAt);
  }

  #withEffects<T>(evaluate: () => T): T {
    const { run, compiler } = this.#tla.program;
    return run.during({ ...LIVE, trace: null }, () => compiler.lastingMisses.watch(evaluate));
  }

  /** Extends or ends the current walk. Returns false if this worker must stop. */
  #step(): boolean {
    const { run } = this.#tla.program;
    const { team, walks } = this.#options;
    this.#node ??= this.#beginWalk();
    const node = this.#node;
    if (node === null) return false;
    this.#longest = Math.max(this.#longest, node.level - 1);
    team.publish(this.#result.counts.generated, this.#longest);
    if (this.#mustStop()) return false;
    run.turn = ++this.#stepCount * team.size + team.worker;
    const next = node.level <= walks.depth ? this.#successorOf(node) : null;
    if (next === null && !this.#checks.isOver) this.#endWalk(node);
    this.#node = next;
    this.#dateFindings();
    if (this.#checks.isOver || run.mustExit) team.endAt(this.#stepCount, Date.now());
    return !this.#checks.isOver;
  }

  #beginWalk(): SeenState | null {
    const { team, walks } = this.#options;
    const { counts } = this.#result;
    if (this.#walkCount === walks.count || this.#starts.length === 0 || this.#checks.isOver) return null;
    team.beginWalk();
    counts.traces = ++this.#walkCount;
    counts.diameter = this.#walkCount;
    return this.#dice.pick(this.#starts);
  }

  #endWalk(last: SeenState): void {
    const { properties, team, walks, open } = this.#options;
    if (properties.some(({ decide }) => decide))
      this.#checks.decide(OrderedGraph.ofWalk(this.#tla.program, pathTo(last)), () => team.isInterrupted);
    if (walks.file === undefined || this.#checks.isOver) return;
    const file = `${walks.file}_${team.worker}_${this.#walkCount - 1}`;
    writeWalk(this.#tla, pathTo(last), file, open(file));
  }

  #mustStop(): boolean {
    const { run } = this.#tla.program;
    const { team } = this.#options;
    const result = this.#result;
    if (team.worker === 0) this.#checks.checkPeriodic();
    if (run.mustExit) result.end ??= "exit";
    if (team.isInterrupted) result.end ??= "stopped";
    if (result.end === null) return team.hasEndedBefore(this.#stepCount + 1, run.now);
    team.endAt(this.#stepCount, run.now);
    return true;
  }

  #dateFindings(): void {
    while (this.#foundAt.length < this.#result.findings.length) this.#foundAt.push(this.#stepCount);
  }

  /** Returns null if the walk ends in `node`. */
  #successorOf(node: SeenState): SeenState | null {
    const choices = this.#choices;
    const stride = this.#dice.pick(this.#strides);
    this.#enabled = [];
    this.#successors = [];
    let at = this.#dice.below(choices.length);
    for (let left = choices.length; left > 0; left--, at = (at + stride) % choices.length) {
      for (const move of choices[at]) {
        if (move.disabledBy.areSameIn(node.values)) continue;
        this.#tryMove(node, move);
        if (this.#checks.isOver) return null;
      }
      if (this.#successors.length > 0) return this.#dice.pick(this.#successors);
    }
    if (this.#enabled.length === 0 && this.#options.deadlock)
      this.#checks.note({ kind: "deadlock", property: "deadlock" }, node);
    return null;
  }

  /** Adds the successors by one move, and counts them. */
  #tryMove(node: SeenState, move: GuardedInstance): void {
    const { counts, actions } = this.#result;
    const before = counts.generated;
    const frame = frameOf(node);
    this.#move = move;
    try {
      move.solve(frame, move.row, this.#add);
      if (counts.generated === before) return move.disabledBy.record(node.values, frame);
    } catch (error) {
      this.#checks.noteFailed(move, node, error);
    }
    const { name } = move.action;
    actions[name].generated += counts.generated - before;
    if (this.#enabled.includes(name)) return;
    actions[name].enabled++;
    this.#enabled.push(name);
  }

  #checkInvariants(node: SeenState): void {
    const tests = this.#checks.tests.states;
    for (let at = 0; at < tests.length; at++) {
      if (this.#checkedBy[at].areSameIn(node.values)) continue;
      const frame = frameOf(node);
      this.#checks.check([tests[at]], frame, node, { kind: "invariant" });
      this.#checkedBy[at].record(node.values, frame);
    }
  }

  /** Checks a new state. Unlike in a search, TLC evaluates the constraints last. Returns true to stop the solver. */
  readonly #add = (built: Frame): boolean => {
    const { program } = this.#tla;
    const checks = this.#checks;
    // After an error, the action is evaluated again with effects off to locate the error. Add no states then.
    if (!program.run.isLive) return checks.isOver;
    const { tests } = checks;
    const { counts } = this.#result;
    const parent = this.#node;
    const node = {
      values: valuesIn(program, built),
      level: (parent?.level ?? 0) + 1,
      parent,
      move: this.#move,
    };
    const state = frameOf(node);
    const step = parent && frameOf(parent, node);
    counts.generated++;
    if (step === null) counts.initial++;
    else this.#options.team.publish(counts.generated, this.#longest);
    this.#checkInvariants(node);
    if (step !== null) checks.check(tests.steps, step, node, { kind: "step" });
    else checks.check(tests.initial, state, node, { kind: "invariant", isInitial: true });
    if (checks.isOver) return true;
    const isInside =
      checks.allows(tests.constraints, state, node, LEVEL.state) &&
      (step === null || checks.allows(tests.actionConstraints, step, node, LEVEL.action));
    if (isInside) this.#successors.push(node);
    return checks.isOver;
  };
}

/** Returns the statistics of TLCGet. As in TLC, only the diameter belongs to one worker: it counts its walks. */
function sharedCounts(own: TlcStatistics, team: Team): TlcStatistics {
  return {
    ...own,
    get generated() {
      return team.generated;
    },
    get traces() {
      return team.traces;
    },
    get diameter() {
      return own.diameter;
    },
  };
}

/** Writes a walk for `-simulate file=`, as a module with a definition for each state. As in TLC, stuttering steps are left out. */
function writeWalk(tla: TlaModel, walk: readonly SeenState[], file: string, write: WriteText): void {
  const changes = walk.filter(({ parent, values }) => parent === null || !areSame(parent.values, values));
  write(`---------------- MODULE ${file} -----------------\n`);
  for (const [at, node] of changes.entries())
    write(`\\* <${labelOf(tla, node)}>\nSTATE_${at + 1} == \n${stateText(tla.program, node)}\n\n\n`);
  write(`${"=".repeat(49)}\n`);
  write();
}

function labelOf(tla: TlaModel, { move }: SeenState): string {
  const init = tla.program.init!;
  const call = move && callOf(tla, move);
  const { file, line, column } = move?.action.place ?? init.place;
  const position = `line ${line}, col ${column}`;
  const module = fileName(file).replace(/\.tla$/, "");
  return `${call ? call.name + call.text : "Init"} ${position} to ${position} of module ${module}`;
}

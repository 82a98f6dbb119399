/**
 * Expands blocks of states for a cluster, and partitions the successors by a hash of their content. The expander caches
 * transitions, but does not track which states it has emitted, so a retried task gets the same answer.
 *
 * The engine skips a property if a step changes nothing that the property has ever read (checks.ts). This is sound only
 * if this process has recorded what the property reads in the parent state. But the parent may have been checked by
 * another process. So this process checks every incoming state again before it expands that state.
 */
import type { Engine } from "../engine/engine.ts";
import type { Check } from "../engine/properties/check.ts";
import type { Finding } from "../engine/properties/findings.ts";
import type { Pass } from "../engine/state-space.ts";
import { CONTROL, type SharedMemory } from "../engine/store/memory.ts";
import { BreadthFirstPass } from "../search/bfs/breadth-first.ts";
import { BFS } from "../search/bfs/control.ts";
import { takeRange } from "../search/bfs/levels.ts";
import { DISK } from "../search/disk/control.ts";
import type { SearchOptions } from "../search/options.ts";
import { TRACE } from "../search/trace/control.ts";
import { Marking } from "../search/trace/marking.ts";
import { RuleError } from "../spec/errors.ts";
import type { Model } from "../spec/model/model.ts";
import type { PartitionBlock } from "./blocks/exchange.ts";
import type { Counted } from "./counts.ts";
import { LevelTables } from "./level-tables.ts";

/** The maximum number of states to expand before their successors are emitted. */
const STATES_MAX = 2 ** 18;

/** The maximum number of states to mark at a time. They must all fit in the state table. */
const MARKED_MAX = 2 ** 16;

/** The states being expanded may fill at most this share of the state table. The rest is for their successors. */
const SOURCE_SHARE = 0.25;

/** A level to expand, and the findings of earlier levels (see `Counted.notes`). */
export interface LevelToExpand {
  readonly depth: number;
  readonly notes: readonly number[];
}

/** States on shortest paths to a finding, and their marks; see marking.ts. */
export interface Marked {
  readonly block: Uint8Array;
  readonly marks: Uint8Array;
}

export class Expander {
  readonly #memory: SharedMemory;
  readonly #tables: LevelTables;
  readonly #engine: Engine;
  readonly #breadthFirst: BreadthFirstPass;
  readonly #marking: Marking;

  constructor(model: Model, options: SearchOptions, memory: SharedMemory) {
    this.#memory = memory;
    this.#tables = new LevelTables(model, options, memory);
    this.#engine = this.#tables.engine;
    this.#breadthFirst = new BreadthFirstPass(this.#engine, {
      deadlock: options.deadlock,
      worker: 0,
      sample: null,
      isFull: () => this.#isFull(),
    });
    this.#marking = new Marking(this.#engine);
  }

  #isFull(): boolean {
    const { space } = this.#engine;
    const { roots, inner } = space.table;
    return roots.idCount >= roots.room || inner.idCount >= inner.room;
  }

  /** Yields the successors of the states in `blocks`, by partition. May omit a successor that is itself in `blocks`. */
  *expand(
    blocks: Iterable<Uint8Array>,
    level: LevelToExpand,
    partitions: number,
  ): Generator<PartitionBlock, Counted> {
    const { specErrors } = this.#tables;
    const { stats, control } = this.#memory;
    this.#begin(level);
    stats.fill(0);
    control[BFS.boundsHit] = 0;
    for (const block of blocks)
      for (let left = this.#tables.read(block); left.length > 0;) {
        left = this.#expandSome(left);
        yield* this.#tables.stored(control[CONTROL.levelEnd], partitions);
      }
    this.#engine.checkIgnoredSteps();
    if (specErrors.first !== null) throw specErrors.first.error;
    return {
      stats: [...stats],
      boundsHit: control[BFS.boundsHit],
      notes: [...this.#tables.notes],
      refused: this.#engine.transitions.refused.words,
      failure: null,
    };
  }

  #begin({ depth, notes }: LevelToExpand): void {
    const { checks, findings } = this.#engine;
    const { control } = this.#memory;
    control[CONTROL.depth] = depth;
    control[DISK.onDisk] = 0;
    this.#tables.notes.fill(0);
    this.#tables.notes.set(notes);
    for (const check of checks.all) {
      const { kind, property } = check;
      check.active = kind === "reachable" ? property!.expected : property?.isInitial !== true;
    }
    findings.retire();
  }

  /**
   * Expands `states` until the tables are full, and returns the states that were not expanded. The state table then
   * holds the input states first, followed by their successors.
   */
  #expandSome(states: Int32Array): Int32Array {
    const { length } = this.#engine.space.from;
    const { space } = this.#engine;
    const { roots } = space.table;
    const count = Math.min(states.length / length, STATES_MAX, Math.floor(SOURCE_SHARE * roots.room));
    const first = states.subarray(0, count * length);
    this.#recheck(first);
    this.#tables.replaceAll([first]);
    takeRange(this.#memory, 0, roots.idCount);
    const rest = this.#run(this.#breadthFirst);
    if (rest.length === 0) return states.subarray(count * length);
    const left = new Int32Array(rest.length * length + states.length - first.length);
    for (const [n, state] of rest.entries())
      space.table.load(state, left.subarray(n * length, (n + 1) * length));
    left.set(states.subarray(count * length), rest.length * length);
    return left;
  }

  /** Rechecks incoming states, to record what each property reads. A new finding here means that the spec is impure. */
  #recheck(states: Int32Array): void {
    const { length } = this.#engine.space.from;
    const { findings, checks, parts, space } = this.#engine;
    const { notes } = this.#tables;
    // The last notes are warnings about a TLA+ spec, which any evaluation may add.
    const before = notes.slice(0, notes.length - findings.slips.length);
    const ids = states.slice(0, length);
    const changed = new Int32Array(space.changed.length);
    for (const check of checks.all) this.#recheckOne(check, ids, null);
    // The skip rule holds for any two states, so each state is treated like a successor of the state before it.
    for (let at = length; at < states.length; at += length) {
      let concerned = 0;
      for (let word = 0; word < changed.length; word++) changed[word] = 0;
      for (let slot = 0; slot < length; slot++) {
        if (states[at + slot] === ids[slot]) continue;
        concerned |= checks.reads.maskOfChange(parts.kindAt[slot], ids[slot], states[at + slot]);
        changed[slot >>> 5] |= 1 << (slot & 31);
        ids[slot] = states[at + slot];
      }
      if (concerned === 0) continue;
      for (const check of checks.all)
        if ((check.bit & concerned) !== 0) this.#recheckOne(check, ids, changed);
    }
    if (before.some((note, at) => note !== notes[at]))
      throw new RuleError(
        "a property gave different results for the same state; properties must not read time, Math.random or module variables, and must treat interchangeable ids alike",
      );
    this.#tables.forgetOutdated();
  }

  #recheckOne(check: Check, ids: Int32Array, changed: Int32Array | null): void {
    const { findings, checks } = this.#engine;
    if (check.kind !== "constraint") {
      if (check.active) findings.checkState(check, ids, changed);
    } else if (checks.evaluate(check, ids, ids, changed) !== 0)
      throw new Error("bug in dscheck: a Spark task was given a state that violates a constraint");
  }

  /** Runs a pass over the current range of states. Returns the states that were left over for lack of room. */
  #run(pass: BreadthFirstPass | Marking): number[] {
    const { control } = this.#memory;
    const { space } = this.#engine;
    for (;;) {
      if (pass instanceof BreadthFirstPass) pass.refresh();
      space.run(pass satisfies Pass);
      space.release();
      if (control[CONTROL.interrupt] !== 0) throw new Error("a Spark task was interrupted");
      const isDone = space.deferred.length === 0 && control[CONTROL.levelNext] >= control[CONTROL.levelEnd];
      if (isDone) return [];
      if (this.#tables.mustWiden || this.#isFull()) {
        const rest = space.deferred.splice(0).map((state) => (state < 0 ? ~state : state));
        for (let state = control[CONTROL.levelNext]; state < control[CONTROL.levelEnd]; state++)
          rest.push(state);
        return rest;
      }
      this.#tables.makeRoom();
    }
  }

  /** Implements `LevelStore.mark` (cluster-search.ts) for the states in `blocks`. */
  *mark(
    blocks: Iterable<Uint8Array>,
    level: LevelToExpand,
    target: number,
    above: readonly Marked[],
  ): Generator<Marked, void> {
    const { control } = this.#memory;
    const { findings } = this.#engine;
    this.#begin(level);
    const finding = findings.violations()[target];
    const isLast = finding.levelDepth === level.depth;
    control[TRACE.targetDepth] = finding.levelDepth;
    // The state table will hold the states of `above` first, and this level's states after them. Marking assumes that
    // order only for a search on disk. So set the disk flag, although this search is not on disk.
    control[DISK.onDisk] = 1;
    this.#marking.target = finding;
    const base = above.map(({ block, marks }) => ({ states: this.#tables.read(block), marks }));
    for (const block of blocks) {
      const states = this.#tables.read(block);
      if (isLast) this.#noteReads(finding, states);
      const words = MARKED_MAX * this.#engine.space.from.length;
      for (let at = 0; at < states.length; at += words)
        yield* this.#markSome(states.subarray(at, at + words), base);
    }
  }

  /** Evaluates the violated property to record what it reads. `states` are from the level before the violating step. */
  #noteReads({ check }: Finding, states: Int32Array): void {
    const { findings } = this.#engine;
    const { length } = this.#engine.space.from;
    if (check === null) return;
    for (let at = 0; at < states.length; at += length)
      findings.checkState(check, states.subarray(at, at + length), null);
    this.#tables.forgetOutdated();
  }

  *#markSome(
    states: Int32Array,
    base: readonly { readonly states: Int32Array; readonly marks: Uint8Array }[],
  ): Iterable<Marked> {
    const { control } = this.#memory;
    const { space, checks } = this.#engine;
    const { table } = space;
    for (const check of checks.all) check.active = false;
    for (;;) {
      this.#tables.empty();
      let isStored = base.every(({ states }) => this.#tables.insertAll(states));
      const first = table.roots.idCount;
      isStored &&= this.#tables.insertAll(states);
      if (isStored) {
        this.#memory.marks.fill(0, 0, table.roots.idCount);
        let at = 0;
        for (const { marks } of base) {
          this.#memory.marks.set(marks, at);
          at += marks.length;
        }
        takeRange(this.#memory, first, table.roots.idCount);
        if (this.#run(this.#marking).length === 0) break;
      }
      if (!this.#tables.mustWiden) throw new Error("a Spark task has too little memory for its states");
    }
    const { marks } = this.#memory;
    const marked: number[] = [];
    for (let state = control[CONTROL.levelStart]; state < table.roots.idCount; state++)
      if (marks[state] !== 0) marked.push(state);
    if (marked.length > 0)
      yield { block: this.#tables.blockOf(marked), marks: Uint8Array.from(marked, (state) => marks[state]) };
  }
}

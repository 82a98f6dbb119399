/**
 * Coordinates a search on a cluster: computes the initial states, decides when to stop, and builds the results. It
 * stores only the initial states and the states on paths to violations.
 */

import { supposing } from "../engine/evaluation/evaluate-spec.ts";
import { causesOf } from "../engine/step/causes.ts";
import { withCauses } from "../engine/step/ranking.ts";
import { Stepper } from "../engine/step/stepper.ts";
import type { Violation } from "../engine/step/trace.ts";
import { STOP } from "../engine/stop.ts";
import { CONTROL, type SharedMemory, STATS } from "../engine/store/memory.ts";
import { BFS } from "../search/bfs/control.ts";
import { initialStates, refuseAllOutside } from "../search/bfs/initial-states.ts";
import { schemaOf } from "../search/checkpoint/checkpoint.ts";
import type { SearchOptions } from "../search/options.ts";
import { concluded } from "../search/ordered/conclusion.ts";
import { orEarlierViolation } from "../search/ordered/earlier-violation.ts";
import { ResultData, type SearchData } from "../search/result-data.ts";
import { explained } from "../search/trace/counterexample.ts";
import type { Model } from "../spec/model/model.ts";
import { noInitialState } from "../spec/model/wording.ts";
import type { PartitionBlock } from "./blocks/exchange.ts";
import type { CountsSchema, Progressed } from "./counts.ts";
import type { Marked } from "./expander.ts";
import { LevelTables } from "./level-tables.ts";

export type Coordinator = ReturnType<typeof coordinatorOf>;

export function coordinatorOf(model: Model, given: SearchOptions, memory: SharedMemory) {
  const options = { ...given, workers: 1 };
  const tables = new LevelTables(model, options, memory);
  const { engine, specErrors } = tables;
  const { findings, space } = engine;
  const { control } = memory;
  return { schema, begin, endOf, targets, explain, outcomes };

  function schema(): CountsSchema {
    return {
      model: schemaOf(engine).model,
      hasFaults: model.actions.some(({ fault }) => fault !== null),
      statCount: memory.stats.length,
      noteCount: tables.notes.length,
      notes: findings.persisted.map((table) => ({ ...table, at: table.at - engine.findingsAt })),
    };
  }

  /** Returns the first level. */
  function begin(partitions: number): {
    readonly blocks: readonly PartitionBlock[];
    readonly progressed: Progressed;
  } {
    control[CONTROL.depth] = -1;
    const states = initialStates(engine);
    if (states.length === 0) throw noInitialState(engine.model);
    const inside = states.filter((ids) => {
      // A TLA+ spec may have hundreds of thousands of initial states.
      if (engine.model.frontEnd !== null) engine.tree.makeRoom();
      return findings.checkInitial(ids);
    });
    if (specErrors.first !== null) throw specErrors.first.error;
    refuseAllOutside(engine, inside.length);
    const representatives = inside.map((ids) => space.canonicalizer.representative(ids, memory.arena));
    tables.replaceAll(representatives);
    const { roots } = space.table;
    const stats = memory.stats.map((_, at) => (at === STATS.generated ? states.length : 0));
    return {
      blocks: [...tables.stored(0, partitions)],
      progressed: {
        stats: [...stats],
        boundsHit: control[BFS.boundsHit],
        notes: [...tables.notes],
        refused: [],
        failure: null,
        levels: [roots.idCount],
      },
    };
  }

  /** Loads the totals and findings of all processes into the local engine. */
  function know({ levels, stats, notes, boundsHit }: Progressed): void {
    memory.stats.set(stats);
    memory.stats[STATS.distinct] = levels.reduce((sum, width) => sum + width, 0);
    for (const [depth, width] of levels.entries()) memory.levels[2 * depth + 1] = width;
    control[CONTROL.levelCount] = levels.length;
    control[BFS.boundsHit] = boundsHit;
    tables.notes.set(notes);
  }

  /** Returns the reason to stop at the current level (see STOP), or null to continue. */
  function endOf(progressed: Progressed): number | null {
    know(progressed);
    const { levels } = progressed;
    const { keepGoing, statesMax, depthMax } = options;
    if (levels.at(-1) === 0) return STOP.none;
    if (findings.violations().length > 0 && !keepGoing) return STOP.none;
    if (statesMax !== null && memory.stats[STATS.distinct] >= statesMax) return STOP.states;
    return levels.length - 1 === depthMax ? STOP.depth : null;
  }

  /** Returns, for each violation that needs a trace, the depth at which it was found; -1 for an initial state. */
  function targets(progressed: Progressed): number[] {
    know(progressed);
    const depths = findings.violations().map(({ levelDepth }) => levelDepth);
    return options.keepGoing ? depths : depths.slice(0, 1);
  }

  /** Builds a violation's trace. `marked[depth]` holds that level's states on shortest paths to the violation. */
  function explain(
    progressed: Progressed,
    target: number,
    marked: readonly (readonly Marked[])[],
  ): Violation {
    know(progressed);
    const length = space.from.length;
    const starts: number[] = [0];
    const states: Int32Array[] = [];
    for (const blocks of marked) {
      for (const { block } of blocks) {
        const read = tables.read(block);
        for (let at = 0; at < read.length; at += length) states.push(read.subarray(at, at + length));
      }
      starts.push(states.length);
    }
    const marks = marked.flatMap((blocks) => blocks.flatMap((one) => [...one.marks]));
    tables.replaceAll(states);
    const found = explained(findings.violations()[target], {
      ...engine,
      engine,
      initialStates: initialStates(engine),
      markOf: (ids, depth) => {
        const state = space.find(ids);
        return state >= starts[depth] && state < starts[depth + 1] ? marks[state] : 0;
      },
      isSampled: false,
      whyStuck: null,
      audit: null,
    });
    const { violation, path } = orEarlierViolation(found, engine.model, options);
    const causes = path === null ? null : supposing(() => causesOf(new Stepper(engine.model), path));
    return causes === null ? violation : withCauses(violation, causes);
  }

  /**
   * Returns the outcomes of the search. Three figures are left empty, because no single process has all the states: the
   * growing variables, the warnings about a TypeScript spec, and the number of stored bytes.
   */
  function outcomes(progressed: Progressed, stop: number): SearchData {
    know(progressed);
    control[CONTROL.stoppedBy] = stop;
    const omitted = { growing: "", storedBytes: 0, isOnDisk: false, audit: null, crossChecked: null };
    const { refused } = progressed;
    engine.transitions.refused.merge(refused ?? []);
    const data = new ResultData(engine, options, refused ? "checks" : "checks and actions").outcomes(omitted);
    const found = refused ? data : { ...data, whyNever: {} };
    return found.isTla ? concluded(engine, options, found) : { ...found, specWarnings: [] };
  }
}

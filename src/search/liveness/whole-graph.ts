/**
 * Builds the graph on which the temporal formulas of TLA+ are decided, from memoized evaluations of actions. One worker
 * builds it while the others wait. It uses no symmetry, because a formula may refer to one member of a symmetry set.
 */

import type { Engine } from "../../engine/engine.ts";
import { ask } from "../../engine/evaluation/evaluate-spec.ts";
import type { Instance } from "../../engine/evaluation/instances.ts";
import { equalWords, hashWords } from "../../engine/parts/words.ts";
import { EvaluationError, messageOf, UnsupportedError } from "../../spec/errors.ts";
import { IntList } from "../../spec/int-list.ts";
import type { PropertyDefinition } from "../../spec/model/definitions.ts";
import type { GraphLasso, StateGraph } from "../../spec/model/formulas.ts";
import type { TlaView } from "../../spec/model/front-end.ts";
import { eachInitialState } from "../bfs/initial-states.ts";
import { viewKeys } from "../bfs/view-keys.ts";
import { HashIndex } from "../hash-index.ts";
import { type EncodedStep, isInside } from "../trace/counterexample.ts";
import { throwIfStopped } from "./stopping.ts";

/** Selects the first levels of a graph: at most `levelsMax`, with at most `statesMax` states in total. */
export interface FirstLevels {
  readonly levelsMax: number;
  readonly statesMax: number;
}

export type WholeGraph = ReturnType<typeof wholeGraph>;

/** `only` limits the graph to its first levels. A step to a later state counts as enabled, but is never taken. */
export function wholeGraph(engine: Engine, view: TlaView | null, only: FirstLevels | null) {
  const { model, memory, parts, tree, transitions, checks } = engine;
  const width = model.slotCount;
  /** The part ids of all states, `width` for each. */
  const allIds = new IntList();
  const index = new HashIndex();
  const views = new Map<string, number>();
  const keyOf = view === null ? (ids: Int32Array): string => ids.join() : viewKeys(engine, view).textOf;
  const standsFor = new IntList();
  const first = new IntList();
  const made = new IntList();
  const by = new IntList();
  /** The state that is being expanded, and the state that is being numbered. Allocating them would take half of the time. */
  const [from, to] = [new Int32Array(width), new Int32Array(width)];
  const starts = new Set<number>();
  for (const ids of eachInitialState(engine)) {
    to.set(ids);
    starts.add(numberOfTo());
  }
  let [levels, levelEnd] = [0, 0];
  for (let state = 0; state < standsFor.length; state++) {
    throwIfStopped(memory);
    if (state === levelEnd) {
      levelEnd = standsFor.length;
      if (only !== null && (++levels > only.levelsMax || levelEnd > only.statesMax)) leaveOut(state);
    }
    first.push(made.length);
    if (standsFor.items[state] === state) addSteps(state);
  }
  first.push(made.length);
  const initial = [...starts].filter((state) => standsFor.items[state] === state);
  return { graphFor, follow };

  /** Excludes every state whose number is `end` or more, unless it has the same VIEW as a state below `end`. */
  function leaveOut(end: number): void {
    const { items, length } = standsFor;
    for (let state = end; state < length; state++) if (items[state] >= end) items[state] = -1;
  }

  /** Returns the graph for a property. Errors in its predicates are reported under the property's name. */
  function graphFor(property: PropertyDefinition): StateGraph {
    const partAt = (state: number, slot: number): number => allIds.items[state * width + slot];
    const of = { ...property };
    return {
      initial,
      first: first.toArray(),
      made: made.toArray(),
      standsFor: standsFor.toArray(),
      by: by.toArray(),
      instances: transitions.instances,
      partAt,
      heed: () => throwIfStopped(memory),
      ask: (test, before, after, onRead) => {
        throwIfStopped(memory);
        of.step = (one, other) => test(one, other);
        // A caller without `onRead` verifies a result, so it takes the normal path, as the cross-check does.
        const plain =
          onRead && checks.plain!.isOn ? checks.plain!.atom(of, idsOf(before), idsOf(after)) : null;
        if (plain?.result != null) {
          for (const read of plain.reads) onRead!((read - 1) >> 1, (read - 1) & 1);
          return plain.result;
        }
        const source = (state: number, side: number) => (slot: number) => {
          onRead?.(slot, side);
          return parts.value(parts.kindAt[slot], partAt(state, slot));
        };
        const answer = ask({ kind: "step", of }, {}, source(before, 0), source(after, 1));
        if (typeof answer === "boolean") return answer;
        throw new EvaluationError("property", `${property.name} threw: ${answer.message}`, answer);
      },
    };
  }

  /** Converts a lasso of the graph into steps of the spec. With a VIEW, the states may differ from the graph's. */
  function follow(path: GraphLasso): {
    readonly states: readonly Int32Array[];
    readonly steps: readonly EncodedStep[];
  } {
    const states = [idsOf(path.start)];
    const steps = path.steps.map((step) => {
      const wanted = keyOf(idsOf(made.items[step]));
      const found = transitions.replay
        .successors(states.at(-1)!)
        .filter(({ to }) => keyOf(to) === wanted && isInside(checks, to));
      const taken = found.find(({ instance }) => instance.ordinal === by.items[step]) ?? found[0];
      if (taken === undefined)
        throw view === null
          ? new Error("bug in dscheck: a step that the search recorded cannot be replayed")
          : new UnsupportedError(
              `VIEW ${view.name} merges states that have different successors, so temporal properties cannot be checked; remove --trust-view`,
              view.location,
            );
      states.push(taken.to);
      return taken;
    });
    return { states, steps };
  }

  function idsOf(state: number): Int32Array {
    return allIds.items.slice(state * width, (state + 1) * width);
  }

  function addSteps(state: number): void {
    for (let at = 0; at < width; at++) from[at] = allIds.items[state * width + at];
    made.push(state);
    by.push(-1);
    for (const instance of transitions.instances)
      if (!transitions.replay.visitKnown(instance, from, to, addStep)) throwFor(instance, from);
    parts.resizeIfNeeded();
    tree.makeRoom();
    tree.refresh();
  }

  /** Throws the error of an action. With a VIEW, the graph may reach states that the search has not expanded. */
  function throwFor(instance: Instance, ids: Int32Array): never {
    const { error } = transitions.observe(instance, -1, ids);
    throw new EvaluationError("action", `action ${instance.action.name} threw: ${messageOf(error)}`, error);
  }

  function addStep({ ordinal }: Instance): void {
    if (equalWords(from, 0, to, width)) return;
    made.push(numberOfTo());
    by.push(ordinal);
  }

  function numberOfTo(): number {
    const next = standsFor.length;
    const state = index.add(hashWords(to, width), next, equalsTo);
    if (state !== next) return state;
    for (let at = 0; at < width; at++) allIds.push(to[at]);
    standsFor.push(isInside(checks, to) ? firstWithView(to, state) : -1);
    return state;
  }

  function equalsTo(state: number): boolean {
    return equalWords(allIds.items, state * width, to, width);
  }

  function firstWithView(ids: Int32Array, state: number): number {
    if (view === null) return state;
    return views.getOrInsert(keyOf(ids), state);
  }
}

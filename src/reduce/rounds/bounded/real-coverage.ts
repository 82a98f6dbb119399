/**
 * Repeats the coverage of a search with added behaviours on real ones: each action that it has taken, each bound that it has
 * hit, and each note. The walks have fixed seeds and limits, so every run agrees.
 */
import { ROW } from "../../../engine/evaluation/evaluation-tree.ts";
import { writesOf } from "../../../engine/transitions/action-evaluations.ts";
import { holdingObservations } from "../../../spec/notes.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import type { ModelSystem } from "../../../walks/model-system.ts";
import { Random } from "../../../walks/random.ts";
import { drawSchedule } from "../../../walks/schedule.ts";
import { walk } from "../../../walks/walk.ts";
import { writesInRow } from "../../evaluated-row.ts";

const WALKS = { count: 2000, steps: 100 };

export interface Coverage {
  /** The ordinals of actions. */
  readonly actions: Set<number>;
  /** The bits of bounds and budgets. */
  limits: number;
  /** The keys of observations. */
  readonly observations: Set<string>;
}

/** Removes from `open` all that real walks show. Returns one of the remaining facts in words, or null. */
export function unrepeatedIn(
  open: Coverage,
  newSystem: () => ModelSystem,
  mustStop: () => boolean,
): string | null {
  const hold = (key: string): void => void open.observations.delete(key);
  return holdingObservations({ known: new Set(), hold }, () => {
    const system = newSystem();
    for (let seed = 1; seed <= WALKS.count && firstOf(open, system) !== null && !mustStop(); seed++) {
      const random = new Random(seed, 0);
      const start = random.below(system.starts.length);
      const { steps } = walk(system, drawSchedule(random), { start, steps: [], failure: null }, WALKS.steps);
      for (const state of [system.starts[start], ...steps.map(({ to }) => to)])
        removeShown(open, system, state);
    }
    return firstOf(open, system);
  });
}

/** Unlike `ModelSystem.steps`, this also sees the outcomes that stutter, or that a budget refuses. */
function removeShown(open: Coverage, system: ModelSystem, state: Ids): void {
  const { transitions, parts } = system.engine;
  for (const { move, message } of system.offers(state)) {
    if (open.limits === 0 && open.observations.size === 0 && !open.actions.has(move.kind)) continue;
    system.makeRoom();
    const row = transitions.evaluate(transitions.instances[move.ordinal], message, state);
    const { rows } = transitions.trees;
    open.limits &= ~rows[row + ROW.boundsHit];
    for (const steps of writesInRow(rows, row)) {
      const after = state.slice();
      const refusing = writesOf({ steps }).find(({ slot, code }) => {
        after[slot] = code < 0 ? -1 - code : parts.operations.apply(code, after[slot]);
        return after[slot] < 0;
      });
      if (refusing === undefined) open.actions.delete(move.kind);
      else open.limits &= ~transitions.bitOfBudget[parts.kindAt[refusing.slot]];
    }
  }
}

function firstOf({ actions, limits, observations }: Coverage, { engine }: ModelSystem): string | null {
  const { boundNames, boundBit } = engine.transitions;
  const facts = [
    ...[...actions].map((action) => `took the action ${engine.model.actions[action].name}`),
    ...boundNames
      .filter((name) => (boundBit(name) & limits) !== 0)
      .map((name) => `reached the limit of ${name}`),
    ...[...observations].map((key) => (key.startsWith("note ") ? `made the ${key}` : key)),
  ];
  return facts.at(0) ?? null;
}

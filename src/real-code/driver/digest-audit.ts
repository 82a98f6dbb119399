/**
 * Tests that a digest determines a node's behaviour. The tests of a search's result use a new driver process, which
 * exposes state that survives a `reset`. They are tests, not a proof.
 */
import { CheckpointError } from "../../search/checkpoint/checkpoint.ts";
import { RuleError } from "../../spec/errors.ts";
import { historyOf, type LibraryGraph, type LibraryStep } from "./node-graph.ts";

/** The number of further steps after each pair of steps. Omitted state may show only later. */
const FURTHER_STEPS = 8;
/** How often a command that changes nothing is repeated. It may advance an omitted counter, such as one of ticks. */
const REPEATS = 32;

/**
 * The search gave each command to only one history of a digest. This follows every step into the digest with every
 * command that the search gave there.
 */
export function auditDigests(
  graph: LibraryGraph,
  claim: (count: number) => number,
  mustStop: () => boolean,
): boolean {
  graph.readShared();
  graph.driver.restart();
  const states = [...graph.states.values()];
  const stepsFrom = new Map(states.map((state) => [state, [...state.next.values()]]));
  // Vary the further steps from path to path.
  let turn = 0;
  for (let state = states[claim(states.length)]; state !== undefined; state = states[claim(states.length)])
    for (const into of state.reachedBy) {
      if (mustStop()) return false;
      const history = [...historyOf(into.from), into];
      // Without digests only determinism is in doubt, and the longest histories contain all others.
      if (!graph.hasDigests && state.next.size > 0) continue;
      const paths = stepsFrom.get(state)!.flatMap((next) => {
        const path: LibraryStep[] = [
          ...history,
          ...Array<LibraryStep>(next === into ? REPEATS : 1).fill(next),
        ];
        for (let more = 0; more < FURTHER_STEPS; more++) {
          const choices = stepsFrom.get(path.at(-1)!.to)!;
          if (choices.length > 0) path.push(choices[(Math.imul(++turn, 0x9e3779b1) >>> 8) % choices.length]);
        }
        return path;
      });
      graph.play(paths.length > 0 ? paths : history);
    }
  return true;
}

/** Repeats the steps of a trace, each node in a new process. */
export function expectSteps(graph: LibraryGraph, steps: readonly LibraryStep[]): void {
  for (const reset of graph.resets) {
    const own = steps.filter(({ to }) => to.node === reset.to.node);
    // A node's steps have gaps after `m.startAfter`, and where a fault has restored an older disk.
    const path = own.flatMap((step, at) =>
      step.from === own[at - 1]?.to ? step : [...historyOf(step.from), step],
    );
    graph.driver.restart();
    graph.play([reset, ...path]);
  }
}

/** Repeats every step of a checkpoint. Nothing else can show that the library is still the same. */
export function expectSameLibrary(graph: LibraryGraph): void {
  try {
    graph.readShared();
    for (const { reachedBy } of graph.states.values())
      graph.play(reachedBy.flatMap((step) => [...historyOf(step.from), step]));
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    throw new CheckpointError(
      "the driver no longer gives the answers that the checkpoint has recorded; restore the old driver and library, or remove the checkpoint and start over",
    );
  }
}

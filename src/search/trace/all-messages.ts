/**
 * Converts a path of a search with a learned `m.ignore` into a behaviour that keeps all messages. So a trace is valid
 * without the learned test, and a replay or a scenario needs no knowledge of it.
 *
 * A dropped message stays in the network, unless it is in the way: at the head of a queue, before a `sendOnce`, or before
 * a deadlock. A step that delivers it, and has no other effect, is then added.
 */
import type { Engine } from "../../engine/engine.ts";
import { needsMessages, off } from "../../engine/ignore/ignore-off.ts";
import { writesOf } from "../../engine/transitions/action-evaluations.ts";
import type { UncachedStep } from "../../engine/transitions/replay.ts";
import { initialStates } from "../bfs/initial-states.ts";

interface Rules {
  /** Orders steps by content. */
  readonly compare: (a: UncachedStep, b: UncachedStep) => number;
  /** Whether the trace may end in a state. */
  readonly isEnd: (ids: Int32Array) => boolean;
}

/** Throws an objection if the path is no behaviour with all messages, e.g. because a fault blocks a delivery. */
export function withAllMessages(
  engine: Engine,
  reducedStart: Int32Array,
  reduced: readonly UncachedStep[],
  { compare, isEnd }: Rules,
): { readonly start: Int32Array; readonly steps: readonly UncachedStep[] } {
  const { model, parts, ignored, transitions } = engine;
  const { learned } = ignored;
  if (learned === null) return { start: reducedStart, steps: reduced };
  /** Computes states from which only the written tests drop messages. */
  const keeping = <T>(compute: () => T): T => {
    ignored.learned = null;
    const made = compute();
    ignored.learned = learned;
    return made;
  };
  const reducesTo = (full: Int32Array, wanted: Int32Array): boolean => {
    const settled = full.slice();
    ignored.settle(settled);
    return settled.every((part, slot) => part === wanted[slot]);
  };
  const start = keeping(() => initialStates(engine)).find((full) => reducesTo(full, reducedStart))!;
  const steps: UncachedStep[] = [];
  let ids = start;
  const possible = (): UncachedStep[] => keeping(() => transitions.replay.successors(ids)).sort(compare);
  const deliversDropped = ({ instance: { slot, action }, outcome, to }: UncachedStep): boolean => {
    if (action.receive === null || outcome.fault !== null || to[slot] === ids[slot]) return false;
    const message = parts.internMessage(action.receive.network.ordinal, outcome.argument);
    return ignored.linksAt[slot].some((link) => ignored.isIgnored(link, message, ids[link.receiver]));
  };
  const take = (step: UncachedStep | undefined): void => {
    const because = "a counterexample may depend on a message that was dropped";
    if (step === undefined) throw needsMessages(off([...model.learnedNetworks], because));
    steps.push(step);
    ids = step.to;
  };
  for (const { instance, outcome, to } of reduced) {
    const isSame = (step: UncachedStep): boolean =>
      step.instance === instance &&
      step.outcome.fault === outcome.fault &&
      step.outcome.label?.key === outcome.label?.key &&
      reducesTo(step.to, to);
    // A step waits for the queue that it receives from, or for an unordered link on which it calls `sendOnce`.
    const isInTheWay = ({ instance: { slot, action } }: UncachedStep): boolean =>
      action.receive?.network.role === "channel"
        ? slot === instance.slot
        : writesOf(outcome).some((write) => write.slot === slot);
    while (!possible().some(isSame)) take(possible().filter(isInTheWay).find(deliversDropped));
    take(possible().find(isSame));
  }
  while (!keeping(() => isEnd(ids))) take(possible().find(deliversDropped));
  return { start, steps };
}

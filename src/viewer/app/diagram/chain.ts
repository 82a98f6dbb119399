/**
 * Computes the causal chain of a failure: the steps that wrote the values it read, the steps that those steps depended
 * on, and so on. If a step in the chain received a message, the step that sent the message is in the chain too.
 */

import type { TraceStep } from "../../../engine/step/trace.ts";
import type { ShownFailure } from "../../../report/formats/page-data.ts";
import type { MessageCopy } from "../../../report/messages.ts";

/** The number of steps of the causal chain to show, not counting faults. About this many rows fit on a screen. */
const CHAIN_MAX = 12;
/** A gap of this many steps is not hidden: it would save little room, and cut a request from its response. */
const GAP_MAX = 2;

/** Maps each step of the chain to its distance from the failure. Empty if the failure has no known causes. */
export function chainOf(
  steps: readonly TraceStep[],
  copies: readonly MessageCopy[],
  failure: ShownFailure | null,
): ReadonlyMap<number, number> {
  const causes = failure?.causes ?? [];
  const distances = new Map<number, number>();
  if (causes.length === 0) return distances;
  const last = steps.at(-1)!.step;
  let reached = [...causes.filter(({ by }) => by === null).map(({ step }) => step), last];
  for (let distance = 0; reached.length > 0; distance++) {
    const next: number[] = [];
    for (const step of reached) {
      if (step <= 0 || distances.has(step)) continue;
      distances.set(step, distance);
      next.push(...causes.filter(({ by }) => by === step).map((cause) => cause.step));
      next.push(...copies.filter(({ receivedAt }) => receivedAt === step).map(({ sentAt }) => sentAt));
    }
    reached = next;
  }
  return distances;
}

/**
 * Returns the marked steps, those that wrote a value that was read, the chain's faults, and its CHAIN_MAX nearest steps. Of
 * equally near steps, later ones win.
 */
export function mostRelevant(
  steps: readonly TraceStep[],
  chain: ReadonlyMap<number, number>,
  failure: ShownFailure | null,
): ReadonlySet<number> {
  const nearest = [...chain].sort(([a, near], [b, far]) => near - far || b - a).map(([step]) => step);
  const marked = steps.filter(({ step, fault, relevant }) => relevant || (fault && chain.has(step)));
  const shown = [...nearest.slice(0, CHAIN_MAX), ...marked.map(({ step }) => step)];
  const linked = shown.filter((step) => chain.has(step));
  const isInGap = (step: number): boolean =>
    linked.some((a) => a < step && linked.some((b) => step < b && b - a <= GAP_MAX + 1));
  // The reports of earlier releases do not mark every writer.
  const writers = (failure?.reads ?? []).map(({ writtenAt }) => writtenAt).filter((step) => step > 0);
  return new Set([...shown, ...writers, ...nearest.filter(isInGap)]);
}

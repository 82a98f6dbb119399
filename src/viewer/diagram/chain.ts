/**
 * The steps that a failure goes back to: those that made what it read as it was, those that these needed, and so on.
 * A message that one of them received was needed, so its sender belongs to them.
 */
import type { MessageCopy } from "../../report/messages.ts";
import type { TraceStep } from "../../walk/trace.ts";
import type { Failure } from "../source.ts";

/** Steps that are shown of a chain, besides its faults: about as many as can be seen at once. */
const CHAIN_MAX = 12;

/** How many links each of the steps is from the failure, by step; empty where nobody has looked for causes. */
export function chainOf(
  steps: readonly TraceStep[],
  copies: readonly MessageCopy[],
  failure: Failure | null,
): ReadonlyMap<number, number> {
  const causes = failure?.causes ?? [];
  const distances = new Map<number, number>();
  if (causes.length === 0) return distances;
  const last = steps.at(-1)!.step;
  let reached = [...causes.filter(({ by }) => by === null).map(({ step }) => step), last];
  for (let distance = 0; reached.length > 0; distance++) {
    const next: number[] = [];
    for (const step of reached) {
      if (step === 0 || distances.has(step)) continue;
      distances.set(step, distance);
      next.push(...causes.filter(({ by }) => by === step).map((cause) => cause.step));
      next.push(...copies.filter(({ receivedAt }) => receivedAt === step).map(({ sentAt }) => sentAt));
    }
    reached = next;
  }
  return distances;
}

/** The steps of a chain that say most: the nearest to the failure, of equally near ones the latest, and all faults. */
export function mostRelevant(
  steps: readonly TraceStep[],
  chain: ReadonlyMap<number, number>,
): ReadonlySet<number> {
  const nearest = [...chain].sort(([a, near], [b, far]) => near - far || b - a).map(([step]) => step);
  const faults = steps.filter(({ step, fault }) => fault && chain.has(step)).map(({ step }) => step);
  return new Set([...nearest.slice(0, CHAIN_MAX), ...faults]);
}

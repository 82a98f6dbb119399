/**
 * The steps that a node takes by itself in an eager macrostep, such as a heartbeat or a rise of its commit
 * index. A step is free if it is no event and no choice: its action has only ids as arguments, and one
 * outcome.
 */
import { type DecodedEvaluation, isBudgeted, type OutcomeEffect } from "../evaluations.ts";
import type { ActionInstance } from "../system.ts";

/** Returns, by node, the local action instances that may have free steps. */
export function freeInstancesOf(
  localInstances: readonly ActionInstance[],
  nodes: readonly string[],
): ActionInstance[][] {
  const instances = localInstances.filter(
    ({ role, words }) => role === "local" && words.slice(1).every((word) => nodes.includes(word)),
  );
  return nodes.map((_, node) => instances.filter(({ from }) => from === node));
}

/** Returns null unless the evaluation is that of a free step. */
export function freeEffectOf({ outcomes }: DecodedEvaluation): OutcomeEffect | null {
  return outcomes.length === 1 && !isBudgeted(outcomes[0]) ? outcomes[0] : null;
}

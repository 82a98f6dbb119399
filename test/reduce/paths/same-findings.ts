/** Compares the result of the search by paths with that of the ordinary search. */
import { deepStrictEqual } from "node:assert/strict";
import type { Explored } from "../../support/engine.ts";
import { findingsOf } from "../findings.ts";

/** Returns the violated properties, the failed actions and the unreached goals. */
export function failuresIn({ violations, properties }: Explored): string[] {
  const unreached = properties.filter(({ verdict }) => verdict === "unreached");
  return [...violations.map(({ property }) => property), ...unreached.map(({ name }) => name)];
}

/** Both searches must be complete. The search by paths may list more bounds as reached, but never fewer. */
export function expectSameFindings(found: Explored, ordinary: Explored): void {
  const bounds = found.bounds.map((bound, at) => ({ ...bound, hit: bound.hit && ordinary.bounds[at].hit }));
  deepStrictEqual(findingsOf({ ...found, bounds }), findingsOf(ordinary));
}

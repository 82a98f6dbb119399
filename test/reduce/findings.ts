/** The parts of a result on which all kinds of search agree. */
import type { Explored } from "../support/engine.ts";

export function findingsOf({ properties, violations, actions, bounds }: Explored) {
  return {
    verdicts: properties.map(({ name, verdict }) => [name, verdict]),
    traces: violations.map(({ kind, property }) => `${kind} ${property}`).sort(),
    neverEnabled: Object.keys(actions).filter((name) => actions[name].enabled === 0),
    bounds,
  };
}

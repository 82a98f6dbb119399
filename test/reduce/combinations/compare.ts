/**
 * Compares all combinations of node values, and all steps, that the properties see in both searches. A random invariant
 * notices few missing states; this comparison notices each one that any property of these values could.
 */
import { expect } from "vitest";
import { STOP } from "../../../src/engine/stop.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import type { Explored } from "../../support/engine.ts";
import { ordinary, tracedIn } from "../agreement.ts";
import { findingsOf } from "../findings.ts";
import { type Reduced, reduced, searched, stateCountOf } from "../reduced.ts";
import { withAllAmounts } from "../subsumed.ts";
import { chooser, type Watch } from "./watch.ts";

const STATES_MAX = 2500;

const FALSE_IGNORE = /^m\.ignore\(\w+\) declares/;

type Family = (seed: number, watch: Watch) => Model;
export type Compared =
  "too large" | "refused" | "not reduced" | "never starts" | "with rounds" | "without rounds";

export function compareCombinations(family: Family, seed: number): Compared {
  const options = { keepGoing: true, symmetry: seed % 5 !== 0, audit: seed % 8 === 1 };
  const [reachable, seen] = [new Set<string>(), new Set<string>()];
  const expected = unlessRefused(() =>
    ordinary(family(seed, collecting(reachable)), { ...options, statesMax: STATES_MAX }),
  );
  if (expected === null) return "refused";
  if (expected.stop !== STOP.none) return "too large";
  const found = reduced(family(seed, collecting(seen)), options);
  if (typeof found === "string") {
    expect(found, `seed ${seed}`).toBe("no step has involved only one node");
    return "not reduced";
  }
  // With rounds, the search takes no step of an outage. If the protocol never starts, its step property is then vacuous.
  if (
    found.hasRounds &&
    found.search.space.engine.model.outages !== null &&
    expected.actions.Start?.enabled === 0
  )
    return "never starts";
  const again = (): Reduced =>
    searched(
      family(seed, () => true),
      options,
    );
  expectSameFindings(withAllAmounts(found, again, expected), expected, `seed ${seed}`);
  expect(
    [...reachable].filter((one) => !seen.has(one)),
    `missed by seed ${seed}`,
  ).toEqual([]);
  // A search that has given up its rounds may have seen unreachable records before.
  if (found.roundsOff === undefined)
    expect(
      [...seen].filter((one) => !reachable.has(one)),
      `invented by seed ${seed}`,
    ).toEqual([]);

  // Seeing a combination is not enough: forbidding one of the deeper half must give a trace.
  const forbidden = [...reachable].at(-1 - chooser(seed)("forbidden", Math.ceil(reachable.size / 2)))!;
  const strict = family(seed, (property, text) => `${property} ${text}` !== forbidden);
  const violated = searched(strict, { ...options, keepGoing: expected.violations.length > 0 });
  expect(tracedIn(violated), `seed ${seed} without ${forbidden}`).toContain(forbidden.split(" ")[0]);
  return found.hasRounds ? "with rounds" : "without rounds";
}

/**
 * Returns null if the audit refuses a random m.ignore, because sendOnce() could notice a message that a fault holds back.
 * The reduced search may accept that spec: only the ordinary audit also tries the values of steps that a budget blocks.
 */
function unlessRefused(search: () => Explored): Explored | null {
  try {
    return search();
  } catch (error) {
    if (FALSE_IGNORE.test((error as Error).message)) return null;
    throw error;
  }
}

function collecting(combinations: Set<string>): Watch {
  return (property, text) => {
    combinations.add(`${property} ${text}`);
    return true;
  };
}

function expectSameFindings(found: Reduced, expected: Explored, message: string): void {
  // With rounds, a budget may count as reached although it has blocked no step.
  const bounds = expected.bounds.map((bound, at) =>
    found.hasRounds && ["budget", "fault"].includes(bound.kind) && found.bounds[at].hit
      ? { ...bound, hit: true }
      : bound,
  );
  expect(findingsOf(found), message).toEqual(findingsOf({ ...expected, bounds }));
  if (!found.hasRounds) expect(stateCountOf(found.search), message).toBe(expected.distinct);
}

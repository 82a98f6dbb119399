/**
 * Compares the search by paths with the ordinary search on a random spec. The reference search confirms the ordinary one if
 * the spec is small; it reports no bounds, premises or assertions.
 */
import { deepStrictEqual, ok } from "node:assert/strict";
import type { Violation } from "../../../../src/engine/step/trace.ts";
import { STOP } from "../../../../src/engine/stop.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import { type Explored, explore, type TestOptions } from "../../../support/engine.ts";
import { Reference } from "../../../support/reference.ts";
import { modelOfText } from "../../../support/written/load.ts";
import { findingsOf } from "../../findings.ts";
import { byPaths } from "../by-paths.ts";
import { expectSameFindings } from "../same-findings.ts";
import { type OrderFeature, orderSpec } from "./order-spec.ts";
import { type Feature, randomSpec } from "./random-spec.ts";

const STATES_MIN = 12;
const STATES_MAX = 3000;
const REFERENCE_STATES_MAX = 150;

const ORDINARY = { keepGoing: true, deadlock: false, crossCheck: false, audit: false, statesMax: STATES_MAX };

/** One check selects at most this many properties that hold. Each further one may lead to an objection. */
const HOLDING_MAX = 4;

/** These objections mean that the method is wrong. */
const ALARM = /a real walk contradicts|could not be repeated/;

export interface Comparison {
  readonly features: readonly (Feature | OrderFeature | "--continue" | "step properties")[];
  readonly expected: "HOLDS" | "VIOLATED";
  /** Null if the search by paths has given the expected verdict. */
  readonly objection: string | null;
}

interface Subject {
  readonly seed: number;
  readonly text: string;
  readonly features: readonly (Feature | OrderFeature)[];
  readonly search: typeof byPaths;
}

/**
 * Returns no comparison if the spec is trivial or too large. Throws for any difference, with the text of the spec.
 * It also checks without the audit, whose real walks could find a violation that a wrong proof has missed.
 */
export function compareSeed(seed: number): Comparison[] {
  const { text, features } = randomSpec(seed);
  const ordinary = explore(modelOfText(text), ORDINARY);
  if (ordinary.stop !== STOP.none || ordinary.distinct < STATES_MIN) return [];
  if (ordinary.distinct <= REFERENCE_STATES_MAX && !features.includes("m.ignore"))
    expectReferenceAgrees(modelOfText(text), ordinary);
  return compareChecks({ seed, text, features, search: byPaths }, ordinary);
}

/** Like `compareSeed`, for a spec that sees the order of ids. The ordinary search has no symmetry, so it is right for any spec. */
export function compareOrderSeed(seed: number, search = byPaths): Comparison[] {
  const { text, features } = orderSpec(seed);
  const ordinary = explore(modelOfText(text), { ...ORDINARY, symmetry: false });
  return ordinary.stop === STOP.none ? compareChecks({ seed, text, features, search }, ordinary) : [];
}

function compareChecks(subject: Subject, ordinary: Explored): Comparison[] {
  const { seed, text, features } = subject;
  const checks = checksOf(ordinary, seed).flatMap((check) =>
    [false, true].map((audit) => ({ ...check, audit })),
  );
  return checks.map((check) => {
    try {
      const { expected, objection } = compareCheck(subject, ordinary, check);
      const hasSteps = check.properties.some((name) => name.startsWith("Step"));
      const further = [check.keepGoing && "--continue", hasSteps && "step properties"] as const;
      return { features: [...features, ...further.filter((one) => one !== false)], expected, objection };
    } catch (cause) {
      throw new Error(`seed ${seed} with ${JSON.stringify(check)}: ${cause}\n${text}`, { cause });
    }
  });
}

interface Check extends TestOptions {
  readonly properties: string[];
  readonly keepGoing: boolean;
}

/** A wrong proof is most likely to miss a violation with a long trace, and no other violation may hide that. */
function checksOf({ properties, violations }: Explored, seed: number): Check[] {
  const goals = properties.filter(({ kind }) => kind === "reachable").map(({ name }) => name);
  const safety = properties.filter(({ kind }) => kind !== "reachable");
  const holding = safety
    .filter(({ verdict }, at) => verdict !== "violated" && (at + seed) % 3 !== 0)
    .slice(-HOLDING_MAX)
    .map(({ name }) => name);
  const latestFirst = violations
    .filter((violation) => !isOfAction(violation))
    .sort((a, b) => b.trace.length - a.trace.length)
    .map(({ property }) => property);
  return [
    { properties: [...holding, ...goals], keepGoing: seed % 4 === 0 },
    { properties: latestFirst.slice(0, 1), keepGoing: false },
    { properties: seed % 2 === 0 ? [] : [...latestFirst.slice(1, 5), ...goals], keepGoing: true },
  ].filter((check) => check.properties.length > 0);
}

function compareCheck(
  { text, search }: Subject,
  ordinary: Explored,
  check: Check,
): Omit<Comparison, "features"> {
  const isChecked = (name: string): boolean => check.properties.includes(name);
  const wanted = {
    ...ordinary,
    properties: ordinary.properties.filter(({ name }) => isChecked(name)),
    violations: ordinary.violations.filter((one) => isOfAction(one) || isChecked(one.property)),
  };
  const expected = wanted.violations.length > 0 ? "VIOLATED" : "HOLDS";
  const result = search(modelOfText(text), check);
  if (typeof result === "string") {
    ok(!ALARM.test(result), result);
    return { expected, objection: result };
  }
  ok(expected === "HOLDS" || result.violations.length > 0, "a false pass");
  if (expected === "HOLDS" || check.keepGoing) expectSameFindings(result, wanted);
  else {
    const [found] = findingsOf(result).traces;
    ok(findingsOf(wanted).traces.includes(found), `it finds ${found}, but not ${findingsOf(wanted).traces}`);
  }
  return { expected, objection: null };
}

function isOfAction({ kind }: Violation): boolean {
  return kind === "action-error" || kind === "assertion";
}

/** The reference search ends at its first violations, so it runs again without these. It throws if an assertion fails. */
function expectReferenceAgrees(model: Model, ordinary: Explored): void {
  if (ordinary.violations.some(isOfAction)) return;
  const namesWith = (verdict: string): string[] =>
    ordinary.properties.filter((one) => one.verdict === verdict).map(({ name }) => name);
  const known: string[] = [];
  for (;;) {
    const { violated, reached, actions } = new Reference(model).run({
      deadlock: false,
      isChecked: ({ name }) => !known.includes(name),
    });
    known.push(...violated.keys());
    if (violated.size > 0) continue;
    deepStrictEqual(
      {
        violated: known.sort(),
        reached: [...reached.keys()],
        neverEnabled: [...actions].filter(([, { enabled }]) => enabled === 0).map(([name]) => name),
      },
      {
        violated: namesWith("violated").sort(),
        reached: namesWith("reached"),
        neverEnabled: findingsOf(ordinary).neverEnabled,
      },
    );
    return;
  }
}

/** The progress test of random walks, compared with the oracle for fairness on random specs. */
// @module-tag costly
import { expect, test } from "vitest";
import { SpecError } from "../../../src/spec/errors.ts";
import type { Model } from "../../../src/spec/model/model.ts";
import { guideOf, statesOf } from "../../../src/walks/guide.ts";
import { keepMessages, ModelSystem } from "../../../src/walks/model-system.ts";
import { isTestable } from "../../../src/walks/progress/goals.ts";
import { ProgressTest, pathOf, RUN_STEPS } from "../../../src/walks/progress/progress-test.ts";
import { Reproduction } from "../../../src/walks/progress/reproduction.ts";
import { testedPath } from "../../../src/walks/progress/violation.ts";
import { Random } from "../../../src/walks/random.ts";
import { MixedSchedule } from "../../../src/walks/schedule.ts";
import { walk } from "../../../src/walks/walk.ts";
import randomFair from "../../fixtures/random-fair.ts";
import { reusedMemory } from "../../support/engine.ts";
import { FairOracle } from "../../support/fair-oracle.ts";
import { modelOfText } from "../../support/written/load.ts";
import { writtenSpec } from "../../support/written/written-spec.ts";

const COUNT = Number(process.env.SYSTEMS ?? 100);
const FIRST = Number(process.env.SEED ?? 1);
const WALK_COUNT = 20;

/** The number of properties with each pair of the oracle's verdict and the finding of the walks. */
type Tally = Record<string, number>;

function systemOf(model: Model, property: string, which = 0): ModelSystem {
  return new ModelSystem(model, reusedMemory(model, which), {
    properties: [property],
    deadlock: false,
    known: [],
  });
}

/** Returns the kind of the violation that the walks report for a property, or "nothing". */
function findingOf(model: Model, property: string, isShrunk: boolean): string {
  const system = systemOf(model, property);
  const known: string[] = [];
  const progress = ProgressTest.of(system, { known, meter: { steps: 0, mustStop: () => false } });
  let found = "nothing";
  for (let number = 0; number < WALK_COUNT && system.starts.length > 0; number++) {
    const random = new Random(1, number);
    const start = number % system.starts.length;
    const path = walk(system, new MixedSchedule(random), { start, steps: [], failure: null }, 20);
    const finding = path.failure === null ? progress?.afterWalk(path, random, RUN_STEPS / 4).finding : null;
    if (finding == null || finding.kind === "error") continue;
    const whole = pathOf(start, finding);
    const shown = isShrunk
      ? new Reproduction(finding, known, () => false).completed(system, whole, random)!
      : whole;
    system.checkPath = null;
    // This throws unless a lasso replays through the spec, is fair, and violates the property.
    found = testedPath(system, shown, known)!.violation!.kind;
    const guide = guideOf(system, shown);
    expect(statesOf(systemOf(model, property, 1), guide)).toHaveLength(shown.steps.length + 1);
    if (found === "temporal") return found;
    known.push(finding.failure);
  }
  return found;
}

function compare(model: Model, seed: number, tally: Tally): void {
  const properties = model.properties.filter(({ kind }) => isTestable(kind));
  if (properties.length === 0) return;
  keepMessages(model, true);
  const oracle = new FairOracle(model, 300);
  for (const property of properties) {
    const verdict = oracle.verdictOf(property);
    const found = findingOf(model, property.name, seed % 20 === 0);
    const where = `seed ${seed}, ${property.name}`;
    if (found === "temporal") expect(verdict, where).toBe("violated");
    if (found === "no-progress") expect(["violated", "undecided"], where).toContain(verdict);
    tally[`${verdict} ${found}`] = (tally[`${verdict} ${found}`] ?? 0) + 1;
  }
}

test("walks find only real lassos, nearly all of them, and no stall if a property holds", {
  timeout: 1e9,
}, () => {
  const tally: Tally = {};
  for (let seed = FIRST; seed < FIRST + COUNT; seed++)
    compare(randomFair.instantiate({ seed, processes: 0 }), seed, tally);
  expect(tally["violated temporal"]).toBeGreaterThan(20 * (tally["violated nothing"] ?? 0));
  for (const pair of ["holds nothing", "undecided nothing", "undecided no-progress"])
    expect(tally[pair], pair).toBeGreaterThan(0);
});

test("the same holds for specs with networks, faults and m.ignore", { timeout: 1e9 }, () => {
  const tally: Tally = {};
  for (let seed = FIRST; seed < FIRST + COUNT / 5; seed++)
    try {
      compare(modelOfText(writtenSpec(seed)), seed, tally);
    } catch (error) {
      if (!(error instanceof SpecError) && (error as Error).message !== "too many states") throw error;
    }
  for (const pair of ["violated temporal", "holds nothing"]) expect(tally[pair], pair).toBeGreaterThan(0);
});

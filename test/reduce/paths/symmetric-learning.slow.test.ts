/** Lemma 17: the image of a learned clause is true. These small cases would not ask for their symmetries by themselves. */
import { expect, test } from "vitest";
import raft from "../../../examples/paper/raft.ts";
import { conflictsWithoutSymmetry, proofListeners } from "../../../src/reduce/paths/formula/models.ts";
import { type Explored, memoryFor, type TestOptions } from "../../support/engine.ts";
import { Dice } from "../../support/written/dice.ts";
import { holdsIn, imagesAddedIn, modelsWithoutSymmetry } from "./added-images.ts";
import { byPaths } from "./by-paths.ts";

const MEMORY_BYTES = 2 ** 28;
const QUERY_COUNT = 300;

/** Searches five servers. Each solver asks for its symmetries after this many conflicts. */
function searchOfRaft(conflicts: number, options: TestOptions = {}): Explored {
  const model = raft.instantiate(raft.resolve({ nodes: 5, maxTerm: 2, requests: 1 }));
  const result = conflictsWithoutSymmetry.during(conflicts, () =>
    byPaths(model, options, memoryFor(model, MEMORY_BYTES)),
  );
  if (typeof result === "string") throw new Error(result);
  return result;
}

/** Also counts the clauses that the solvers learn from conflicts. */
function countedSearch(conflicts: number): { result: Explored; learned: number } {
  let learned = 0;
  const listener = { added: () => {}, learned: () => void learned++, refuted: () => {} };
  const result = proofListeners.during(
    () => listener,
    () => searchOfRaft(conflicts),
  );
  return { result, learned };
}

test("images save conflicts, change no finding, and hold on the audit's real walks", () => {
  const [plain, symmetric] = [countedSearch(Number.POSITIVE_INFINITY), countedSearch(1)];
  expect(symmetric.result.paths).toEqual(plain.result.paths);
  expect(symmetric.result.properties).toEqual(plain.result.properties);
  expect(symmetric.result.paths?.walked).toBeGreaterThan(0);
  expect(symmetric.learned).toBeLessThan(plain.learned);
});

// A false image only removes models. So it changes no finding of a spec that passes, and few real walks contradict it.
test("each added image holds in the models that a solver without symmetry finds", () => {
  const formulas = imagesAddedIn(() => searchOfRaft(1, { audit: false }));
  expect(formulas.flatMap(({ images }) => images).length).toBeGreaterThan(100);
  const dice = new Dice(1);
  for (const added of formulas) {
    const supports = modelsWithoutSymmetry(added, dice, QUERY_COUNT);
    expect(supports.length).toBeGreaterThan(QUERY_COUNT / 2);
    const falseImages = added.images.filter((image) => !supports.every((support) => holdsIn(support, image)));
    expect(falseImages).toHaveLength(0);
  }
});

/** Lemma 17: the image of a learned clause is true. These small cases would not ask for their symmetries by themselves. */
import { expect, test } from "vitest";
import raft from "../../../examples/paper/raft.ts";
import { conflictsWithoutSymmetry, proofListeners } from "../../../src/reduce/paths/formula/models.ts";
import { memoryFor } from "../../support/engine.ts";
import { byPaths } from "./by-paths.ts";

const MEMORY_BYTES = 2 ** 28;

/** Searches five servers, and counts the clauses that the solvers learn from conflicts. */
function searchOfRaft(conflicts: number) {
  const model = raft.instantiate(raft.resolve({ nodes: 5, maxTerm: 2, requests: 1 }));
  let learned = 0;
  const listener = { added: () => {}, learned: () => void learned++, refuted: () => {} };
  const result = conflictsWithoutSymmetry.during(conflicts, () =>
    proofListeners.during(
      () => listener,
      () => byPaths(model, {}, memoryFor(model, MEMORY_BYTES)),
    ),
  );
  if (typeof result === "string") throw new Error(result);
  return { result, learned };
}

test("images save conflicts, change no finding, and hold on the audit's real walks", () => {
  const [plain, symmetric] = [searchOfRaft(Number.POSITIVE_INFINITY), searchOfRaft(1)];
  expect(symmetric.result.paths).toEqual(plain.result.paths);
  expect(symmetric.result.properties).toEqual(plain.result.properties);
  expect(symmetric.result.paths?.walked).toBeGreaterThan(0);
  expect(symmetric.learned).toBeLessThan(plain.learned);
});

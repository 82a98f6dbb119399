/** A TLA+ spec on two executors, which start without the environment variable that it reads. */
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { inMemory, type Spark, startSpark } from "./spark.ts";

const PICK = fileURLToPath(new URL("specs/Pick.tla", import.meta.url));
const set = { Process: "{p1, p2}" };

let spark: Spark;
beforeAll(async () => {
  spark = await startSpark();
  vi.stubEnv("PICK_TOP", "2");
});
afterAll(() => spark?.end());

test("a SYMMETRY that the text proves is applied, and a deep recursion works as in memory", async () => {
  const options = { set, properties: ["TypeOK", "Deep"] };
  const found = await spark.check(PICK, options);
  // The multisets of two numbers from 0 to 2.
  expect(found).toMatchObject({ verdict: "holds", symmetry: ["{p1, p2}"], states: { distinct: 6 } });
  expect(found).toEqual(await inMemory(PICK, options));
});

test("a SYMMETRY that the text does not prove is not applied", async () => {
  const options = { set, properties: ["OnlyFirst"] };
  const found = await spark.check(PICK, options);
  const { states, violations } = await inMemory(PICK, { ...options, symmetry: false });
  expect(found).toMatchObject({ verdict: "violated", symmetry: [], states, violations });
});

test("--trust-symmetry applies it", async () => {
  const options = { set, properties: ["OnlyFirst"], trustSymmetry: true, maxDepth: 0 };
  expect(await spark.check(PICK, options)).toMatchObject({
    symmetry: ["{p1, p2}"],
    assumed: ["the spec is symmetric (--trust-symmetry)"],
  });
});

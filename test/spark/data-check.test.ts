/** The environment variables that the executors of a stored search have read. */
import { afterEach, expect, test, vi } from "vitest";
import type { PresentSpec } from "../../src/check/stored-searches/upgrade/evidence.ts";
import { DataCheck } from "../../src/spark/data-check.ts";
import { type DataRead, hashOfData } from "../../src/spark/data-reads.ts";

afterEach(() => vi.unstubAllEnvs());

const newCheck = (): DataCheck =>
  new DataCheck({ about: { readers: [] }, code: "" } as unknown as PresentSpec);

test("a variable is stored with a keyed hash, and both kinds of hash reveal a change", () => {
  const plain: DataRead[] = [{ kind: "variable", name: "MY_PIN", hash: hashOfData("1234") }];
  vi.stubEnv("MY_PIN", "1234");
  const first = newCheck();
  expect(first.addOthers(plain)).toBeNull();
  const stored = first.storedReads;
  expect(stored[0].hash).toMatch(/^scrypt:/);
  const resumed = newCheck();
  expect([resumed.addOthers(stored), resumed.addOthers(plain)]).toEqual([null, null]);
  vi.stubEnv("MY_PIN", "1235");
  expect([stored, plain].map((reads) => newCheck().addOthers(reads)?.name)).toEqual(["MY_PIN", "MY_PIN"]);
});

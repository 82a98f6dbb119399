/** Resumes the first levels of a search that dscheck 0.3.0 stored. */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { inMemory, type Spark, startSpark } from "./spark.ts";

const RAFT = fileURLToPath(new URL("../../../specs/classic/raft-standard.ts", import.meta.url));
const STORED = new URL("../format-1", import.meta.url);

/** With the check for deadlocks, the search would be refused, because that check has been corrected since. */
const OPTIONS = { set: { maxElections: 2 }, deadlock: false };
const upTo = (maxStates: number) => ({ ...OPTIONS, maxStates });

let spark: Spark;
beforeAll(async () => {
  spark = await startSpark([], "local[2]");
});
afterAll(() => spark?.end());

/** Returns the URL of a copy, whose last commit has the fields `changed`. */
function copy(changed: object = {}, suffix = ""): string {
  const storage = spark.storage() + suffix;
  cpSync(STORED, fileURLToPath(storage), { recursive: true });
  const file = join(fileURLToPath(storage), "committed/000005");
  const commit = JSON.parse(readFileSync(file, "utf8"));
  // These tests pass two more options, and this repository's tsconfig.json may have changed.
  const words = [...commit.about.words, "--no-deadlock", "--no-audit"];
  const about = { ...commit.about, words, settings: "" };
  writeFileSync(file, JSON.stringify({ ...commit, about, ...changed }));
  return storage;
}

// Colons and commas have a meaning in the paths of Hadoop.
test.each(["", "T12:30,copy"])("the search continues twice in a path that ends in %j", async (suffix) => {
  const depths: number[] = [];
  const watch = {
    storage: copy({}, suffix),
    partitions: null,
    onLevel: (depth: number) => depths.push(depth),
  };
  await spark.check(RAFT, upTo(100), watch);
  const { states, levels, properties } = await inMemory(RAFT, { ...OPTIONS, maxDepth: 8 });
  const found = await spark.check(RAFT, upTo(400), watch);
  expect(found).toMatchObject({ states, levels });
  expect(found.properties.map(({ verdict }) => verdict)).toEqual(properties.map(({ verdict }) => verdict));
  expect(depths).toEqual([5, 6, 7]);
});

test("states that this build would put into other partitions are refused", async () => {
  await expect(
    spark.check(RAFT, upTo(100), { storage: copy({ partitions: 3 }), partitions: null }),
  ).rejects.toThrow("differs from the one that this build computes");
});

test("a lost level is reported", async () => {
  const watch = { storage: copy(), partitions: null };
  await spark.check(RAFT, upTo(200), watch);
  rmSync(join(fileURLToPath(watch.storage), "levels/000006"), { recursive: true });
  await expect(spark.check(RAFT, upTo(400), watch)).rejects.toThrow(
    "its levels hold 176 states instead of 241",
  );
});

/** A search has the same result if the cluster's processes start in the middle of it, or are killed. */
import { execFile, execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { EXECUTORS, inMemory, type RawOptions, type Spark, startSpark } from "./spark.ts";

const path = (file: string): string => fileURLToPath(new URL(`../../../${file}`, import.meta.url));

const RAFT = path("specs/raft.ts");
const RAFT_OPTIONS: RawOptions = { set: { nodes: 3, requests: 1 } };

describe("every task in a process of its own", () => {
  let spark: Spark;
  beforeAll(async () => {
    spark = await startSpark(["spark.python.worker.reuse=false"]);
  });
  afterAll(() => spark?.end());

  test.each([
    ["an invariant", false, "Small"],
    ["a step property", true, "Grows"],
  ])("%s that reads another variable from some depth on", async (_, step, name) => {
    const file = path("test/fixtures/late-reads.ts");
    const found = await spark.check(file, { set: { step } });
    expect(found.violations.map(({ property }) => property)).toEqual([name]);
    expect(found).toEqual(await inMemory(file, { set: { step } }));
  });
});

test("an executor that is killed in the middle", async () => {
  const spark = await startSpark();
  let killed = 0;
  const onLevel = (depth: number): void => {
    if (depth !== 6 && depth !== 9) return;
    const [executor] = executorsOf(process.pid);
    process.kill(executor!, "SIGKILL");
    killed++;
  };
  try {
    expect(await spark.check(RAFT, RAFT_OPTIONS, { onLevel })).toEqual(await inMemory(RAFT, RAFT_OPTIONS));
    expect(killed).toBe(2);
  } finally {
    await spark.end();
  }
});

test("Spark itself is killed, and another continues from the last complete level", async () => {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-kept-"));
  const storage = pathToFileURL(directory).href;
  const first = await startSpark();
  const seen: number[] = [];
  const onLevel = (depth: number): void => {
    seen.push(depth);
    if (depth === 7) void first.kill();
  };
  await expect(first.check(RAFT, RAFT_OPTIONS, { storage, onLevel })).rejects.toThrow();
  const second = await startSpark();
  try {
    const found = await second.check(RAFT, RAFT_OPTIONS, { storage, onLevel: (depth) => seen.push(depth) });
    expect(found).toEqual(await inMemory(RAFT, RAFT_OPTIONS));
    // The level that was under way is expanded again, and none before it.
    expect(seen.slice(0, 10)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 7, 8]);
  } finally {
    await second.end();
    rmSync(directory, { recursive: true, force: true });
  }
});

/** A notebook: it has a session, lends it to a search, and uses it afterwards. */
const NOTEBOOK = `
import sys
from pyspark.sql import SparkSession
session = SparkSession.builder.master("${EXECUTORS}").getOrCreate()
sys.path.append(sys.argv[1])
import driver
driver.serve(sys.argv[2])
print("and then", session.range(3).count())
`;

test("a session that another process owns", async () => {
  const directory = mkdtempSync(join(tmpdir(), "dscheck-session-"));
  const socket = join(directory, "socket");
  const starting = startSpark([], `session:${socket}`);
  const notebook = promisify(execFile)("python3", ["-c", NOTEBOOK, path("dist/spark"), socket]);
  const spark = await starting;
  try {
    expect(await spark.check(RAFT, RAFT_OPTIONS)).toEqual(await inMemory(RAFT, RAFT_OPTIONS));
  } finally {
    await spark.end();
    rmSync(directory, { recursive: true, force: true });
  }
  expect((await notebook).stdout).toContain("and then 3");
});

/** The executors among the descendants of a process. */
function executorsOf(root: number): number[] {
  const lines = execFileSync("ps", ["-eo", "pid=,ppid=,args="], { encoding: "utf8" }).trim().split("\n");
  const all = lines.map((line) => {
    const [pid, parent, ...args] = line.trim().split(/\s+/);
    return { pid: Number(pid), parent: Number(parent), args: args.join(" ") };
  });
  const family = new Set([root]);
  for (let size = 0; size !== family.size;) {
    size = family.size;
    for (const { pid, parent } of all) if (family.has(parent)) family.add(pid);
  }
  return all
    .filter(({ pid, args }) => family.has(pid) && args.includes("CoarseGrainedExecutorBackend"))
    .map(({ pid }) => pid);
}

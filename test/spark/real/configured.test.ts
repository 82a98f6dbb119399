/** The command under the settings that sites and users give Spark. All clusters are on the loopback address. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Ran } from "../../cli/binary.ts";

const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

interface Site {
  readonly master: string;
  /** The lines of spark-defaults.conf. */
  readonly defaults?: readonly string[];
  readonly environment?: NodeJS.ProcessEnv;
}

const CHEAP = ["spark.ui.enabled false", "spark.executor.extraJavaOptions -XX:TieredStopAtLevel=1"];
const DYNAMIC = [
  "spark.dynamicAllocation.enabled true",
  "spark.dynamicAllocation.shuffleTracking.enabled true",
];

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "dscheck-site-"));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

/** Checks a spec with two states. The commands of one test share their storage. */
function command({ master, defaults = [], environment }: Site, ...words: string[]): Promise<Ran> {
  writeFileSync(join(directory, "spark-defaults.conf"), [...CHEAP, ...defaults].join("\n"));
  const cluster = ["--master", master, "--storage", pathToFileURL(directory).href];
  const given = [path("../../../bin/dscheck.js"), "spark", path("specs/count.ts"), ...cluster, ...words];
  const env = { ...process.env, SPARK_CONF_DIR: directory, SPARK_LOCAL_IP: "127.0.0.1", ...environment };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, given, { env }, (_, stdout, stderr) =>
      resolve({ code: child.exitCode, stdout, stderr }),
    );
  });
}

function expectPartitions({ stderr }: Ran, count: number, reason: string): void {
  expect(stderr).toContain(`dscheck: using ${count} partitions, ${reason}\n`);
  expect(JSON.parse(readFileSync(join(directory, "committed/000000"), "utf8")).partitions).toBe(count);
}

function expectFailure({ code, stderr }: Ran, message: string): void {
  expect(stderr.trim().split("\n").at(-1)).toContain(message);
  expect(code).toBe(153);
}

test("static executors are counted, and the search keeps its partitions on another cluster", async () => {
  const first = await command({ master: "local-cluster[2,3,1024]" }, "--max-states", "1");
  expectPartitions(first, 12, "for 6 concurrent tasks (counted on the executors)");
  expect(first.stdout).toContain("with 6 workers");
  const second = await command({ master: "local" });
  expectPartitions(second, 12, "as in the stored search");
  expect([first.code, second.code]).toEqual([152, 0]);
});

test("dynamic allocation without a maximum starts all executors, which are then free for the search", async () => {
  const ran = await command({
    master: "local-cluster[2,4,1024]",
    defaults: [...DYNAMIC, "spark.task.cpus 2"],
  });
  expectPartitions(ran, 8, "for 4 concurrent tasks (counted on the executors)");
  expect(ran.code).toBe(0);
});

test.each([
  ["spark.dynamicAllocation.maxExecutors", 1, [...DYNAMIC, "spark.executor.cores 3"]],
  ["spark.cores.max", 3, ["spark.submit.deployMode cluster"]],
])("%s %i gives the partitions, with %j", async (name, value, others) => {
  const ran = await command({
    master: "local-cluster[1,16,1024]",
    defaults: [`${name} ${value}`, ...others],
  });
  expectPartitions(ran, 6, `for 3 concurrent tasks (from ${name})`);
  expect(ran.stdout).toContain("with 3 workers");
  expect(ran.code).toBe(0);
});

test("a limit on Python's memory is named, and the remedy works", async () => {
  const site = { master: "local", defaults: ["spark.executor.pyspark.memory 2g"] };
  const first = await command(site, "--conf", "spark.default.parallelism=3");
  expectPartitions(first, 3, "as set by spark.default.parallelism");
  expectFailure(first, "spark.executor.pyspark.memory=2g, which limits the address space");
  const second = await command(site, "--conf", "spark.executor.pyspark.memory=0", "--quiet");
  expect(second).toMatchObject({ code: 0, stderr: "" });
});

test.each<[Partial<Site>, string]>([
  [{ master: "locl" }, "Master must either be yarn or start with"],
  [{ master: "local[two]" }, "Could not parse Master URL: 'local[two]'"],
  [{ defaults: ["spark.driver.memory lots"] }, "Invalid maximum heap size: -Xmxlots"],
  [{ defaults: ["spark.executor.pyspark.memory 512m"] }, "spark.executor.pyspark.memory=512m, which limits"],
  [{ environment: { JAVA_HOME: "/nowhere" } }, "Java, which was not found at /nowhere/bin/java"],
  [
    { environment: { PYSPARK_PYTHON: "/nowhere/python" } },
    "Python 3, which was not found as /nowhere/python",
  ],
  [
    { environment: { PYSPARK_PYTHON: "/nowhere/python", PYSPARK_DRIVER_PYTHON: "python3" } },
    "a Spark executor cannot run /nowhere/python",
  ],
])("%j fails with its cause", async (site, message) => {
  expectFailure(await command({ master: "local", ...site }), message);
});

test("a master that does not answer is reported", async () => {
  const server = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
  await once(server, "listening");
  const ran = await command({ master: `spark://127.0.0.1:${(server.address() as AddressInfo).port}` });
  server.close();
  expectFailure(ran, "the Spark master does not answer");
});

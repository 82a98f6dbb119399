/** Several commands use one Spark session, which has other environment variables than they have. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";

const path = (file: string): string => fileURLToPath(new URL(`../../../${file}`, import.meta.url));

/** Serves each socket that is named on standard input. A socket's file exists before its server listens. */
const NOTEBOOK = `
import sys, time
from pyspark.sql import SparkSession
builder = SparkSession.builder.master("local-cluster[1,1,1024]")
for process in ("driver", "executor"):
    builder = builder.config("spark.%s.extraJavaOptions" % process, "-XX:TieredStopAtLevel=1")
session = builder.getOrCreate()
sys.path.append(sys.argv[1])
import driver
for socket in map(str.strip, sys.stdin):
    deadline = time.time() + 60
    while True:
        try:
            driver.serve(socket)
            break
        except (FileNotFoundError, ConnectionRefusedError):
            if time.time() > deadline:
                raise
            time.sleep(0.1)
session.stop()
`;

const directory = mkdtempSync(join(tmpdir(), "dscheck-session-"));
let notebook: ChildProcess;
let ended: Promise<unknown>;
beforeAll(() => {
  notebook = spawn("python3", ["-c", NOTEBOOK, path("dist/spark")], {
    env: { ...process.env, COUNT_EXECUTOR: "1" },
    stdio: ["pipe", "ignore", "ignore"],
  });
  ended = once(notebook, "exit");
});
afterAll(async () => {
  notebook.stdin!.end();
  await ended;
  rmSync(directory, { recursive: true, force: true });
});

/** Runs `dscheck spark` in a new process, and returns all that it prints, as one line. */
function command(spec: string, ...words: string[]): Promise<string> {
  const own = mkdtempSync(join(directory, "command-"));
  const cluster = ["--master", `session:${own}/socket`, "--storage", `file://${own}`, "--partitions", "1"];
  const given = ["spark", path(`test/spark/real/specs/${spec}.ts`), "--types", "off", ...cluster, ...words];
  const env = { ...process.env, COUNT_LOADED: "1", COUNT_NAMED: "1", COUNT_LATE: "1" };
  notebook.stdin!.write(`${own}/socket\n`);
  return new Promise((resolve) =>
    execFile(process.execPath, [path("bin/dscheck.js"), ...given], { env }, (_, out, errors) =>
      resolve((out + errors).replace(/\s+/g, " ")),
    ),
  );
}

test("a later command searches its own model, and must have the same Node.js", async () => {
  expect(await command("count", "--set", "top=1")).toContain("HOLDS");
  expect(await command("count", "--set", "top=2")).toContain("VIOLATED: invariant Small after 2 steps");
  const node = join(directory, "node");
  writeFileSync(node, "");
  expect(await command("count", "--node", node)).toContain("restart the session");
});

test.each([
  ["loaded", "VIOLATED: invariant Small after 2 steps"],
  ["named", "VIOLATED: invariant Small after 2 steps"],
  ["unset", "HOLDS"],
  ["computed", "VIOLATED: invariant Small after 2 steps"],
])("an environment variable that is %s: %s", async (read, printed) => {
  expect(await command("count", "--set", `read=${read}`)).toContain(printed);
});

test("a variable is withheld from the executors if the short audit has not seen the spec read it", async () => {
  expect(await command("late-read")).toContain(
    "the environment variable COUNT_LATE is not the same on all machines",
  );
});

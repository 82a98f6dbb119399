// @ts-check
/**
 * Compares the CPU time of a search on Spark, summed over all its processes, with that of one worker in memory. It fails
 * if the counts differ. It needs Linux, a build, spark-submit in PATH and an idle machine.
 *
 * It also prints the size of the storage, and the memory of the largest Node.js worker. Two runs with different --partitions
 * give the memory for each state of a partition.
 *
 * The manual's advice rests on this measurement. In local mode, Spark needs two to three cores to match one core with
 * --disk, and separate executors probably cost more. The advised factor of five allows for the network, and for idle cores
 * at the end of a level. A level needs about 100,000 states for each core to outweigh the fixed cost of its job.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { BenchError, ONE_MODEL_ENVIRONMENT } from "./measured-run.js";
import { ProcessTimes } from "./process-times.js";
import { median } from "./ratios.js";

const USAGE =
  "usage: node bench/spark.js [--runs 3] [--master 'local[2]'] [--partitions N] [-- SPEC OPTIONS...]";
const DSCHECK = fileURLToPath(new URL("../bin/dscheck.js", import.meta.url));
const RAFT = fileURLToPath(new URL("../specs/classic/raft-standard.ts", import.meta.url));
const LOOPBACK = { SPARK_LOCAL_IP: "127.0.0.1", SPARK_LOCAL_HOSTNAME: "localhost" };
const SAMPLE_MS = 250;
const THREAD_SAMPLE_MS = 3000;
const NODE_WORKER = /expanding-program/;

/** The first pattern that matches a command line names the process. */
const ROLES = /** @type {const} */ ([
  [/CoarseGrainedExecutorBackend/, "Java executors"],
  [/org\.apache\.spark/, "Java driver"],
  [/pyspark\.daemon/, "Python workers"],
  [/driver\.py/, "Python driver"],
  [NODE_WORKER, "Node.js workers"],
]);

/** @param {readonly string[]} words */
async function measured(words) {
  const start = performance.now();
  const times = new ProcessTimes();
  const child = spawn(
    process.execPath,
    [DSCHECK, ...words, "--types", "off", "--format", "json", "--quiet"],
    {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...ONE_MODEL_ENVIRONMENT, ...LOOPBACK },
    },
  );
  const stop = () => child.kill("SIGTERM");
  process.on("SIGINT", stop).on("SIGTERM", stop);
  const timers = [
    setInterval(() => times.sample(), SAMPLE_MS),
    setInterval(() => times.sampleThreads(), THREAD_SAMPLE_MS),
  ];
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, "close")]);
  for (const timer of timers) clearInterval(timer);
  process.off("SIGINT", stop).off("SIGTERM", stop);
  const { verdict, states, levels } = JSON.parse(output || "{}");
  if (child.killed || levels === undefined)
    throw new BenchError(`dscheck ${words.join(" ")} exited with ${code}`);
  const processes = times.all();
  return {
    counts: JSON.stringify({ verdict, states, levels }),
    /** @type {number[]} */
    levels,
    processes,
    cpuSeconds: processes.reduce((sum, { seconds }) => sum + seconds, 0),
    wallSeconds: (performance.now() - start) / 1000,
  };
}

/**
 * Sums the seconds for each name, and lists the sums of at least a second.
 * @param {readonly { name: string, seconds: number }[]} entries
 */
function sums(entries) {
  const byName = new Map();
  for (const { name, seconds } of entries) byName.set(name, (byName.get(name) ?? 0) + seconds);
  const large = [...byName].filter(([, seconds]) => seconds >= 1).sort((a, b) => b[1] - a[1]);
  return large.map(([name, seconds]) => `${name} ${seconds.toFixed(1)}`).join(", ");
}

/** @param {ReturnType<ProcessTimes["all"]>} processes */
function printProfile(processes) {
  const named = processes.map((one) => ({
    ...one,
    name: ROLES.find(([pattern]) => pattern.test(one.command))?.[1] ?? "others",
  }));
  const inJava = named
    .filter(({ name }) => name.startsWith("Java"))
    .flatMap(({ threads, unseenSeconds }) => [
      ...threads,
      { name: "short-lived children", seconds: unseenSeconds },
    ])
    .map(({ name, seconds }) => ({ name: name.replace(/[-#\d]+$/, ""), seconds }));
  console.log(`  processes: ${sums(named)}\n  Java threads: ${sums(inJava)}`);
}

/**
 * @param {Awaited<ReturnType<typeof measured>>} spark
 * @param {string} storage
 */
function printSizes({ levels, processes }, storage) {
  const files = readdirSync(storage, { recursive: true, encoding: "utf8" }).map((name) =>
    statSync(join(storage, name)),
  );
  const bytes = files.reduce((sum, file) => sum + (file.isFile() ? file.size : 0), 0);
  const states = levels.reduce((sum, width) => sum + width, 0);
  console.log(`  storage: ${(bytes / states).toFixed(1)} bytes for each of ${states} states`);
  const workers = processes.filter(({ command }) => NODE_WORKER.test(command));
  const peakMiB = Math.max(...workers.map(({ peakBytes }) => peakBytes)) / 2 ** 20;
  console.log(
    `  largest Node.js worker: ${peakMiB.toFixed(0)} MiB; widest level: ${Math.max(...levels)} states`,
  );
}

/**
 * @param {readonly string[]} check
 * @param {readonly string[]} cluster the options of `dscheck spark`, except for --storage
 */
async function ratioOfPair(check, cluster) {
  const storage = mkdtempSync(join(tmpdir(), "dscheck-bench-"));
  try {
    const memory = await measured([...check, "--workers", "1"]);
    const spark = await measured(["spark", ...check, ...cluster, "--storage", pathToFileURL(storage).href]);
    if (spark.counts !== memory.counts)
      throw new BenchError(`the counts differ: ${memory.counts} in memory, ${spark.counts} on Spark`);
    for (const [name, { cpuSeconds, wallSeconds }] of Object.entries({ memory, Spark: spark }))
      console.log(`${name}: ${cpuSeconds.toFixed(1)} CPU seconds, ${wallSeconds.toFixed(1)} wall seconds`);
    printProfile(spark.processes);
    printSizes(spark, storage);
    return spark.cpuSeconds / memory.cpuSeconds;
  } finally {
    rmSync(storage, { recursive: true, force: true });
  }
}

function parsed() {
  try {
    return parseArgs({
      options: {
        runs: { type: "string", default: "3" },
        master: { type: "string", default: "local[2]" },
        partitions: { type: "string" },
      },
      allowPositionals: true,
    });
  } catch {
    throw new BenchError(USAGE);
  }
}

try {
  const { values, positionals } = parsed();
  if (!/^[1-9]\d*$/.test(values.runs)) throw new BenchError(USAGE);
  if (process.platform !== "linux" || !values.master.startsWith("local"))
    throw new BenchError(
      "only local processes on Linux can be measured; use local[N] or local-cluster[N,1,1024]",
    );
  const check = positionals.length > 0 ? positionals : [RAFT, "--set", "maxElections=2"];
  const partitions = values.partitions === undefined ? [] : ["--partitions", values.partitions];
  const cluster = ["--master", values.master, ...partitions];
  const ratios = [];
  while (ratios.length < Number(values.runs)) ratios.push(await ratioOfPair(check, cluster));
  const each = ratios.map((ratio) => ratio.toFixed(2)).join(", ");
  console.log(
    `CPU time on Spark / in memory: ${median(ratios).toFixed(2)} (median of ${each}); the counts are equal`,
  );
} catch (error) {
  if (!(error instanceof BenchError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

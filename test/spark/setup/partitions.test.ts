/** The number of partitions on a simulated cluster, with a simulated clock. On real Spark: test/spark/real/configured.test.ts. */
import { expect, test } from "vitest";
import type { SparkFrame } from "../../../src/spark/frames.ts";
import { Executors } from "../../../src/spark/setup/executors.ts";
import { choosePartitions } from "../../../src/spark/setup/partitions.ts";
import { configuredTasks, type SparkSettings } from "../../../src/spark/setup/settings.ts";

const STANDALONE = "master=spark://127.0.0.1:7077";
const DYNAMIC = "dynamicAllocation.enabled=true";
const MAXIMUM = `${DYNAMIC} dynamicAllocation.maxExecutors`;

function settingsOf(line: string): SparkSettings {
  return Object.fromEntries(line.split(" ").map((setting) => `spark.${setting}`.split("=")));
}

/** Returns the concurrent tasks of the registered executors. */
type Growth = (seconds: number, demanded: number) => number;

function clusterOf(line: string, growth: Growth) {
  const state = { seconds: 0, demanded: 0, lines: [] as string[] };
  const ask = async <Head>({ tasks }: { readonly tasks?: number }): Promise<SparkFrame<Head>> => {
    state.demanded = tasks ?? state.demanded;
    return { head: { tasks: growth(state.seconds, state.demanded) } as Head, data: Buffer.alloc(0) };
  };
  const sleep = async (ms: number): Promise<void> => {
    state.seconds += ms / 1000;
    expect(state.seconds).toBeLessThan(600);
  };
  const executors = new Executors({ ask }, settingsOf(line), (text) => state.lines.push(text), sleep);
  const choose = (partitions: number | null = null, stored: number | null = null) =>
    choosePartitions({ url: "file:/levels", partitions }, stored, executors);
  return { state, executors, choose };
}

test.each([
  ["master=yarn executor.instances=20 executor.cores=4", 80],
  ["master=yarn executor.instances=20 executor.cores=5 task.cpus=2", 40],
  ["master=k8s://127.0.0.1 executor.instances=20 cores.max=3", 20],
  ["master=yarn", undefined],
  [`master=yarn ${MAXIMUM}=50 executor.instances=2 executor.cores=4`, 200],
  [`master=yarn ${MAXIMUM}=10000 executor.cores=4`, undefined],
  [`master=yarn ${DYNAMIC} executor.instances=2`, undefined],
  ["master=yarn dynamicAllocation.maxExecutors=50 executor.instances=2", 2],
  [`${STANDALONE} cores.max=48`, 48],
  [`${STANDALONE} executor.instances=2 executor.cores=4`, undefined],
  [`${STANDALONE} ${MAXIMUM}=5`, undefined],
  [`${STANDALONE} ${MAXIMUM}=5 executor.cores=4 cores.max=12`, 12],
  [`${STANDALONE} ${MAXIMUM}=2 executor.cores=4 cores.max=12`, 8],
  [`master=local[2] ${MAXIMUM}=5 executor.cores=4 cores.max=12`, undefined],
])("the settings %s give %s tasks", (line, tasks) => {
  expect(configuredTasks(settingsOf(line))?.tasks).toBe(tasks);
});

test("executors that register one after the other are all counted", async () => {
  const { choose, state } = clusterOf(
    STANDALONE,
    (now) => 4 * [15, 22, 29, 36].filter((at) => at <= now).length,
  );
  expect((await choose()).text).toBe(
    "using 32 partitions, for 16 concurrent tasks (counted on the executors)",
  );
  expect(state.lines).toEqual([]);
});

test("counting ends although the cluster keeps growing", async () => {
  expect((await clusterOf(STANDALONE, Math.floor).choose()).count).toBe(2 * 61);
});

test.each([
  [16, "using 32 partitions, for 16 concurrent tasks (counted on the executors)"],
  [
    1000,
    "using 512 partitions, for 256 concurrent tasks (counting stopped there; for a larger cluster, set --partitions)",
  ],
])("dynamic allocation on %i cores gets a demand, which ends with the count", async (cores, text) => {
  const { choose, state } = clusterOf(`master=yarn ${DYNAMIC}`, (_, demanded) => Math.min(cores, demanded));
  expect((await choose()).text).toBe(text);
  expect(state.demanded).toBe(0);
});

test("a long wait for the first executor is explained once", async () => {
  const { executors, state } = clusterOf(`master=yarn ${DYNAMIC}`, (now, demanded) =>
    now < 100 ? 0 : demanded,
  );
  await executors.waitForOne();
  expect(state).toEqual({ seconds: 100, demanded: 0, lines: [expect.stringContaining("waiting for Spark")] });
});

test("spark.default.parallelism is a number of partitions, not of tasks", async () => {
  const { choose } = clusterOf("master=yarn executor.instances=20 default.parallelism=7", () => 0);
  expect(await choose()).toEqual({
    count: 7,
    text: "using 7 partitions, as set by spark.default.parallelism",
  });
});

test("local mode does not wait", async () => {
  const { choose, state } = clusterOf(`master=local[3] ${DYNAMIC}`, () => 3);
  expect([(await choose()).count, state.seconds]).toEqual([6, 0]);
});

test("a stored search and --partitions override the settings, and must agree", async () => {
  const { choose } = clusterOf(`${STANDALONE} cores.max=48`, () => 0);
  expect((await choose()).count).toBe(96);
  expect(await choose(1)).toEqual({ count: 1, text: "using 1 partition, as set by --partitions" });
  expect(await choose(null, 4)).toEqual({ count: 4, text: "using 4 partitions, as in the stored search" });
  expect((await choose(4, 4)).count).toBe(4);
  await expect(choose(5, 4)).rejects.toThrow("was started with --partitions 4");
});

/** Executors that are lost, or do not see the storage. On real Spark: test/spark/real/standalone.test.ts. */
import { afterAll, describe, expect, test } from "vitest";
import { EXIT } from "../../../src/base/errors.ts";
import { ExecutorWatch } from "../../../src/spark/setup/executor-watch.ts";
import { ROOT, Scratch } from "../../cli/binary.ts";
import { type Machines, onMockSpark, type Storage } from "../../support/mock-spark.ts";
import { NO_SPARK } from "../../support/platform.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const executor = (id: string, reason: string | null = null) => ({ id, host: `host${id}`, reason });
const BLIND = { ...executor("1"), failure: { host: "host1", why: "No such file or directory" } };
const NOT_SHARED = "--storage file:/mock is not shared: an executor on host1 cannot read a file";

async function onSpark(listed: NonNullable<Machines["listed"]>) {
  const machine = { directory: scratch.directory, environment: {} };
  const storage: Storage = { levels: [], commits: [] };
  const words = [`${ROOT}/specs/classic/two-phase-commit.ts`];
  const ran = await onMockSpark(words, storage, { user: machine, executor: machine, listed });
  return { ...ran, storage };
}

describe.skipIf(NO_SPARK)("the command", () => {
  test("names the application, and the executors that were lost during the search", async () => {
    const before = executor("0", "lost before the search");
    const { code, stdout, stderr } = await onSpark((levelCount) =>
      levelCount < 3
        ? [before, executor("1"), executor("2")]
        : [before, executor("1", "worker lost"), executor("2", "Executor killed by driver.")],
    );
    expect(stdout.replaceAll(/\s+/g, " ")).toContain(
      "Spark application app-mock lost 1 executor, which does not affect the result lost: executor 1 on host1 (worker lost)",
    );
    expect(stderr.split("\n").filter((line) => line.includes("Spark"))).toEqual([
      "dscheck: Spark application app-mock",
      "dscheck: Spark has lost executor 1 on host1 (worker lost)",
    ]);
    expect(code).toBe(EXIT.ok);
  });

  test.for([
    [0, 0],
    [4, 3],
  ])(
    "stops if an executor without the storage joins at %i levels",
    { tags: "costly" },
    async ([joined, commits]) => {
      const { code, stderr, storage } = await onSpark((levelCount) =>
        levelCount < joined ? [executor("0")] : [executor("0"), BLIND],
      );
      expect(stderr).toContain(NOT_SHARED);
      expect([code, storage.commits.length, storage.claims]).toEqual([EXIT.system, commits, []]);
    },
  );
});

test("a failed job is blamed on the storage only if an executor cannot read it", async () => {
  const watch = (answer: () => object) =>
    new ExecutorWatch({ ask: async <Head>() => ({ head: answer() as Head }) }, "file:/mock", () => {});
  const blind = watch(() => ({ executors: [BLIND], failures: [BLIND.failure] }));
  await expect(blind.explainFailure()).rejects.toThrow(NOT_SHARED);
  const stopped = watch(() => {
    throw new Error("Spark has stopped");
  });
  await expect(stopped.explainFailure()).resolves.toBeUndefined();
});

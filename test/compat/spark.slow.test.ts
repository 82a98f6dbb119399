/**
 * Specs that read files or environment variables on Spark, and the searches that releases have stored. Each JSON file in
 * programs/spark has the commits and blocks that a release wrote on Spark 4.0.1, with --partitions 2. Its search stopped at
 * --max-states 3 with SIZE=4, or at --max-states 8 with 12 in size.txt. That of two-phase commit ran on the mock, to --max-states 10.
 */
import { readFileSync } from "node:fs";
import { afterAll, describe, expect, test } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { Scratch } from "../cli/binary.ts";
import { onMockSpark, type Storage, storageIn } from "../support/mock-spark.ts";
import { NO_SPARK } from "../support/platform.ts";

const [user, executor] = [new Scratch(), new Scratch()];
afterAll(() => {
  user.remove();
  executor.remove();
});

const frozen = (name: string): string =>
  readFileSync(new URL(`programs/spark/${name}`, import.meta.url), "utf8");

for (const spec of ["from-file.ts", "from-variable.ts"]) user.write(spec, frozen(spec));

const empty = (): Storage => ({ levels: [], commits: [] });

const stored = (name: string, levelCount?: number) => storageIn(frozen(`${name}.json`), levelCount);

interface Sizes {
  readonly here: number;
  readonly there?: number;
}

/** Puts a size in the file size.txt and the variable SIZE of each machine, and runs a command line. */
async function run(line: string, storage: Storage, { here, there = 1 }: Sizes) {
  const machineOf = (scratch: Scratch, size: number) => {
    scratch.write("size.txt", `${size}\n`);
    return { directory: scratch.directory, environment: { SIZE: `${size}`, SIZE_FILE: "size.txt" } };
  };
  const machines = { user: machineOf(user, here), executor: machineOf(executor, there) };
  const { code, stdout } = await onMockSpark([...line.split(" "), "--format", "json"], storage, machines);
  const { states, notes = [], error }: Partial<CheckReport> = JSON.parse(stdout);
  return {
    code,
    distinct: states?.distinct,
    generated: states?.generated,
    notes: notes.map(
      ({ kind, name, location }) => `${kind}:${name}${location ? ` at ${location.line}` : ""}`,
    ),
    error: error?.message,
  };
}

const holds = (distinct: number, notes: readonly string[] = []) => ({
  code: notes.length === 0 ? 0 : 150,
  distinct,
  generated: distinct + 1,
  notes,
});

const refused = (why: string) => ({ code: 151, error: expect.stringContaining(why) });

/** Writes a spec that counts up to `size`, which is an expression in its action. */
function counter(header: string, size: string, more = ""): string {
  user.write(
    "counter.ts",
    `import { defineSpec } from "dscheck"; ${header}
    export default defineSpec({ name: "counter", model(m) {
      const x = m.cell("x", 0); ${more}
      m.action("Next", (s) => s.update(x, (n) => (n + 1) % ${size}));
      m.invariant("Natural", (s) => s.get(x) >= 0);
    } });`,
  );
  return "counter.ts";
}

describe.skipIf(NO_SPARK)("a spec that reads data", () => {
  test("holds with 2 states as in 0.3.0, because executors get the file of the user's machine", async () => {
    expect(await run("from-file.ts", empty(), { here: 2 })).toMatchObject(holds(2));
  });

  test("continues only with the same file", { tags: "costly" }, async () => {
    const storage = empty();
    expect(await run("from-file.ts --max-states 3", storage, { here: 5 })).toMatchObject({ code: 152 });
    expect(await run("from-file.ts", storage, { here: 6 })).toMatchObject(
      refused("the file size.txt changed"),
    );
    expect(await run("from-file.ts", storage, { here: 5 })).toMatchObject(holds(5));
  });

  test("may read a file with a promise", async () => {
    const header = 'import { readFile } from "node:fs/promises"; const size = await readFile("size.txt");';
    expect(await run(counter(header, "Number(String(size))"), empty(), { here: 3 })).toMatchObject(holds(3));
  });

  test("may read a file in an action, if the executor has the same", { tags: "costly" }, async () => {
    const spec = counter('import fs from "node:fs";', 'Number(fs.readFileSync("size.txt", "utf8"))');
    expect(await run(spec, empty(), { here: 3, there: 3 })).toMatchObject(holds(3));
    expect(await run(spec, empty(), { here: 3, there: 2 })).toMatchObject(
      refused("the file size.txt is not the same"),
    );
  });

  // The audit in memory reads the variable before Spark starts, so the executors get its value.
  test("gets the user's value of an environment variable in an action", { tags: "costly" }, async () => {
    const spec = counter("", 'Number(process.env["size".toUpperCase()])');
    expect(await run(spec, empty(), { here: 3, there: 2 })).toMatchObject(holds(3));
  });

  test("gets a note if dscheck cannot compare the data", async () => {
    const spec = counter('import fs from "node:fs"; const size = fs.statSync("size.txt").size;', "size");
    expect(await run(spec, empty(), { here: 10, there: 1 })).toMatchObject(holds(2, ["spark-data:access"]));
  });

  test("gets a note if only the executors have the file", async () => {
    executor.write("there.txt", "2");
    const spec = counter(
      'import { readFileSync } from "node:fs";',
      'Number(readFileSync("there.txt", "utf8"))',
    );
    expect(await run(spec, empty(), { here: 1 })).toMatchObject(holds(2, ["spark-data:there.txt"]));
  });
});

describe.skipIf(NO_SPARK)("a stored search", () => {
  test.each([
    ["fbedefea", 3],
    ["fbedefea", 1],
    ["c6424319", 3],
  ])(
    "of %s with %i levels continues if its variable is unchanged",
    { tags: "costly" },
    async (release, levelCount) => {
      const storage = stored(`${release}-from-variable`, levelCount);
      expect(await run("from-variable.ts", storage, { here: 4 })).toMatchObject(holds(4));
    },
  );

  test("is refused if its variable has changed", async () => {
    const storage = stored("fbedefea-from-variable");
    expect(await run("from-variable.ts", storage, { here: 5 })).toMatchObject(refused("SIZE changed"));
  });

  test("of 0.3.0 that read a file continues with a note, which later commands keep", {
    tags: "costly",
  }, async () => {
    const storage = stored("fbedefea-from-file");
    const notes = ["spark-data:stored"];
    expect(await run("from-file.ts --max-states 10", storage, { here: 12 })).toMatchObject({
      code: 152,
      notes,
    });
    expect(await run("from-file.ts", storage, { here: 13 })).toMatchObject(
      refused("the file size.txt changed"),
    );
    expect(await run("from-file.ts", storage, { here: 12 })).toMatchObject(holds(12, notes));
  });

  test.each([2, 7])("of 0.3.0 is refused if its file now ends the search at depth %i", async (here) => {
    const storage = stored("fbedefea-from-file");
    expect(await run("from-file.ts", storage, { here })).toMatchObject(refused(`differs at depth ${here}`));
    expect(storage).toEqual({ ...stored("fbedefea-from-file"), claims: [] });
  });

  describe("of 0.10.0, whose packaged spec has since gained a final state,", () => {
    const line = "specs/classic/two-phase-commit.ts --no-deadlock";

    test("continues, also after a second stop, and ends with TLC's counts", async () => {
      const storage = stored("6ffe8781-two-phase-commit");
      expect(await run(`${line} --max-states 40`, storage, { here: 1 })).toMatchObject({ code: 152 });
      expect(await run(line, storage, { here: 1 })).toMatchObject({ code: 0, distinct: 80, generated: 318 });
      expect(storage.commits.slice(0, 3)).toEqual(stored("6ffe8781-two-phase-commit").commits);
    });

    test("is refused if it has found a deadlock, which that state might excuse", async () => {
      const storage = stored("6ffe8781-two-phase-commit");
      const { schema, progressed } = storage.commits[2];
      const notes = progressed.notes.with(schema!.notes.find(({ name }) => name === "deadlock")!.at, 3);
      storage.commits[2] = { ...storage.commits[2], progressed: { ...progressed, notes } };
      expect(await run(line, storage, { here: 1 })).toMatchObject(refused("different build of dscheck"));
    });
  });

  describe("without the actions' records, as of 0.10.0,", () => {
    async function storedWithoutRecords(line: string): Promise<Storage> {
      const storage = empty();
      await run(line, storage, { here: 1 });
      for (const [depth, commit] of storage.commits.entries()) {
        const { refused: _, ...progressed } = commit.progressed;
        storage.commits[depth] = { ...commit, progressed };
      }
      return storage;
    }

    test("has no doubt about a fault that is off", async () => {
      const spec = counter(
        "",
        "5",
        `const restarts = m.faultBudget("restarts", 0);
        m.action("Restart", (s) => s.get(x) === 1 && s.spend(restarts).set(x, 0));`,
      );
      const storage = await storedWithoutRecords(`${spec} --max-states 4`);
      expect(storage.commits).toHaveLength(4);
      expect(await run(spec, storage, { here: 1 })).toMatchObject(holds(5));
    });

    test.each([
      ["a false guard", "s.get(x) === 9 && s.set(x, 0)"],
      ["an empty budget that is no fault", "ask(s)"],
    ])("keeps the doubt about %s, if the audit ends before any fault is tried", async (_, step) => {
      const spec = counter(
        "",
        "8",
        `const restarts = m.faultBudget("restarts", 0);
        m.action("Restart", (s) => s.get(x) === 7 && s.spend(restarts).set(x, 0), { fault: true });
        const requests = m.budget("requests", 0);
        const ask = (s) => s.spend(requests).set(x, 0);
        m.action("Dead", (s) => ${step}, { fault: true });`,
      );
      const storage = await storedWithoutRecords(spec);
      expect(await run(`${spec} --max-states 4`, storage, { here: 1 })).toMatchObject({
        code: 15,
        notes: [expect.stringContaining("never-enabled:Dead")],
      });
    });
  });

  test("remembers which functions its executors have called", { tags: "costly" }, async () => {
    const spec = counter(
      "",
      "(n === 0 ? early() : 5)",
      `const early = m.noteIfUnused("early", "early is unused", () => 5);
      m.noteIfUnused("never", "never is unused", () => 0);`,
    );
    const storage = empty();
    expect(await run(`${spec} --max-states 3`, storage, { here: 1 })).toMatchObject({ code: 152, notes: [] });
    expect(await run(spec, storage, { here: 1 })).toMatchObject(holds(5, ["unused:never at 4"]));
  });

  test("keeps the notes of its executors", { tags: "costly" }, async () => {
    user.write("Key.cfg", "INIT Init NEXT Next");
    user.write(
      "Key.tla",
      String.raw`---- MODULE Key ----
EXTENDS Naturals, TLC, Json
VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 5 /\ (x = 1 => ToJson((x..2) :> 0) # "")
====`,
    );
    const storage = empty();
    const notes = ["json-text:key at 5"];
    expect(await run("Key.tla --max-states 4", storage, { here: 1 })).toMatchObject({ code: 152, notes });
    // For TLA+, a doubt is only a warning.
    expect(await run("Key.tla", storage, { here: 1 })).toMatchObject({ ...holds(5, notes), code: 0 });
  });
});

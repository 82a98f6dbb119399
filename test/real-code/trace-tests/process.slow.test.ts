/** The tests of traces must leave no thread and no memory in their process. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { cleanEnvironment, ROOT } from "../../cli/binary.ts";
import { BACKUP, COUNTER, scratch, specWith } from "./specs.ts";

const OPTIONS = { env: cleanEnvironment(), encoding: "utf8", timeout: 60_000 } as const;

function program(text: string): string {
  const library = JSON.stringify(pathToFileURL(join(ROOT, "dist/index.js")).href);
  return scratch.write("program.mjs", `import { assertFollows, passingTraces } from ${library};\n${text}`);
}

test("a step that never ends does not keep the process alive", () => {
  const file = program(`void assertFollows(${JSON.stringify(specWith(COUNTER))}, {
    start: () => ({}),
    step: () => new Promise(() => console.log("waits")),
    read: () => ({}),
  });`);
  expect(spawnSync(process.execPath, [file], OPTIONS)).toMatchObject({ status: 0, stdout: "waits\n" });
});

test("finished traces do not stay in memory", { tags: "costly" }, () => {
  const file = program(`const heaps = [];
    let count = 0;
    await assertFollows(${JSON.stringify(BACKUP)}, {
      walks: 600,
      parameters: { writes: 8 },
      start() {
        if (++count === 100 || count === 600) (gc(), heaps.push(process.memoryUsage().heapUsed));
        return { written: 0 };
      },
      step: (primary, { action }) => action === "Write" && primary.written++,
      read: ({ written }) => ({ written: { p1: written } }),
    });
    console.log((heaps[1] - heaps[0]) / 2 ** 20);`);
  const { stdout } = spawnSync(process.execPath, ["--expose-gc", file], OPTIONS);
  // These 500 traces have about 25 MiB.
  expect(Number.parseFloat(stdout)).toBeLessThan(5);
});

test.runIf(process.platform === "linux")("the walks fit in a limited address space", () => {
  const file = program(
    `console.log((await passingTraces(${JSON.stringify(specWith(COUNTER))})).missed.actions);`,
  );
  const ran = spawnSync("sh", ["-c", 'ulimit -v 4000000; "$0" "$1"', process.execPath, file], OPTIONS);
  expect(ran.stdout + ran.stderr).toBe("[]\n");
});

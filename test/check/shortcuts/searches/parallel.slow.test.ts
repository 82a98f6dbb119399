/** Extra threads run some searches of the test of shortcuts, and never change its result. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { isAddressSpaceLimited } from "../../../../src/base/os/address-space.ts";
import { threadsWithin } from "../../../../src/check/shortcuts/searches/test-memory.ts";
import { BINARY, Scratch, specText } from "../../../cli/binary.ts";
import { checked } from "../../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

let specCount = 0;

/**
 * Writes a spec whose first test waits for the file `mark`, which the model without all shortcuts creates. Until that file
 * exists, only a check with an extra thread can end.
 */
function waitingSpec(ending: string) {
  const mark = join(scratch.directory, `mark-${++specCount}`);
  const before = `import { existsSync, writeFileSync } from "node:fs"; const MARK = ${JSON.stringify(mark)};`;
  const model = `const off = ["a", "b", "c"].filter((name) => !m.reduces(name, true)).join("");
    if (off === "abc") writeFileSync(MARK, "");
    while (off === "a" && !existsSync(MARK));
    const count = m.cell("count", 0);
    m.action("Add", (s) => s.set(count, (s.get(count) + 1) % (2 + off.length)));
    const failsIf = (isWrong) => m.invariant("Good", (s) => s.get(count) < 2 || !isWrong);
    ${ending}`;
  return { file: scratch.write(`waiting-${specCount}.ts`, specText({ before, model })), mark };
}

const ENDLESS = 'while (off === "abc");';

const testWithThreads = test.skipIf(isAddressSpaceLimited());

testWithThreads.each([
  ["a pass", "failsIf(false);", { jointTests: [{ states: 10 }], switchedOff: [] }],
  [
    "a failure that two shortcuts hide",
    'failsIf(off.includes("bc"));',
    { switchedOff: [{ shortcut: "b" }, { shortcut: "c" }] },
  ],
  [
    "an error",
    'failsIf(false); if (off === "abc") throw new Error("not modelled");',
    { untested: [{ because: expect.stringContaining("not modelled") }] },
  ],
  [
    "an endless search that the test does not need",
    `failsIf(off === "a"); ${ENDLESS}`,
    { switchedOff: [{ shortcut: "a" }] },
  ],
])("one worker and several give the same result for %s", async (_, ending, expected) => {
  const { file } = waitingSpec(ending);
  const several = await checked(file, { workers: 2, maxMemory: "2GiB" });
  const one = await checked(file, { workers: 1, maxMemory: "2GiB" });
  expect(several.shortcuts).toMatchObject(expected);
  expect([several.exitCode, several.shortcuts]).toEqual([one.exitCode, one.shortcuts]);
});

testWithThreads("an interrupt ends the test and its extra threads", async () => {
  const { file, mark } = waitingSpec(`failsIf(false); ${ENDLESS}`);
  const interrupt = new AbortController();
  const checking = checked(file, { workers: 2, maxMemory: "2GiB", signal: interrupt.signal });
  await vi.waitUntil(() => existsSync(mark), { timeout: 120_000 });
  interrupt.abort();
  expect(await checking).toMatchObject({ verdict: "stopped", stopped: { by: "interrupt" } });
});

test.each([
  [1, 16, 1],
  [16, 16, 4],
  [16, 2, 2],
  [16, 0.5, 1],
])("with %d workers and %d GiB, the test has at most %d threads", (workers, gibibytes, threads) => {
  expect(threadsWithin(workers, gibibytes * 2 ** 30)).toBe(threads);
});

test.runIf(process.platform === "linux")(
  "under ulimit -v, four workers test every shortcut",
  { tags: "costly" },
  () => {
    const model = `const areOn = [..."abcdef"].map((name) => m.reduces(name, true));
    const size = areOn.includes(false) ? 3000 : 3;
    const count = m.cell("count", 0);
    m.action("Add", (s) => s.set(count, (s.get(count) + 1) % size));
    m.invariant("Natural", (s) => s.get(count) >= 0);`;
    const file = scratch.write("limited.ts", specText({ model }));
    const command = [
      process.execPath,
      BINARY,
      file,
      "--workers",
      "4",
      "--max-memory",
      "4GiB",
      "--format",
      "json",
    ];
    const script = `ulimit -v ${24 * 2 ** 20}; exec "$@"`;
    const { shortcuts } = JSON.parse(
      execFileSync("sh", ["-c", script, "sh", ...command], { encoding: "utf8" }),
    );
    expect([shortcuts.tests.length, shortcuts.untested]).toEqual([6, []]);
  },
);

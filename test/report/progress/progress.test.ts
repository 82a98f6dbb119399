import { expect, onTestFinished, test, vi } from "vitest";
import { progressLine, progressText } from "../../../src/report/progress/progress.ts";
import type { Progress } from "../../../src/search/result.ts";

const progress = (changes: Partial<Progress> = {}): Progress => ({
  depth: 12,
  levels: [],
  generated: 1_234_567,
  distinct: 345_678,
  queued: 12_345,
  seconds: 65,
  memoryBytes: 1.4 * 2 ** 30,
  growing: "",
  ...changes,
});

// Levels that halve: when the last begins 65,536 states are left; a quarter of it is expanded.
const LEVELS = [1, ...Array.from({ length: 6 }, (_, n) => 2 ** (20 - n))];
const BEFORE = LEVELS.slice(0, -1).reduce((sum, width) => sum + width, 0);
const shrinking = (changes: Partial<Progress> = {}): Progress =>
  progress({
    depth: LEVELS.length - 1,
    levels: LEVELS,
    distinct: BEFORE + 2 ** 15 + 2000,
    queued: 2 ** 15 - 2 ** 13 + 2000,
    ...changes,
  });

/** A stream that remembers what was written, and a clock that is set by hand. */
function stream(isTTY: boolean, options: { columns?: number; estimate?: boolean; name?: string } = {}) {
  const written: string[] = [];
  const time = { now: 0 };
  const clock = vi.spyOn(performance, "now").mockImplementation(() => time.now);
  onTestFinished(() => clock.mockRestore());
  const line = progressLine(
    { isTTY, columns: options.columns ?? 80, write: (text) => written.push(text) },
    { estimate: options.estimate ?? true, name: options.name ?? null },
  );
  return { written, time, line };
}

const ESCAPES = new RegExp(`${String.fromCharCode(27)}\\[[?\\d;]*[A-Za-z]`, "g");
const plain = (written: readonly string[]): string[] => written.map((text) => text.replace(ESCAPES, ""));

/** The first progress loads what draws on a terminal. */
async function ready({ line }: ReturnType<typeof stream>): Promise<void> {
  line.show(progress({ seconds: 0.25, generated: 250, distinct: 100, queued: 50 }));
  await import("log-update");
  await new Promise((resolve) => setTimeout(resolve));
}

test.each<[Partial<Progress>, string]>([
  [{}, "346k states (1:05)"],
  [{ isDeciding: true }, "346k states, checking liveness (1:05)"],
  [{ isRestoring: true }, "restoring the checkpoint (1:05)"],
  [{ countsSets: true }, "346k sets of states (1:05)"],
  [{ countsSets: true, countsCases: true }, "333k cases (1:05)"],
])("the line for %o is %s", (changes, text) => {
  expect(progressText(progress(changes), 1000)).toBe(text);
});

test("the estimate leaves out the finished part of the level", () => {
  expect(progressText(shrinking(), 1000)).toBe("2.07M states (1:05), about 0:57 left");
});

test("there is no estimate before it is known, without progress, or just before the end", () => {
  expect(progressText(progress({ depth: 2, levels: [1, 2, 4] }), 1000)).not.toContain("left");
  expect(progressText(shrinking({ depth: LEVELS.length }), 1000)).not.toContain("left");
  expect(progressText(shrinking(), 0)).not.toContain("left");
  expect(progressText(shrinking(), 1e6)).not.toContain("left");
});

test("the estimate of a row does not use the speed of the row before it", () => {
  const { line, written } = stream(false);
  line.show(progress({ seconds: 27, distinct: 10, queued: 0, row: "a=1" }));
  line.show(shrinking({ seconds: 28, queued: shrinking().queued + 2000, row: "a=2" }));
  line.show(shrinking({ seconds: 30, row: "a=2" }));
  expect(written).toEqual(["a=2: 2.07M states (0:30), about 0:57 left\n"]);
});

test("growing variables are reported once, and the method of a search of sets is not", () => {
  const { line, written } = stream(false);
  line.show(progress({ seconds: 5, countsSets: true, growing: "--reduce keeps all messages of net" }));
  for (const seconds of [10, 20]) line.show(progress({ seconds, growing: `still growing: x (${seconds})` }));
  expect(written).toEqual(["Notice  Still growing: x (10).\n"]);
});

test("a terminal's line is rewritten a few times a second and cleared at the end", async () => {
  const on = stream(true);
  await ready(on);
  expect(on.written).toEqual([]);
  on.line.show(progress({ seconds: 1, generated: 1000, queued: 345_678 }));
  on.time.now = 50;
  on.line.show(progress({ seconds: 1.05, generated: 1050 }));
  on.time.now = 1000;
  on.line.show(progress({ seconds: 2, generated: 3000 }));
  expect(on.written).toHaveLength(2);
  expect(plain(on.written)).toEqual(["346k states (0:01)\n", expect.stringContaining("346k states (0:02)")]);
  on.line.clear();
  on.line.clear();
  expect(plain(on.written.slice(2)).join("")).toBe("");
});

test("there is no estimate if something else will end the search", async () => {
  const on = stream(true, { estimate: false });
  await ready(on);
  on.line.show(shrinking({ seconds: 100 }));
  expect(plain(on.written).join("")).not.toContain("left");
});

test.each([
  [200, "nodes=3, maxTerm=2, requests=1, restart=1, duplication=1: 2.07M states (1:40), about 0:02 left"],
  [0, "nodes=3, maxTerm=2, requests=1, restart=…: 2.07M states (1:40), about 0:02 left"],
  [51, "nodes=3, ma…: 2.07M states (1:40), about 0:02 left"],
  [30, "nodes=3, ma…: 2.07M states (…"],
])("a terminal with %i columns gets one line, in which the row is shortened first", async (columns, text) => {
  const on = stream(true, { columns });
  await ready(on);
  const row = "nodes=3, maxTerm=2, requests=1, restart=1, duplication=1";
  on.line.show(shrinking({ seconds: 99, queued: shrinking().queued + 25_000, row }));
  on.line.clear();
  on.time.now = 1000;
  on.line.show(shrinking({ seconds: 100, row }));
  expect(plain(on.written).at(-1)).toBe(`${text}\n`);
});

test("a run that is over before anything was drawn leaves a terminal as it was", async () => {
  const on = stream(true);
  on.line.show(progress({ seconds: 0.25 }));
  on.line.clear();
  await import("log-update");
  expect(on.written).toEqual([]);
});

test("without a terminal, a plain line is printed every 30 seconds, but not at the start", () => {
  const { written, line } = stream(false);
  for (let seconds = 0.25; seconds < 100; seconds += 0.25) line.show(progress({ seconds }));
  line.clear();
  expect(written.map((text) => text.match(/\d+:\d+/)![0])).toEqual(["0:30", "1:00", "1:30"]);
  expect(written.join("")).not.toContain("\u001b");
});

test("without a stream, no progress is printed, however long the search takes", () => {
  const writes = [process.stdout, process.stderr].map((output) => vi.spyOn(output, "write"));
  const line = progressLine(null);
  for (let seconds = 0; seconds <= 3600; seconds += 600) line.show(progress({ seconds }));
  line.clear();
  const written = writes.flatMap((write) => write.mock.calls);
  vi.restoreAllMocks();
  expect(written).toEqual([]);
});

test("one search of several has its name on a terminal, and in a log, where it is reported sooner", async () => {
  const on = stream(true, { name: "check 2 of 3, specs/raft.ts" });
  await ready(on);
  on.line.show(progress({ seconds: 1 }));
  expect(plain(on.written)[0]).toBe("check 2 of 3, specs/raft.ts: 346k states (0:01)\n");

  const log = stream(false, { name: "check 2 of 3, specs/raft.ts" });
  for (const seconds of [0.25, 9.75, 10, 29.75, 30, 59.75, 60]) log.line.show(progress({ seconds }));
  expect(
    log.written.map((line) => /^check 2 of 3, specs\/raft\.ts: 346k states \((\S+)\)\n$/.exec(line)?.[1]),
  ).toEqual(["0:10", "0:30", "1:00"]);
});

test("a log names a slow stage of a failure once, with the command that repeats the failure", () => {
  const written: string[] = [];
  const line = progressLine({ write: (text) => written.push(text) });
  const counts = { depth: 0, generated: 0, distinct: 0, queued: 0, levels: [], memoryBytes: 0, growing: "" };
  const show = (stage: "shrinking" | "confirming", seconds: number) =>
    line.show({ ...counts, seconds, found: { name: "Safe", stage, command: "COMMAND" } });
  for (const seconds of [1, 2, 6, 7]) show("shrinking", seconds);
  for (const seconds of [8, 13]) show("confirming", seconds);
  expect(written).toEqual([
    "Safe failed; shrinking the walk\n",
    "Safe failed; to repeat that: COMMAND\n",
    "Safe failed; confirming the trace\n",
  ]);
});

test("a notice is printed once and fits the terminal, but a command stays on one line", () => {
  const { line, written } = stream(false, { columns: 40 });
  const command = `  npx dscheck ${"long/".repeat(20)}spec.ts --reduce`;
  for (const seconds of [2, 3])
    line.show(progress({ seconds, advice: `The main size may be out of reach. Run:\n${command}` }));
  expect(written).toEqual([`Notice  The main size may be out of\n        reach. Run:\n        ${command}\n`]);
});

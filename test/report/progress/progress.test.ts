import { expect, test, vi } from "vitest";
import { leftText, progressLine, progressText } from "../../../src/report/progress/progress.ts";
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
  const line = progressLine(
    { isTTY, columns: options.columns ?? 80, write: (text) => written.push(text) },
    { now: () => time.now, estimate: options.estimate ?? true, name: options.name ?? null },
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

test("the progress line uses the terms of the report", () => {
  expect(progressText(progress(), 1_200_000)).toBe(
    "depth 12  1.23M generated  346k distinct  12.3k queued  1.20M/s  1.40 GiB  1:05",
  );
});

test("the line says when all states are known and liveness is being decided", () => {
  expect(progressText(progress({ task: "testing the rounds" }), 0)).toMatch(
    / distinct {2}testing the rounds /,
  );
  expect(progressText(progress({ task: "testing the rounds" }), 1)).not.toContain("testing");
  expect(progressText(progress({ isDeciding: true }), 0)).toBe(
    "depth 12  346k distinct  checking liveness  1.40 GiB  1:05",
  );
});

test("the line has no counts while a checkpoint is being restored", () => {
  expect(progressText(progress({ isRestoring: true }), 1)).toBe("restoring the checkpoint  1.40 GiB  1:05");
});

test("the speed is not negative after the search has restarted", () => {
  const { line, written } = stream(false);
  line.show(progress({ seconds: 29, generated: 900_000 }));
  line.show(progress({ seconds: 29.5, generated: 100 }));
  line.show(progress({ seconds: 31.5, generated: 300 }));
  expect(written.join("")).toContain("  100/s");
});

test("growing variables are reported once each time, if no end is in sight", async () => {
  const growing = "still growing: x (6, 7, 8)";
  const moving = stream(true);
  await ready(moving);
  moving.time.now = 1000;
  moving.line.show(progress({ growing }));
  expect(plain(moving.written).join("")).toContain("Still growing: x (6, 7, 8)");
  const log = stream(false);
  for (const seconds of [30, 60, 90])
    log.line.show(progress({ seconds, growing: seconds < 90 ? growing : "" }));
  expect(log.written.filter((text) => text.startsWith("Still"))).toEqual(["Still growing: x (6, 7, 8)\n"]);
  const ending = stream(false);
  const { queued } = shrinking();
  ending.line.show(shrinking({ seconds: 24, queued: queued + 5000, growing }));
  ending.line.show(shrinking({ seconds: 30, growing }));
  expect(ending.written.join("")).toContain(" left ");
  expect(ending.written.join("")).not.toContain("growing");
});

test("the estimate gives time and states with a range, without the finished part of the level", () => {
  expect(leftText(shrinking(), 1000)).toBe(
    "about 0:57 left (0:32 to 1:23), 57.3k states, if levels keep shrinking",
  );
});

test("there is no estimate before it is known, without progress, or just before the end", () => {
  expect(leftText(progress({ depth: 2, levels: [1, 2, 4] }), 1000)).toBeNull();
  expect(leftText(shrinking(), 0)).toBeNull();
  expect(leftText(shrinking(), 1e6)).toBeNull();
});

test("there is no estimate while the width of the current level is unknown", () => {
  expect(leftText(shrinking({ depth: LEVELS.length }), 1000)).toBeNull();
});

test("a terminal's lines are rewritten a few times a second and cleared at the end", async () => {
  const on = stream(true);
  await ready(on);
  expect(on.written).toEqual([]);
  on.line.show(progress({ seconds: 1, generated: 1000, queued: 345_678 }));
  on.time.now = 50;
  on.line.show(progress({ seconds: 1.05, generated: 1050 }));
  on.time.now = 1000;
  on.line.show(progress({ seconds: 2, generated: 3000 }));
  expect(on.written).toHaveLength(2);
  expect(plain(on.written)[0]).toMatch(/^depth 12 .* 1\.00k\/s /);
  expect(plain(on.written)[1]).toContain(" 1.50k/s ");
  on.line.clear();
  on.line.clear();
  expect(plain(on.written.slice(2)).join("")).toBe("");
});

test("the second line on a terminal has the estimate", async () => {
  const on = stream(true);
  await ready(on);
  on.line.show(shrinking({ seconds: 100 }));
  expect(plain(on.written)[0]!.trimEnd().split("\n")).toEqual([
    expect.stringMatching(/^depth 6 /),
    expect.stringMatching(/^about .* left \(.* to .*\), 57\.3k states, if levels keep shrinking$/),
  ]);
});

test("there is no estimate if something else will end the search", async () => {
  const on = stream(true, { estimate: false });
  await ready(on);
  on.line.show(shrinking({ seconds: 100 }));
  expect(plain(on.written).join("")).not.toContain("left");
});

test("lines fit a terminal that is narrow or does not know its size, and 80 columns", async () => {
  const huge = shrinking({ generated: 123e9, seconds: 1e6, memoryBytes: 999 * 2 ** 30 });
  for (const [columns, most] of [
    [40, 39],
    [0, 79],
    [200, 79],
  ] as const) {
    const on = stream(true, { columns });
    await ready(on);
    on.line.show(huge);
    const lines = plain(on.written)[0]!.trimEnd().split("\n");
    expect(lines).toHaveLength(2);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(most);
  }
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
  expect(written.map((text) => text.match(/\d+:\d+\n$/)![0])).toEqual(["0:30\n", "1:00\n", "1:30\n"]);
  expect(written.join("")).not.toContain("\u001b");
});

test("a plain line ends with the estimate", () => {
  const { written, line } = stream(false);
  line.show(shrinking({ seconds: 300 }));
  expect(written.join("")).toMatch(/ 5:00 {2}about .* left \(.*\), .* states, if levels keep shrinking\n$/);
});

test("without a stream, no progress is printed, however long the search takes", () => {
  const writes = [process.stdout, process.stderr].map((output) => vi.spyOn(output, "write"));
  let seconds = 0;
  const line = progressLine(null, { now: () => 1000 * seconds });
  for (; seconds <= 3600; seconds += 600) line.show(progress({ seconds }));
  line.clear();
  const written = writes.flatMap((write) => write.mock.calls);
  vi.restoreAllMocks();
  expect(written).toEqual([]);
});

test("one search of several has its name on a terminal, and in a log, where it is reported sooner", async () => {
  const on = stream(true, { name: "check 2 of 3, specs/raft.ts" });
  await ready(on);
  on.line.show(progress({ seconds: 1 }));
  expect(plain(on.written)[0]).toMatch(/^check 2 of 3, specs\/raft\.ts\ndepth 12 /);

  const log = stream(false, { name: "check 2 of 3, specs/raft.ts" });
  for (const seconds of [0.25, 9.75, 10, 29.75, 30, 59.75, 60]) log.line.show(progress({ seconds }));
  expect(
    log.written.map((line) => /^check 2 of 3, specs\/raft\.ts: depth 12 .* (\S+)\n$/.exec(line)?.[1]),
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

test("the size and the advice are printed once, and a long command stays on one line", () => {
  const { line, written } = stream(false);
  const command = `npx dscheck ${"long/".repeat(20)}spec.ts --reduce`;
  const size = "net has 900 values.";
  line.show(progress({ seconds: 1, size }));
  for (const seconds of [2, 3])
    line.show(progress({ seconds, size, advice: `Search by sets:\n  ${command}` }));
  expect(written).toEqual([`Size      ${size}\n`, `Next      Search by sets:\n            ${command}\n`]);
});

test("a restart is logged once with its time and reason, and later lines keep its count", () => {
  const { written, line } = stream(false);
  const earlier = [
    { count: 80, unit: "state", seconds: 0.5, because: "a Set has many values" },
    { count: 2250, unit: "set", seconds: 12, because: "the spec has rounds" },
  ] as const;
  line.show(progress({ seconds: 13, earlier }));
  expect(written).toEqual([]);
  line.show(progress({ seconds: 30, earlier }));
  line.show(progress({ seconds: 31, earlier }));
  expect(written).toEqual([
    "Restart   At 0:12, an attempt ended after 2.25k sets: the spec has rounds. The\n          search starts again.\n",
    expect.stringContaining("depth 12"),
    "earlier attempts reached 2.25k sets\n",
  ]);
});

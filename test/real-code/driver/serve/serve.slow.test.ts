/** The answers of `serveDriver`, and the clock of `installClock`, in a real process. */
import { execFileSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const RESET = { do: "reset", node: 1, nodes: 2 };

const START_MS = 1_000_000_000;

/**
 * Serves a node with these inputs, whose view is the list `log`. Returns the answers to the inputs that `steps` name.
 * `first` is the first statement of the driver function.
 */
function answersOf(inputs: string, steps: readonly string[], first = ""): Record<string, unknown>[] {
  const program = scratch.write(
    "driver.mjs",
    `import fs from "node:fs";
    import { setTimeout as sleep } from "node:timers/promises";
    import zlib from "node:zlib";
    import { installClock, serveDriver } from ${JSON.stringify(pathToFileURL(`${ROOT}/dist/index.js`).href)};
    const realTimeout = setTimeout;
    serveDriver(async ({ node, send }) => {
      ${first};
      const clock = installClock();
      const log = await [];
      return { inputs: { fire: () => clock.fireNext(), ${inputs} }, deliver() {}, view: () => ({ log, timers: clock.timerCount() }), digest: () => "same" };
    });`,
  );
  const commands = [RESET, ...steps.map((input) => (input === "reset" ? RESET : { do: "input", input }))];
  const input = commands.map((command) => `${JSON.stringify(command)}\n`).join("");
  const text = execFileSync(process.execPath, [program], { input, encoding: "utf8", stdio: "pipe" });
  const [, ...lines] = text.trim().split("\n");
  return lines.map((line) => JSON.parse(line));
}

test("an answer waits for a chain of immediates and promises, and a log line does not disturb it", () => {
  const chain = `async chain() {
    for (let turn = 0; turn < 5; turn++) await new Promise((resolve) => setImmediate(resolve));
    console.log("a log line");
    send({ to: 2, type: "Done" });
  }`;
  expect(answersOf(chain, ["chain"])).toMatchObject([
    { view: { log: [], timers: 0 }, sent: [{ to: 2, type: "Done" }], outputs: [] },
  ]);
});

test("timers fire in the order of their times, only when an input says so, and a reset drops them", () => {
  const inputs = `set() {
    setInterval(() => log.push(["interval", Date.now()]), 20);
    sleep(30).then(() => log.push(["sleep", new Date().getTime()]));
    clearTimeout(Number(setTimeout(() => log.push("cleared"), 1).unref()));
  }, late: () => clock.advance(100), now: () => log.push(performance.now())`;
  const answers = answersOf(inputs, ["set", "fire", "fire", "late", "fire", "reset", "now"]);
  expect(answers[0]).toMatchObject({
    view: { log: [], timers: 2 },
    assumed: [expect.stringContaining("timers fire only in the driver's inputs")],
  });
  expect(answers[4].view).toEqual({
    log: [
      ["interval", START_MS + 20],
      ["sleep", START_MS + 30],
      ["interval", START_MS + 130],
    ],
    timers: 1,
  });
  expect(answers[6].view).toEqual({ log: [START_MS], timers: 0 });
});

test("as in Node.js, a delay of 0 is 1 ms, and refresh() does not revive a cleared timer", () => {
  const inputs = `set() {
    for (const delay of [1, 0]) setTimeout(() => log.push(delay), delay);
    setTimeout(() => log.push("cleared"), 1).close().refresh();
  }`;
  expect(answersOf(inputs, ["set", "fire", "fire"])[2].view).toEqual({ log: [1, 0], timers: 0 });
});

test("the digest includes the time and the timers", () => {
  const inputs = "set: () => setTimeout(() => {}, 5), late: () => clock.advance(1)";
  const digests = answersOf(inputs, ["set", "late", "fire", "reset"]).map(({ digest }) => digest);
  expect(new Set(digests).size).toBe(4);
});

test("the digest distinguishes the order of two timers that are due at the same time", () => {
  const inputs = "a: () => setTimeout(() => log.push(1), 5), b: () => setTimeout(() => log.push(2), 5)";
  const digests = answersOf(inputs, ["a", "b", "reset", "b", "a", "reset", "a", "b"]).map(
    ({ digest }) => digest,
  );
  expect([digests[1] === digests[4], digests[1] === digests[7]]).toEqual([false, true]);
});

test("installClock keeps the timers and the random sequence of a node that has begun", () => {
  const first = "setTimeout(() => log.push(drawn === Math.random()), 5); const drawn = Math.random()";
  const inputs = "again: () => { installClock(); clock.fireNext(); }";
  expect(answersOf(inputs, ["again"], first)[0].view).toEqual({ log: [true], timers: 0 });
});

test("a restart drops the timers, and keeps the time", () => {
  const inputs = `set() { setInterval(() => log.push("old"), 5); clock.advance(2); },
    restart() { installClock(); setTimeout(() => log.push(Date.now()), 10); }`;
  const [, , fired] = answersOf(inputs, ["set", "restart", "fire"]);
  expect(fired.view).toEqual({ log: [START_MS + 12], timers: 0 });
});

test("a signal with a timeout, and the other clocks of Node.js, follow the driver's clock", () => {
  const inputs = `set() {
    const [start, signal] = [process.hrtime(), AbortSignal.timeout(1500)];
    signal.onabort = () => log.push(signal.reason.name, process.hrtime(start),
      Number(process.hrtime.bigint() / 1000000n), process.uptime(), Date.parse(Date()));
  }`;
  expect(answersOf(inputs, ["set", "fire"])[1].view).toEqual({
    log: ["TimeoutError", [1, 500_000_000], START_MS + 1500, START_MS / 1000 + 1.5, START_MS + 1000],
    timers: 0,
  });
});

test("Temporal.Now follows the driver's clock", () => {
  const inputs = `read() {
    clock.advance(0.5);
    const { instant, zonedDateTimeISO, plainDateTimeISO, plainDateISO, plainTimeISO } = Temporal.Now;
    log.push(instant(), ...[zonedDateTimeISO, plainDateTimeISO, plainDateISO, plainTimeISO].map((now) => now("+01:00")));
  }`;
  const [day, time] = ["1970-01-12", "14:46:40.0005"];
  expect(answersOf(inputs, ["read"])[0]).toMatchObject({
    view: { log: [`${day}T13:46:40.0005Z`, `${day}T${time}+01:00[+01:00]`, `${day}T${time}`, day, time] },
    assumed: [expect.stringContaining("timers fire only in the driver's inputs")],
  });
});

test("random numbers repeat in each command, and the answer says so", () => {
  const [, second] = answersOf("draw: () => log.push(Math.random(), Math.random())", ["draw", "draw"]);
  const [a, b, ...again] = (second.view as { log: number[] }).log;
  expect([a === b, again]).toEqual([false, [a, b]]);
  expect(second.assumed).toEqual([expect.stringContaining("Math.random()")]);
});

test("every uncaught failure is a crash", () => {
  const inputs = `throws() { throw new Error("now"); },
    rejects() { Promise.reject(new Error("in a promise")); },
    later() { setImmediate(() => { throw new Error("in an immediate"); }); }`;
  expect(answersOf(inputs, ["throws", "rejects", "later"])).toEqual([
    { crashed: "now" },
    { crashed: "in a promise" },
    { crashed: "in an immediate" },
  ]);
});

test("a mistake of the driver is an error, even if the library catches it", () => {
  const inputs = `map() { try { send({ to: 2, type: "Votes", votes: new Map() }); } catch {} },
    real() { realTimeout(() => {}, 60_000); },
    back: () => clock.advance(-1)`;
  expect(answersOf(inputs, ["map", "real", "back", "missing"])).toEqual(
    ["an instance of Map", "a real timer", "advance() got -1", "no handler"].map((text) => ({
      error: expect.stringContaining(text),
    })),
  );
});

test("a part of a view that JSON drops is an assumption", () => {
  const [answer] = answersOf("add: () => log.push({ callback() {} })", ["add"]);
  expect(answer.assumed).toEqual([expect.stringContaining('JSON drops from "callback"')]);
});

test("work for which no answer waits is an assumption, and a log line is not", () => {
  const inputs = `logs: () => console.log("a log line"),
    hashes: () => crypto.subtle.digest("SHA-256", new Uint8Array(8)),
    reads: () => fs.promises.stat("."),
    zips: () => zlib.gzip("text", () => {})`;
  const claims = answersOf(inputs, ["logs", "hashes", "reads", "zips"]).map(({ assumed }) => assumed);
  expect(claims).toEqual([undefined, ...Array(3).fill([expect.stringContaining("no answer waits")])]);
});

test("a library that polls forever is refused", { tags: "costly" }, () => {
  const [answer] = answersOf("poll() { const again = () => setImmediate(again); again(); }", ["poll"]);
  expect(answer.error).toContain("turn its polling into an input");
});

/** The answers of `serveDriver`, and the clock of `installClock`, in a real process. */
import { execFileSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const RESET = { do: "reset", node: 1, nodes: 2 };

/** Serves a node with these inputs, whose view is the list `log`. Returns the answers to the inputs that `steps` name. */
function answersOf(inputs: string, steps: readonly string[]): Record<string, unknown>[] {
  const program = scratch.write(
    "driver.mjs",
    `import { setTimeout as sleep } from "node:timers/promises";
    import { installClock, serveDriver } from ${JSON.stringify(pathToFileURL(`${ROOT}/dist/index.js`).href)};
    const realTimeout = setTimeout;
    serveDriver(async ({ send }) => {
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
      ["interval", 20],
      ["sleep", 30],
      ["interval", 130],
    ],
    timers: 1,
  });
  expect(answers[6].view).toEqual({ log: [0], timers: 0 });
});

test("the digest includes the time and the timers", () => {
  const inputs = "set: () => setTimeout(() => {}, 5), late: () => clock.advance(1)";
  const digests = answersOf(inputs, ["set", "late", "fire", "reset"]).map(({ digest }) => digest);
  expect(new Set(digests).size).toBe(4);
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

test("a library that polls forever is refused", { tags: "costly" }, () => {
  const [answer] = answersOf("poll() { const again = () => setImmediate(again); again(); }", ["poll"]);
  expect(answer.error).toContain("turn its polling into an input");
});

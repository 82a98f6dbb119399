/** The notes about what a complete search has not tested. */
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { Scratch, specText } from "../cli/binary.ts";
import { type CheckOptions, checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const BEFORE = 'import { anyOf, register } from "dscheck";';

/** Returns the id and the message of each note. */
async function notesOf(model: string, options: CheckOptions = {}, parameters = ""): Promise<string[]> {
  const file = scratch.write("spec.ts", specText({ before: BEFORE, model, parameters }));
  const { notes = [], violations, states } = await checked(file, options);
  expect(violations).toEqual([]);
  expect(states.distinct).toBeGreaterThan(0);
  return notes.map(({ kind, name, message }) => `${kind}:${name} ${message}`);
}

describe("an invariant on a variable that no action writes", () => {
  const HISTORY = `const led = m.history("led", 0, (count) => count + 1);
    m.invariant("OneLeader", (s) => !s.get(on) || s.get(led) <= 1);`;
  const NOTE = expect.stringMatching(
    /^unwritten:led Invariant OneLeader reads led, but no action records led/,
  );

  test.each<CheckOptions>([{}, { reduce: true }])("gets a note with %j", async (options) => {
    expect(await notesOf(HISTORY, options)).toEqual([NOTE]);
  });

  test("gets a note if it is a variable of each node", async () => {
    const model = `const nodes = m.scalarset("node", 2);
      const leads = m.perNode("leads", nodes, false);
      m.invariant("OneLeader", (s) => nodes.count((i) => s.get(leads, i)) <= 1);`;
    expect(await notesOf(model)).toEqual([
      expect.stringMatching(/^unwritten:leads .*no action writes leads/),
    ]);
  });

  test("gets it only when a resumed search is complete", async () => {
    const model = `const led = m.history("led", 0, (count) => count + 1);
      const time = m.cell("time", 0);
      m.action("Tick", (s) => s.update(time, (now) => Math.min(now + 1, 500)));
      m.invariant("OneLeader", (s) => s.get(time) > 3 || s.get(led) <= 1);`;
    const checkpoint = join(scratch.directory, "stopped");
    expect(await notesOf(model, { checkpoint, maxStates: 100 })).toEqual([]);
    expect(await notesOf(model, { checkpoint, resume: true })).toEqual([NOTE]);
  });

  test.each([
    [
      "only a failure would write it",
      "false",
      'm.action("Fail", (s) => (s.get(on) === null ? s.set(x, true) : false), { expected: false });',
    ],
    [
      "only a fault that is off writes it",
      "false",
      'if (p.crash > 0) m.action("Crash", (s) => s.set(x, true));',
    ],
    [
      "another function gets it",
      "false",
      "const mark = (s, variable) => s.set(variable, true); void [mark, x];",
    ],
    ["it differs between initial states", "anyOf([1, 2])", ""],
    ["m.initial sets it", "false", "m.initial((s) => s.set(x, 1));"],
  ])("gets none if %s", async (_, initial, more) => {
    const model = `const x = m.cell("x", ${initial}); ${more} m.invariant("Fine", (s) => s.get(x) !== true);`;
    expect(await notesOf(model, {}, "crash: integer({ default: 0 })")).toEqual([]);
  });
});

describe("a constraint", () => {
  const counting = (limit: number): string => `const count = m.cell("count", 0);
    m.action("Add", (s) => s.update(count, (n) => n + 1));
    m.constraint("Few", (s) => !s.get(on) && s.get(count) <= ${limit});
    m.invariant("Natural", (s) => s.get(count) >= 0);`;

  test.each<CheckOptions>([{}, { reduce: true }])(
    "that cuts off every step gets a note with %j",
    async (options) => {
      expect(await notesOf(counting(0), options)).toEqual([
        expect.stringMatching(/^constraint:Few .*Loosen the constraint Few$/),
      ]);
    },
  );

  const NODES =
    'const nodes = m.scalarset("node", 1); m.action("Look", { i: nodes }, (s) => s.set(on, true));';

  test.each(["m.faults(nodes, { pause: 1 });", "m.clock(nodes, { ticks: 1 });"])(
    "that leaves only the steps of %s gets a note",
    async (more) => {
      expect(await notesOf(counting(0) + NODES + more)).toEqual([expect.stringMatching(/^constraint:Few /)]);
    },
  );

  test("that leaves a step after a tick gets none", async () => {
    const more = `const clock = m.clock(nodes, { ticks: 1 }), isLate = m.cell("isLate", false);
      m.action("Expire", (s) => clock.time(s) > 0 && s.set(isLate, true));`;
    expect(await notesOf(counting(0) + NODES + more)).toEqual([]);
  });

  test("that leaves a step gets none", async () => {
    expect(await notesOf(counting(1))).toEqual([]);
  });
});

test("an operation that is open in a final state gets a note without the check for deadlocks", async () => {
  const model = `const ops = m.linearizable("Lin", register(0)), pc = m.cell("pc", "idle");
    m.action("Call", (s) => s.get(pc) === "idle" && ops.call(s, "a", { type: "read" }).set(pc, "wait"));
    m.action("End", (s) => s.get(pc) === "wait" && [ops.returns(s, "a", 0).set(pc, "done"), s.set(pc, "done")]);
    m.final("Done", (s) => s.get(pc) === "done");`;
  const text = specText({ before: BEFORE, model }).replace(/m\.action\("Switch".*/, "");
  const { notes } = await checked(scratch.write("open.ts", text), { deadlock: false });
  expect(notes).toMatchObject([{ id: "left-open:Lin" }]);
});

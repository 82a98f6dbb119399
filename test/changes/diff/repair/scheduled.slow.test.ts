/** The command that a failure prints gives the verdict on its repair. */
import { afterAll, expect, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const run = (words: readonly string[]) => dscheck([...words, "--workers", "1"], scratch.directory);

/** Checks a spec, and runs the `diff` command of its report. */
function afterAdvice(text: string, code: number, ...more: string[]) {
  scratch.write("spec.ts", text);
  const failed = run(["spec.ts", "--set", "bug=true"]);
  expect(failed.code).toBe(code);
  const [command] = /(?<=npx dscheck )diff .*/.exec(failed.stdout)!;
  return run([...command.split(" "), ...more]);
}

const specOf = (
  parameters: string,
  model: string,
): string => `import { defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "spec",
  parameters: { bug: flag({ default: false, meaning: "the bug" }), ${parameters} },
  model(m, p) { ${model} },
});`;

/** With the bug, no try wins. `wins` is the code of the repair. */
const retrying = (wins: string): string =>
  specOf(
    'tries: integer({ default: 2, meaning: "tries" })',
    `const [round, won] = [m.cell("round", 0), m.cell("won", false)];
    const tries = m.bound("tries", p.tries);
    m.action("Try", (s) => !s.get(won) && s.within(tries, s.get(round) + 1) &&
      s.update(round, (n) => n + 1).set(won, !p.bug && ${wins}));
    m.fair("weak", "Try");
    m.final("Won", (s) => s.get(won));
    m.eventually("Wins", (s) => s.get(won));`,
  );

test.each([
  ["true", 0, /no progress towards Wins.* REPAIRED: with the given ids/s],
  ["false", 1, /NOT REPAIRED/],
  ["s.get(round) > 2", 152, /repair +undecided: .*UNDECIDED/s],
])("after NO PROGRESS, the repair that wins if %s gets the exit code %i", (wins, code, text) => {
  const ran = afterAdvice(retrying(wins), 17);
  expect([ran.code, ran.stdout]).toEqual([code, expect.stringMatching(text)]);
  expect(ran.stdout).not.toContain("stopped");
});

/** The bug needs three writes in all. Each further client multiplies the states. */
const writing = (loses: string): string =>
  specOf(
    `nodes: integer({ default: 3, min: 3, meaning: "servers" }),
    clients: integer({ default: 2, min: 1, meaning: "clients" }),
    maxRound: integer({ default: 2, meaning: "the highest round" })`,
    `m.scalarset("node", p.nodes);
    const clients = m.orderedIds("client", p.clients);
    const round = m.perNode("round", clients, 0);
    const [lost, noise] = [m.cell("lost", false), m.cell("noise", 0)];
    const maxRound = m.bound("maxRound", p.maxRound);
    m.action("Write", { c: clients }, (s, { c }) => {
      const count = clients.members.reduce((sum, one) => sum + s.get(round, one), 1);
      const next = s.get(round, c) + 1;
      return s.within(maxRound, next) && s.set(round, c, next).set(lost, p.bug ? count === 3 : ${loses});
    });
    if (p.clients > 1) m.action("Noise", (s) => s.set(noise, s.get(noise) + 1));
    m.invariant("Kept", (s) => !s.get(lost));`,
  );

test("a model that is too large gets fewer clients, and the higher bound that the bug then needs", () => {
  const { stdout } = afterAdvice(writing("false"), 12, "--max-states", "500", "--format", "json");
  const { repaired, rows }: RepairReport = JSON.parse(stdout);
  expect([repaired, rows.at(-1)]).toMatchObject([
    true,
    { lowered: { clients: 1 }, raised: { maxRound: 3 }, repair: { search: "ordinary", failure: null } },
  ]);
});

test("a repair that only disables an action, and no longer expects it, is no evidence", () => {
  const spec = specOf(
    "",
    `const [on, lost] = [m.cell("on", false), m.cell("lost", false)];
    m.action("Flip", (s) => s.set(on, !s.get(on)));
    m.action("Write", (s) => p.bug && s.set(lost, true), { expected: p.bug });
    m.invariant("Kept", (s) => !s.get(lost));`,
  );
  const { code, stdout } = afterAdvice(spec, 12);
  expect([code, stdout.replaceAll(/\s+/g, " ")]).toEqual([
    152,
    expect.stringContaining("now has expected: false"),
  ]);
});

test("a repair that edits a recorded event is undecided, also if the step changes a variable that no action reads", () => {
  const [bug, repair] = [
    ["true", "true"],
    ["false", "s.get(count) > 0"],
  ].map(([isLocked, event]) =>
    specOf(
      "",
      `const [locked, count] = [m.cell("locked", false), m.cell("count", 0)];
      const wasOn = m.history("wasOn", false, (_, now: boolean) => now);
      m.action("Flip", (s) => s.set(locked, ${isLocked}).record(wasOn, ${event}));
      m.action("Clear", (s) => s.set(count, -Math.abs(s.get(count) + 1) % 2));
      m.invariant("Off", (s) => !s.get(wasOn));`,
    ),
  );
  const { code, stdout } = run([
    "diff",
    scratch.write("bug.ts", bug),
    scratch.write("repair.ts", repair),
    "--max-nodes",
    "2",
  ]);
  expect([code, stdout.replaceAll(/\s+/g, " ")]).toEqual([
    152,
    expect.stringContaining("only the history wasOn"),
  ]);
});

test("a repair that changes only a history is undecided", () => {
  const spec = specOf(
    "",
    `const on = m.cell("on", false);
    const wasOn = m.history("wasOn", false, (_, now: boolean) => now);
    m.action("Flip", (s) => s.set(on, !s.get(on)).record(wasOn, p.bug));
    m.invariant("Off", (s) => !s.get(wasOn));`,
  );
  const { code, stdout } = afterAdvice(spec, 12);
  expect([code, stdout.replaceAll(/\s+/g, " ")]).toEqual([
    152,
    expect.stringContaining("only the history wasOn"),
  ]);
});

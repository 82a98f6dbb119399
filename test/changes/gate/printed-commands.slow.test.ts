/** Runs the commands that `dscheck ci` prints, for each kind of failed check. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { dscheck, type Ran, Scratch, specText } from "../../cli/binary.ts";
import { configOf, OVERFLOWING, QUEUE } from "./queue.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The levels are too wide for the first search of a simulation, so a walk finds the violation. */
const WIDE = `const [x, n] = [m.cell("x", 0), m.cell("n", 0)];
const steps = m.budget("steps", p.steps);
m.action("Pick", { v: [...Array(120).keys()] }, (s, { v }) => s.get(n) === 0 && s.set(x, v).set(n, 1));
m.action("Count", (s) => s.get(n) > 0 && s.spend(steps).set(n, s.get(n) + 1));
m.invariant("Low", (s) => s.get(n) < 4);`;

const model = (text: string): string => specText({ model: text });
const NEVER = "(s) => s.get(on) === null";

/** Each row has a check's name, spec and fields, and the exit code and a text of the command that repeats it. */
const KINDS: [string, string, object, number, string][] = [
  ["invariant", OVERFLOWING, {}, 12, "Fits"],
  ["reduced", OVERFLOWING, { reduce: true }, 12, "Fits"],
  [
    "fallback",
    OVERFLOWING,
    { reduce: true, parameters: { requests: 2 }, maxStates: 1, fallback: { requests: 3 } },
    12,
    "Fits",
  ],
  ["deadlock", QUEUE.replace("=== 2 &&", "=== 9 &&"), {}, 11, "DEADLOCK"],
  ["temporal", model(`m.eventually("Ends", ${NEVER}); m.fair("weak", "Switch");`), {}, 13, "Ends"],
  ["unreached", model(`m.reachable("Far", ${NEVER});`), {}, 15, "Far"],
  [
    "walk",
    specText({ model: WIDE, parameters: 'steps: integer({ default: 5, meaning: "steps" })' }),
    { simulate: true, maxStates: 2000 },
    12,
    "--repeat w",
  ],
  ["limit", QUEUE, { maxDepth: 1 }, 152, "--max-depth 1"],
  ["unloadable", model('throw new Error("no model");'), {}, 150, "no model"],
  ["expectation", QUEUE, { expect: "violated" }, 1, "expected violated"],
  ["counts", QUEUE, { counts: { distinct: 99 } }, 1, "expected 99"],
  ["coverage", QUEUE, { parameters: { requests: 1 } }, 1, "TakeTwo"],
  ["note", model('m.noteIfUnused("helper", "helper is unused", () => 0);'), { strict: true }, 1, "helper"],
  ["types", model('const size: number = "three"; void size;'), { types: "error" }, 1, "not assignable"],
];

const SCENARIO = "spec: invariant.ts\nexpect: violated:Fits\nsteps: [Put, Put, Put]\n";

let log = "";

function run(words: string): Ran {
  return dscheck([...words.split(" "), "--workers", "1"], scratch.directory);
}

/** Returns the arguments of the first command after `text`, in the lines of one check. */
function printed(name: string, text: string): string {
  const lines = log.split(/^FAILED +/m).find((part) => part.startsWith(`${name}\n`))!;
  return /npx dscheck (.*)/.exec(lines.split(text)[1])![1].replace(" --workers 1", "");
}

beforeAll(() => {
  for (const [name, text] of KINDS) scratch.write(`${name}.ts`, text);
  scratch.write("saved.yaml", SCENARIO);
  const checks = KINDS.map(([name, , fields]) => ({ name, spec: `${name}.ts`, ...fields }));
  scratch.write("gate.ts", configOf(checks, { scenarios: ["saved.yaml"], reports: ["markdown"] }));
  const { code, stdout, stderr } = run("ci --config gate.ts --no-cache");
  expect(code, stderr).toBe(1);
  log = stdout;
}, 180_000);

test("the summary has the commands of the log", () => {
  const summary = readFileSync(join(scratch.directory, "dscheck-report/summary.md"), "utf8");
  const commands = (text: string) =>
    [...text.matchAll(/To run this again:[^n]*(npx .*)/g)].map(([, one]) => one).sort();
  expect(commands(summary)).toEqual(commands(log));
});

test.each(KINDS)("the command repeats the failure: %s", (name, _spec, _fields, wanted, text) => {
  const { code, stdout, stderr } = run(printed(name, "To run this again:"));
  expect(stdout + stderr).toContain(text);
  expect(code).toBe(wanted);
});

test("the command repeats the failure of a scenario", () => {
  expect(run(printed("saved.yaml", "To run this again:")).code).toBe(1);
});

test("after a walk, the other commands test a repair, search exhaustively, and save the trace", {
  tags: "costly",
}, () => {
  expect(printed("walk", "To run this again:")).toMatch(/--simulate .*--repeat w/);
  expect(run(printed("walk", "To test a repair:")).code).toBe(1);
  expect(run(printed("walk", "To check a repair, search")).code).toBe(12);
  expect(run(printed("walk", "To keep this trace")).code).toBe(12);
  expect(dscheck(["replay", "small-Low.yaml"], scratch.directory).code).toBe(0);
});

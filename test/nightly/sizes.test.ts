/**
 * Time and memory grow no faster than what is checked: `npm run test:nightly -- sizes`. Each row checks a spec in a smaller
 * and a larger size. Nothing is said of seconds, which depend on the machine; what a run costs at least is taken off.
 */
// Resumes at any test.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { CheckReport } from "../../src/report/formats/json.ts";
import { inNewProcess, Scratch } from "../cli/binary.ts";

/** How much faster than the size a cost may grow: the garbage collector and caches are not even. */
const FACTOR_MAX = 1.5;
/** Differences below these are noise. */
const SECONDS_MIN = 0.5;
const BYTES_MIN = 64 * 2 ** 20;

interface Cost {
  /** Processor time of the command and all that it started. */
  readonly seconds: number;
  readonly bytes: number;
}

interface Row {
  readonly what: string;
  readonly sizes: readonly [small: number, large: number];
  /** The model of a spec with the parameter `p.size`, as text. */
  readonly model: string;
  /** Where the work is not in proportion to the size: what it is in proportion to. */
  readonly work?: (size: number) => number;
  readonly words?: readonly string[];
}

const REPORTS = ["html=r.html", "markdown=r.md", "sarif=r.sarif", "junit=r.xml", "vitest=r.test.ts"].flatMap(
  (report) => ["--report", report],
);

const ROWS: readonly Row[] = [
  {
    what: "steps of a trace",
    sizes: [8000, 32_000],
    model: `const nodes = m.orderedIds("node", 3);
      const seen = m.perNode("seen", nodes, 0);
      const x = m.cell("x", 0);
      m.action("Go", { i: nodes }, (s, { i }) =>
        nodes.members[s.get(x) % 3] === i ? s.update(x, (n) => n + 1).set(seen, i, s.get(x)) : undefined);
      m.invariant("Small", (s) => s.get(x) < p.size);`,
    words: REPORTS,
  },
  {
    what: "properties that hold",
    sizes: [500, 2000],
    model: `const x = m.cell("x", 0);
      m.action("Go", (s) => (s.get(x) < 5 ? s.update(x, (n) => n + 1) : undefined));
      m.final("end", () => true);
      for (let n = 0; n < p.size; n++) m.invariant("P" + n, (s) => s.get(x) + n >= n);`,
  },
  {
    what: "properties that are violated",
    sizes: [250, 1000],
    model: `const x = m.cell("x", 0);
      m.action("Go", (s) => (s.get(x) < 5 ? s.update(x, (n) => n + 1) : undefined));
      m.final("end", () => true);
      for (let n = 0; n < p.size; n++) m.invariant("P" + n, (s) => s.get(x) < 3 || n < 0);`,
    words: ["--continue", ...REPORTS.slice(0, 8)],
  },
  {
    what: "actions",
    sizes: [15_000, 60_000],
    model: `const x = m.cell("x", 0);
      for (let n = 0; n < p.size; n++)
        m.action("A" + n, (s) => (s.get(x) < 5 ? s.update(x, (k) => k + 1) : undefined));
      m.final("end", () => true);`,
  },
  {
    what: "links of a network",
    sizes: [50, 100],
    work: (size) => size ** 2,
    model: `const nodes = m.orderedIds("node", p.size);
      const seen = m.perNode("seen", nodes, 0);
      const once = m.budget("once", 1);
      const net = m.network("net", nodes, { kind: "bag" });
      m.action("Go", { i: nodes }, (s, { i }) => s.spend(once).send(net, { type: "M", from: i, to: i }));
      m.receive("Take", net, "M", (s, { to }) => s.set(seen, to, 1));
      m.invariant("P", { i: nodes }, (s, { i }) => s.get(seen, i) !== 1);`,
  },
  {
    what: "items of a list",
    sizes: [20_000, 80_000],
    model: `const x = m.cell("x", List());
      m.action("Go", (s) => (s.get(x).isEmpty() ? s.set(x, List(Array.from({ length: p.size }, (_, n) => n))) : undefined));
      m.invariant("P", (s) => s.get(x).isEmpty());`,
  },
  {
    what: "letters of a text",
    sizes: [1_000_000, 4_000_000],
    model: `const x = m.cell("x", "");
      m.action("Go", (s) => (s.get(x) === "" ? s.set(x, "a b ".repeat(p.size / 4)) : undefined));
      m.invariant("P", (s) => s.get(x) === "");`,
    words: REPORTS,
  },
];

const scratch = new Scratch();
afterAll(() => scratch.remove());

let least: Cost;
beforeAll(() => {
  const model = 'm.cell("x", 0); m.final("end", () => true);';
  least = costOf({ what: "nothing", sizes: [1, 1], model }, 1);
  expect(least.seconds, "the processor time of a command is not measured").toBeGreaterThan(0);
});

test.each(ROWS)("$what", (row) => {
  const { sizes, work = (size) => size } = row;
  const [small, large] = [costOf(row, sizes[0]), costOf(row, sizes[1])];
  const growth = work(sizes[1]) / work(sizes[0]);
  const told = [small, large].map(
    ({ seconds, bytes }, at) => `${sizes[at]}: ${seconds.toFixed(1)} s, ${Math.round(bytes / 2 ** 20)} MiB`,
  );
  console.log(`${row.what}  ${told.join("  ")}`);
  const isBounded = (key: keyof Cost, min: number): boolean =>
    large[key] - least[key] <= FACTOR_MAX * growth * Math.max(small[key] - least[key], min);
  expect({ told, time: isBounded("seconds", SECONDS_MIN), memory: isBounded("bytes", BYTES_MIN) }).toEqual({
    told,
    time: true,
    memory: true,
  });
});

function costOf({ what, model, words = [] }: Row, size: number): Cost {
  const name = `${what.replaceAll(" ", "-")}.ts`;
  scratch.write(
    name,
    `import { defineSpec, integer } from "dscheck";
import { List } from "immutable";
export default defineSpec({
  name: "sizes",
  parameters: { size: integer({ default: 1, max: 1e9, meaning: "how much of it" }) },
  model(m, p) {
    ${model}
  },
});
`,
  );
  const before = childSeconds();
  const report = ["--report", "json=report.json"];
  // Linux counts the time of a child only after its exit, and a warm process keeps the memory of earlier commands.
  const { stderr } = inNewProcess([name, "--set", `size=${size}`, ...report, ...words], scratch.directory);
  expect(stderr).not.toContain("internal error");
  const { memory, error } = JSON.parse(
    readFileSync(join(scratch.directory, "report.json"), "utf8"),
  ) as CheckReport;
  expect(error).toBeNull();
  return { seconds: childSeconds() - before, bytes: memory.peakBytes };
}

/** Processor time of all processes that this one has started and waited for. Linux counts 100 ticks a second. */
function childSeconds(): number {
  const fields = readFileSync("/proc/self/stat", "utf8")
    .replace(/^.*\) /s, "")
    .split(" ");
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/** A report says what its search left out: faults and larger bounds after a pass, reductions after a stop. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, ROOT, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

interface Parts {
  readonly parameters?: string;
  readonly model?: string;
  readonly limit?: string;
  readonly property?: string;
}

/** Writes a counter whose budget is `limit`. */
function writeSpec({ parameters = "", model = "", limit = "2", property = SMALL }: Parts): void {
  const text = `import { defineSpec, faultBudget, integer } from "dscheck";
export default defineSpec({
  name: "counter",
  parameters: { ${parameters} },
  model(m, p) {
    const count = m.cell("count", 0);
    const steps = m.budget("steps", ${limit});
    m.action("Count", (s) => s.spend(steps).set(count, s.get(count) + 1));
    ${property}
    ${model}
  },
});`;
  scratch.write("counter.ts", text);
}

const SMALL = 'm.invariant("Small", (s) => s.get(count) < 100);';
const TEMPORAL = 'm.fair("weak", "Count"); m.eventually("Counts", (s) => s.get(count) > 0);';
const STEPS = 'steps: integer({ default: 2, meaning: "steps" }),';
const fault = (name: string, more = ""): string =>
  `${name}: faultBudget({ default: 0, meaning: "faults"${more} }),`;
const RESETS = `const resets = m.faultBudget("reset", p.reset);
  m.action("Reset", {}, (s) => s.spend(resets).set(count, 0), { fault: true });`;

/** Two quorums overlap only with the given number of nodes, which the parameter `size` sets. */
const fixedQuorum = (size: string): Parts => ({
  parameters: `${STEPS} ${size}: integer({ default: 3, meaning: "nodes" }),
    quorum: integer({ default: 2, meaning: "nodes of a quorum" }),`,
  limit: "p.steps",
  model: `const nodes = m.scalarset("node", p.${size});
    m.invariant("Overlap", (s) => s.get(count) === 0 || 2 * p.quorum > nodes.size);`,
});

const run = (words: readonly string[], directory = scratch.directory) =>
  dscheck([...words, "--workers", "1"], directory);
const beyondIn = (stdout: string): string[] =>
  stdout.match(/(?<=(?:that was off|higher bounds):\n +)npx .*/g) ?? [];

describe("the advice after a pass", () => {
  const COMMAND = "npx dscheck counter.ts";

  test.each<[string, Parts, string, string]>([
    ["budgets", { parameters: STEPS, limit: "p.steps" }, "", `${COMMAND} --simulate --vary`],
    ["a fixed quorum", fixedQuorum("nodes"), "", `${COMMAND} --simulate --vary=steps`],
    ["a fixed quorum of servers", fixedQuorum("servers"), "", `${COMMAND} --simulate --vary=steps`],
    [
      "options that a simulation refuses",
      { parameters: STEPS, limit: "p.steps" },
      "--set steps=3 --skip-idle --continue --max-depth 9 --expect holds",
      `${COMMAND} --set steps=3 --no-deadlock --simulate --vary`,
    ],
    [
      "a pass for which --reduce has used the ordinary search",
      { parameters: STEPS, limit: "p.steps" },
      "--reduce",
      `${COMMAND} --no-deadlock --simulate --vary`,
    ],
    [
      "a fault, but nothing to vary",
      { parameters: fault("reset", ", max: 1"), model: RESETS },
      "",
      `${COMMAND} --faults reset=1 --simulate`,
    ],
    [
      "only a temporal property",
      { parameters: fault("reset"), model: RESETS, property: TEMPORAL },
      "",
      `${COMMAND} --faults reset=1 --simulate`,
    ],
    [
      "only a temporal property, and no fault",
      { parameters: STEPS, limit: "p.steps", property: TEMPORAL },
      "",
      `${COMMAND} --simulate --vary`,
    ],
  ])("has a command that runs, for a spec with %s", (_, parts, options, line) => {
    writeSpec(parts);
    expect(beyondIn(run(["counter.ts", ...options.split(" ").filter(Boolean)]).stdout)).toEqual([line]);
    const words = line.split("npx dscheck ")[1]!.split(" ");
    const { code, stdout } = run([...words, "--max-states", "200"]);
    expect(stdout).toMatch(/^Verdict {3}(NOTHING FOUND|HOLDS)/m);
    expect([0, 152]).toContain(code);
  });

  test.each<[string, Parts, string[], string]>([
    ["no parameter sets a bound", { parameters: STEPS, limit: "3" }, [], "HOLDS WITHIN BOUNDS"],
    [
      "nothing was checked",
      { parameters: STEPS, limit: "p.steps" },
      ["--no-properties", "--no-deadlock"],
      "COUNTED",
    ],
    ["a property fails", { parameters: STEPS, limit: "p.steps" }, ["--set", "steps=100"], "VIOLATED"],
  ])("is absent if %s", (_, parts, words, verdict) => {
    writeSpec(parts);
    const { stdout } = run(["counter.ts", ...words]);
    expect(stdout).toContain(`Verdict   ${verdict}`);
    expect(beyondIn(stdout)).toEqual([]);
  });

  test("is found without repeating the spec's output", () => {
    writeSpec({ parameters: STEPS, limit: "p.steps", model: 'console.log("declared with", p.steps);' });
    const { stdout, stderr } = run(["counter.ts"]);
    expect(beyondIn(stdout)).toHaveLength(1);
    expect(stderr).toBe(run(["counter.ts", "--format", "json"]).stderr);
  });
});

test("a trace of --vary with other nodes says how to exclude that size", () => {
  writeSpec(fixedQuorum("nodes"));
  const text = (...words: string[]) =>
    run(["counter.ts", "--simulate", "--max-states", "200", ...words]).stdout.replaceAll(/\s+/g, " ");
  const kinds = ["markdown", "sarif", "html"];
  const reports = kinds.flatMap((kind) => ["--report", `${kind}=report.${kind}`]);
  expect(text("--vary=nodes,steps", ...reports)).toMatch(
    /The trace has nodes=4 instead of 3\. .*exclude them in defineSpec, as in assumptions/,
  );
  const [markdown, sarif, html] = kinds.map((kind) =>
    readFileSync(join(scratch.directory, `report.${kind}`), "utf8"),
  );
  const [, packed] = /id="data">"([^"]*)"/.exec(html)!;
  for (const report of [markdown, sarif, inflateRawSync(Buffer.from(packed, "base64url")).toString()])
    expect(report).toContain("4 instead of 3");
  const atGivenSize = text("--vary", "--set", "quorum=1");
  expect(atGivenSize).toContain("VIOLATED");
  expect(atGivenSize).not.toContain("The trace has");
});

describe("a search that stops at a limit names the shortcuts that are off", () => {
  const smallerIn = (stdout: string): string =>
    /^Next {6}(.*(?:\n {10}.*)*)/m.exec(stdout)![1]!.replaceAll(/\s+/g, " ");

  function stoppedVariant(protocol: string, definition: string): string {
    const define = `define${protocol}`;
    const module = JSON.stringify(`${ROOT}specs/${protocol.toLowerCase()}/define.ts`);
    scratch.write(
      "variant.ts",
      `import { ${define} } from ${module};\nexport default ${define}(${definition});`,
    );
    return smallerIn(run(["variant.ts", "--max-states", "5"]).stdout);
  }

  test("of a Raft variant, with the remedy keeps", { tags: "costly" }, () => {
    const change = "{ rules: (old) => ({ appended: (...given) => old.appended(...given) }) }";
    expect(stoppedVariant("Raft", `{ name: "variant", change: ${change} }`)).toContain(
      'The shortcuts "sending", "heartbeats", "steps" and "entries" are off, which adds states. To switch "heartbeats", "steps" and "entries" on, list those that stay sound in `keeps` of the feature variant',
    );
  });

  test("of a Zab variant, which has no keeps", () => {
    const change = "{ rules: () => ({ isQuorum: (count) => count > 1 }) }";
    expect(stoppedVariant("Zab", `{ name: "variant", change: ${change} }`)).toMatch(
      /The shortcut "payload" is off, which adds states\.(?! To switch)/,
    );
  });

  test("and nothing if all are on", () => {
    writeSpec({ model: 'm.reduces("merging", true, "set merged=true");' });
    expect(smallerIn(run(["counter.ts", "--max-states", "1"]).stdout)).not.toContain("shortcut");
  });
});

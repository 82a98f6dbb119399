/** No pair of options lets a spec pass that has a deadlock or a false temporal property, unless it excludes that class. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { assertHolds } from "../../../dist/index.js";
import { EXIT, orElse } from "../../../src/base/errors.ts";
import { firstByKey } from "../../../src/base/maps.ts";
import { signatureOf } from "../../../src/changes/gate/load-config.ts";
import { CHECK_FIELDS } from "../../../src/changes/gate/recorded-check.ts";
import { parseArguments } from "../../../src/check/command-line/arguments.ts";
import { rawOptions } from "../../../src/check/command-line/raw-options.ts";
import { refuseInMode } from "../../../src/check/options/combinations/refuse.ts";
import { optionFeatures } from "../../../src/check/options/option-features.ts";
import { FLAG_ROWS } from "../../../src/check/options/option-table.ts";
import { checkOptions } from "../../../src/check/options/options.ts";
import { PROPERTY_CLASSES } from "../../../src/spec/selection.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const inScratch = (name: string): string => join(scratch.directory, name);

type Name = (typeof FLAG_ROWS)[number][0];

/** The ways to give each option. An option with none selects no property and no method of a TypeScript spec. */
const WAYS: Readonly<Record<Name, readonly (readonly string[])[]>> = {
  properties: [["--property", "Small", "--property", "Claim"], ["--no-properties"]],
  skipProperties: [["--skip-property", "Other"]],
  only: PROPERTY_CLASSES.map((name) => ["--only", name]),
  refines: [["--refines", inScratch("abstract.ts"), "--map", inScratch("map.ts")]],
  deadlock: [["--no-deadlock"]],
  oneModel: [["--one-model"]],
  symmetry: [["--no-symmetry"]],
  skipIdle: [["--skip-idle"]],
  reduce: [["--reduce"]],
  simulate: [["--simulate"]],
  vary: [["--simulate", "--vary"]],
  requireProgress: [["--simulate", "--require-progress"]],
  continue: [["--continue"]],
  audit: [["--no-audit"]],
  split: [["--no-split"]],
  maxDepth: [["--max-depth", "2"]],
  maxStates: [["--max-states", "1000"]],
  expect: [["--expect", "holds"]],
  strict: [["--no-strict"]],
  checkpoint: [["--checkpoint", inScratch("saved")]],
  disk: [["--disk", inScratch("saved")]],
  minimalFaults: [["--minimal-faults", "--faults", "duplication=1"]],
  dumpGraph: [["--dump-graph", inScratch("graph.dot")]],
  ...none("nodes", "set", "faults", "map", "seed", "known", "repeat", "walks", "resume", "watch"),
  ...none("config", "library", "messageFields", "trustView", "trustSymmetry"),
  ...none("maxSeconds", "maxMemory", "workers", "checkpointMinutes", "types", "allowNotes"),
  ...none("fullStates", "format", "report", "verbose", "coverage", "quiet", "onProgress", "signal"),
};

function none<Given extends Name>(...names: Given[]): Record<Given, []> {
  return Object.fromEntries(names.map((name) => [name, []])) as Record<Given, []>;
}

/** Each option alone, and with each other one. */
const LINES = FLAG_ROWS.flatMap(([name], at) =>
  WAYS[name].flatMap((own) => [
    own,
    ...FLAG_ROWS.slice(at + 1).flatMap(([other]) =>
      WAYS[other].map((words) => [
        ...own,
        ...words.filter((word) => word !== "--simulate" || !own.includes(word)),
      ]),
    ),
  ]),
);

const ALL_HEARD = "(s) => nodes.every((i) => s.get(phase, i) === 2)";

/** Each node sends a message to itself. Only the sending is fair. */
function specWith(final: string, claim: string): string {
  return `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "pings",
  parameters: { nodes: integer({ default: 2, min: 2, max: 3, meaning: "nodes" }) },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const phase = m.perNode("phase", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    m.action("Ping", { i: nodes }, (s, { i }) => s.get(phase, i) === 0 && s.set(phase, i, 1).send(net, { type: "Ping", from: i, to: i }));
    m.receive("Hear", net, (s, { to }) => s.set(phase, to, 2));
    m.fair("weak", "Ping");
    m.invariant("Small", { i: nodes }, (s, { i }) => s.get(phase, i) < 3);
    m.invariant("Other", { i: nodes }, (s, { i }) => s.get(phase, i) >= 0);
    m.eventually("Begins", (s) => nodes.some((i) => s.get(phase, i) > 0));
    ${claim};
    m.guarantees(["Small", "Claim"]);
    m.final("Done", ${final});
    return { phase };
  },
});`;
}

const TRUE_CLAIM = 'm.invariant("Claim", { i: nodes }, (s, { i }) => s.get(phase, i) < 4)';
scratch.write("correct.ts", specWith(ALL_HEARD, TRUE_CLAIM));
scratch.write("stuck.ts", specWith("(s) => nodes.every((i) => s.get(phase, i) === 3)", TRUE_CLAIM));
scratch.write("unfair.ts", specWith(ALL_HEARD, `m.eventually("Claim", ${ALL_HEARD})`));
scratch.write(
  "abstract.ts",
  `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "abstract",
  parameters: { nodes: integer({ default: 2, meaning: "nodes" }) },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const heard = m.perNode("heard", nodes, false);
    m.action("Hear", { i: nodes }, (s, { i }) => !s.get(heard, i) && s.set(heard, i, true));
  },
});`,
);
scratch.write(
  "map.ts",
  `import { defineRefinement } from "dscheck";
export default defineRefinement({
  parameters: ({ nodes }) => ({ nodes }),
  state: (s, { phase }) => ({ heard: (i) => s.get(phase, i) === 2 }),
});`,
);

const CLASSES = [
  {
    spec: "stuck.ts",
    code: EXIT.deadlock,
    verdict: "deadlock",
    excludedBy: /--no-deadlock|--only safety.*--(reduce|skip-idle)/,
  },
  {
    spec: "unfair.ts",
    code: EXIT.step,
    verdict: "violated",
    excludedBy: /--only safety|--no-properties|--refines/,
  },
];

function codeOf(spec: string, line: readonly string[]): number | null {
  rmSync(inScratch("saved"), { recursive: true, force: true });
  rmSync(inScratch("graph.dot"), { force: true });
  return dscheck([spec, ...line], scratch.directory, { DSCHECK_ONE_MODEL: undefined }).code;
}

function optionsOf(line: readonly string[]): CheckOptions {
  return rawOptions(parseArguments(["spec.ts", ...line])) as CheckOptions;
}

function fitsGate(line: readonly string[]): boolean {
  const accept = (): boolean => {
    const { given } = checkOptions(optionsOf(line), "program");
    refuseInMode("ci", { ci: { label: "ci" }, ...optionFeatures(given, "program") }, "program");
    return true;
  };
  const hasFields = (): boolean =>
    Object.keys(optionsOf(line)).every(
      (name) => name !== "expect" && CHECK_FIELDS.some((one) => one === name),
    );
  // A refinement has other properties, so their names would make the gate refuse all checks.
  const isUnknown =
    line.includes("--refines") && /--property|--skip-property|guarantees/.test(line.join(" "));
  return !isUnknown && hasFields() && orElse(accept, false);
}

const COMMAND_ONLY = /--minimal-faults|--dump-graph/;

test("the spec passes without its mistakes, so no doubt hides a wrong pass", () => {
  for (const line of [
    [],
    ["--reduce"],
    ["--skip-idle"],
    ["--only", "guarantees", "--reduce"],
    WAYS.refines[0],
  ])
    expect(codeOf("correct.ts", line), line.join(" ")).toBe(EXIT.ok);
});

test.each(["--reduce", "--skip-idle"])("--only guarantees %s finds a deadlock", async (method) => {
  const line = ["--only", "guarantees", method];
  expect(codeOf("stuck.ts", line)).toBe(EXIT.deadlock);
  await expect(assertHolds(inScratch("stuck.ts"), optionsOf(line))).rejects.toThrow("DEADLOCK");
});

describe.each(CLASSES)("$spec", { tags: "costly" }, ({ spec, code, verdict, excludedBy }) => {
  const lines = LINES.filter((line) => !excludedBy.test(line.join(" ")));

  /** `--expect` and `--minimal-faults` have their own code for a finding. */
  function isRight(line: readonly string[], got: number | null): boolean {
    const found = /--expect|--minimal-faults/.test(line.join(" ")) ? EXIT.different : code;
    return [found, EXIT.option, EXIT.stopped].some((right) => right === got);
  }

  test("each pair of options finds the mistake, is refused, or gives no verdict", () => {
    const codes = new Map(lines.map((line) => [line.join(" "), codeOf(spec, line)]));
    expect([...codes].filter(([line, got]) => !isRight([line], got))).toEqual([]);
    // An option that is always refused would test nothing. Only `--disk` cannot check a temporal property.
    const alone = Object.values(WAYS).flatMap((ways) => ways.map((way) => way.join(" ")));
    expect(alone.filter((line) => codes.get(line) === EXIT.option)).toEqual([WAYS.disk[0].join(" ")]);
    const byName = (line: string): string => line.replace("--only guarantees", WAYS.properties[0].join(" "));
    const differing = [...codes].filter(([line, got]) => (codes.get(byName(line)) ?? got) !== got);
    expect(differing).toEqual([]);
  }, 1_200_000);

  test("so does check()", async () => {
    const wrong: unknown[] = [];
    for (const line of lines.filter((one) => !COMMAND_ONLY.test(one.join(" ")))) {
      rmSync(inScratch("saved"), { recursive: true, force: true });
      const got = await checked(inScratch(spec), optionsOf(line)).then(
        (report) => report.exitCode,
        (error) => error.code,
      );
      if (!isRight(line, got)) wrong.push([line.join(" "), got]);
    }
    expect(wrong).toEqual([]);
  }, 1_200_000);

  test("no check of a gate holds", () => {
    const fitting = lines.filter((line) => !COMMAND_ONLY.test(line.join(" ")) && fitsGate(line));
    const all = fitting.map((line, at) => ({
      name: `${at} ${line.join(" ")}`,
      spec,
      ...(line.includes("--simulate") && { maxStates: 1000 }),
      ...optionsOf(line),
    }));
    // A gate refuses two checks with one signature.
    const checks = firstByKey(all, (check) => signatureOf({ ...check, expect: "holds" }));
    scratch.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck";\nexport default defineConfig(${JSON.stringify({ checks, reports: [] })});`,
    );
    const { stdout, stderr } = dscheck(["ci", "--format", "json"], scratch.directory);
    const rows: { name: string; verdict: string }[] = JSON.parse(stdout).checks;
    expect(rows, stderr).toHaveLength(checks.length);
    expect(rows.find(({ name }) => name.endsWith("--only guarantees --reduce"))?.verdict).toBe(verdict);
    expect(rows.filter((row) => row.verdict === "holds").map(({ name }) => name)).toEqual([]);
  }, 1_200_000);
});

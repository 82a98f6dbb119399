/** `--reduce` in the commands and the reports. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { EXIT } from "../../src/base/errors.ts";
import { dscheck, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

// With one ping, each position of the switch has two sets: before the ping, and after it.
const spec = scratch.write(
  "pings.ts",
  specText({
    parameters: `pings: integer({ default: 1, max: 99, meaning: "broadcasts" }),
      most: integer({ default: 4, max: 4, meaning: "nodes that may be pinged" })`,
    model: `const nodes = m.scalarset("node", 4);
    const pinged = m.perNode("pinged", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const pings = m.budget("pings", p.pings);
    m.action("Ping", { i: nodes }, (s, { i }) =>
      s.spend(pings).send(net, nodes.others(i).map((to) => ({ from: i, to }))));
    m.receive("Take", net, (s, { to }) => s.update(pinged, to, (n) => n + 1));
    m.invariant("Few", (s) => nodes.count((i) => s.get(pinged, i) > 0) <= p.most);
    m.fair("weak", ["Ping"]);
    m.eventually("Starts", (s) => s.left(pings) < p.pings);`,
  }),
);

const check = (...words: string[]) => dscheck([spec, "--reduce", ...words], scratch.directory);
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, " ");

test("every report counts sets, and names what was not checked", () => {
  const formats = ["json", "junit", "sarif", "markdown"];
  const { code, stdout } = check(...formats.flatMap((format) => ["--report", `${format}=report.${format}`]));
  const [json, junit, sarif, markdown] = formats.map((format) =>
    readFileSync(join(scratch.directory, `report.${format}`), "utf8"),
  );
  expect(code).toBe(EXIT.ok);
  expect(inOneLine(stdout)).toMatch(/4 sets safety; deadlocks unchecked \(main\) \d+ everything/);
  expect(stdout).toMatch(/^Sets +13 generated, 4 stored, 0 queued/m);
  expect(stdout).not.toContain("m.rounds");
  expect(JSON.parse(json)).toMatchObject({
    workers: 1,
    states: { generated: 0, distinct: 0 },
    reduce: { applied: true, sets: { generated: 13, stored: 4, queued: 0 }, deadlockChecked: false },
    properties: [{ verdict: "holds" }, { name: "Starts", verdict: "not-checked" }],
  });
  expect(junit).toContain("not checked: --reduce checks no temporal property");
  expect(JSON.parse(sarif).runs[0].properties.sets.stored).toBe(4);
  expect(markdown).toContain("Sets of states");
  for (const text of [stdout, junit, sarif, markdown]) expect(text).not.toContain("distinct");
});

test("a trace has causes, and is not called shortest", () => {
  const { stdout } = check("--set", "most=1", "--format=json");
  expect(JSON.parse(stdout).violations).toMatchObject([{ property: "Few", causes: expect.any(Array) }]);
  const text = inOneLine(check("--set", "most=1", "--expect", "violated:Few").stdout);
  expect(text).toMatch(/shorter traces may exist.*VIOLATED: invariant Few after 3 steps.*violated:Few: met/);
  expect(text).not.toContain("shortest");
});

test("the verdict says why the ordinary search ran", () => {
  const text = inOneLine(check("--property", "Starts").stdout);
  expect(text).toContain("The ordinary search ran, because only temporal properties are checked.");
  expect(text).toMatch(/States \d+ generated/);
  expect(inOneLine(check("--property", "Starts", "--verbose").stdout)).toContain(
    "m.rounds was off, because the ordinary search ran",
  );
});

test("the report says why the rounds were off", { tags: "costly" }, () => {
  const { stdout } = dscheck(["specs/plain/paxos.ts", "--reduce", "--set", "bug=promise-broken"]);
  expect(inOneLine(stdout)).toMatch(/Search m\.rounds was off, because action HandleAccept .*VIOLATED/);
});

test("a limit stops the search without a verdict", { tags: "costly" }, () => {
  const { code, stdout } = check("--set", "pings=99", "--max-seconds", "1", "--format=json");
  expect([code, JSON.parse(stdout).stopped]).toMatchObject([EXIT.stopped, { by: "seconds" }]);
});

const echoes = scratch.write(
  "echoes.ts",
  `import { defineSpec, integer } from "dscheck";
  const parameters = { nodes: integer({ default: 2, meaning: "nodes" }) };
  export default defineSpec({ name: "echoes", parameters, model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const term = m.perNode("term", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const enter = (s, i) =>
      s.get(term, i) === 0 && s.set(term, i, 1).send(net, nodes.others(i).map((to) => ({ from: i, to })));
    m.action("Start", { i: nodes }, (s, { i }) => enter(s, i));
    m.receive("Echo", net, (s, { to }) => enter(s, to) || s);
    m.rounds(term, net, { of: (me) => me, ofMessage: () => 1 });
    m.invariant("Low", { i: nodes }, (s, { i }) => s.get(term, i) < 2);
    for (const name of ["A", "B", "C"]) m.invariant(name, { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 9);
  } });`,
);

test("an all-to-all protocol gets no such suggestion", () => {
  const { stdout } = dscheck([echoes, "--nodes=4", "--max-states=20", "--workers=1"]);
  expect([stdout.includes("shrink"), stdout.includes("--reduce")]).toEqual([true, false]);
});

test.each([
  ["--skip-property C", "--skip-property C --skip-property A --skip-property B"],
  ["--property A --property B --property Low", "--property Low"],
])("after %s, the report gives the command with which rounds apply", (given, advised) => {
  const run = (words: string) =>
    dscheck([echoes, "--reduce", "--no-deadlock", "--verbose", ...words.split(" ")]).stdout;
  const [, command] = /A and B prevent rounds[^:]*:\n(.*)/.exec(run(given))!;
  expect(command.match(/--\S*property \w+/g)?.join(" ")).toBe(advised);
  expect(run(advised)).toContain("steps were taken in the order of their rounds");
});

test.each([
  [["--expect", "violated:Starts"], EXIT.different],
  [["--property", "Starts", "--property", "Few"], EXIT.ok],
])("a temporal property that %j names is checked", (words, exitCode) => {
  expect(JSON.parse(check(...words, "--format=json").stdout)).toMatchObject({
    exitCode,
    reduce: { applied: false, because: "the check names the temporal property Starts" },
    properties: [{ verdict: "holds" }, { name: "Starts", verdict: "holds" }],
  });
});

test("a stopped search advises a checkpoint only without the option", () => {
  const words = [spec, "--set", "pings=99", "--max-states", "20"];
  const outcomes = [words, [...words, "--reduce"]]
    .map((given) => dscheck(given))
    .map(({ code, stdout }) => [code, stdout.includes("--checkpoint")]);
  expect(outcomes).toEqual([
    [EXIT.stopped, true],
    [EXIT.stopped, false],
  ]);
});

test.each([
  ["an endless chain of deliveries", "", "one node can take more than 200 deliveries in a row"],
  ["a false m.ignore", "m.ignore(net, count, (n) => n > 0);", "the test of an m.ignore is false"],
])("%s does not hide a violation", (_, more, because) => {
  const model = `const nodes = m.scalarset("node", 2);
    const count = m.perNode("count", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const starts = m.budget("starts", 1);
    m.action("Start", { i: nodes }, (s, { i }) => s.spend(starts).send(net, { from: i, to: i }));
    m.receive("Tick", net, (s, tick) => s.update(count, tick.to, (n) => n + 1).send(net, tick));
    m.invariant("Low", { i: nodes }, (s, { i }) => s.get(count, i) < 3);
    ${more}`;
  const file = scratch.write("ticks.ts", specText({ model }));
  expect(JSON.parse(dscheck([file, "--reduce", "--format=json"]).stdout)).toMatchObject({
    reduce: { applied: false, because },
    violations: [{ property: "Low" }],
  });
});

test("dscheck ci caches a reduced search apart from an ordinary one, and refuses its counts", () => {
  const ci = (fields: string) => {
    scratch.write(
      "dscheck.config.ts",
      `import { defineConfig } from "dscheck";
      export default defineConfig({ checks: [{ spec: "pings.ts", properties: ["Few"], allowNotes: ["uncovered"], deadlock: false, ${fields} }] });`,
    );
    const { stdout, stderr } = dscheck(["ci"], scratch.directory);
    return inOneLine(stdout + stderr);
  };
  expect(ci("reduce: true")).toMatch(/4 sets .*NOT CHECKED/s);
  expect(ci("reduce: true")).toMatch(/4 sets +cached/);
  expect(ci("")).toContain("10 states");
  expect(ci("reduce: true, counts: { distinct: 2 }")).toContain('remove "counts" or "reduce"');
});

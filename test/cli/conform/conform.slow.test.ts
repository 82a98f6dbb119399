/** `dscheck conform` as a user runs it. One command judges many logs, because each start costs half a second. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync, inflateRawSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { ConformReport } from "../../../src/cli/conform/conform-report.ts";
import { sarifErrors } from "../../readers/reports.ts";
import { BINARY, cleanEnvironment, dscheck, type Ran, Scratch, specText } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = `import { assert, defineSpec } from "dscheck";
import { Record } from "immutable";
export default defineSpec({ name: "lock", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 2);
  const node = m.perNode("node", nodes, Record({ holds: false, count: 0 }, "Node")());
  const clock = m.cell("clock", 0);
  const net = m.network("net", nodes, { kind: "bag" });
  const [passes, off, naps] = [m.budget("passes", 1), m.budget("off", 0), m.budget("naps", 2)];
  const most = m.bound("most", 1);
  const holding = (s, i, holds) => s.update(node, i, (me) => me.merge({ holds, count: me.count + 1 }));
  m.initial((s, arrange) => holding(s, arrange(nodes)[0], true));
  m.action("Pass", { i: nodes }, (s, { i }) => {
    const { holds, count } = s.get(node, i);
    if (count < 0 || !holds || !s.within(most, count)) return;
    return holding(s.spend(passes), i, false).send(net, nodes.others(i).map((to) => ({ from: i, to, count })));
  });
  m.receive("Take", net, (s, { to }) => holding(s, to, true));
  m.action("Steal", { i: nodes }, (s, { i }) => holding(s, i, true));
  m.action("Tick", (s) => s.update(clock, (n) => n + 1));
  m.action("Set", {}, { to: () => [-1, 5, 6] }, (s, { to }) => { assert(to !== 6, "not six"); return s.set(clock, to); });
  m.action("Off", (s) => s.spend(off));
  m.action("Nap", (s) => s.spend(naps));
  m.action("Wake", (s) => s.left(naps) === 0 && s);
  m.action("Throw", (s) => s.get(clock).a.b);
  m.constraint("Early", (s) => s.get(clock) < 1);
  m.invariant("OneHolder", (s) => nodes.count((i) => s.get(node, i).holds) <= 1);
  m.stepProperty("Forward", (s, t) => t.get(clock) >= s.get(clock));
} });`;
scratch.write("spec.ts", SPEC);
const placeOf = (text: string) => ({
  file: "spec.ts",
  line: SPEC.split("\n").findIndex((line) => line.includes(text)) + 1,
});

const mapText = (
  more: string,
  rule = "",
): string => `export default { kind: (e) => e[0], ${more} events: { ${rule}
  pass: { action: "Pass", arguments: (e) => ({ i: e[1] }), sends: (e) => [e[2] ?? {}] },
  take: { action: "Take", message: (e) => ({ to: e[1], ...e[2] }) },
  steal: { action: "Steal", arguments: (e) => ({ i: e[1] }) },
  set: { action: "Set", arguments: (e) => ({ to: e[1] }) },
  state: { state: (e) => e[1] },
  off: { action: "Off" }, wake: { action: "Wake" }, throw: { action: "Throw" }, debug: "ignore",
} };`;
scratch.write("map.ts", mapText("unseen: [], machine: (e) => e[1], time: (e) => e[3] ?? 0,"));
scratch.write("unseen.ts", mapText(""));

/** `pass n1; take n2 {"count":1}` as JSON lines. */
const logText = (short: string): string =>
  short
    .split("; ")
    .map((line) => `[${line.split(" ").map((word) => (/^[a-z]/.test(word) ? `"${word}"` : word))}]\n`)
    .join("");
const conform = (words: string): Ran =>
  dscheck(["conform", ...words.split(" "), "spec.ts"], scratch.directory);
const reportOf = (words: string): ConformReport =>
  JSON.parse(conform(`${words} --workers 1 --format json`).stdout);

test("a test of a map is printed as written, and may not compare equal values by identity", () => {
  const test = (text: string) => mapText("unseen: [],", `look: { state: (e) => (${text}) },`);
  scratch.write("look.ndjson", logText("look 3"));
  scratch.write("tests.ts", test("{ clock: (now) => now === e[1] }"));
  expect(conform("look.ndjson --map tests.ts").stdout).toContain("(now) => now === e[1]");
  scratch.write(
    "identity.ts",
    test('{ node: { n1: (me) => me !== me.set("count", 9).set("count", me.count) } }'),
  );
  expect(conform("look.ndjson --map identity.ts").stderr).toContain(
    "depends on the object identity of equal values",
  );
});

const read = (name: string): string => readFileSync(join(scratch.directory, name), "utf8");

const ROUND = logText("pass n1; take n2; pass n2; take n1");
const conforms = (lines: number) => ({ verdict: "conforms", exitCode: 0, lines });
const mismatch = (first: object) => ({ verdict: "mismatch", exitCode: 16, mismatches: [first] });
const failed = (exitCode: number, line: number, text: string) => ({
  verdict: "failed",
  exitCode,
  error: { line, message: expect.stringContaining(text) },
});

describe("many logs in one command", () => {
  const CASES: readonly (readonly [name: string, log: string | Buffer, expected: object])[] = [
    [
      "a guard is named with its place, and a value with the line that wrote it",
      `\n${logText("pass n1; debug; pass n1")}`,
      mismatch({
        line: 4,
        cause: "guard",
        conditions: [{ text: "!holds", value: true, location: placeOf("!holds") }],
        reads: [
          { what: "node[n1].holds", spec: false, written: { line: 2, action: "Pass(n1)" } },
          { spec: 2 },
        ],
        enabled: expect.arrayContaining(["Take(n1->n2)"]),
      }),
    ],
    ["budgets and bounds are lifted for 10,000 lines", ROUND.repeat(2500), conforms(10_000)],
    ["an arranged start stands for all", logText("pass n2"), conforms(1)],
    ["gzip and CRLF", gzipSync(ROUND.replaceAll("\n", "\r\n")), conforms(4)],
    [
      "a cut last line",
      ROUND.slice(0, -4),
      { ...conforms(3), notes: [expect.stringContaining("is incomplete and was skipped")] },
    ],
    ["times out of order", logText("pass n1 {} 9; take n2 {} 1"), conforms(2)],
    [
      "lines out of order",
      logText("take n2 {} 9; pass n1 {} 1"),
      { ...mismatch({ line: 1 }), notes: [expect.stringContaining("timestamp goes backwards at line 2")] },
    ],
    [
      "another message",
      logText('pass n1; take n2 {"count":7}'),
      mismatch({ cause: "message", differences: [{ what: "message.count", logged: 7, spec: 1 }] }),
    ],
    [
      "a message that is received twice",
      logText("pass n1; take n2; take n2"),
      mismatch({ line: 3, cause: "message" }),
    ],
    [
      "another message is sent",
      logText('pass n1 {"count":7}'),
      mismatch({ cause: "result", differences: [{ what: "sends.0.count" }] }),
    ],
    [
      "another state, outside a constraint",
      logText('set 5; state {"clock":4}'),
      mismatch({
        line: 2,
        cause: "state",
        differences: [{ what: "clock", logged: 4, spec: 5, written: { line: 1 } }],
      }),
    ],
    [
      "an argument out of range",
      logText("set 4"),
      mismatch({ cause: "argument", differences: [{ what: "to" }] }),
    ],
    ["an assertion", logText("set 6"), mismatch({ cause: "assertion", location: placeOf("not six") })],
    ["a budget of 0 stays", logText("off"), mismatch({ cause: "refused" })],
    ["a violation that another start avoids is none", logText("steal n2"), conforms(1)],
    [
      "a log conforms and breaks an invariant",
      ROUND + logText("steal n2; pass n1"),
      {
        verdict: "violated",
        exitCode: 12,
        lines: 6,
        violation: { property: "OneHolder", step: { line: 5 } },
      },
    ],
    [
      "a violation stands before damage",
      `${logText("set -1")}panic\n`,
      { exitCode: 13, lines: 1, error: null, notes: [expect.stringContaining("invalid JSON")] },
    ],
    ["a violation stands before an error of the spec", logText("set -1; throw"), { verdict: "violated" }],
    [
      "a misspelt field of a message has a hint",
      logText('pass n1; take n2 {"countt":1}'),
      mismatch({ differences: [{ spec: { "#unserializable": "no such field (did you mean count?)" } }] }),
    ],
    ["data that looks like ITF stays data", logText('state {"clock":{"#map":[1]}}'), mismatch({ line: 1 })],
    [
      "data that is nested without end",
      logText(`set ${"[".repeat(20_000)}${"]".repeat(20_000)}`),
      failed(151, 1, "levels deep"),
    ],
    ["a step property", logText("set -1"), { exitCode: 13, violation: { property: "Forward" } }],
    ["a mismatch comes before later damage", `${logText("off")}?\n`, mismatch({ line: 1 })],
    ["an unknown event", logText("pass n1; tkae n2"), failed(151, 2, "did you mean take?")],
    ["an unknown node", logText("pass n3"), failed(151, 1, 'unknown id "n3"; use one of n1, n2')],
    ["a missing field", logText("pass"), failed(151, 1, "arguments.i is undefined")],
    ["a map that throws", "null\n", failed(151, 1, "(map.ts:1)")],
    ["an action that throws", logText("throw"), failed(75, 1, `(spec.ts:${placeOf('"Throw"').line})`)],
    ["nothing to check is no pass", logText("debug"), failed(151, 1, "nothing to check")],
  ];
  let ran: Ran;
  let report: ConformReport;
  beforeAll(() => {
    for (const [at, [, log]] of CASES.entries()) scratch.write(`${at}.log`, log);
    const reports = ["json=r.json", "sarif=r.sarif", "html=r.html", "github=-"].map(
      (one) => `--report ${one}`,
    );
    ran = conform([...CASES.map((_, at) => `${at}.log`), "--map map.ts --workers 2", ...reports].join(" "));
    report = JSON.parse(read("r.json"));
  });

  test.each(CASES.map(([name, , expected], at) => [name, at, expected] as const))("%s", (_, at, expected) => {
    expect(report.logs[at]).toMatchObject(expected);
  });

  test("the command ends with the worst verdict, has a line for each error, and names untaken actions", () => {
    expect(ran.code).toBe(16);
    expect(ran.stderr.trimEnd().split("\n")).toHaveLength(report.logs.filter(({ error }) => error).length);
    expect(report.coverage).toEqual({ never: ["Tick", "Off", "Nap", "Wake", "Throw"], onlyUnseen: [] });
  });

  test("annotation, SARIF and the viewer are about the line of the log", () => {
    expect(ran.stdout).toContain(
      "\n::error file=0.log,line=4,col=1,title=the spec does not explain the event pass::",
    );
    expect(sarifErrors(read("r.sarif"))).toEqual([]);
    expect(JSON.parse(read("r.sarif")).runs[0].results[0].locations).toEqual([
      { physicalLocation: { artifactLocation: { uri: "0.log" }, region: { startLine: 4 } } },
    ]);
    const data = inflateRawSync(
      Buffer.from(/id="data">"(.*?)"/.exec(read("r.html"))![1]!, "base64url"),
    ).toString();
    expect(data).toContain("0.log:4: the spec does not explain the event pass");
    expect(data).toContain("Pass(n1), line 2");
  });
});

describe("a spec has the same meaning as in a check, except for its bounds", () => {
  scratch.write(
    "store/spec.ts",
    `import { defineSpec } from "dscheck";
import { Map } from "immutable";
export default defineSpec({ name: "store", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 2);
  const [x, kv, boss] = [m.cell("x", 0), m.cell("kv", Map()), m.cell("boss", nodes[0])];
  const got = m.perNode("got", nodes, false);
  const net = m.network("net", nodes, { kind: "fifo" });
  const [ids, ring] = [m.budget("ids", 1), m.bound("ring", 2)];
  m.action("id", (s) => s.spend(ids).set(x, ids.limit - s.spend(ids).left(ids)));
  m.action("turn", (s) => s.update(x, (n) => (n + 1) % ring.limit));
  for (const key of ["a", "b"]) m.action(key, (s) => s.update(kv, (all) => all.set(key, 1)));
  m.action("any", (s) => { if (s.get(x) > 0) return; return [...s.get(kv).keys()].map(() => s); });
  m.action("send", (s) => s.send(net, { from: s.get(boss), to: s.get(boss) }));
  m.receive("get", net, (s, { to }) => s.set(got, to, true));
  m.action("end", (s) => s.mailbox(net, s.get(boss)).isEmpty() && s);
  m.action("array", (s) => s.update(kv, (all) => all.set("c", [])));
  m.action("fork", (s) => [s.set(x, -1), s]);
  m.action("loop", (s) => { for (let n = 0; s.within(ring, n); ) n++; });
  m.invariant("Throws", (s) => "x".repeat(s.get(x)) !== null);
  m.receive("first", net, (s, { to }) => !s.get(got, to) && s.set(got, to, true));
  m.action("clear", (s) => s.clear(net, s.get(boss)));
  m.action("once", (s) => s.sendOnce(net, { from: s.get(boss), to: s.get(boss) }));
  m.action("ping", (s) => s.send(net, { type: "Ping", from: s.get(boss), to: s.get(boss) }));
  m.receive("pong", net, "Ping", (s) => s);
  m.ignore(net, got, (has, { type }) => has && type !== "Ping");
  m.invariant("Quiet", { i: nodes }, (s, { i }) => !s.get(got, i) || s.unignored(net, i).every((_, { type }) => type === "Ping"));
  m.startAfter(["a"]);
} });`,
  );
  scratch.write(
    "store/map.ts",
    `const names = ["id", "turn", "a", "b", "any", "send", "get", "end", "array", "fork", "loop", "first", "clear", "once", "ping", "pong"];
const rules = names.map((action) => [action, { action, after: (e) => e[1] ?? {} }]);
export default { kind: (e) => e[0], events: Object.fromEntries(rules) };`,
  );
  const CASES: readonly (readonly [name: string, log: string, expected: object])[] = [
    ["a budget counts on within a step", 'id {"x":1}; id {"x":2}; id {"x":3}', conforms(3)],
    ["a bound keeps the limit that a spec reads", 'turn; turn {"x":0}', conforms(2)],
    ["a log begins before the steps of m.startAfter", 'end {"kv":{}}', conforms(1)],
    ["a start that names an id is not renamed", 'end {"boss":"n2"}', mismatch({ line: 1 })],
    ["properties and guards do not see ignored messages", "send; send; get; end", conforms(4)],
    ["an ignored message may still be received, once", "send; send; get; get; get", mismatch({ line: 5 })],
    [
      "a lost key is named with the line that wrote it",
      'a; b; end {"kv":{"b":1}}',
      mismatch({ differences: [{ what: "kv.a", written: { line: 1 } }] }),
    ],
    ["a loop that only a bound would end is named", "loop", failed(75, 1, "the bound ring")],
    [
      "an ignored message must pass the guard",
      "send; send; first; first",
      mismatch({ line: 4, cause: "guard" }),
    ],
    ["an ignored message is lost with its link", "send; send; get; clear; get", mismatch({ line: 5 })],
    [
      "an ignored message holds up nothing, and is gone once overtaken",
      "send; send; get; once; ping; pong; get",
      mismatch({ line: 7 }),
    ],
    ["an array is refused", "array", failed(78, 1, "is an array")],
    ["an error in a run that the log does not need is none", "fork", conforms(1)],
    ["an error in the only run is no mismatch", 'fork; end {"x":-1}', failed(76, 1, "Throws threw")],
    [
      "a guard that passed is not blamed",
      "any",
      mismatch({ conditions: [{ value: false, refuses: false }] }),
    ],
  ];
  let report: ConformReport;
  beforeAll(() => {
    const files = CASES.map(([, log], at) => scratch.write(`store/${at}.log`, logText(log)));
    const words = "--map map.ts spec.ts --workers 1 --format json --report html=r.html".split(" ");
    report = JSON.parse(dscheck(["conform", ...files, ...words], join(scratch.directory, "store")).stdout);
  });

  test.each(CASES.map(([name, , expected], at) => [name, at, expected] as const))("%s", (_, at, expected) => {
    expect(report.logs[at]).toMatchObject(expected);
  });
});

test("actions without a rule happen unseen, as often as --unseen says", () => {
  scratch.write("three.log", logText('state {"clock":3}'));
  scratch.write("four.log", logText('state {"clock":4}'));
  // The first line needs no unseen step, but the second needs some before the first.
  scratch.write("early.log", logText('pass n1; state {"clock":6}'));
  scratch.write("budget.log", logText("wake"));
  const { logs, coverage } = reportOf("three.log four.log early.log budget.log --map unseen.ts --unseen 3");
  expect(logs.map(({ verdict }) => verdict)).toEqual(["conforms", "mismatch", "conforms", "conforms"]);
  expect(logs[1]!.notes).toEqual([expect.stringContaining("more than 3 unlogged steps")]);
  expect(coverage.onlyUnseen).toEqual(["Tick", "Nap"]);
  expect(reportOf("four.log --map unseen.ts --max-states 3")).toMatchObject({
    verdict: "stopped",
    exitCode: 152,
  });
});

test("--merge trusts no clock, unless --skew says how far", () => {
  scratch.write("a.log", logText("take n2 {} 1; pass n2 {} 2"));
  scratch.write("b.log", logText("pass n1 {} 100; take n1 {} 101"));
  scratch.write("c.log", "");
  expect(reportOf("a.log b.log c.log --map map.ts --merge").logs).toMatchObject([
    { ...conforms(4), notes: ["c.log has no line to check"] },
  ]);
  expect(reportOf("a.log b.log --map map.ts --merge --skew 98").logs).toMatchObject([
    {
      ...mismatch({ file: "a.log", line: 1 }),
      notes: [
        "b.log:1 cannot be the next line: its timestamp is more than --skew 98 later than that of another machine's next line",
      ],
    },
  ]);
});

test.each([
  ["a mismatch", 16],
  ["an interrupt", 130],
])(
  "standard input: a violation is reported while the input is open, and the command ends at %s",
  async (_, code) => {
    const child = spawn(process.execPath, [BINARY, "conform", "-", "--map", "map.ts", "spec.ts"], {
      cwd: scratch.directory,
      env: cleanEnvironment(),
    });
    child.stdin.write(`${ROUND}${logText("steal n2")}["o`);
    expect(String(await once(child.stderr, "data"))).toContain("line 5 violates OneHolder");
    if (code === 16) child.stdin.write('ff"]\n');
    else child.kill("SIGINT");
    expect((await once(child, "exit"))[0]).toBe(code);
  },
);

scratch.write("good.log", ROUND);

test("--merge names the machine with the wrong message before one that waits, and reports a violation on the way", () => {
  scratch.write("both.log", logText('pass n1; steal n1; take n1; steal n2; take n2 {"count":9}'));
  expect(reportOf("both.log --map map.ts --merge").logs).toMatchObject([
    { mismatches: [{ line: 5 }, { line: 3 }], notes: [expect.stringContaining("violates OneHolder")] },
  ]);
});

test("--max-seconds ends a function that never returns", { tags: "costly" }, () => {
  scratch.write("endless.ts", mapText("time() { for (;;); },"));
  expect(conform("good.log --map endless.ts --max-seconds 0.1").code).toBe(152);
});

test("a report does not overwrite the log on standard input", () => {
  const script = '"$0" "$1" conform - --map map.ts spec.ts --report json=good.log < good.log';
  expect(() =>
    execFileSync("bash", ["-c", script, process.execPath, BINARY], { cwd: scratch.directory, stdio: "pipe" }),
  ).toThrow("would overwrite");
});

test("an error of the spec hides neither other arguments, nor a violation that came before it", () => {
  const model = `m.action("Go", { k: [1, 2] }, (s, { k }) => (k === 1 ? s : k.a.b));
    m.action("After", (s) => s.get(on) && s.a.b);
    m.invariant("Off", (s) => !s.get(on));`;
  const words = [
    scratch.write("throws/off.log", "false\n"),
    scratch.write("throws/on.log", "true\n"),
    scratch.write("throws/spec.ts", specText({ model })),
    "--map",
    scratch.write(
      "throws/map.ts",
      'export default { kind: String, events: { false: { action: "Go" }, true: { state: (on) => ({ on }) } } };',
    ),
  ];
  const { logs } = JSON.parse(dscheck(["conform", ...words, "--workers", "1", "--format", "json"]).stdout);
  expect(logs).toMatchObject([conforms(1), { verdict: "violated" }]);
});

test("a log may be a named pipe", () => {
  const script = '"$0" "$1" conform <(cat good.log) --map map.ts spec.ts';
  const options = { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" } as const;
  expect(execFileSync("bash", ["-c", script, process.execPath, BINARY], options)).toMatch(
    /^Lines +4 explained/m,
  );
});

scratch.write("action.ts", mapText("", 'x: { action: "Pas" },'));
scratch.write("field.ts", mapText("", 'x: { action: "Pass", afer: () => ({}) },'));

test.each([
  ["good.log", 151, "the option --map is required"],
  ["good.log --map unseen.ts --merge", 151, "has no machine() function"],
  ["good.log --map map.ts --faults duplication=1", 151, "no rule for Duplicate"],
  ["none.log --map map.ts", 151, "no such log"],
  ["good.log --map map.ts --unseen 2", 151, "--unseen has no effect"],
  ["good.log --map map.ts --skew 2", 151, "without --merge"],
  ["good.log --map map.ts --report json=map.ts", 151, "would overwrite"],
  ["good.log --map action.ts", 150, "did you mean Pass?"],
  ["good.log --map field.ts", 150, "did you mean after?"],
])("conform %s is refused in one line", (words, code, message) => {
  const ran = conform(words);
  expect(ran).toEqual({ code, stdout: "", stderr: expect.stringMatching(/^dscheck: .*\n$/) });
  expect(ran.stderr).toContain(message);
});

test("a violated invariant from a list of properties has its explanation", () => {
  const model = `m.invariant("Set", (s) => s.get(on) !== null);
    m.invariant("Off", (s) => !s.get(on), { explain: (s) => "on is " + s.get(on) });`;
  scratch.write("explained.ts", specText({ model }));
  scratch.write(
    "explained-map.ts",
    'export default { kind: (e) => e[0], events: { flip: { action: "Switch" } } };',
  );
  scratch.write("explained.jsonl", '["flip"]\n');
  const words = "conform explained.jsonl explained.ts --map explained-map.ts --property Set,Off";
  const { stdout, stderr } = dscheck(words.split(" "), scratch.directory);
  expect(stdout + stderr).toMatch(/because +on is true/);
});

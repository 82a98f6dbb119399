/** `dscheck tlc`: exit codes, closing lines, files and random walks. */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { withoutChecksum } from "../../support/checksum.ts";
import { dscheck, type Ran, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

scratch.write(
  "Dial.tla",
  `---- MODULE Dial ----
EXTENDS Naturals, Sequences, TLC
VARIABLES x, side
Init == x = 0 /\\ side = "left"
Turn(s) == x < 3 /\\ x' = x + 1 /\\ side' = s
Next == \\E s \\in {"left", "right"} : Turn(s)
Round == x' = (x + 1) % 3 /\\ UNCHANGED side
Fair == Init /\\ [][Round]_x /\\ WF_x(Round)
Loud == Round /\\ PrintT(<<"at", x>>)
Draw == x = 0 /\\ x' = RandomElement(1..5) /\\ UNCHANGED side
Small == x < 2
NotFive == x # 5
Broken == Head(<<>>) = x
Rises == [][x' > x]_x
Returns == []<>(x = 0)
Settles == <>[](x = 0)
Shallow == TLCGet("level") < 5
TwoWalks == TLCGet("stats").traces = 2
====
`,
);

function tlc(line: string, config = "INIT Init NEXT Next"): Ran {
  scratch.write("Dial.cfg", config);
  return dscheck(["tlc", ...line.split(" ")], scratch.directory);
}

const fileOf = (name: string): string => withoutChecksum(readFileSync(join(scratch.directory, name), "utf8"));
const closing = ({ stdout }: Ran): string =>
  stdout.slice(stdout.lastIndexOf("\n\n") + 2, stdout.lastIndexOf("Finished in"));

test("a search ends with TLC's lines, and options of the JVM get one line", () => {
  const ran = tlc("-Xmx1g -fp 2 -workers auto -deadlock -config Dial Dial");
  expect(closing(ran)).toBe(`Model checking completed. No error has been found.
11 states generated, 7 distinct states found, 0 states left on queue.
The depth of the complete state graph search is 4.
`);
  expect(ran.stderr).toBe(
    "dscheck: ignoring -Xmx1g, -fp 2: options of this kind affect only the JVM or TLC's storage of fingerprints and states\n",
  );
  expect(ran.code).toBe(0);
});

test.each([
  ["Dial", "INIT Init NEXT Next", 11],
  ["Dial", "INIT Init NEXT Nope", 151],
  ["Dial", "INIT Init NEXT Next INVARIANT Broken", 75],
  ["-continue -deadlock Dial", "INIT Init NEXT Next INVARIANT Small", 12],
  ["--max-depth 1 Dial", "INIT Init NEXT Next", 152],
  ["-simulate -dump states Dial", "", 1],
  ["-dumpTrace dot trace Dial", "", 1],
])("%s with %j ends with %i", (line, config, code) => {
  const ran = tlc(line, config);
  expect(ran.stdout).not.toContain("No error has been found");
  expect(ran.stdout).toMatch(/^Error: .*^Finished in /ms);
  expect(ran.code).toBe(code);
});

test("-tool frames the error and its states, and -dumpTrace writes them", () => {
  const line = "-tool -dumpTrace json out/trace.json -dumpTrace tla out/Trace.tla Dial";
  const { stdout } = tlc(line, "INIT Init NEXT Round INVARIANT Small");
  expect(stdout).toContain(`@!@!@STARTMSG 2110:1 @!@!@
Invariant Small is violated.
@!@!@ENDMSG 2110 @!@!@
@!@!@STARTMSG 2121:1 @!@!@
The behavior up to this point is:
@!@!@ENDMSG 2121 @!@!@
@!@!@STARTMSG 2217:4 @!@!@
1: <Initial predicate>
/\\ x = 0
/\\ side = "left"
`);
  const states = [0, 1, 2].map((x) => [x + 1, { x, side: "left" }]);
  expect(JSON.parse(fileOf("out/trace.json")).counterexample.state).toEqual(states);
  scratch.write(
    "out/Read.tla",
    '---- MODULE Read ----\nEXTENDS Trace\nASSUME <<3, [x |-> 2, side |-> "left"]>> \\in CounterExample.state\n====\n',
  );
  scratch.write("out/Read.cfg", "");
  expect(tlc("out/Read").code).toBe(0);
});

test("-dump lists the states within the constraints", () => {
  expect(tlc("-dump states Dial", "INIT Init NEXT Next CONSTRAINT Small").code).toBe(0);
  expect(fileOf("states.dump")).toBe(
    [0, 1, 1]
      .map((x, at) => `State ${at + 1}:\n/\\ x = ${x}\n/\\ side = "${at < 2 ? "left" : "right"}"\n\n`)
      .join(""),
  );
});

test("-dump dot has a node for each state and an edge for each step", () => {
  tlc("-dump dot,actionlabels,constrained graph Dial", "INIT Init NEXT Round CONSTRAINT Small");
  const label = (x: number): string => String.raw`"/\\ x = ${x}\n/\\ side = \"left\""`;
  expect(fileOf("graph.dot").split("\n").slice(6)).toEqual([
    `1 [label=${label(0)},style = filled]`,
    '1 -> 2 [label="Round",color="black",fontcolor="black"];',
    `2 [label=${label(1)},tooltip=${label(1)}];`,
    '2 -> 3 [label="Round",color="black",fontcolor="black"];',
    `3 [label=${label(2)},tooltip=${label(2)},style = filled, fillcolor=lightyellow];`,
    ...["{rank = same; 1;}", "{rank = same; 2;}", "}", "}", ""],
  ]);
});

test.each(["-dump states", "-simulate num=1"])("with %s a spec prints once for each evaluation", (flags) => {
  const { stdout, stderr } = tlc(`${flags} Dial`, "INIT Init NEXT Loud INVARIANT Small");
  expect(stderr).toBe('<<"at", 0>>\n<<"at", 1>>\n');
  expect(stdout).not.toContain("Warning");
});

test("-recover continues from a checkpoint in -metadir", () => {
  expect(tlc("-deadlock -checkpoint 1 -metadir meta --max-states 2 Dial").code).toBe(152);
  const kept = join("meta", readdirSync(join(scratch.directory, "meta"))[0]!);
  expect(tlc(`-recover ${kept} Dial`).code).toBe(151);
  expect(closing(tlc(`-deadlock -recover ${kept} Dial`))).toContain("11 states generated, 7 distinct");
  expect(existsSync(join(scratch.directory, kept))).toBe(false);
});

test("-seed decides what a spec draws, and a line says if it draws nothing", () => {
  expect(tlc("-seed 7 -deadlock Dial", "INIT Init NEXT Draw").stdout).toContain("random-seed=7");
  expect(tlc("-seed -7 Dial").stderr).toBe("dscheck: ignoring -seed: the spec makes no random choices\n");
});

describe("-simulate", () => {
  test("has no verdict even if its walks meet every state", () => {
    const ran = tlc(
      "-simulate num=2 -workers 2 -depth 9 --format json Dial",
      "SPECIFICATION Fair INVARIANT NotFive PROPERTY Returns",
    );
    expect(JSON.parse(ran.stdout)).toMatchObject({
      verdict: "stopped",
      properties: [{ verdict: "undecided" }, { verdict: "undecided" }],
      states: { generated: 37, depth: 9 },
      sampled: { walks: { count: 4, depth: 9 } },
    });
    expect(ran.code).toBe(0);
  });

  test.each([
    ["-depth 3", "INIT Init NEXT Next", 0, ""],
    ["-depth 4", "INIT Init NEXT Next", 11, "Deadlock reached."],
    ["-depth 4", "INIT Init NEXT Next CONSTRAINT Small", 0, ""],
    ["-depth 4", "INIT Init NEXT Next CONSTRAINT Small INVARIANT Small", 12, "Invariant Small is violated."],
    ["-depth 4", "SPECIFICATION Fair INVARIANT Shallow", 12, "Invariant Shallow is violated."],
    ["-depth 4", "SPECIFICATION Fair PROPERTY Rises", 13, "Action property Rises is violated."],
    ["-depth 2", "SPECIFICATION Fair PROPERTY Settles", 0, ""],
    ["-depth 3", "SPECIFICATION Fair PROPERTY Settles", 13, "Temporal property Settles was violated."],
    [
      "-depth 3",
      "SPECIFICATION Fair POSTCONDITION TwoWalks",
      10,
      "Dial.tla:18: POSTCONDITION TwoWalks is false",
    ],
    ["-deadlock -seed 1", "INIT Init NEXT Draw INVARIANT NotFive", 12, "Invariant NotFive is violated."],
  ])("%s with %s ends with %i", (flags, config, code, error) => {
    const ran = tlc(`-simulate num=200 ${flags} Dial`, config);
    expect(/^Error: (.*)/m.exec(ran.stdout)?.[1] ?? "").toBe(error);
    expect(ran.stdout).not.toMatch(/HOLDS|completed/);
    expect(ran.code).toBe(code);
  });

  test("prints a command that repeats the walk", () => {
    const withoutTime = ({ stdout }: Ran): string =>
      stdout.replace(/^(Time|Starting|Progress|Finished)\b.*\n/gm, "");
    const first = tlc("-simulate Dial");
    const again = tlc(/^Command +npx dscheck tlc (.*)/m.exec(first.stdout)![1]!);
    expect(withoutTime(again)).toBe(withoutTime(first));
  });
});

describe("an infinite spec", () => {
  scratch.write(
    "Up.tla",
    `---- MODULE Up ----
EXTENDS Integers
VARIABLE x
Spec == x = 0 /\\ [][x' = x + 1]_x
Falls == <>(x < 0)
====
`,
  );
  scratch.write("Up.cfg", "SPECIFICATION Spec PROPERTY Falls");

  test("has a liveness counterexample within --max-depth", () => {
    const { code, stdout } = tlc("Up --max-depth 2");
    expect([code, stdout]).toEqual([13, expect.stringContaining("VIOLATED: temporal property Falls")]);
  });

  test("does not pass at the time limit while liveness is undecided", { tags: "costly" }, () => {
    expect([13, 152]).toContain(tlc("-Dtlc2.TLC.stopAfter=1 Up").code);
  });
});

test("a run does not pass if its time ends while the spec loads", { tags: "costly" }, () => {
  scratch.write(
    "SlowStart.tla",
    `---- MODULE SlowStart ----
EXTENDS Integers
VARIABLE x
ASSUME \\A a, b, c \\in 1..30000 : a + b + c > 1
Spec == x = 0 /\\ [][x' = 1 - x]_x
ReachesTwo == <>(x = 2)
====
`,
  );
  scratch.write("SlowStart.cfg", "SPECIFICATION Spec PROPERTY ReachesTwo");
  expect(tlc("-Dtlc2.TLC.stopAfter=1 SlowStart").code).toBe(152);
});

test("-checkpoint does not keep a spec from the ordered search, and says that it has no effect", () => {
  const { code, stderr } = tlc("-checkpoint 60 -deadlock Dial", "INIT Init NEXT Next INVARIANT Shallow");
  expect([code, stderr]).toEqual([0, expect.stringContaining("ignoring -checkpoint")]);
});

test("operators that only Java computes are refused, also where a file defines them", () => {
  const module = (name: string, text: string) =>
    scratch.write(`${name}.tla`, `---- MODULE ${name} ----\n${text}\n====\n`);
  module("Statistics", "ChiSquare(a, b, c) == TRUE");
  module("Even", 'EXTENDS Statistics\nASSUME ChiSquare(1, 2, "0.05")');
  scratch.write("Even.cfg", "");
  expect(tlc("Even")).toMatchObject({
    code: 150,
    stderr: expect.stringContaining("ChiSquare is not supported"),
  });
  scratch.write("Even.class", "");
  expect(tlc("Even")).toMatchObject({
    code: 150,
    stderr: expect.stringContaining("Even.class: Java overrides"),
  });
});

test.each([
  [0, "FALSE /\\ x = 0", "ASSUME 1 = 1", "INIT Init NEXT Next"],
  [0, "FALSE", "ASSUME 1 = 1", "SPECIFICATION Spec"],
  [10, "FALSE /\\ x = 0", "ASSUME 1 = 2", "INIT Init NEXT Next"],
  [150, "FALSE /\\ x = 0", "", "INIT Init NEXT Next"],
  [150, "FALSE /\\ x = 0", "ASSUME 1 = 1", "INIT Init NEXT Next INVARIANT Zero"],
  [150, "On /\\ x = 0", "ASSUME 1 = 1", "INIT Init NEXT Next"],
])("a module without an initial state gives %i: %s, %s, %s", (code, init, assumption, config) => {
  const lines = [
    "CONSTANT On",
    "VARIABLE x",
    `Init == ${init}`,
    "Next == x' = x",
    "Zero == x = 0",
    assumption,
  ];
  scratch.write(
    "Unit.tla",
    `---- MODULE Unit ----\n${lines.join("\n")}\nSpec == Init /\\ [][Next]_x\n====\n`,
  );
  scratch.write("Unit.cfg", `CONSTANT On = FALSE ${config}`);
  expect(tlc("-workers 1 Unit").code).toBe(code);
});

test("a violation before the error of a later branch has a full report, and its trace replays", () => {
  scratch.write(
    "Branch.tla",
    String.raw`---- MODULE Branch ----
VARIABLE x
Init == x = 0
Next == x = 0 /\ (x' = 1 \/ x' = CHOOSE n \in {} : TRUE)
Inv == x = 0
====`,
  );
  scratch.write("Branch.cfg", "INIT Init NEXT Next INVARIANT Inv");
  const run = (line: string) => dscheck(line.split(" "), scratch.directory);
  expect(run("Branch.tla --workers 2 --report json=branch.json --report scenario=branch.yaml").code).toBe(12);
  expect(JSON.parse(fileOf("branch.json"))).toMatchObject({
    properties: [{ name: "Inv", verdict: "violated" }],
    violations: [{ steps: 1, reads: [{}] }],
  });
  for (const file of ["branch.json", "branch.yaml"])
    expect(run(`replay ${file}`), file).toMatchObject({ code: 0, stdout: expect.stringContaining("Inv") });
});

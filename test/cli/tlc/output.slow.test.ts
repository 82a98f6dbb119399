/** The lines of `dscheck tlc` that scripts and editors read. */
import { afterAll, expect, test } from "vitest";
import { differencesFrom } from "../../../src/changes/gate/recorded-check.ts";
import { durationText } from "../../../src/cli/tlc/output/message.ts";
import { TlcOutput } from "../../../src/cli/tlc/output/tlc-output.ts";
import { dscheck, type Ran, Scratch } from "../binary.ts";

const { raw } = String;
const scratch = new Scratch();
afterAll(() => scratch.remove());

const FLIP = "Flip(1) line 4, col 1 to line 4, col 1 of module M";

/** Checks a module that has `definitions` in line 7. */
function tlc(definitions: string, config: string, ...flags: string[]): Ran {
  scratch.write(
    "M.tla",
    raw`---- MODULE M ----
EXTENDS Naturals, TLC
VARIABLES x, y
Flip(n) == x' = n - x /\ y' = y
Init == x = 0 /\ y = 0
Next == Flip(1) Spec == Init /\ [][Next]_<<x, y>> /\ WF_x(Next)
${definitions}
====`,
  );
  scratch.write("M.cfg", config.startsWith("INIT") ? config : `SPECIFICATION Spec ${config}`);
  return dscheck(["tlc", ...flags, "M"], scratch.directory);
}

const codesIn = (text: string): string => text.match(/(?<=STARTMSG )\d+/g)?.join(" ") ?? "";

test("a liveness violation has the wording of both versions of TLC, and a lasso", () => {
  const { stdout } = tlc("P == <>[](x = 0)", "PROPERTY P");
  expect(stdout).toContain(raw`
Error: Temporal property P was violated.
Error: Temporal properties were violated.
Error: The following behavior constitutes a counter-example:

State 1: <Initial predicate>
/\ x = 0
/\ y = 0

State 2: <${FLIP}>
/\ x = 1
/\ y = 0

Back to state 1: <${FLIP}>
`);
  expect(stdout).toMatch(/^States .*^Verdict .*\nFinished in [\w ]+ at \([\d-]{10} [\d:]{8}\)\n$/ms);
});

test("each property that is false at the first failing depth is named, but not one that throws", () => {
  const { stdout } = tlc(
    raw`Two == Flip(2) \/ Flip(1) A == x # 1 B == x # 2 C == x = 0 D == <<TRUE>>[x + 1] P == [][x' = 0]_x`,
    "INIT Init NEXT Two INVARIANTS A B C D PROPERTY P",
  );
  expect(stdout.match(/(?<=^Error: ).*(?= is violated\.$)/gm)).toEqual([
    "Invariant A",
    "Invariant B",
    "Invariant C",
    "Action property P",
  ]);
});

function expectError(definitions: string, config: string, code: number, text: string): void {
  expect(tlc(definitions, config)).toMatchObject({ code, stdout: expect.stringContaining(text) });
}

test.each([
  ["P == [][<<1>>[x'] = 1]_x", "PROPERTY P", 76, "Error: Evaluating action property P failed.\n"],
  ["ASSUME FALSE", "", 10, " of module M is false.\n"],
])("%s with %j gives code %i and TLC's error", expectError);

test.each([
  ["P == (", "", 150, "Error: Parsing or semantic analysis failed.\n"],
  ["ASSUME <<>>[1]", "", 10, "Error: Evaluating assumption line 7"],
  ["", "CONSTANT =", 151, "Error: TLC found an error in the configuration file at line 1\n"],
  ["P == x = 1", "INVARIANT P", 12, "Error: Invariant P is violated by the initial state:\n/\\ x = 0\n"],
  ["P == x = 1", "PROPERTY P", 13, "Error: Property P is violated by the initial state:\n/\\ x = 0\n"],
  ["P == <<TRUE>>[x + 1]", "INVARIANT P", 76, "Error: Evaluating invariant P failed.\n"],
  ["P == x = 1", "INVARIANT P", 12, "\nError: Invariant P is violated by the initial state.\n"],
  ["P == <<TRUE>>[x + 1]", "INVARIANT P", 76, "\nError: P: "],
  ["P == <>(x = 1)", "INIT Init NEXT Next PROPERTY P", 13, "\nState 2: Stuttering\n"],
  [raw`N == Next /\ Assert(x = 0, "no")`, "INIT Init NEXT N", 14, 'the second argument was:\n"no"\n'],
  ["P == FALSE", "POSTCONDITION P", 10, "Error: Postcondition P at line 7"],
  ["P == <<>>[1]", "POSTCONDITION P", 10, "Error: Evaluating postcondition P at line 7"],
])("%s with %j gives code %i and TLC's error", expectError);

test("the command of VS Code gets modules, steps, coverage and an end", () => {
  const flags = "-tool -modelcheck -fp 7 -dumptrace tlc t.tlc -workers 1 -coverage 1 -difftrace";
  const { stdout } = tlc("P == x = 0", "INVARIANT P", ...flags.split(" "));
  expect(codesIn(stdout).replaceAll(" 2200", "")).toBe(
    "2187 2220 2219 2185 2189 2190 2110 2121 2217 2217 2201 2773 2772 2202 2199 2194 2186",
  );
  expect(stdout).toContain("\n<Init line 5, col 1 to line 5, col 1 of module M>: 1:1\n");
  expect(stdout).toContain(`\nParsing file ${scratch.directory}`);
  expect(stdout).toContain(`\n2: <${FLIP}>\n/\\ x = 1\n/\\ y = 0\n\n`);
  expect(stdout).toContain(`\n<${FLIP.replace("(1)", "")}>: 1:1\n`);
});

test("-tool gives the place of a syntax error in the parser's output", () => {
  const { stdout } = tlc("P == nope", "", "-tool");
  expect(codesIn(stdout)).toBe("2220 2219 3002 2186");
  expect(stdout).toContain("*** Errors: 1\nline 7, col 6 to line 7, col 6 of module M\n");
});

test("progress is printed once a minute, and a liveness check is announced once", () => {
  const output = new TlcOutput(
    { isTool: true, isSimulation: false, hasCoverage: false, variables: "all" },
    [],
  );
  const counts = {
    depth: 1,
    generated: 2000,
    distinct: 3,
    queued: 0,
    levels: [1, 2],
    memoryBytes: 0,
    growing: "",
  };
  const printed = [1, 3, 62, 63, 100, 200].map((seconds) =>
    output.progress({ ...counts, seconds, isDeciding: seconds >= 100 }),
  );
  expect(printed.slice(1).map(codesIn)).toEqual(["2200", "", "2200", "2192", ""]);
  expect(printed[1]).toMatch(/^Progress\(2\) at .{19}: 2,000 states generated, 3 distinct states found, 0 /m);
});

test("a duration has its two largest units", () => {
  expect([5e3, 125e3, 3.72e6, 9e7].map(durationText)).toEqual(["05s", "02min 05s", "01h 02min", "1d 01h"]);
});

test.each(["TypeOK OneLeader", "OneLeader TypeOK"])(
  "invariants that fail in one state are named in the order %s",
  (names) => {
    const { stdout } = tlc("TypeOK == x = 0 OneLeader == x < 1", `INVARIANTS ${names}`);
    expect(stdout.match(/(?<=^Error: Invariant )\w+/gm)).toEqual(names.split(" "));
  },
);

test("a recorded trace length applies to an invariant that fails together with an earlier one", () => {
  tlc("TypeOK == x = 0 OneLeader == x < 1", "INVARIANTS TypeOK OneLeader");
  const check = { spec: "M.tla", expect: "violated:OneLeader", counts: { traceLength: 1 } };
  const { stdout } = dscheck([check.spec, "--expect", check.expect, "--format", "json"], scratch.directory);
  expect(differencesFrom(check, JSON.parse(stdout), { outcome: String, count: String })).toEqual([]);
});

/** `dscheck tlc` with StateDeque. ../runs.test.ts compares the order of that search with TLC's. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { translate } from "../../../src/cli/tlc/flags.ts";
import { withJavaOptions } from "../../../src/cli/tlc/java-options.ts";
import { dscheck, type Ran, Scratch } from "../../cli/binary.ts";

const QUEUE = "-Dtlc2.tool.queue.IStateQueue";
const DEQUE = `${QUEUE}=StateDeque`;

const scratch = new Scratch();
afterAll(() => scratch.remove());

scratch.write("Bits.cfg", "INIT Init NEXT Next INVARIANT Short");
scratch.write(
  "Bits.tla",
  String.raw`---- MODULE Bits ----
EXTENDS Naturals, Sequences
VARIABLE x
Init == x = <<>>
Next == \E bit \in {0, 1} : x' = Append(x, bit)
Short == Len(x) < 40
====`,
);

test("a deep violation is found at once, and no report calls its trace a shortest one", () => {
  const words = ["tlc", "Bits", "--max-states", "999", "--report", "junit=junit.xml"];
  const { code, stdout } = dscheck(words, scratch.directory, { JAVA_TOOL_OPTIONS: DEQUE });
  expect(code).toBe(12);
  expect(stdout).toContain("80 states generated, 80 distinct states found, 39 states left on queue.");
  for (const report of [stdout, readFileSync(join(scratch.directory, "junit.xml"), "utf8")]) {
    expect(report).toContain("A trace from a depth-first search");
    expect(report).not.toContain("shortest");
  }
});

test("a stopped search claims no complete level", () => {
  const { code, stdout } = dscheck(["tlc", DEQUE, "Bits", "--max-states", "50"], scratch.directory);
  expect(code).toBe(152);
  expect(stdout).toMatch(/^Search +depth-first/m);
  expect(stdout).not.toMatch(/estimate|levels|complete/);
});

test("a search that must be repeated by levels gets a note, and never writes a file twice", () => {
  scratch.write(
    "Hop.tla",
    String.raw`---- MODULE Hop ----
EXTENDS Naturals, TLC, CSV
VARIABLE x
Init == x = 0
Next == x' = x + 3 \/ x' = x + 1
Short == TLCGet("level") < 9
Logged == CSVWrite("%1$s", <<x>>, "hop.csv")
====`,
  );
  const run = (config: string) => {
    scratch.write("Hop.cfg", `INIT Init NEXT Next CONSTRAINT Short ${config}`);
    return dscheck(["tlc", DEQUE, "Hop"], scratch.directory);
  };
  expect(run("").stdout).toMatch(/repeated breadth-first.*43 states generated, 21 distinct/s);
  const { code, stdout } = run("INVARIANT Logged");
  expect(code).toBe(0);
  expect(stdout).toMatch(/were repeated breadth-first.*43 states generated, 21 distinct/s);
  const lines = readFileSync(join(scratch.directory, "hop.csv"), "utf8").split("\n");
  expect(lines.filter((line) => line === "0")).toHaveLength(1);
});

/** Searches two paths from one state. The violation is on the path that the search takes last. */
function searchFork(definitions: string, config: string): Ran {
  scratch.write(
    "Fork.tla",
    String.raw`---- MODULE Fork ----
EXTENDS Integers, TLC
VARIABLE x
Init == x = 0
Next == (x <= 0 /\ x' = x - 1) \/ (x >= 0 /\ x' = x + 1)
Near == x # -4
${definitions}
====`,
  );
  scratch.write("Fork.cfg", `INIT Init NEXT Next ${config}`);
  return dscheck(["tlc", DEQUE, "Fork"], scratch.directory);
}

test.each(['TLCGet("diameter")', 'TLCGet("stats").diameter'])(
  "a bound on %s hides no violation",
  (diameter) => {
    const { code, stdout } = searchFork(`Short == ${diameter} < 9`, "CONSTRAINT Short INVARIANT Near");
    expect(code).toBe(12);
    expect(stdout).toContain("repeated breadth-first");
    expect(stdout).toMatch(/^ +one worker/m);
  },
);

test.each([
  [
    "CONSTRAINT Finite INVARIANT NearAtFirst",
    'Finite == x \\in -20..20 NearAtFirst == TLCGet("diameter") < 9 => Near',
  ],
  ["CONSTRAINT Noted Short INVARIANT Near", 'Noted == TLCSet(1, TLCGet("diameter")) Short == TLCGet(1) < 9'],
])("the diameter hides no violation with %s", (config, definitions) => {
  expect(searchFork(definitions, config).code).toBe(12);
});

test("a search that only prints and logs the diameter is not repeated", () => {
  scratch.write(
    "Shown.tla",
    String.raw`---- MODULE Shown ----
EXTENDS Naturals, TLC, CSV
VARIABLE x
Init == x = 0
Next == x' = 1 - x /\ PrintT(TLCGet("stats").diameter)
Logged == CSVWrite("%1$s", <<TLCGet("diameter")>>, "shown.csv")
====`,
  );
  scratch.write("Shown.cfg", "INIT Init NEXT Next INVARIANT Logged");
  const { code, stdout } = dscheck(["tlc", DEQUE, "Shown"], scratch.directory);
  expect(code, stdout).toBe(0);
  expect(stdout).toMatch(/^Search +depth-first/m);
});

test("a width for printed values is ignored with a note", () => {
  const flag = "-Dtlc2.value.Values.width=200";
  expect(translate([flag, "Bits"]).ignored.has(flag)).toBe(true);
});

test.each([
  "--max-depth 3",
  "--disk=kept",
  "-recover kept",
  "-simulate",
  "-Dtlc2.tool.ModelChecker.BAQueue=true",
  `${QUEUE}=MemStateQueue`,
])("StateDeque is ignored with a note, if it is followed by %s", (other) => {
  const { isDepthFirst, ignored } = translate([DEQUE, ...other.split(" "), "Bits"]);
  expect(isDepthFirst).toBe(false);
  expect([...ignored.keys()].join()).toContain(QUEUE);
});

test("TLC's properties are read from Java's environment variables, in Java's order", () => {
  const environment = {
    _JAVA_OPTIONS: "-Xmx1g '-Dtlc2.TLC.stopAfter=3'",
    JDK_JAVA_OPTIONS: ' -DTLA-Library="my modules"\n',
    JAVA_TOOL_OPTIONS: '-Dtlc2.TLC.ide=1 -Dtlc2.a=1 -Dother="x -Dtlc2.TLC.ide=2"',
  };
  expect(withJavaOptions(["Bits"], environment)).toEqual([
    "-Dtlc2.TLC.ide=1",
    "-DTLA-Library=my modules",
    "Bits",
    "-Dtlc2.TLC.stopAfter=3",
  ]);
});

/** `dscheck tlc -simulate` with several workers. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { withoutChecksum } from "../../support/checksum.ts";
import { dscheck, type Ran, Scratch } from "../binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const STEP = "Next == x' = x + 1";

function simulate(flags: string, definitions: string, config = ""): Ran {
  scratch.write(
    "Walk.tla",
    `---- MODULE Walk ----
EXTENDS Naturals, Sequences, FiniteSets, TLC, TLCExt, CSV
VARIABLE x
Me == TLCGet("stats").worker
Init == x = 0
${definitions}
====
`,
  );
  scratch.write("Walk.cfg", `INIT Init NEXT Next ${config}`);
  return dscheck(`tlc -workers 2 -seed 1 -simulate ${flags} Walk`.split(" "), scratch.directory);
}

const fileOf = (name: string): string => withoutChecksum(readFileSync(join(scratch.directory, name), "utf8"));

test("each worker has its own walks, registers and files, and the postcondition sees all", () => {
  const { code, stderr } = simulate(
    "num=2,file=out/w -depth 3",
    String.raw`ASSUME TLCSet(1, 0) /\ PrintT(TLCGet("config").worker) /\ CSVWrite("head", <<>>, "log.csv")
${STEP} /\ TLCSet(1, TLCGet(1) + 1 + Me) /\ (Me = 1 => CSVWrite("%1$s", <<x>>, "log.csv"))
Second == Me = 1
After == PrintT(<<TLCGet(1), TLCGet("all")[1], TLCGet("stats").traces, TLCGet("generated"), CSVRecords("log.csv")>>)`,
    "POSTCONDITION After _POSSIBLE Second",
  );
  expect(stderr).toBe("2\n<<6, <<6, 12>>, 4, 13, 7>>\n");
  expect(fileOf("log.csv")).toBe("head\n0\n1\n2\n0\n1\n2\n");
  expect(readdirSync(join(scratch.directory, "out"))).toEqual(["w_0_0", "w_0_1", "w_1_0", "w_1_1"]);
  expect(fileOf("out/w_1_1")).toMatch(/<Next line 7, .* of module Walk>\nSTATE_4 == \nx = 3\n+=+\n$/);
  expect(code).toBe(0);
});

const TWO_FAULTS = `${STEP}
Late == Me = 0 => x < 9
Early == Me = 1 => x < 4
After == PrintT(Cardinality(CounterExample.state))`;

test("the violation after the fewest steps is reported, although its worker starts later", () => {
  const { code, stdout, stderr } = simulate(
    "-depth 20",
    TWO_FAULTS,
    "INVARIANT Late Early POSTCONDITION After",
  );
  expect(stdout.match(/^Error: Invariant \w+/gm)).toEqual(["Error: Invariant Early"]);
  expect(stderr).toBe("5\n");
  expect(code).toBe(12);
});

test("-continue reports the violations of all workers", () => {
  const { stdout } = simulate("num=2 -continue", TWO_FAULTS, "INVARIANT Late Early");
  expect(stdout.match(/(?<=^Error: Invariant )\w+/gm)).toEqual(["Early", "Late"]);
});

test.each([
  ["a deadlock", String.raw`${STEP} /\ Me = 0`, "", 11],
  ["an error", "Next == x' = IF Me = 1 THEN Head(<<>>) ELSE x", "", 75],
  ["a liveness violation", "Next == x' = Me\nStays == <>[](x = 0)", "PROPERTY Stays", 13],
  ["an exit", String.raw`${STEP} /\ TLCSet("exit", Me = 1)`, "", 0],
])("%s in the second worker ends the endless walks of the first", (_, definitions, config, code) => {
  expect(simulate("-depth 5", definitions, config).code).toBe(code);
});

test("a violation is reported although another worker is stuck", { tags: "costly" }, () => {
  const stuck = String.raw`${STEP} /\ (Me = 0 => ~\E a, b, c \in 1..9999 : a + b + c = x)`;
  const ran = simulate("-Dtlc2.TLC.stopAfter=8", `${stuck}\nSmall == x < 3`, "INVARIANT Small");
  expect(ran.stdout).toContain("Error: Invariant Small is violated.");
  expect(ran.code).toBe(12);
});

test("a worker sees the registers of another during its walks", { tags: "costly" }, () => {
  const definitions = String.raw`ASSUME TLCSet(1, 0)
${STEP} /\ TLCSet(1, Me + 1)
Unseen == Me = 1 => TLCGet("all")[1] # <<1, 2>>`;
  expect(simulate("-depth 5", definitions, "INVARIANT Unseen").code).toBe(12);
});

test("the postcondition is evaluated at the time limit", { tags: "costly" }, () => {
  const ran = simulate(
    "-Dtlc2.TLC.stopAfter=6",
    `${STEP}\nAfter == TLCGet("stats").traces = 0`,
    "POSTCONDITION After",
  );
  expect(ran.stdout).toContain("POSTCONDITION After is false");
});

test("workers draw different values, and the same seed repeats them", { tags: "costly" }, () => {
  const definitions = String.raw`Next == \E n \in 1..999 : x' = <<n, RandomElement(1..9999)>>`;
  const drawn = (): string[][] => {
    simulate("num=1,file=d -depth 1", definitions);
    return ["d_0_0", "d_1_0"].map((name) => /<<(\d+), (\d+)>>/.exec(fileOf(name))!.slice(1));
  };
  const first = drawn();
  expect(new Set(first.flat()).size).toBe(4);
  expect(drawn()).toEqual(first);
});

test("an action between enabled neighbours is chosen less often, as in TLC", () => {
  // The strides of four actions are 1 and 3, so the disabled fourth passes its turn only to the first or the third.
  const definitions = String.raw`ASSUME \A n \in 1..3 : TLCSet(n, 0)
Next == \E n \in 1..4 : n < 4 /\ x' = n /\ TLCSet(n, TLCGet(n) + 1)
Eighths == PrintT([n \in 1..3 |-> (TLCGet(n) + 500) \div 1000])`;
  expect(simulate("num=80", definitions, "POSTCONDITION Eighths").stderr).toBe("<<3, 2, 3>>\n");
});

test.each([
  ["a call with a variable as argument", "Both(x)"],
  ["an instance", "Other!Both(0)"],
])("%s is one action, whose successors are all generated", (_, next) => {
  const both = String.raw`Both(v) == x' = v \/ x' = 1`;
  scratch.write("Two.tla", `---- MODULE Two ----\nVARIABLE x\n${both}\n====\n`);
  const { stdout } = simulate("num=1 -depth 5", `Other == INSTANCE Two\n${both}\nNext == ${next}`);
  expect(stdout).toContain("The number of states generated: 21\n");
});

test("no skipped evaluation hides a change that a formula reads indirectly", () => {
  const conditions = {
    Defined: "IsLate",
    DefinedAgain: String.raw`y = "" /\ IsLate`,
    Enabled: String.raw`ENABLED (x = 3 /\ y' = y)`,
    Kept: String.raw`ENABLED (x' = 3 /\ UNCHANGED x)`,
    Level: 'TLCGet("level") = 4',
    Register: "TLCGet(1) = 3",
    Drawn: String.raw`y = "" /\ RandomElement(1..50) = 1`,
  };
  const names = Object.keys(conditions);
  const definitions = Object.entries(conditions).map(
    ([name, condition]) => String.raw`Not${name} == ~(${condition})
On${name} == (${condition}) /\ y' = "${name}" /\ x' = 9
Never${name} == x = 9 => y # "${name}"`,
  );
  scratch.write(
    "Hide.tla",
    String.raw`---- MODULE Hide ----
EXTENDS Naturals, TLC
VARIABLES x, y
ASSUME TLCSet(1, 0)
IsLate == \E n \in {3} : x = n
${definitions.join("\n")}
Init == x = 0 /\ y = ""
Next == (x < 5 /\ x' = x + 1 /\ y' = y /\ TLCSet(1, x)) \/ ${names.map((name) => `On${name}`).join(" \\/ ")}
====
`,
  );
  const invariants = names.flatMap((name) => [`Not${name}`, `Never${name}`]).sort();
  scratch.write("Hide.cfg", `INIT Init NEXT Next INVARIANT ${invariants.join(" ")}`);
  const line = "tlc -simulate num=500 -depth 6 -seed 1 -continue -deadlock Hide";
  const { stdout } = dscheck(line.split(" "), scratch.directory);
  expect(stdout.match(/(?<=^Error: Invariant )\w+/gm)?.sort()).toEqual(invariants);
});

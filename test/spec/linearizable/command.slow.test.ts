/** `m.linearizable`, named ids and a spec without parameters, through the command. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { REPORT_KINDS } from "../../../src/report/formats/kinds.ts";
import { dscheck, type Ran, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const specWith = (name: string, model: string): string =>
  scratch.write(
    name,
    `import { defineSpec, register } from "dscheck";
export default defineSpec({ name: "store", model(m) {
  const ops = m.linearizable("Linearizable", register(null));
  m.final("End", () => true);
${model}
} });`,
  );

function check(...words: string[]) {
  const { code, stdout } = dscheck([...words, "--format", "json", "--workers", "1"]);
  return { code, ...JSON.parse(stdout) };
}

/** A register on one server, which forgets it in a restart. */
const volatile = specWith(
  "volatile.ts",
  `const nodes = m.scalarset("node", 1);
  const clients = m.scalarset("client", ["left", "right"]);
  const values = m.scalarset("value", 2);
  const data = m.perNode("data", nodes, null, { persistent: false });
  const waits = m.perNode("waits", clients, false);
  const calls = m.budget("calls", 3);
  m.faults(nodes);
  m.action("Write", { i: nodes, c: clients, v: values }, (s, { i, c, v }) =>
    !s.get(waits, c) && ops.returns(ops.call(s, c, { type: "write", value: v }), c, "ok").spend(calls).set(data, i, v));
  m.action("Read", { c: clients }, (s, { c }) =>
    !s.get(waits, c) && ops.call(s, c, { type: "read" }).spend(calls).set(waits, c, true));
  m.action("Answer", { i: nodes, c: clients }, (s, { i, c }) =>
    s.get(waits, c) && ops.returns(s, c, s.get(data, i)).set(waits, c, false));
  m.invariant("Other", () => true);`,
);

test("it holds with and without symmetry over clients and values, which merges states", () => {
  const [reduced, whole] = [check(volatile, "--audit", "full"), check(volatile, "--no-symmetry")];
  expect([reduced.verdict, whole.verdict]).toEqual(["holds-within", "holds-within"]);
  expect(reduced.symmetry).toEqual(expect.arrayContaining(["client", "value"]));
  expect(reduced.states.distinct * 2).toBeLessThan(whole.states.distinct);
});

test("a fault violates it, also in a simulation, but not if another property is selected", () => {
  const faulty = [volatile, "--faults", "restart=1"];
  for (const more of [[], ["--simulate", "--seed", "1"]])
    expect(check(...faulty, ...more).violations[0].story[0]).toBe(
      "No linearization exists after step 4: read of left returns null, but only v1 is possible.",
    );
  expect(check(...faulty, "--property", "Other").verdict).toBe("holds-within");
});

describe("a counterexample", () => {
  // The outcomes of Answer differ only in the result, which no variable of the spec holds.
  const spec = specWith(
    "stale.ts",
    `const roles = m.orderedIds("role", ["writer", "reader"]);
    const [writer, reader] = [roles.named("writer"), roles.named("reader")];
    const at = m.perNode("at", roles, 0);
    m.action("Write", { c: [writer] }, (s, { c }) =>
      s.get(at, c) < 2 && ops.timesOut(ops.call(s, c, { type: "write", value: 1 }), c).update(at, c, (n) => n + 1));
    m.action("Read", { c: [reader] }, (s, { c }) =>
      s.get(at, c) === 0 && s.get(at, writer) === 2 && ops.call(s, c, { type: "read" }).set(at, c, 1));
    m.action("Answer", { c: [reader] }, (s, { c }) =>
      s.get(at, c) === 1 && [1, 2].map((result) => ops.returns(s, c, result).set(at, c, 2)));
    m.startAfter(["Write(writer)"]);`,
  );
  const fileOf = (kind: string): string =>
    join(scratch.directory, `stale.${kind}${kind === "scenario" ? ".yaml" : kind === "itf" ? ".json" : ""}`);
  const textOf = (kind: string): string => readFileSync(fileOf(kind), "utf8");
  let ran: Ran;
  beforeAll(() => {
    const reports = Object.keys(REPORT_KINDS).flatMap((kind) => ["--report", `${kind}=${fileOf(kind)}`]);
    ran = dscheck([spec, "--workers", "1", ...reports]);
  });

  test("has a timeline, and names the result and the possible ones", () => {
    expect(ran.code).toBe(12);
    expect(ran.stdout).toContain(
      [
        "The operations of the clients, by step:",
        "          1 1 2 3",
        "  writer  [-]......  write(1) times out",
        "* reader      [-]    read returns 2, but only 1 or null is possible",
      ].join("\n"),
    );
    expect(JSON.parse(textOf("json")).violations[0].trace[3].operations).toEqual([
      {
        property: "Linearizable",
        does: "returns",
        client: "reader",
        operation: { type: "read" },
        result: 2,
        possible: [1, null],
      },
    ]);
  });

  test("shows the monitor in no format", () => {
    const kinds = Object.keys(REPORT_KINDS).filter((kind) => kind !== "html");
    expect(kinds.filter((kind) => /candidates|hasReturned|Linearizable\.\w/.test(textOf(kind)))).toEqual([]);
    for (const kind of ["text", "junit", "sarif", "github", "markdown", "mermaid"])
      expect(textOf(kind).replaceAll(/\s+/g, " "), kind).toContain("read of reader returns 2");
  });

  test.each(["json", "itf", "scenario"])("is replayed from %s", (kind) => {
    const { code, stdout } = dscheck(["replay", fileOf(kind)]);
    expect(stdout).toContain("returns 2, but only 1 or null is possible");
    expect(code).toBe(0);
  });
});

test.each([
  ['ops.call(s, 7, { type: "read" })', "the client 7 calls {type: read} while its call {type: read} is open"],
  ["ops.returns(s, 7, null)", "the client 7 has no open call for returns()"],
])("misuse by %s is an error with a trace", (call, message) => {
  const { verdict, error, violations } = check(specWith("misuse.ts", `m.action("Go", (s) => ${call});`));
  expect([verdict, violations[0].kind]).toEqual(["failed", "property-error"]);
  expect(error.message).toContain(message);
});

test("it is vacuous if no operation returns", () => {
  const model = 'm.action("Go", (s) => ops.fails(ops.call(s, 1, { type: "read" }), 1));';
  expect(check(specWith("vacuous.ts", model)).properties).toEqual([
    { name: "Linearizable", kind: "invariant", verdict: "vacuous", why: "no operation ever returns" },
  ]);
});

test("an array in an operation is refused with the rewritten line", () => {
  const model = 'm.action("Go", (s) => ops.call(s, 1, { type: "write", value: [1] }));';
  const { code, error } = check(specWith("array.ts", model));
  expect(code).toBe(78);
  expect(error.message).toContain(`Write line 5 as \`${model.replace("[1]", "List([1])")}\``);
});

test("a result that only prints like the right one is said to have another type", () => {
  const spec = scratch.write(
    "alike.ts",
    `import { defineSpec } from "dscheck";
import { Map, Set } from "immutable";
export default defineSpec({ name: "alike", model(m) {
  const ops = m.linearizable("Linearizable", { initial: 0, apply: (n) => [n, Set()] });
  m.action("Get", (s) => ops.returns(ops.call(s, "c", "get"), "c", Map()));
} });`,
  );
  expect(dscheck([spec, "--workers", "1"]).stdout.replaceAll(/\s+/g, " ")).toContain(
    "but only {} is possible, with another type",
  );
});

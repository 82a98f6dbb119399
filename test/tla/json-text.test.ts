/** JSON texts that depend on how TLC represents a value. The expected texts are TLC's. */
import { expect, test } from "vitest";
import { idOfDoubt } from "../../src/report/doubts.ts";
import { takeObservations } from "../../src/spec/doubts.ts";
import type { DataFiles } from "../../src/tla/library/native.ts";
import { Program } from "../../src/tla/program.ts";
import { LIVE } from "../../src/tla/run/run.ts";
import { isString, tupleOf } from "../../src/tla/values/value.ts";

const { raw } = String;
const FILES: Record<string, string> = {
  object: '{"v":{}}',
  array: '{"v":[]}',
  log: '[{"n":1,"v":[]},{"n":2,"v":{}}]',
  mixed: raw`[{},[],"\u2028<"]`,
};

/** Evaluates an expression for `x = <<>>`. Returns its written text or string value, then the ids of its notes. */
function outputOf(expression: string, next = "x", warmUps = 0): string[] {
  const output: string[] = [];
  const files: DataFiles = {
    id: "",
    read: (file) => ({ bytes: Buffer.from(FILES[file]!), text: () => FILES[file]!, values: new Map() }),
    write(_, text) {
      output.push(text);
      return null;
    },
    warn: (message) => output.push(message),
    jsonMistake: () => null,
  };
  const text = raw`---- MODULE M ----
EXTENDS Naturals, Sequences, TLC, Json
VARIABLE x
Order == [a |-> 0, b |-> 0]
E == JsonDeserialize("object")
Log == JsonDeserialize("log")
Field == Log[2 - Len(x)].v
F == [i \in 1..2 |-> i]
R == [b |-> 1, a |-> 2]
Init == x = <<>>
Next == x' = ${next}
====`;
  const config = { file: "M.cfg", text: "INIT Init NEXT Next" };
  const program = new Program({ modules: [{ file: "M.tla", text }], config, files });
  const evaluate = program.evaluator(program.expression({ file: "e", text: expression }));
  for (let count = 0; count < warmUps; count++) evaluate([tupleOf([0])], null);
  const value = program.run.during(LIVE, () => evaluate([tupleOf([])], null));
  const notes = takeObservations().flatMap((one) => (one.type === "note" ? idOfDoubt(one.note) : []));
  return [...output, ...(isString(value) ? [value.text] : []), ...notes];
}

test.each([
  ["ToJson(E)", '{"v":{}}'],
  [raw`ToJson(<<E.v, <<>>, [i \in {} |-> 1], E.v @@ E.v, E.v \o <<>>>>)`, "[{},[],[],[],[]]"],
  [raw`ToJson([i \in 1..2 |-> E])`, '[{"v":{}},{"v":{}}]'],
  ['ToJsonObject(JsonDeserialize("mixed"))', raw`{"0":{},"1":[],"2":"\u2028<"}`],
  ["ToJsonObject(F)", "[1,2]"],
  ["ToJsonObject([F EXCEPT ![1] = 3])", "[3,2]"],
  ["ToJsonObject([<<1>> EXCEPT ![1] = 3])", '{"0":3}'],
  ["ToJsonObject(1 :> 2)", "[2]"],
  ["ToJsonObject(Tail(F))", '{"0":2}'],
  [raw`ToJsonObject(x \o <<>>)`, "{}"],
  ['JsonSerialize("out", E)', '{"v":{}}'],
  ['ndJsonSerialize("out", <<R, [b |-> 1, a |-> 2]>>)', '{"a":2,"b":1}\n{"b":1,"a":2}\n'],
])("%s is %j", (expression, text) => {
  expect(outputOf(expression, "<<E, F>>")).toEqual([text]);
});

test.each([
  ["ToJson(x)", 'JsonDeserialize("array").v', "[]"],
  ["ToJson(x)", "Print(ToJson([e |-> E, x |-> x]), x)", "[]"],
  ["ToJson(x)", "LET N(line) == line.n IN Append(x, N(Log[Len(Log)]))", "[]"],
  ["ToJson(x)", raw`IF "v" \in DOMAIN E /\ E.v = x THEN Log[1].v ELSE x`, "[]"],
  ["ToJsonObject(x)", 'Append(x, TLCGet("level") + TLCGet(1))', "{}"],
  ["ToJsonObject(x)", raw`Append(x, [k \in {"a"} |-> 1 + 1])`, "{}"],
])("%s has one text if x' = %s", (expression, next, text) => {
  expect(outputOf(expression, next)).toEqual([text]);
});

test.each([
  ["ToJson(x)", "E.v"],
  ["ToJson(x)", "[e |-> E].e.v"],
  ["ToJson(x)", "LET V(line) == line.v IN V(Log[Len(x)])"],
  ["ToJson(x)", "LET e == IF x = x THEN E ELSE x IN e.v"],
  ["ToJson(x)", "LET Of(G(_)) == G(E) IN Of(LAMBDA e : e.v)"],
  ["ToJson(x)", "Head(Tail(Log)).v"],
  ["ToJson(x)", "JsonDeserialize(ToString(x))"],
  ["ToJsonObject(x)", "F"],
  ["ToJsonObject(x)", "x @@ x"],
])("%s gets a note if x' = %s, also in output", (expression, next) => {
  const [text, name] = expression === "ToJson(x)" ? ["[]", "empty"] : ["{}", "sequence"];
  expect(outputOf(expression, next)).toEqual([text, `json-text:${name}`]);
  expect(outputOf(`PrintT(${expression})`, next)).toEqual([`json-output:${name}`]);
});

test("a cached quantifier distinguishes {} from []", () => {
  expect(outputOf(raw`ToString(\A i \in 1..50 : ToJson(Field) = "[]")`, "x", 300)).toEqual(["FALSE"]);
});

test("a key that TLC can print in two ways gets a note", () => {
  expect(outputOf("ToJson((1..2) :> 0)")).toEqual(['{"{1, 2}":0}', "json-text:key"]);
});

/** Warnings about likely mistakes. */
import { expect, test } from "vitest";
import { pluscalRemark } from "../../src/tla/pluscal.ts";
import { specOfTla } from "../../src/tla/spec.ts";
import { explore } from "../support/engine.ts";
import { errorOf } from "./support.ts";

const DOOR = "VARIABLES a, b\nLimit == 1";

function modelOf(text: string, config: string) {
  const modules = Object.entries({ M: `VARIABLE x\n${text}`, Door: DOOR }).map(([name, body]) => ({
    file: `${name}.tla`,
    text: `---- MODULE ${name} ----\nEXTENDS Naturals\n${body}\n====`,
  }));
  const spec = specOfTla({ modules, config: { file: "M.cfg", text: config } });
  return spec.instantiate(spec.resolve({}));
}

const TOGGLE = "Init == x = 0\nNext == x' = 1 - x";
const CHECK = "INIT Init NEXT Next INVARIANT Inv";

test("a state predicate under PROPERTY is reported for the initial states, with a warning", () => {
  const model = modelOf(
    `${TOGGLE}\nZero == x = 0\nLow == [](x < 2)`,
    "INIT Init NEXT Next PROPERTY Zero Low",
  );
  expect(explore(model).properties.map(({ isInitial }) => isInitial)).toEqual([true, undefined]);
  expect(model.dialect!.unused.map(({ name }) => name)).toEqual(["Zero"]);
});

test.each([
  ["Inv == 1 < 2", "Inv mentions no variable"],
  ["Limit == 2\nINSTANCE Door WITH a <- x, b <- x\nInv == x < Limit", "Limit is defined twice"],
])("%j has a warning", (text, message) => {
  const { unused } = modelOf(`${TOGGLE}\n${text}`, CHECK).dialect!;
  expect(unused.map((remark) => remark.message.split(",")[0])).toEqual([message]);
});

test.each([
  ["x' = [x EXCEPT !.cuont = 1]", ["EXCEPT"]],
  ["x' = [x EXCEPT !.count = 1] /\\ UNCHANGED x", ["UNCHANGED"]],
  ["x' = [x EXCEPT !.count = 1]", []],
  ["x' = IF x.count = 7 THEN [x EXCEPT !.cuont = 1] ELSE x", []],
])("the search of %s warns of %j", (next, kinds) => {
  const model = modelOf(`Init == x = [count |-> 0]\nNext == ${next}`, "INIT Init NEXT Next");
  for (const audit of [false, "full"] as const) {
    const { specWarnings } = explore(model, { audit, deadlock: false });
    expect(specWarnings.map(({ message, location }) => [message.split(" ")[4], location!.line])).toEqual(
      kinds.map((kind) => [kind, 5]),
    );
  }
});

const algorithm = (step: number): string => `(* --algorithm A { variable n = 0; { n := ${step} } } *)`;
const translation = (marker: string): string =>
  `\\* BEGIN TRANSLATION ${marker}\nVARIABLE n\nInit == n = 0\nNext == n' = 1\n\\* END TRANSLATION`;

test.each([
  [algorithm(1), "has no translation"],
  [`${algorithm(2)}\n${translation("")}`, "is out of date: it lacks 2"],
  [
    `${algorithm(1)}\n${translation('(chksum(pcal) = "1" /\\ chksum(tla) = "1")')}`,
    "was edited after it was made",
  ],
  [`${algorithm(1)}\n${translation("")}`, undefined],
])("PlusCal: %j %s", (body, problem) => {
  const remark = pluscalRemark({ file: "M.tla", text: `---- MODULE M ----\n${body}\n====` });
  expect(remark?.message.match(/algorithm (.*);/)?.[1]).toBe(problem);
});

test("a module that has only an algorithm is refused", () => {
  expect(errorOf(() => modelOf(algorithm(1), CHECK))).toMatch(
    /^4:1 The PlusCal algorithm has no translation/,
  );
});

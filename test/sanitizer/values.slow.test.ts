/** Expressions on ids and collections that plain JavaScript would silently answer with false or undefined. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { searchWithNotes } from "../support/doubts.ts";
import { type BundledSpec, bundledText } from "../support/engine.ts";

const LENGTH = "reads length of an Immutable.js List, which is always undefined; use size";
const INDEX = "reads [0] of an Immutable.js List, which is always undefined; use get(...)";
const JOINED = "joins the id west to a string with +, which gives its number, 1";
const SET_AND_LIST = "with a Set and a List or sequence, which have the same contents";

/** By topic, expressions that must be true. `two` is an array of two of the five nodes, and `votes` is their Set. */
const TRUE = {
  "sets of ids are compared by their members": [
    "pairs.has(two) && pairs.has(votes) && !pairs.has(nodes) && !pairs.has(votes.clear())",
    "pairs.has(two.map((one) => one)) && nodes.subsets().has(ISet())",
    "pairs.toSet().has(votes) && pairs.toSet().has(two) && !pairs.toSet().has(nodes.toSet())",
    "two.subsets().toSet().has(votes) && List(pairs).includes(votes)",
    "pairs.toMap(() => 1).get(two) === 1 && pairs.toMap(() => 1).get(votes) === 1",
    "pairs.others(two).size === 9 && pairs.others(votes).size === 9",
    "pairs.includes(two) && pairs.includes(votes) && pairs.indexOf(two) >= 0 && !pairs.includes(nodes)",
    "new Set(pairs).has(two) && new Set(pairs).has(votes) && !new Set(pairs).has(nodes)",
    "pairs.every((a) => nodes.subsets(2).count((b) => a === b) === 1)",
    "same(two, votes) && is(votes, two) && votes.equals(two) && !is(votes, nodes) && !same(nodes, two)",
    "nodes.map(() => nodes.filter(() => true)).toSet().size === 1",
    "sites.subsets(2).has(sites.others(west))",
  ],
  "equal arrays of different nodes stay apart": [
    "((all) => all.every((a) => all.others(a).size === 4))(nodes.map(() => nodes.filter(() => true)))",
    "((all) => all.every((a) => all.others(a).size === 9))(nodes.map(() => 0).subsets(2))",
  ],
  "code may probe for a member": [
    "(log.length ?? log.size) === 2",
    "(empty.size || empty.length || 0) === 0",
    "(log.length ? log.length : log.size) === 2",
    "empty.length === 0 || empty.size === 0",
    'typeof log.length !== "number" && log.length === undefined && !Number.isInteger(log.length)',
    "(() => { const n = log.length; return n == null; })()",
    "(() => { const { length, size } = log; return (length ?? size) === 2; })()",
    "(log[0] ?? log.first()) === 1",
    "(Array.isArray(log) ? log[0] : log.get(0)) === 1",
    '(i.name ?? "none") === "none" && i.number === undefined',
  ],
  "other members work as in JavaScript": [
    '["size"].every((key) => log[key] === 2) && ["first"].every((key) => log[key]() === 1)',
    "log[Symbol.iterator] !== undefined && log.toArray()[1] === 2 && west.name.length === 4",
    "none?.log[0].name.length === undefined && none?.log.equals(log) === undefined",
    "new [Array][0](3).length === 3",
    "((all) => { all[0]++; [all[1]] = [5]; all.length -= 1; return String(all) === '2,5'; })([1, 2, 3])",
  ],
  "an array sorts ordered ids like <": [
    "[...sites].reverse().sort()[0] === west && sites.members.toSorted().indexOf(west) === 0",
    "((all) => { all.sort(); return all[0] === west; })([...sites])",
    "({ all: [...sites] })?.all.sort()[0] === west && none?.all.sort()[0] === undefined",
    "[10, 9].sort()[0] === 10",
  ],
  "+ gives an ordered id's number": ['"only/" + west === "only/1" && west + 1 === 2'],
  "values of different kinds and contents are unequal": [
    "!same(Entry(), value({ term: 1 })) && !same(ISet([1]), log) && !same(log, null)",
    "!is(ISet([1, 2]), List([1, 1])) && !empty.equals(IMap()) && ISet([log, log.toSet()]).size === 2",
  ],
};

type Rows = readonly (readonly [expression: string, message: string])[];

const REFUSED: Rows = [
  ["ISet([votes]).has(nodes)", "call toSet() on it"],
  ["(IMap()[west] = true)", "assigns to [west] of an Immutable.js Map"],
  ["same(1, cell)", "calls same() with the variable cell instead of its value"],
  ["is(cell, 1)", "calls is() with the variable cell"],
  ["value({}).equals(cell)", "calls equals() with the variable cell"],
];

/** These fail the invariant with an error. */
const MISTAKEN: Rows = [
  ["log.length > log.size", LENGTH],
  ["(({ log })?.log.length ?? 0) > 0", LENGTH],
  ["log.length ? log.last() > 0 : true", LENGTH],
  ["(() => { const { length } = log; return length > 0; })()", "with length, which is undefined"],
  ["log[0] === undefined", INDEX],
  ["[0].every((k) => (log[k] ?? 0) > 0)", INDEX],
  ["votes.length > 1", "reads length of an Immutable.js Set"],
  ["log.valueSeq().length > 1", "reads length of an Immutable.js sequence"],
  ["sites.toMap(() => 1)[west] > 0", "reads [west] of an Immutable.js Map"],
  ['i.name === "n1"', "reads the name of a model value of node"],
  ["i.number > 1", "reads the number of a model value of node"],
];

const NOTED: Rows = [
  ["pairs.has(List(two))", "calls has() on sets of ids with an array or another collection"],
  ["is(sites, sites.filter(() => true).reverse())", "the same ids in different orders"],
  [`"lock/" + west === \`lock/\${west}\``, JOINED],
  ['west + ":key" === west.name + ":key"', JOINED],
  ['"path/" + west === "path/west"', JOINED],
  ["same(List([Entry()]), List([value({ term: 0 })]))", "with a Record and a value object"],
  ["is(IMap({ term: 0 }), Entry())", "with a Map and a Record"],
  ["same(ISet([2, 1]), log)", SET_AND_LIST],
  ["votes.equals(two.toMap(() => 1).keySeq())", SET_AND_LIST],
  ["log.toSet().equals(log.toSet().sort())", "an ordered and an unordered collection"],
];

const FORMS = [
  ...Object.values(TRUE),
  ...[...REFUSED, ...MISTAKEN, ...NOTED].map(([expression]) => [expression]),
];

let spec: BundledSpec;
beforeAll(async () => {
  const functions = FORMS.map((form) => form.map((one) => `(i, two, votes, log) => ${one}`).join(",\n"));
  spec = await bundledText(`import { defineSpec, integer, same, value } from "dscheck";
import { is, List, Map as IMap, Record, Set as ISet } from "immutable";
const Entry = Record({ term: 0 }, "Entry"), empty = List(), [none] = [];
export default defineSpec({ name: "forms", parameters: { form: integer({ default: 0, meaning: "form" }) }, model(m, p) {
  const nodes = m.scalarset("node", 5), pairs = nodes.subsets(2);
  const sites = m.orderedIds("site", ["west", "east", "mid"]), [west] = sites.members;
  const cell = m.cell("cell", List([1, 2])), votes = m.cell("votes", ISet());
  m.initial((s) => pairs.map((pair) => s.set(votes, pair.toSet())));
  m.action("Stay", (s) => s);
  const forms = [${functions.map((form) => `[${form}]`).join(",\n")}];
  for (const [at, holds] of forms[p.form].entries())
    m.invariant(["Row", at].join(""), (s) =>
      nodes.some((i) => holds(i, nodes.filter((j) => s.get(votes).has(j)), s.get(votes), s.get(cell))));
} });`);
});
afterAll(() => spec.dispose());

test.each(Object.keys(TRUE).map((topic, form) => ({ topic, form })))("$topic", async ({ form }) => {
  const { failure, violations, states, notes } = await searchWithNotes(spec, { form });
  expect([failure, violations, states.distinct, notes]).toEqual([null, [], 1, []]);
});

describe("refused", () => {
  test.each(REFUSED)("%s", async (expression, message) => {
    const form = FORMS.findIndex(([first]) => first === expression);
    const { failure } = await spec.search({ deadlock: false }, { form });
    expect(failure?.message).toContain(message);
  });
});

describe("mistaken", () => {
  test.each(MISTAKEN)("%s", async (expression, message) => {
    const form = FORMS.findIndex(([first]) => first === expression);
    const { violations } = await spec.search({ deadlock: false }, { form });
    expect(violations).toMatchObject([{ kind: "property-error", message: expect.stringContaining(message) }]);
  });
});

describe("noted", () => {
  test.each(NOTED)("%s", async (expression, message) => {
    const form = FORMS.findIndex(([first]) => first === expression);
    const { failure, notes } = await searchWithNotes(spec, { form });
    expect([failure, notes]).toEqual([null, [expect.stringContaining(message)]]);
  });
});

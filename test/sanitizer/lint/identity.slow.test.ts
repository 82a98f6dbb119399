/** Comparisons of values, clocks and look-alike records in specs that are bundled and searched as the command does. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { type BundledSpec, bundledText } from "../../support/engine.ts";
import { sweepOf } from "../../support/full.ts";

const NATIVE = "calls equals() or is() with an array";
const LITERAL = "with an object or array literal; the comparison is false even though the contents are equal";
const AMBIGUOUS = "compares two equal values by object identity";
const HAS_CODE = "so the print could have effects";

/** Returns an expression that evaluates `text` under a condition on Math.random, and is true. */
const sometimes = (text: string, own = "{}"): string =>
  `((own) => { if (Math.random() < 2) console.assert(true, ${text}); return true; })(${own})`;

/**
 * Each expression is evaluated once by an action and once by an invariant, in a state where both nodes are alike. The second
 * column is its value, or a part of the message that refuses it.
 */
const FORMS: readonly (readonly [expression: string, answer: boolean | string])[] = [
  // Different contents.
  ["me.accepted === OTHER", false],
  ["me.log === me.log.pop()", false],
  ['me.set("term", 1) === me', false],
  ["[...me.log].includes(OTHER)", false],
  // Known to be one value.
  ["s.get(server, a).accepted === me.accepted", true],
  ["me.log.first() === me.log.get(0)", true],
  ['me.set("term", 0) === me', true],
  ['me.update("seen", (seen) => seen.add(value({ ballot: 0 }))) === me', true],
  ["me.seen.add(NONE) === me.seen", true],
  ["me.seen.clear() === ISet()", true],
  ["s.get(best) === s.get(best)", true],
  ["s.get(server, a).log.toArray().includes(me.log.last())", true],
  // Ambiguous, with the same result for both answers.
  ["me.accepted === NONE || is(me.accepted, NONE)", true],
  ["memoized(me.accepted) === 0 && memoized(you.accepted) === 0 && memoized(me) === 0", true],
  ["Array(12).fill(0).every(() => ((x) => x === NONE || x.ballot === 0)(value({ ballot: 0 })))", true],
  ["lazily(NONE) === 1", true],
  [
    "Array(12).fill(0).every(() => { const x = value({ ballot: 0 }); if (x === NONE) return true; return is(x, NONE); })",
    true,
  ],
  // Ambiguous.
  ["(answers.a ??= me.accepted === NONE)", AMBIGUOUS],
  ["me.accepted === NONE || me.term === 1", AMBIGUOUS],
  ["(assert.notStrictEqual(me.accepted, NONE), true)", AMBIGUOUS],
  ["me.accepted === NONE", AMBIGUOUS],
  ["(() => { if (me.accepted === NONE) { return true; } return me.term === 1; })()", AMBIGUOUS],
  ["me.accepted != you.accepted", AMBIGUOUS],
  ["me.log.clear() === List()", AMBIGUOUS],
  ["me === you", AMBIGUOUS],
  ["s.get(best) === NONE", AMBIGUOUS],
  ["me.log.first() === me.log.last()", AMBIGUOUS],
  ["me !== you && me.accepted === NONE", AMBIGUOUS],
  ["Object.is(me.accepted, NONE)", AMBIGUOUS],
  ["(() => { switch (me.accepted) { case NONE: return true; default: return false; } })()", AMBIGUOUS],
  ["me.log.toArray()?.includes(NONE)", AMBIGUOUS],
  ["[...me.log].lastIndexOf(NONE) === 1", AMBIGUOUS],
  ["Array.prototype.indexOf.call([NONE], me.accepted) === 0", AMBIGUOUS],
  ["new Set(me.log).size === 2", AMBIGUOUS],
  ["NAMES.has(me.accepted)", AMBIGUOUS],
  ["new WeakSet([NONE]).has(me.accepted)", AMBIGUOUS],
  ["me.log.asMutable().set(0, NONE).wasAltered()", "calls wasAltered()"],
  // Literals, and the internals of values.
  ["me.accepted === { ballot: 1 }", false],
  ["me.accepted === { ballot: 0 }", LITERAL],
  ["is(me.log, [NONE, NONE])", NATIVE],
  ["[{ ballot: 0 }].includes(me.accepted)", LITERAL],
  ["new Set([{ ballot: 0 }]).has(me.accepted)", LITERAL],
  ["IMap([[NONE, 1]]).get({ ballot: 0 }, 0) === 0", LITERAL],
  ["me.seen.delete({ ballot: 0 }).size === 1", LITERAL],
  ["me.accepted.equals({ ballot: 0 })", "calls equals() with an object literal"],
  ["Yes().equals({ term: 0 })", NATIVE],
  ["me.log.clear().equals([])", NATIVE],
  ["is(me.log.clear(), [])", NATIVE],
  ["is(ISet([1]), new Set([1]))", NATIVE],
  ["me.log.equals([{ ballot: 0 }, { ballot: 0 }])", NATIVE],
  ["ISet([2, 1]).sort().equals([1, 2])", NATIVE],
  ["IMap({ a: 1 }).keySeq().equals(['a'])", NATIVE],
  ["ISet([1]).equals(new Set([1]))", NATIVE],
  ["is(IMap({ a: 1 }), { a: 1 })", LITERAL],
  ["((missing) => me.log.clear() === missing)([])", false],
  ["me.log.equals([NONE, NONE])", NATIVE],
  ["is(ISet([1, 2]), [2, 1])", NATIVE],
  ["IMap([[NONE, 1]]).get({ ballot: 1 }, 0) === 0", true],
  ["Server({ ...me, term: 1 }).term === 1", "spreads a record"],
  ["(({ term, ...rest }) => Server(rest))(me).term === 0", "spreads a record"],
  ["({ ...IMap({ a: 1 }) }).a === 1", "spreads a record or collection"],
  ["value(me).term === 0", "calls value() on a record"],
  ["(({ a, ...rest }) => new rest.Box())({ a: 1, Box: class {} }) !== null", true],
  ["Object.getPrototypeOf(me.log) === Object.getPrototypeOf(List()) && me.log !== List.prototype", true],
  [
    "((a, b) => { if (a === b) return true; const n = a.ballot; return n === b.ballot; })(me.accepted, { ballot: 0 })",
    true,
  ],
  ["((b) => me.accepted === b || b.ballot === 0)({ ballot: 0 })", true],
  ["((b) => me.accepted === b || b.ballot === 1)({ ballot: 0 })", LITERAL],
  ["Object.assign({}, me).term === 0", "spreads a record"],
  ["(({ term, ...rest }) => ({ rest }))({ ...me.toObject() }).rest.log.size === 2", true],
  ["(() => { for (const _ in me.log) return true; })()", "uses for...in on a collection"],
  ["changed(me, { term: 1 }).term === 1", "calls changed() with a record"],
  ["Object.values(me.log).length === 2", "calls Object.values() on a collection"],
  ["Object.keys(me.toObject()).length === 4", true],
  ["isDeepStrictEqual(me.log, List([NONE]).push(NONE)) && !isDeepStrictEqual(me, you.set('term', 1))", true],
  ["JSON.stringify(value({ b: 1, a: 2 })) === JSON.stringify(value({ a: 2, b: 1 }))", true],
  ["(console.assert(true, me.term > 0 ? 0 : Date.now()), true)", true],
  // same()
  ["same(me.accepted, NONE) && same(me, you) && same(me.seen, ISet([NONE]))", true],
  ["same(Yes(), No()) || same(List([1]), Stack([1])) || same(IMap([[1, Yes()]]), IMap([[1, No()]]))", false],
  ["same(me.accepted, { ballot: 0 })", "calls same() with an array, a plain object"],
  ["same(IMap([[1, List([1])]]), List([1]).groupBy((n) => n))", false],
  ["same(ISet([1, 2]), ISet([2, 1]).sort())", false],
  ["same(ISet([1, 2]), ISet([3, 1]).sort())", false],
  [
    "same(IMap([[1, List([1])]]), List([1]).groupBy((n) => n).toMap()) && same(ISet([1, 2]), ISet([2, 1]).sort().toSet())",
    true,
  ],
  // Records that Immutable.js takes for equal.
  ["is(Yes(), No())", true],
  ["ISet([Yes()]).add(No()).size === 2", "mixes the types No and Yes"],
  ["IMap([[value({ of: Yes() }), 1]]).has(value({ of: No() }))", "mixes the types No and Yes"],
  ["ISet([List([1])]).has(Stack([1]))", "mixes the types List and Stack"],
  ["List([Yes()]).indexOf(No()) === 0", "mixes the types No and Yes"],
  ["same(ISet([Yes()]), ISet([No()]))", false],
  // Clocks.
  ["Math.random() < 2", "calls Math.random()"],
  ["random() < 2", "calls Math.random()"],
  ["new Date().getTime() > 0", "calls new Date()"],
  ["(() => { try { return performance.now() > 0; } catch { return true; } })()", "calls performance.now()"],
  ["(() => { const t = Date.now(); console.assert(true, t); return t > 0; })()", "calls Date.now()"],
  [
    "(() => { const t = Date.now(); console.assert(true, (Date.now() - t).toFixed(1)); return true; })()",
    true,
  ],
  ["new Date(0).getTime() === 0", true],
  [
    sometimes(
      "me.log.size, s.get(server, a).term, p.form, { a, at: new Date().toISOString().replace('T', ' ') }",
    ),
    true,
  ],
  [sometimes("own.at.get(0).n", "{ at: List([{ n: 0 }]) }"), true],
  [sometimes("own.getNext()", "new (class { n = 0; getNext() { return this.n++; } })()"), HAS_CODE],
  [sometimes("own.get(0).next", "List([{ n: 0, get next() { return this.n++; } }])"), HAS_CODE],
  [`(({ n, ...rest }) => ${sometimes("{ rest }")})({ n: 1, m: 2 })`, true],
  [sometimes("[...own]", "[1, 2].values()"), HAS_CODE],
  [sometimes("[...own]", "{ *[Symbol.iterator]() {} }"), HAS_CODE],
  ["((start) => (console.assert(true, (start ??= Date.now())), true))()", true],
  [
    "((start) => (console.assert(true, Date.now(), (start = Date.now()), (start &&= memo.clear())), true))()",
    "calls Date.now()",
  ],
  ["((own) => { if (Math.random() > 2) own = ''; console.assert(true, ...own); })([1].values())", HAS_CODE],
  [sometimes("'a'.replace('a', own.stop)", "{ stop: () => memo.clear() }"), HAS_CODE],
  [`(() => { try { return ${sometimes("own.a.b")}; } catch { return false; } })()`, "inside a try"],
  [`(() => { try { ${sometimes("own.a.b")}; } finally { return true; } })()`, "inside a try"],
  [`${sometimes("1")} && (() => { try { return JSON.parse("{"); } catch { return true; } })()`, true],
  [`(() => { try { throw new Error("own"); } catch { return ${sometimes("1")}; } })()`, true],
  [sometimes("'a'.replace('b', () => { throw 1; })"), "calls Math.random()"],
  [
    "((own) => ((async () => { if (Math.random() < 2) console.assert(await 1); own = true; })().catch(() => {}), own))(false)",
    "calls Math.random()",
  ],
];

const HEAD = `import { changed, defineSpec, integer, flag, same, value } from "dscheck";
import assert from "node:assert";
import { isDeepStrictEqual } from "node:util";
import { is, List, Map as IMap, Record, Set as ISet, Stack } from "immutable";
const [NONE, OTHER] = [value({ ballot: 0 }), value({ ballot: 1 })];
const Server = Record({ term: 0, accepted: NONE, log: List([NONE, NONE]), seen: ISet([NONE]) }, "Server");
const [Yes, No] = [Record({ term: 0 }, "Yes"), Record({ term: 0 }, "No")];
const NAMES = new Map([[NONE, "none"]]), memo = new Map(), { random } = Math;
const answers = {}, table = new Map(), lazily = (x) => (table.size > 0 ? table : table.set(NONE, 1)).get(x);
const memoized = (x) => { if (!memo.has(x)) memo.set(x, 0); return memo.get(x); };
export default defineSpec({ name: "forms",
  parameters: { form: integer({ default: 0, meaning: "form" }), acts: flag({ default: false, meaning: "in an action" }) },
  model(m, p) {
    const nodes = m.orderedIds("node", 2), [a, b] = nodes.members;
    const server = m.perNode("server", nodes, Server()), best = m.cell("best", NONE), seen = m.cell("seen", false);
    const forms = [`;

let spec: BundledSpec;
beforeAll(async () => {
  spec = await bundledText(`${HEAD}
${FORMS.map(([expression]) => `(s, me, you) => ${expression},`).join("\n")}
    ];
    const answer = (s) => forms[p.form](s, s.get(server, a), s.get(server, b));
    m.action("Look", (s) => s.set(seen, p.acts && answer(s)));
    m.invariant("False", (s) => !(p.acts ? s.get(seen) : answer(s)));
  } });`);
});
afterAll(() => spec.dispose());

const CASES = FORMS.flatMap(([expression, answer], form) =>
  sweepOf(2, [true, false], form).map((acts) => ({
    expression,
    answer,
    form,
    acts,
  })),
);

test.each(CASES)(
  "$expression gives $answer (in an action: $acts)",
  { tags: "costly" },
  async ({ answer, form, acts }) => {
    const { failure, violations } = await spec.search({ deadlock: false }, { form, acts });
    if (typeof answer === "string") expect(failure?.message).toContain(answer);
    else expect([failure, violations.length]).toEqual([null, Number(answer)]);
  },
);

async function searched(body: string) {
  const own = await bundledText(`import { defineSpec, same, value } from "dscheck";
import { List, Record } from "immutable";
export default defineSpec({ name: "own", parameters: {}, model(m) {
  const nodes = m.scalarset("node", 2), NONE = value({ n: 0 });
  ${body}
} });`);
  try {
    return await own.search({ deadlock: false });
  } finally {
    own.dispose();
  }
}

test("an unchanged field is one value in both states of a step", async () => {
  const { failure, violations, states } = await searched(`
    const me = m.perNode("me", nodes, Record({ term: 0, log: List([NONE]) }, "Me")());
    m.action("Up", { i: nodes }, (s, { i }) => s.update(me, i, (x) => x.set("term", 1)));
    m.stepProperty("Kept", { i: nodes }, (s, t, { i }) => s.get(me, i).log === t.get(me, i).log);`);
  expect([failure, violations, states.distinct]).toEqual([null, [], 3]);
});

test("a message that stays in the network is one value with its entry in the mailbox", async () => {
  const { failure, violations } = await searched(`
    const net = m.network("net", nodes, { kind: "set" }), seen = m.cell("seen", false);
    m.action("Send", { i: nodes }, (s, { i }) => s.send(net, { type: "A", from: i, to: i }));
    m.receive("Take", net, (s, x) => s.set(seen, s.mailbox(net, x.to).some((_, y) => y === x)), { keep: true });
    m.invariant("Unseen", (s) => !s.get(seen));`);
  expect([failure, violations.length]).toEqual([null, 1]);
});

test.each([
  [
    "a history",
    'const h = m.history("h", NONE, (old, e) => value({ n: Number(old === e) })); m.action("A", (s) => s.record(h, NONE));',
  ],
  [
    "m.initial",
    'const x = m.cell("x", NONE); m.initial((s) => s.set(x, value({ n: Number(s.get(x) === NONE) }))); m.action("A", (s) => s);',
  ],
])("an ambiguous comparison is refused in %s", async (_, body) => {
  expect((await searched(body)).failure?.message).toContain(AMBIGUOUS);
});

test("comparing a value object in a property gives no warning about its fields", async () => {
  const { specWarnings } = await searched(`
    const x = m.cell("x", NONE);
    m.action("A", (s) => s.set(x, value({ n: 1 })));
    m.invariant("Same", (s) => same(s.get(x), NONE) || s.get(x) !== NONE || JSON.stringify(s.get(x)) === "");`);
  expect(specWarnings).toEqual([]);
});

test("an id that is picked from the result of toJS() is found on a late path", async () => {
  const { failure } = await searched(`
    const three = m.scalarset("peer", 3), n = m.cell("n", 0), x = m.cell("x", null), all = List([three.toSet()]);
    m.action("Up", (s) => s.get(n) < 900 && s.update(n, (k) => k + 1));
    m.action("Pick", (s) => s.set(x, s.get(n) === 777 ? all.toJS()[0][1] : null));`);
  expect(failure?.message).toContain("action Pick");
});

test("same() of an update reads only the field that it changes", async () => {
  const { audit, states } = await searched(`
    const r = m.cell("r", Record({ a: 0, b: 0 }, "R")());
    for (const f of ["a", "b"])
      m.action(f, (s) => { const me = s.get(r), next = me.set(f, Math.min(me[f] + 1, 9)); return !same(next, me) && s.set(r, next); });`);
  expect([states.distinct, audit]).toEqual([100, { runs: 20, audited: 20 }]);
});

/** Mistakes in values that JavaScript lets pass, in a spec without types, and the correct code that resembles them. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { type BundledSpec, bundled } from "../support/engine.ts";

const TWINS = "with equal contents as members or keys";

/** An expression, and a part of its error. `me` is a record of the state, and `msg` a received message. */
const MISTAKES: readonly (readonly [expression: string, message: string])[] = [
  ["List().last() < 1", "computes with List().last(), which is undefined"],
  ["1 + me.next.get(1)", "computes with me.next.get(1), which is undefined"],
  ["me.term / 0 >= 1", "computes with me.term / 0, which is NaN"],
  ["Math.max(0, log.get(5))", "computes with log.get(5), which is undefined"],
  ["-log.get(5) === 1", "computes with log.get(5), which is undefined"],
  ["log.get(5) & 1", "computes with log.get(5), which is undefined"],
  ["Math.max(...[log.get(5), 1]) === 1", "which is NaN"],
  ["msg.kind === 'Ask'", "unknown field kind"],
  ["IMap([[1, 2]]).get('1', 0)", 'looks up the string "1" in a collection that has the number 1'],
  ["((counts) => counts.a++)({})", "which is NaN"],
  ["((sum) => (sum += log.get(5)))(0)", "which is NaN"],
  ["(() => { try { return log.get(5) > 0; } catch { return false; } })()", "which is undefined"],
  ["!log.isEmpty", "uses the method isEmpty without calling it; write isEmpty()"],
  ["[log].every((one) => one?.isEmpty)", "the method isEmpty"],
  ["log.last !== undefined", "the method last"],
  ["(() => { const isDrained = log.isEmpty; return !isDrained; })()", "the method isEmpty"],
  ["msg.trem === 1", "unknown field trem of a value with the fields term, to, type; did you mean term?"],
  ["List([msg]).last()?.trem", "unknown field trem"],
  ["(({ tirm }) => tirm)(msg)", "unknown field tirm"],
  ["msg.granted ? 1 : 0", "if the field is optional, read it with ??"],
  ["[msg.index]", "unknown field index"],
  ["!msg.terms", "did you mean term?"],
  ["changed(msg, { trem: 1 })", "calls changed() with the unknown field trem; did you mean term?"],
  ["Entry().trem", "unknown field trem of the record Entry"],
  ["me.index", "unknown field index of the record Server"],
  ["me.get('trem', 0)", "reads the unknown field trem of the record Server; did you mean term?"],
  ["me.getIn(['trem'])", "unknown field trem"],
  ["me.setIn(['nxt', 1], 1)", "unknown field nxt of the record Server; did you mean next?"],
  ["me.updateIn(['nxt', 1], () => 1)", "unknown field nxt"],
  ["me.merge(value({ trem: 1 }))", "sets the unknown field trem"],
  ["me.remove('trem')", "sets the unknown field trem"],
  ["Entry().merge({ trem: 1 })", "sets the unknown field trem of the record Entry"],
  ["Entry({ trem: 1, index: 1 })", "sets the unknown field trem of the record Entry"],
  ["ISet(log.map(() => [1, me.term]))", `two arrays ${TWINS}`],
  ["log.groupBy(() => ({ term: 1 }))", `two plain objects ${TWINS}`],
  ["PAIRS.has([1, 2])", TWINS],
  ["List([[1, 2]]).includes([1, 2])", TWINS],
  ["log.valueSeq() === log.valueSeq()", "compares a lazy sequence by object identity"],
  ["nodes.filter(() => true) !== nodes", "compares two sets with the same ids"],
  ["value(new (class Ticket { isOld() {} })())", "calls value() with an instance of Ticket"],
  ["((Change) => value(new Change()) instanceof Change)(class Change {})", "with an instance of Change"],
];

const CORRECT: readonly string[] = [
  "(log.get(5) ?? 0) < 1 && 'last: ' + log.get(5) && Infinity - 1 > 0",
  "(msg.a ?? 0) + (msg.b?.size ?? 0) === 0 && !('c' in msg) && msg.d === undefined && msg.e == null",
  "(({ f = 1 }) => f)(msg) && (({ g }) => g === undefined)(msg) && (({ index }) => !index)(msg)",
  "(() => { const h = msg.h; return typeof h === 'undefined'; })()",
  "!msg.index && msg.index !== 1 && [msg.declared].length && ({}).other !== 1",
  "(log.toArray ? log.toArray() : log) && typeof log.isEmpty === 'function'",
  "!me.has('trem') && !me.hasIn(['trem']) && !Entry().hasIn(['trem', 1]) && !me.equals(Entry())",
  "Entry({ term: 1, index: 1, to: null }).index === 1 && changed(msg, { declared: 1 })",
  "ISet([1, 2]).map((to) => ({ type: 'Ask', to })).size === 2 && PAIRS.has(PAIR) && !PAIRS.has([2, 1])",
  "-log.get(0) < 0 && Math.max(...log) === 2 && !ISet([1]).has('2') && IMap([[1, 2], ['1', 0]]).get('1', 0) === 0",
  "me.get('index', 7) === 7 && me.remove('index')",
  "value(new (class Plain { term = 1; })()).term === 1",
  "nodes.filter(() => false) !== nodes",
  "sloppy(msg, Entry(), ISet, log) && dropsState(s, y)",
];

const SPEC = `import { changed, defineSpec, integer, value } from "dscheck";
import { List, Map as IMap, Record, Set as ISet } from "immutable";
import { dropsState, sloppy } from "sloppy";
type Options = { declared?: number };
const Server = Record({ term: 0, next: IMap() }, "Server"), Entry = Record({ term: 0, index: 0 }, "Entry");
const log = List([1, 2]), PAIR = [1, 2], PAIRS = ISet([PAIR]), OTHER = value({ terms: 0 });
export default defineSpec({ name: "forms", parameters: { form: integer({ default: 0, meaning: "form" }) }, model(m, p) {
  const nodes = m.scalarset("node", 1), net = m.network("net", nodes, { kind: "bag" });
  const server = m.perNode("server", nodes, Server()), y = m.cell("y", false);
  m.initial((s) => nodes.map((to) => s.send(net, { type: "Ask", to, term: 1 })));
  const forms = [
${[...MISTAKES.map(([expression]) => expression), ...CORRECT].map((one) => `(s, me, msg) => ${one},`).join("\n")}
  ];
  m.receive("Take", net, (s, msg) => s.set(y, Boolean(forms[p.form](s, s.get(server, msg.to), msg))));
  m.invariant("IsTrue", { i: nodes }, (s, { i }) => s.get(y) || !s.mailbox(net, i).isEmpty());
  m.final("Done", (s) => s.get(y));
} });`;

const PACKAGE = `export const sloppy = (msg, entry, Set, log) =>
  !(msg.trem < 1) && !log.length && log.isEmpty && entry.set("trem", 1).get("trem", 1) && Set([[1], [1]]).size === 2;
export const dropsState = (s, y) => s.set(y, false) && true;`;

let directory: string;
let spec: BundledSpec;
beforeAll(async () => {
  directory = realpathSync(mkdtempSync(join(tmpdir(), "dscheck-values-")));
  const file = join(directory, "spec.ts");
  mkdirSync(join(directory, "node_modules/sloppy"), { recursive: true });
  writeFileSync(join(directory, "node_modules/sloppy/index.js"), PACKAGE);
  writeFileSync(file, SPEC);
  spec = await bundled(file);
});
afterAll(() => {
  spec.dispose();
  rmSync(directory, { recursive: true });
});

describe("an action fails", () => {
  test.each(MISTAKES.map(([expression, message], form) => ({ expression, message, form })))(
    "$expression",
    async ({ message, form }) => {
      const { failure, violations } = await spec.search({}, { form });
      expect([failure, violations]).toMatchObject([
        null,
        [{ kind: "action-error", message: expect.stringContaining(message) }],
      ]);
    },
  );
});

describe("correct code, and the code of packages, passes", () => {
  test.each(CORRECT)("%s", async (expression) => {
    const form = MISTAKES.length + CORRECT.indexOf(expression);
    const { failure, violations, states } = await spec.search({}, { form });
    expect([failure, violations, states.distinct]).toEqual([null, [], 2]);
  });
});

/** Mistakes that the text of a spec shows: the module is printed by esbuild, as those of specs are. */
import { transformSync } from "esbuild";
import { expect, test } from "vitest";
import { lintText } from "./lint-text.ts";

const IMPORTS = `import { List, Map as IMap, Record, Set } from "file:///immutable.js";
import { value } from "file:///dscheck.js";
const Server = Record({ term: 0 }, "Server");
`;

function printed(source: string): string {
  return transformSync(IMPORTS + source, { loader: "ts", target: "node26" }).code;
}

const FORGOTTEN = "returns nothing; did you forget return?";
const SAME = "object, which is never identical; use same(a, b)";

test.each([
  ["log.every((entry) => { entry.term > 1; });", `calls every() with a function that ${FORGOTTEN}`],
  ["const some = [1].some(function (n) { n > 1; });", `calls some() with a function that ${FORGOTTEN}`],
  [
    "log.filter(({ term }) => { const old = term < 2; });",
    `calls filter() with a function that ${FORGOTTEN}`,
  ],
  ["log.some((e) => { e / 2 > 1; });", `calls some() with a function that ${FORGOTTEN}`],
  ['log.some((e) => { e.kind === "return"; });', `calls some() with a function that ${FORGOTTEN}`],
  [
    "log.some((e) => { e.all.some((n) => { return n > 1; }); });",
    `calls some() with a function that ${FORGOTTEN}`,
  ],
  ["log.some((e, n = f()) => { e > n; });", `calls some() with a function that ${FORGOTTEN}`],
  ["log.count(async (entry) => entry.term > 1);", "calls count() with a function that returns a promise"],
  ["f(log !== List([1, 2]));", `compares with a new List ${SAME}`],
  ["const a = x && IMap([[1, 2]]) === seen;", `compares with a new IMap ${SAME}`],
  ["const f = (s) => s.get(last) === value({ term: 1 });", `compares with a new value ${SAME}`],
  ["if (me === Server({ term: 1 })) f();", `compares with a new Server ${SAME}`],
  ["f(log.toArray().includes(value({ term: 1 })));", "searches an array for a newly created value"],
  ["f([...log].indexOf(value({ term: 1 })) === -1);", "searches an array for a newly created value"],
  ["s.mailbox(net, i).some((message) => message.type === 1);", "treats its first argument as the message"],
  ["s.mailbox(net, i).every(({ type }) => type === 1);", "treats its first argument as the message"],
])("is a mistake: %s", (source, message) => {
  expect(lintText(printed(source)).mistake).toContain(message);
});

test.each([
  "log.every((entry) => { return entry.term > 1; });",
  "log.find((entry) => { throw entry; });",
  "log.every((entry) => ({ ok: entry }));",
  "log.forEach((entry) => { f(entry); });",
  "log.map((entry) => { f(entry); });",
  "f(log === List());",
  "f(log.size === List([1, 2]).size);",
  "f(log === List(log));",
  "f(List([1]).equals(log) === true);",
  'f("" + List([1]) === text);',
  "f(log.includes(value({ term: 1 })));",
  "f(other.Set([1]) === log);",
  "s.mailbox(net, i).some((count, message) => message.type === 1);",
  "s.mailbox(net, i).some((count) => count > 1);",
  "s.mailbox(net, i).reduce((sum, count) => sum + count, 0);",
  "s.mailbox(net, i).keySeq().some((message) => message.type === 1);",
  "// node_modules/other/index.js\nlog.every((entry) => { entry.term > 1; });",
  // A text may quote a mistake.
  'const help = "not log === List([1]), and not log.every((entry) => { entry.term; })";',
  "const help = `\nnot if (log === List([1])) f();`;",
  // A method of the spec's own means what it likes.
  "class Wire { mailbox(i) { return [i]; } }\nnew Wire().mailbox(i).some((message) => message.type === 1);",
  "const bus = { sent: (i) => [i] };\nbus.sent(i).every(({ type }) => type === 1);",
  "class Clock { count(tell) { tell(); } }\nnew Clock().count((n) => { f(n); });",
  "const bus = { all: [], some(tell) { tell(); } };\nbus.some(() => { f(1); });",
  "function find(tell) { tell(); }\nconst bus = { find };\nbus.find(() => { f(1); });",
])("is no mistake: %s", (source) => {
  // esbuild leaves the names of files alone, and no other comment.
  const [comment, code] = source.startsWith("//") ? source.split("\n") : ["", source];
  expect(lintText(`${printed("")}${comment}\n${transformSync(code!).code}`).mistake).toBeUndefined();
});

test("statements that call a changing method have their result checked", () => {
  const asked = (source: string): boolean => lintText(printed(source)).text!.includes("droppedChange");
  for (const source of [
    "log.push(1);",
    "if (x) me.set('a', 1);",
    "me.update('a', (n) => {\n return n + 1;\n}).merge({ a: [1] });",
    "f(1);\nlists.pop();",
  ])
    expect([source, asked(source)]).toEqual([source, true]);
  for (const source of [
    "const next = log.push(1);",
    "f(log.push(1));",
    "log.push(1).size;",
    "next = me.set('a', 1);",
    "const f = () => log.push(1);",
    "log.forEach((n) => f(n));",
    "const help = `\nlog.push(1);\n`;",
    "class Sub extends List { push(n) { super.push(n); } }",
  ])
    expect([source, asked(source)]).toEqual([source, false]);
});

/** The rewriting of identity must keep the meaning of all code that compares no values of a state. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { absent } from "../../../src/sanitizer/lint/absent.ts";
import { Edits } from "../../../src/sanitizer/lint/edits.ts";
import { RUNTIME } from "../../../src/sanitizer/lint/hooks.ts";
import { idTexts } from "../../../src/sanitizer/lint/id-texts.ts";
import { identity } from "../../../src/sanitizer/lint/identity.ts";
import { lint } from "../../../src/sanitizer/lint/lint.ts";
import { members } from "../../../src/sanitizer/lint/members.ts";
import { operands } from "../../../src/sanitizer/lint/operands.ts";
import { ParsedModule } from "../../../src/sanitizer/lint/parsed-module.ts";
import { applyRules } from "../../../src/sanitizer/lint/rule.ts";
import { beginLoading } from "../../../src/sanitizer/patches/clocks.ts";
import * as runtime from "../../../src/sanitizer/runtime/index.ts";
import { takeSpecError } from "../../../src/spec/errors.ts";

function resultOf(code: string): unknown {
  const [a, b] = [{}, {}];
  try {
    return new Function(RUNTIME, "a", "b", "list", "none", `${code}\nreturn result;`)(
      runtime,
      a,
      b,
      [a, 1],
      null,
    );
  } catch (error) {
    return (error as Error).name;
  }
}

const lastLine = (code: string): number => code.split("\n").findIndex((line) => line.endsWith("// end"));

function rewritten(code: string): string {
  const module = new ParsedModule(code, []);
  module.isOwn = () => true;
  applyRules(module, [absent, operands, identity, members, idTexts]);
  return module.edits.apply().text;
}

const { expression } = fc.letrec<{ expression: string }>((tie) => {
  const of = (make: (x: string, y: string) => string) =>
    fc.tuple(tie("expression"), tie("expression")).map(([x, y]) => make(x, y));
  return {
    expression: fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom("a", "b", "null", "1", "NaN", "!a", "undefined", '"1"'),
      ...["===", "!==", "==", "!=", "&&", "||", "/* === */ ===", "!==\n"].map((sign) =>
        of((x, y) => `${x} ${sign} ${y}`),
      ),
      of((x, y) => `(${x}, ${y})`),
      of((x, y) => `Object.is(${x}, ${y})`),
      of((x, y) => `[${x}].includes(${y})`),
      of((x, y) => `(list)["indexOf"](${x}, Number(${y}))`),
      of((x, y) => `(${x})?.missing.includes(${y})`),
      of((x, y) => `[${x}, list][Number(${y})]?.length`),
      of((x) => `(${x})?.missing[0].name`),
      of((x, y) => `(${x} ? list : none)?.slice().sort().includes(${y})`),
      of((x) => `!(${x})?.missing.isEmpty`),
      of((x, y) => `(({ first: ${x} }).first ? ${y} : ({ by: ${y} }).by !== void 0)`),
      of((x) => `([${x}].find(Boolean) === null)`),
      of((x) => `none?.all.lastIndexOf(${x})`),
      of((x, y) => `new Set([${x}]).has(${y})`),
      of((x) => `(new Map([[${x}, 1]]) instanceof { Map }.Map)`),
      of(
        (x, y) =>
          `(() => { out: switch (${x}) { default: return 0; case ${y}: case b: break out; } return 1; })()`,
      ),
    ),
  };
});

test("a rewritten expression has the same value and the same lines", async () => {
  let throwCount = 0;
  const holds = fc.property(expression, (one) => {
    const code = `const result = ${one}; // end`;
    const made = rewritten(code);
    // Some expressions read a member of undefined on purpose. Any other error would make the comparison meaningless.
    expect(["SyntaxError", "ReferenceError"]).not.toContain(resultOf(code));
    if (resultOf(code) === "TypeError") throwCount++;
    expect([resultOf(made), lastLine(made)]).toEqual([resultOf(code), lastLine(code)]);
  });
  await fc.assert(holds, { seed: 1, numRuns: 400 });
  expect(throwCount).toBeLessThan(200);
});

test.each([
  ["console.log(new Date().toISOString());", true],
  ["const t = performance.now(); console.log(Math.round(t) + 1);", true],
  ["const now = () => Date.now(); console.log(now());", true],
  ["function log(...all) { console.error(...[1], all); } log(Date.now());", true],
  ["let last = 0; if (Math.random() < 0.1) { last = 1; console.log(last); }", true],
  [
    "let last = 0; function log() { const now = Date.now(); if (now - last < 5) return; last = now; console.log(1); }",
    true,
  ],
  ["function f() { if (Math.random() < 0.5) return; use(); }", false],
  ["for (const end = Date.now() + 5; Date.now() < end; );", true],
  ["let n = 0; while (Math.random() < 0.5) n++; use(n);", false],
  ["let lost = false; if (Math.random() < 0.1) lost = true; use(lost);", false],
  ["const now = () => Date.now(); use(now());", false],
  ["const box = {}; box.at = Date.now(); use(box);", false],
  ["function f(box) { box.at = Date.now(); }", false],
  ["function f(x, cb) { const t = Date.now(); cb(t); console.log(x); }", false],
  ["const draw = (label, use) => use(Math.random());", false],
  ["let box = { n: 0 }; box = out; box.n = Math.random();", false],
  ["const { box } = { box: out }; box.n = Math.random();", false],
  ["const box = { set n(v) { out.n = v; } }; box.n = Math.random();", false],
  ["const box = { __proto__: out }; box.n = Math.random();", false],
  ["const box = { n: 0 }; box.n = Math.random(); console.log(box);", true],
  ["let victim = a; if (Math.random() < 0.5) victim = b; victim.up = false;", false],
  ["if (Math.random() < 0.1) console.log(msgs.pop());", false],
  ["let n = 0; if (Math.random() < 0.1) console.log(++n); use(n);", false],
  ["let tries = 0; while (++tries < 5 && Math.random() < 0.5) console.log(1); use(tries);", false],
  ["const config = { lossy: Math.random() < 0.1, apply() { use(this.lossy); } }; config.apply();", false],
  ["if (Math.random() < 0.1) console.log(s.get(x).toJS());", true],
  ["function log(...all) { console.log(...all); } log(Date.now());", true],
  ["const log = (x) => console.log(x); log(Date.now());", true],
  ["const all = []; all.push(Math.random()); use(all);", false],
  ["Math.random() < 0.5 && use();", false],
  ["function* steps(lost) { if (Math.random() < 0.1) yield lost; }", false],
  ["if (Math.random() < 0.1) node.toLeader();", false],
  ["const victim = (Math.random() < 0.1 && primary) || backup; victim.up = false;", false],
  ["let link = inbox; if (Math.random() < 0.1) link = null; link?.push(1);", false],
  ['const dt = Date.now() - t0; console.log(dt > 1000 ? "slow" : "fast");', true],
  ["const victim = Math.random() < 0.5 ? primary : backup; victim.up = false;", false],
  ["Math.random() < 0.5 ? cluster.join(n) : null;", false],
  ["const seconds = (t) => (t / 1000).toFixed(digits); console.log(seconds(Date.now()));", true],
  ["const chance = (p) => Math.random() < p; if (chance(RATE)) console.log(1);", true],
  ["const chance = (p) => Math.random() < p; if (chance(RATE)) use();", false],
  ["const { heapUsed } = process.memoryUsage(); console.log(heapUsed);", true],
  ["const { lost } = { lost: Math.random() < 0.1 }; use(lost);", false],
  ["const log = console.log; log(Date.now());", true],
  ["let log = console.log; log = use; log(Date.now());", false],
  [
    'function f() { if (Math.random() < 0.5) { return; } const line = "a" + x; if (verbose) console.log(line); }',
    true,
  ],
  ["function f() { if (verbose) { if (Math.random() < 0.5) return; console.log(1); } use(); }", false],
  ["function f() { for (const x of all) { use(x); if (Math.random() < 0.5) return; } }", false],
  ["if (Math.random() < 0.1) { if (msgs.pop()) console.log(1); }", false],
  ["if (Math.random() < 0.1) { const lost = msgs.pop(); console.log(lost); }", false],
  ["const notes = {}; let next = 0; if (Math.random() < 0.1) notes[next++] = 1; use(next);", false],
  ["const counts = {}; if (Math.random() < 0.1) counts[msgs.pop()]++;", false],
  ["const first = [[Math.random(), a], [Math.random(), b]].toSorted()[0][1]; first.up = false;", false],
  [
    "let victim = a, spare = b; if (Math.random() < 0.1) { spare = 0; victim = spare; } victim.term++;",
    false,
  ],
  [
    "const order = [[Math.random(), a], [Math.random(), b]].toSorted(); console.log(order[0][1].pop());",
    false,
  ],
  ['console.log(String(Date.now()).replace(/0/g, (zero) => zero + " "));', true],
  ["let up; console.log(String(Date.now()).replace(/0/, (zero) => (up = zero))); use(up);", false],
  ["let up; console.log(JSON.stringify(Date.now(), (key, time) => (up = time))); use(up);", false],
  [
    "const draw = function again(n) { if (n) use(again(0)); return Math.random(); }; console.log(draw(1));",
    false,
  ],
  ["const first = [[Math.random(), a], [Math.random(), b]].toSorted()[0][1]; delete first.up;", false],
  ['console.log((Math.random() < 0.5 ? null : "a")?.[use()]);', false],
  ['console.log((Math.random() < 0.5 ? null : "a")?.padStart(use()));', false],
  ["class Node { log() { if (Math.random() < 0.1) console.log(this.getNext()); } }", false],
  ["const [text = use()] = String(Date.now()).split(7); console.log(text);", false],
])("in %s the value is only printed: %s", (code, isPrinted) => {
  const linted = lint(code, []);
  expect("text" in linted && linted.text.includes(`${RUNTIME}.printed(`)).toBe(isPrinted);
});

test.each([
  ["console.assert(true, Date.now()); try { none.x; } catch {}", false],
  ["const isSampled = Math.random() < 2; try { if (isSampled) console.log(none.x); } catch {}", true],
  ["const isSampled = Math.random() < 2; try { if (isSampled) console.log(misspelt); } catch {}", true],
  ["let time = Date.now(); try { if (time++ > 0) console.log(misspelt); } catch {}", true],
  ["const at = { time: 0 }; at.time = Date.now(); try { at.time && console.log(misspelt); } catch {}", true],
  ["const time = Date.now(); console.assert(true, { time }); try { JSON.parse('{'); } catch {}", false],
])("in the package code %s a print may have thrown the error: %s", (code, isRefused) => {
  const { text } = lint(`const none = null; ${code}`, []) as { text: string };
  const endLoading = beginLoading(() => false);
  new Function(RUNTIME, text.replaceAll("import.meta.url", '""'))(runtime);
  endLoading();
  expect(takeSpecError() !== null).toBe(isRefused);
});

test("wrappers of one span nest, also two outermost ones", () => {
  const [edits, span] = [new Edits("x"), { start: 0, end: 1 }];
  edits.wrap(span, "(", ")");
  edits.wrapOutermost(span, "[", "]");
  edits.wrapOutermost(span, "{", "}");
  expect(edits.apply().text.trim()).toBe("{[(x)]}");
});

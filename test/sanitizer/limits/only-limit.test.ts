/** Whether a model with `maxTerm=any` contains the bounded one. */
import { expect, test } from "vitest";
import { isOnlyLimit, otherUsesOf, type SpecCode } from "../../../src/sanitizer/limits/only-limit.ts";
import { ParsedModule } from "../../../src/sanitizer/lint/parsed-module.ts";

const BOUND = 'const max = m.bound("terms", p.maxTerm);';
const action = (body: string): string => `${BOUND} m.action("A", (s) => { ${body} });`;
const model = (body: string): string => `defineSpec({ model(m, p) { ${body} } });`;
const codeOf = (text: string): SpecCode => ({ module: new ParsedModule(text, []), isTrusted: () => false });

test.each([
  'const terms = m.budget("terms", p.maxTerm);',
  'const { maxTerm } = p; m.bound("maxTerm", maxTerm);',
  'm.bound("maxTerm", p.maxTerm - 1);',
  'function declare(last) { m.bound("maxTerm", last); } declare(p.maxTerm);',
  'const maxTerm = m.bound("maxTerm", p.maxTerm); declare({ maxTerm }); use(c.s.within(c.maxTerm, 1));',
  action("if (leads || !s.within(max, 1)) return; return next;"),
  action("if (term > p.maxTerm) return; return next;"),
  action("const { limit } = max; return term < limit && next;"),
  'm.constraint("maxTerm", (s) => nodes.every((i) => term(i) <= p.maxTerm));',
  `${BOUND} const fits = (s) => s.within(max, 1); m.action("A", (s) => fits(s) && next);`,
  'const mayStand = (t) => t <= p.maxTerm; m.action("A", (s) => mayStand(term) && next);',
  'function isLate(t) { return t > p.maxTerm; } m.action("A", (s) => { if (isLate(term)) return; return next; });',
  action("const isLate = term > p.maxTerm; if (isLate) return; return next;"),
  `${BOUND} const isLong = p.maxTerm > 1; m.reachable("Late", goal, { expected: isLong });`,
  `${BOUND} if (p.maxTerm > 1) m.reachable("Late", goal);`,
  `${BOUND} if (p.maxTerm > 0) m.action("Stand", step);`,
  `${BOUND} const size = m.bound("size", p.size); use(max, size.limit);`,
  `${BOUND} declare({ max }); use(requests.limit);`,
  "defineSpec({ assumptions: [{ holds: (p) => p.maxTerm >= p.nodes }] });",
  model(`${BOUND} m.invariant("Safe", (s) => s.get(server).maxTerm < 3);`),
])("the parameter is only a limit in: %s", (code) => {
  expect(isOnlyLimit("maxTerm", codeOf(code))).toBe(true);
});

test.each([
  action("return term === p.maxTerm && next;"),
  action("return term > max.limit && next;"),
  action("if (term < p.maxTerm) return; return next;"),
  action("if (term > p.maxTerm) return other; return next;"),
  action("if (leads && term > p.maxTerm) return; return next;"),
  action("return (term < p.maxTerm && next) || other;"),
  action("return term < 9 - p.maxTerm && next;"),
  action("const isLate = term > p.maxTerm; if (!isLate) return; return next;"),
  action("const fits = (t) => t <= p.maxTerm; return fits(term) && (fits(term + 1) ? next : other);"),
  action("const fits = (t) => t <= p.maxTerm; return terms.filter(fits).length === 1 && next;"),
  action("const fits = (t) => t <= p.maxTerm && fits(t + 1); return fits(term) || next;"),
  action("assert(term <= max.limit); return next;"),
  action('return s.set(last, p["maxTerm"]);'),
  action("return s.set(cell, { expected: p.maxTerm });"),
  action('const key = "maxTerm"; return term < p[key] && next;'),
  'const { maxTerm: last = 2 } = p; m.bound("maxTerm", last); use(last);',
  `${BOUND} const all = [max]; use(all[0].limit);`,
  `${BOUND} declare({ terms: max }); use(c.terms.limit);`,
  `${BOUND} if (p.maxTerm - 1 > 0) m.action("B", step);`,
  `${BOUND} if (p.maxTerm === Infinity) m.invariant("Safe", safe);`,
  `${BOUND} if (p.maxTerm > 1) m.reachable("Late", goal); else m.action("B", step);`,
  `${BOUND} const unused = p.maxTerm < 3 && m.action("B", step);`,
  `${BOUND} const own = { invariant: declare }; own.invariant("Safe", max.limit);`,
  model("declare(m, p); use(other.maxTerm);"),
])("the parameter may change the model in: %s", (code) => {
  expect(otherUsesOf("maxTerm", codeOf(code))).toMatchObject([{ changesModel: true }]);
});

test.each([
  ["", "(s) => term <= max.limit"],
  ["", "(s) => s.within(max, term)"],
  ["", "(s) => { const fits = nodes.every((i) => term(i) <= p.maxTerm); return fits; }"],
  ["const last = Math.min(max.limit, 9);", "(s) => term <= last"],
  ["const fits = (s) => check(term <= max.limit);", "fits"],
  ["function fits(bound) { return term <= bound.limit; }", "(s) => fits(max)"],
])("only one property depends on the parameter in: %s %s", (before, test) => {
  const code = `${BOUND} ${before}\nm.invariant("Fits", ${test});\nm.invariant("Safe", safe);`;
  expect(otherUsesOf("maxTerm", codeOf(code))).toMatchObject([
    { changesModel: false, propertyLines: [2], isCounted: false },
  ]);
});

test.each([
  "for (let term = 1; term <= max.limit; term++) use(term);",
  "return Range(1, p.maxTerm + 1).every(fits);",
  "return Array.from({ length: p.maxTerm }).every(fits);",
])("a property counts up to the parameter in: %s", (body) => {
  const code = `${BOUND} m.invariant("Fits", (s) => { ${body} });`;
  expect(otherUsesOf("maxTerm", codeOf(code))).toMatchObject([{ isCounted: true }]);
});

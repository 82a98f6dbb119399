/** Whether a model with `maxTerm=any` contains the bounded one. */
import { expect, test } from "vitest";
import { isOnlyLimit } from "../../src/diff/repair/only-limit.ts";

const BOUND = 'const max = m.bound("maxTerm", p.maxTerm);';
const action = (body: string): string => `${BOUND} m.action("A", (s) => { ${body} });`;

test.each([
  'const terms = m.budget("terms", p.maxTerm);',
  'const { maxTerm } = p; m.bound("maxTerm", maxTerm);',
  `${BOUND} m.action("A", (s) => ready && s.within(max, 1) && next);`,
  action("if (leads || !s.within(max, 1)) return; return next;"),
  action("return s.within(max, 1) ? next : void 0;"),
  `${BOUND} m.reachable("Late", goal, { expected: p.maxTerm > 1 });`,
  `${BOUND} if (p.maxTerm > 1) m.reachable("Late", goal);`,
  `${BOUND} const size = m.bound("size", p.size); const fits = (s) => s.within(size, 1);`,
])("the parameter is only a limit in: %s", (code) => {
  expect(isOnlyLimit("maxTerm", code)).toBe(true);
});

test.each([
  action("return term < p.maxTerm && next;"),
  action("return term < max.limit && next;"),
  action("const { limit } = max; return term < limit && next;"),
  action('return term < p["maxTerm"] && next;'),
  action('const key = "maxTerm"; return term < p[key] && next;'),
  'const { maxTerm: last } = p; m.bound("maxTerm", last); use(last);',
  'const { maxTerm = 2 } = p; m.bound("maxTerm", maxTerm);',
  'm.bound("maxTerm", p.maxTerm - 1);',
  `${BOUND} if (p.maxTerm === Infinity) m.invariant("Safe", safe);`,
  `${BOUND} if (p.maxTerm > 1) m.reachable("Late", goal); else m.action("B", step);`,
  action("if (!s.within(max, 1)) return other; return next;"),
  action("if (!s.within(max, 1)) { s = other; } return s;"),
  action("if (s.within(max, 1)) return next; return other;"),
  action("if (leads && !s.within(max, 1)) return; return next;"),
  action("return s.within(max, 1) ? next : other;"),
  action("return (s.within(max, 1) && next) || other;"),
  action("const isLast = !s.within(max, 1); return s.set(last, isLast);"),
  `${BOUND} const fits = (s) => s.within(max, 1);`,
])("the parameter may change a step in: %s", (code) => {
  expect(isOnlyLimit("maxTerm", code)).toBe(false);
});

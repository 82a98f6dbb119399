// Functions without ranges that take an object of parameters, and a helper that also serves a property with ranges.
import { defineSpec } from "dscheck";
export default defineSpec({ name: "patterns", model(m) {
  const nodes = m.scalarset("node", 2);
  const term = m.perNode("term", nodes, 0);
  m.action("Next", { i: nodes }, (s, { i }) => s.update(term, i, (t) => (t + 1) % 3));
  m.action("Reset", (s, {}) => nodes.reduce((next, i) => next.set(term, i, 0), s));
  const isLow = (s, { i }: { i?: unknown }) => nodes.every((j) => (i !== undefined && i !== j) || s.get(term, j) < 3);
  m.invariant("AllLow", isLow);
  m.invariant("EachLow", { i: nodes }, isLow);
} });

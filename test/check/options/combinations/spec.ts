/** A small spec on which every option for TypeScript has an effect. One fault violates `Unbroken`. */
import { defineSpec, faultBudget, integer } from "dscheck";

export default defineSpec({
  name: "combined",
  parameters: {
    nodes: integer({ default: 1, min: 1, max: 3, meaning: "nodes that count" }),
    Top: integer({ default: 2, max: 9, meaning: "the highest count" }),
    breaks: faultBudget({ default: 1, meaning: "faults at the highest count" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const count = m.perNode("count", nodes, 0);
    const isBroken = m.cell<boolean>("isBroken", false);
    const untouched = m.cell<number>("untouched", 0);
    const breaks = m.faultBudget("breaks", p.breaks);

    m.action("Count", { n: nodes }, (s, { n }) => s.update(count, n, (now) => (now + 1) % (p.Top + 1)));
    m.action(
      "Break",
      { n: nodes },
      (s, { n }) => (s.get(count, n) === p.Top ? s.spend(breaks).set(isBroken, true) : undefined),
      { fault: true },
    );

    m.invariant("Unbroken", (s) => !s.get(isBroken));
    m.invariant("Safe", (s) => s.get(untouched) === 0);
  },
});

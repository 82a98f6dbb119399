/** A lock that opens for one sequence of digits. Each digit is a message, so walks seldom dial a long code. */
export const LOCK_TEXT = `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "lock",
  parameters: { tries: integer({ default: 2, min: 1, max: 9 }), length: integer({ default: 6, max: 20 }) },
  model(m, p) {
    const nodes = m.orderedIds("node", 2);
    const [from, to] = nodes.members;
    const dialled = m.perNode("dialled", nodes, 0);
    const net = m.network("net", nodes, { kind: "bag" });
    const tries = m.budget("tries", p.tries);
    m.action("Dial", { digit: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }, (s, { digit }) => s.spend(tries).send(net, { from, to, digit }));
    m.receive("Turn", net, (s, { digit }) => s.update(dialled, to, (old) => (digit === old + 1 ? digit : 0)));
    m.invariant("Closed", (s) => s.get(dialled, to) < p.length);
  },
});`;

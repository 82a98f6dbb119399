// Get looks for its own message in the mailbox. That first happens after more states than an upgrade repeats.
import { defineSpec, type Id } from "dscheck";

export default defineSpec({
  name: "late-mailbox",
  model(m) {
    const nodes = m.scalarset("node", 1);
    const net = m.network<{ to: Id }>("net", nodes, { kind: "bag" });
    const [x, y, phase] = ["x", "y", "phase"].map((name) => m.cell<number>(name, 0));
    m.action("X", (s) => s.get(phase) === 0 && s.get(x) < 205 && s.update(x, (n) => n + 1));
    m.action("Y", (s) => s.get(phase) === 0 && s.get(y) < 205 && s.update(y, (n) => n + 1));
    m.action("Send", { i: nodes }, (s, { i }) => {
      const isDue = s.get(x) === 205 && s.get(y) === 0 && s.get(phase) === 0;
      return isDue && s.set(phase, 1).send(net, { to: i });
    });
    m.receive("Get", net, (s, message) => s.set(phase, s.mailbox(net, message.to).has(message) ? 3 : 2));
    m.invariant("NeverSeen", (s) => s.get(phase) !== 3);
    m.final("Done", () => true);
  },
});

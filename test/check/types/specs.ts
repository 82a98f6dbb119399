/** A spec whose violation disappears after a typo. Its message type is in a file that bundling erases. */
export const MESSAGES = `import type { ModelValue } from "dscheck";
type Node = ModelValue<"node">;
export type Message = { type: "Ping"; from: Node; to: Node; term: number };
`;

export const VIOLATED = `import { defineSpec } from "dscheck";
import type { Message } from "./messages.ts";
export default defineSpec({
  name: "ping",
  model(m) {
    const nodes = m.scalarset("node", 2);
    const net = m.network<Message>("net", nodes, { kind: "bag" });
    const pings = m.budget("pings", 1);
    const isCurrent = m.cell("isCurrent", false);
    const limits = { term: 1 };
    m.action("Send", { i: nodes }, (s, { i }) => s.spend(pings).send(net, { type: "Ping", from: i, to: i, term: 1 }));
    m.receive("Receive", net, "Ping", (s, msg) => s.set(isCurrent, msg.term === limits.term));
    m.invariant("NeverCurrent", (s) => !s.get(isCurrent));
  },
});
`;

export const MISSPELT = VIOLATED.replace("limits.term", "limits.trem");
export const TYPO_LINE = 12;

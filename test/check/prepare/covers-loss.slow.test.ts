/** The line `Faults` says when a pass also covers the loss of messages. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch, specText } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function faultsLine(
  { kind = "set", send = "send", parameters = "", more = "" },
  ...options: string[]
): string {
  const model = `
    const nodes = m.scalarset("node", 2);
    const seen = m.perNode("seen", nodes, false);
    const net = m.network("net", nodes, { kind: "${kind}" });
    const pings = m.budget("pings", 1);
    m.action("Ping", { to: nodes }, (s, { to }) => s.spend(pings).${send}(net, { type: "Ping", from: to, to }));
    m.receive("OnPing", net, "Ping", (s, { to }) => s.set(seen, to, true));
    m.invariant("One", (s) => nodes.count((i) => s.get(seen, i)) <= 1);
    ${more}`;
  const { code, stdout } = dscheck([scratch.write("ping.ts", specText({ model, parameters })), ...options]);
  expect(code).toBe(0);
  return /^Faults +(.*)/m.exec(stdout)![1];
}

test("an unordered network that no code reads covers loss", () => {
  expect(faultsLine({})).toBe("none; the invariants also hold with message loss");
});

test.for([
  ["a queue", { kind: "fifo" }],
  ["sendOnce", { send: "sendOnce" }],
  [
    "a read of the mailbox",
    { more: 'm.invariant("Few", { i: nodes }, (s, { i }) => s.mailbox(net, i).size < 2);' },
  ],
  [
    "a parameter for loss",
    { parameters: 'loss: integer({ default: 0, fault: true, meaning: "lost messages" })' },
  ],
] as const)("%s gets no such claim", ([, change]) => {
  expect(faultsLine(change)).not.toContain("also hold");
});

/** A request and its answer, for the tests of this folder. */

interface PingParts {
  /** Declarations before the handlers, and after them. */
  readonly before?: string;
  readonly after?: string;
}

export function pingText({ before = "m.fair(net);", after = "" }: PingParts = {}): string {
  return `import { anyOf, defineSpec, faultBudget, integer } from "dscheck";
  export default defineSpec({
    name: "ping",
    parameters: { tries: integer({ default: 1, min: 1 }), restart: faultBudget({ default: 0 }) },
    model(m, p) {
      const nodes = m.scalarset("node", 1);
      const phase = m.perNode("phase", nodes, "idle");
      const net = m.network("net", nodes, { kind: "bag" });
      const tries = m.budget("tries", p.tries);
      const restarts = m.faultBudget("restart", p.restart);
      const isIn = (wanted) => (s) => nodes.every((i) => s.get(phase, i) === wanted);
      const ask = (s, i) => s.spend(tries).set(phase, i, "waiting").send(net, { type: "Ping", from: i, to: i });
      ${before}
      m.action("Ask", { i: nodes }, (s, { i }) => s.get(phase, i) === "idle" && ask(s, i));
      m.receive("HandlePing", net, "Ping", (s, { from, to }) => s.send(net, { type: "Pong", from, to }));
      m.receive("HandlePong", net, "Pong", (s, { to }) => s.set(phase, to, "done"));
      if (p.restart > 0)
        m.action("Restart", { i: nodes }, (s, { i }) => s.spend(restarts).set(phase, i, "idle"), { fault: "restart" });
      m.invariant("Sane", (s) => !isIn("broken")(s));
      ${after}
    },
  });`;
}

export const FINAL = 'm.final("Done", isIn("done"));';
export const ANSWERED = 'm.leadsTo("Answered", isIn("waiting"), isIn("done"));';

/** Makes the model too wide for the first search of a simulation, so that walks run. */
export const WIDE = 'm.cell("pad", anyOf(Array.from({ length: 101 }, (_, at) => at)));';

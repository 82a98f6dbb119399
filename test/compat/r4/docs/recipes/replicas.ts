import { defineSpec, flag, integer, type ModelValue } from "dscheck";

type Client = ModelValue<"client">;
type Replica = ModelValue<"replica">;
type Read = { readonly type: "Read"; readonly from: Client; readonly to: Replica };
type Result = {
  readonly type: "Result";
  readonly from: Replica;
  readonly to: Client;
  readonly version: number;
};

export default defineSpec({
  name: "replicas",
  summary: "clients that read from any replica, and replicas that follow late",
  parameters: {
    clients: integer({ default: 1, min: 1, max: 3, meaning: "clients" }),
    replicas: integer({ default: 2, min: 1, max: 4, meaning: "replicas" }),
    writes: integer({ default: 1, max: 4, meaning: "writes" }),
    monotonic: flag({
      default: true,
      meaning: "a client ignores a result that is older than what it has seen",
    }),
  },
  model(m, p) {
    const clients = m.scalarset("client", p.clients);
    const replicas = m.scalarset("replica", p.replicas);
    const latest = m.cell("latest", 0);
    const version = m.perNode("version", replicas, 0);
    const seen = m.perNode("seen", clients, 0);
    // A network is declared with its receivers; `from` names the senders.
    const questions = m.network<Read>("questions", replicas, { kind: "set", from: clients });
    const results = m.network<Result>("results", clients, { kind: "set", from: replicas });
    const writes = m.budget("writes", p.writes);

    m.action("Write", (s) => s.spend(writes).update(latest, (n) => n + 1));
    m.action("CatchUp", { r: replicas }, (s, { r }) =>
      s.get(version, r) < s.get(latest) ? s.update(version, r, (n) => n + 1) : undefined,
    );
    m.action("Ask", { c: clients, r: replicas }, (s, { c, r }) =>
      s.send(questions, { type: "Read", from: c, to: r }),
    );
    m.receive("Answer", questions, "Read", (s, { from, to }) =>
      s.send(results, { type: "Result", from: to, to: from, version: s.get(version, to) }),
    );
    m.receive("Learn", results, "Result", (s, { to, version: read }) =>
      p.monotonic && read < s.get(seen, to) ? s : s.set(seen, to, read),
    );

    m.stepProperty(
      "NeverOlder",
      { c: clients },
      (before, after, { c }) => before.get(seen, c) <= after.get(seen, c),
    );
  },
});

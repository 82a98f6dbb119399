/**
 * A request whose answer was lost. Each client asks a server to charge its card once, and retries if no answer comes.
 *
 * Relied on: ChargedOnce. No card is charged twice. Also Answered: every client eventually gets its answer.
 * Broken by: the loss of the answer. The client cannot tell it from the loss of the request.
 * Shortest trace: Request, Charge, Lose, Retry, Charge.
 * Repair: --set deduplication=on-disk. A request has a key that stays the same in retries (an idempotency key). The
 *   server stores the key in one transaction with the charge, and answers a known key without charging. A restart
 *   then changes nothing, so the report warns that Restart is never enabled.
 * A wrong repair: --set deduplication=in-memory. A restart of the server forgets the keys.
 *
 * Left out: keys that expire, and requests that are handled at the same time. Each client has one request, so its id
 * serves as the key.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`. `s.spend(budget)` limits how often an action can happen.
 * `m.receive` is an action that takes one message out of the network.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { choice, defineSpec, faultBudget, integer, type ModelValue } from "dscheck";
import { Set } from "immutable";

type Client = ModelValue<"client">;
type Server = ModelValue<"server">;
type Pay = { type: "Pay"; from: Client; to: Server };
type Paid = { type: "Paid"; from: Server; to: Client };

export default defineSpec({
  name: "retry",
  summary: "a request whose answer was lost: retries with and without deduplication",
  parameters: {
    deduplication: choice(["none", "in-memory", "on-disk"], {
      default: "none",
      meaning: "where the server stores the keys of the requests that it has executed",
    }),
    clients: integer({ default: 2, min: 1, max: 5, meaning: "clients, each with one request" }),
    loss: faultBudget({ default: 1, meaning: "requests or answers that are lost" }),
    restart: faultBudget({ default: 1, meaning: "restarts of the server" }),
    earlyTimeout: faultBudget({
      default: 0,
      meaning: "how many times a client may time out and retry although no message was lost",
    }),
  },
  model(m, p) {
    const clients = m.scalarset("client", p.clients); // interchangeable ids: c1, c2, ...
    const servers = m.scalarset("server", 1);

    const status = m.perNode<Client, "new" | "waiting" | "answered">("status", clients, "new");
    const charges = m.perNode("charges", clients, 0); // how often each card was charged; no fault changes it
    // A restart empties a variable of the server unless it is persistent.
    const keys = m.perNode("keys", servers, Set<Client>(), { persistent: p.deduplication === "on-disk" });

    // A "bag" delivers late, and in any order.
    const requests = m.network<Pay>("requests", servers, { kind: "bag", from: clients });
    const answers = m.network<Paid>("answers", clients, { kind: "bag", from: servers });

    // This adds the action Restart, and a Lose for each network.
    m.faults(servers, { loss: p.loss, restart: p.restart });
    const earlyTimeouts = m.faultBudget("earlyTimeout", p.earlyTimeout);

    m.action("Request", { c: clients, to: servers }, (s, { c, to }) => {
      if (s.get(status, c) !== "new") return;
      return s.set(status, c, "waiting").send(requests, { type: "Pay", from: c, to });
    });

    // The client times out and retries. A real client cannot see the network. The model inspects it only to distinguish
    // a timeout after a loss from a premature timeout, which counts as a fault.
    m.action("Retry", { c: clients, to: servers }, (s, { c, to }) => {
      if (s.get(status, c) !== "waiting") return;
      const isLost = s.mailbox(requests, to, c).isEmpty() && s.mailbox(answers, c).isEmpty();
      const again = s.send(requests, { type: "Pay", from: c, to });
      return isLost ? again : again.spend(earlyTimeouts).asFault();
    });

    // The server gets a request. An action is atomic: no restart comes between the charge and the storing of the key.
    m.receive("Charge", requests, "Pay", (s, { from: c, to: server }) => {
      const answered = s.send(answers, { type: "Paid", from: server, to: c });
      if (s.get(keys, server).has(c)) return answered;
      const charged = answered.update(charges, c, (n) => n + 1);
      return p.deduplication === "none" ? charged : charged.update(keys, server, (all) => all.add(c));
    });

    m.receive("GetAnswer", answers, "Paid", (s, { to: c }) => s.set(status, c, "answered"));

    // This must be true in every state.
    m.invariant(
      "ChargedOnce",
      { c: clients },
      (s, { c }) => (s.get(status, c) === "answered" ? s.get(charges, c) === 1 : s.get(charges, c) <= 1),
      { meaning: "a card is charged at most once, and exactly once if its client has received the answer" },
    );
    // This must eventually become true, provided that the actions named here are not postponed forever.
    m.fair("weak", ["Request", "Retry", "Charge", "GetAnswer"]);
    m.eventually("Answered", { c: clients }, (s, { c }) => s.get(status, c) === "answered", {
      meaning: "every client eventually gets its answer",
    });
    // The system may stop in such a state. Stopping in any other state is reported as a deadlock.
    m.final("AllAnswered", (s) => clients.every((c) => s.get(status, c) === "answered"));

    m.simplifies({
      "lasting keys": "A key never expires.",
      "serial requests": "The server handles one request at a time.",
      "one request": "Each client has one request.",
    });
  },
});

/**
 * A lock service grants a lock to one client at a time. The holder writes to a store and then releases the lock. If the
 * holder seems dead, the service revokes the lock and grants it to another client.
 *
 * Source: Burrows, The Chubby lock service for loosely-coupled distributed systems, OSDI 2006, section 2.4.
 * Abstracted away: the data (a write stores only its token), how the service decides that a client is dead, crashes.
 * Network: messages are neither lost nor duplicated; they may arrive late and in any order.
 * Bounds: `grants` and `expiries`. They are part of the state, and the report says if the search reached them.
 *
 * NoStaleWrite: a write never overwrites a write from a later grant. The old holder may only have been slow, so this is
 * violated unless the store rejects tokens that are older than the last one it saw (fencing=true).
 * AllWritten: the last grant can lead to a write. Without such a goal, a spec in which nothing happens would pass.
 */
import { defineSpec, faultBudget, flag, integer, type ModelValue } from "dscheck";

type Client = ModelValue<"client">;

/** Notifies a client that it holds the lock. Each grant has a larger token than the one before. */
interface Granted {
  readonly type: "Granted";
  readonly to: Client;
  readonly token: number;
}

export default defineSpec({
  name: "lock-service",
  summary: "a lock that expires, and the store that it protects",
  parameters: {
    clients: integer({ default: 2, min: 1, max: 6, meaning: "clients that want the lock" }),
    grants: integer({ default: 2, max: 9, meaning: "how often the lock is granted" }),
    expiries: faultBudget({ default: 1, meaning: "locks taken back from a client that seemed dead" }),
    fencing: flag({ default: false, meaning: "the store refuses writes with an outdated token" }),
  },
  model(m, p) {
    // Interchangeable ids: they can be compared with ===, but have no order and no number. The checker can therefore
    // treat states that differ only in the clients' ids as one state.
    const clients = m.scalarset("client", p.clients);

    // State: the holder according to the service, each client's token, and the token of the store's last write.
    const holder = m.cell<Client | null>("holder", null);
    const lastToken = m.cell<number>("lastToken", 0);
    const token = m.perNode<Client, number | null>("token", clients, null);
    const stored = m.cell<number>("stored", 0);
    const net = m.network<Granted>("net", clients, { kind: "bag" });
    // Actions that could repeat forever need a bound. Spending from an empty budget disables the action.
    const grants = m.budget("grants", p.grants);
    const expiries = m.faultBudget("expiries", p.expiries);

    // An action is a function from a state to the next one; it returns nothing when it is not enabled.
    // If the lock is free, the service grants it to client c.
    m.action("Grant", { c: clients }, (s, { c }) => {
      if (s.get(holder) !== null) return;
      const next = s.get(lastToken) + 1;
      return s
        .spend(grants)
        .set(holder, c)
        .set(lastToken, next)
        .send(net, { type: "Granted", to: c, token: next });
    });

    // Client c learns that it holds the lock: one action for each message that is in the network.
    m.receive("LearnGrant", net, "Granted", (s, message) => s.set(token, message.to, message.token));

    // Client c writes to the store and releases the lock. The lock may have expired by then.
    m.action("Write", { c: clients }, (s, { c }) => {
      const mine = s.get(token, c);
      if (mine === null) return;
      const done = s.set(token, c, null).update(holder, (now) => (now === c ? null : now));
      return p.fencing && mine < s.get(stored) ? done : done.set(stored, mine);
    });

    // The service has not heard from the holder for too long, and revokes the lock.
    m.action(
      "Expire",
      {},
      (s) => (s.get(holder) === null ? undefined : s.spend(expiries).set(holder, null)),
      { fault: true },
    );

    // Properties. An invariant (m.invariant) tests one state; a step property tests two consecutive states.
    m.stepProperty("NoStaleWrite", (before, after) => before.get(stored) <= after.get(stored), {
      meaning: "a write never undoes a write made under a later grant",
    });
    m.reachable("AllWritten", (s) => s.get(stored) === p.grants);

    m.simplifies({
      "no data": "A write stores only its token.",
      "no crashes": "No client or server crashes, unless --faults allows it.",
    });
  },
});

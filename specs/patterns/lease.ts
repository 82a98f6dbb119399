/**
 * Leases and clocks. A lock service grants a lock for a limited time, a lease. The holder checks on its own clock that
 * the lease is still valid, and then writes to a store. Without faults this is safe.
 *
 * Relied on: NoStaleWrite. An earlier holder never overwrites a later holder's write.
 * Broken by: a process that pauses between check and write, as for garbage collection. A clock that jumps back
 *   breaks it, too: --faults pause=0,clockJump=1
 * Shortest trace: Acquire, CheckLease, Pause, Tick, Resume, Acquire, CheckLease, Write, Write. The lease ends during
 *   the pause. The client resumes, and does not check again. The other client gets a lease and writes, and then the
 *   first client overwrites that write.
 * Repair: --set fencing=true. Leases are numbered in order, and each write carries that number as its token. The store
 *   refuses a token that is older than the last one it accepted. Two clients may still believe that they hold the lock:
 *   tokens only order their writes. If a holder reads before it writes, this is not enough: see the pattern failover.
 *
 * Left out: messages (calls take no time), renewals, and the data itself. The clock of the lock service is exact.
 * Source: Burrows, The Chubby lock service for loosely-coupled distributed systems, OSDI 2006, section 2.4.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { defineSpec, faultBudget, flag, integer } from "dscheck";
import { Record } from "immutable";

type Phase = "idle" | "holding" | "about-to-write";

/** A client's knowledge of its lease. `endsAt` is a time on the client's own clock. */
const Lease = Record({ phase: "idle" as Phase, token: 0, endsAt: 0 }, "Lease");

export default defineSpec({
  name: "lease",
  summary: "leases and clocks: a pause or a clock jump causes a stale write, and fencing tokens prevent it",
  source: "Burrows: The Chubby lock service for loosely-coupled distributed systems, OSDI 2006",
  parameters: {
    fencing: flag({
      default: false,
      meaning: "the store refuses a write whose token is older than the last accepted token",
    }),
    clients: integer({ default: 2, min: 2, max: 5, meaning: "clients that want the lock" }),
    duration: integer({ default: 1, min: 1, meaning: "duration of a lease, in clock ticks" }),
    leases: integer({ default: 3, min: 2, meaning: "length of the modelled time, in lease durations" }),
    pause: faultBudget({ default: 1, meaning: "pauses of a client, of any length" }),
    clockJump: faultBudget({ default: 0, meaning: "jumps of a client's clock, forward or back" }),
  },
  model(m, p) {
    const clients = m.scalarset("client", p.clients); // interchangeable ids: c1, c2, ...
    const lease = m.perNode("lease", clients, Lease(), { persistent: false }); // a restart would forget it

    // The lock service: when the lock is free again, and the last token that it handed out.
    const freeAt = m.cell("freeAt", 0);
    const lastToken = m.cell("lastToken", 0);
    // The store: the token of the last write that it accepted.
    const storedToken = m.cell("storedToken", 0);

    // This adds the action Tick, which advances time; the search ends after the last tick. `busy` models the assumption
    // that a write follows its lease check at once: no Tick comes between them, unless the client pauses.
    const clock = m.clock(clients, {
      ticks: p.leases * p.duration,
      busy: (s, c) => s.get(lease, c).phase === "about-to-write",
    });
    // This adds the actions Pause, Resume and JumpClock.
    m.faults(clients, { pause: p.pause, clockJump: p.clockJump });

    // Once the last lease has expired in real time, the service grants a new lease to client c.
    m.action("Acquire", { c: clients }, (s, { c }) => {
      if (s.get(lease, c).phase !== "idle" || clock.time(s) < s.get(freeAt)) return;
      const token = s.get(lastToken) + 1;
      return s
        .set(lastToken, token)
        .set(freeAt, clock.time(s) + p.duration)
        .set(lease, c, Lease({ phase: "holding", token, endsAt: clock.now(s, c) + p.duration }));
    });

    // The client looks at its own clock. If the lease has ended, it gives up.
    m.action("CheckLease", { c: clients }, (s, { c }) => {
      const mine = s.get(lease, c);
      if (mine.phase !== "holding") return;
      return s.set(lease, c, clock.now(s, c) < mine.endsAt ? mine.set("phase", "about-to-write") : Lease());
    });

    // The client writes, and is done with its lease.
    m.action("Write", { c: clients }, (s, { c }) => {
      const { phase, token } = s.get(lease, c);
      if (phase !== "about-to-write") return;
      const done = s.set(lease, c, Lease());
      const isRefused = p.fencing && token < s.get(storedToken);
      return isRefused ? done : done.set(storedToken, token);
    });

    // This must be true of every step.
    m.stepProperty("NoStaleWrite", (before, after) => before.get(storedToken) <= after.get(storedToken), {
      meaning: "an earlier lock holder never overwrites a later holder's write",
    });
    // This must be true in some state. It rules out a repair that is safe only because it refuses every write.
    m.reachable("SecondHolderWrites", (s) => s.get(storedToken) === 2);

    m.simplifies({
      "no messages": "Calls take no time.",
      "no renewals": "A lease is never renewed.",
      "no data": "A write stores only its token.",
      "exact clock": "The clock of the lock service is exact.",
    });
  },
});

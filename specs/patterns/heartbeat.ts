/**
 * Failure detection by heartbeats. A scheduler gives a job to a worker, which sends a heartbeat in every tick of time.
 * If the heartbeats stop for too long, the scheduler declares the worker dead and reassigns the job.
 *
 * Relied on: CommittedOnce. The result of the job takes effect at most once.
 * Broken by: a worker that pauses. The scheduler cannot tell a slow worker from a dead one.
 * Shortest trace: Assign, Pause, Tick, Tick, DeclareDead, Resume, Assign, Commit, Commit.
 * Repair: --set checkOwner=true. A result is committed only if its worker still owns the job, in one atomic step. The
 *   work may still be done twice, so it must have no other effect than that result.
 * A wrong repair: --set timeout=4, or any other timeout. A pause can always be longer.
 *
 * Left out: messages (heartbeats and commits arrive at once), and failures of the scheduler. Its clock is exact, and no
 * worker reads a clock, so the fault clockJump has no effect here.
 *
 * To read this file: dscheck tries all actions in every order. An action returns the next state, or nothing if it
 * is disabled in the state `s`.
 * Run it with: npx dscheck FILE. --set changes a parameter; --faults changes how many faults may happen.
 */
import { defineSpec, faultBudget, flag, integer, type ModelValue, type StateView } from "dscheck";

type Worker = ModelValue<"worker">;

export default defineSpec({
  name: "heartbeat",
  summary: "failure detection by heartbeats: a slow worker is declared dead, and its job runs twice",
  parameters: {
    checkOwner: flag({ default: false, meaning: "only the current owner of the job can commit its result" }),
    timeout: integer({
      default: 2,
      min: 2,
      max: 20,
      meaning: "ticks without a heartbeat before a worker is declared dead",
    }),
    nodes: integer({ default: 2, min: 2, max: 5, meaning: "number of workers" }),
    pause: faultBudget({ default: 1, meaning: "pauses of a worker, of any length" }),
    crash: faultBudget({ default: 1, meaning: "workers that crash permanently" }),
  },
  model(m, p) {
    const workers = m.scalarset("worker", p.nodes); // interchangeable ids: w1, w2, ...
    const isWorking = m.perNode("isWorking", workers, false, { persistent: false }); // a restart would forget it

    // The scheduler's state: which worker owns the job, and when that worker's last heartbeat arrived.
    const owner = m.cell<Worker | null>("owner", null);
    const heardAt = m.cell("heardAt", 0);
    const attempts = m.cell("attempts", 0);
    const commits = m.cell("commits", 0);

    const owesHeartbeat = (s: StateView, w: Worker): boolean =>
      s.get(isWorking, w) && s.get(owner) === w && s.get(heardAt) < clock.time(s);

    // This adds the action Tick, which advances time, with enough ticks for two timeouts. `busy` keeps workers on time:
    // Tick is disabled while a heartbeat is due, unless the worker is paused or dead.
    const clock = m.clock(workers, { ticks: 2 * p.timeout, busy: owesHeartbeat });
    // This adds the actions Pause, Resume and Crash. A worker that is paused or dead takes no step.
    const faults = m.faults(workers, { pause: p.pause, crash: p.crash });

    // An idle worker asks for work, and gets the job if it has no owner and is not done.
    m.action("Assign", { w: workers }, (s, { w }) => {
      if (s.get(isWorking, w) || s.get(owner) !== null || s.get(commits) > 0) return;
      return s
        .set(isWorking, w, true)
        .set(owner, w)
        .set(heardAt, clock.time(s))
        .update(attempts, (n) => n + 1);
    });

    m.action("Heartbeat", { w: workers }, (s, { w }) => {
      if (!owesHeartbeat(s, w)) return;
      return s.set(heardAt, clock.time(s));
    });

    // The scheduler takes the job away. The worker does not learn of it.
    m.action("DeclareDead", (s) => {
      if (s.get(owner) === null || clock.time(s) - s.get(heardAt) < p.timeout) return;
      return s.set(owner, null);
    });

    // The worker has done the work, and commits the result.
    m.action("Commit", { w: workers }, (s, { w }) => {
      if (!s.get(isWorking, w)) return;
      const idle = s.set(isWorking, w, false);
      if (p.checkOwner && s.get(owner) !== w) return idle;
      return idle.set(owner, null).update(commits, (n) => n + 1);
    });

    // This must be true in every state.
    m.invariant("CommittedOnce", (s) => s.get(commits) <= 1, {
      meaning: "the result of the job takes effect at most once",
    });
    // If faults are allowed, some state must show that the job was reassigned and then completed.
    m.reachable("DoneAfterReassignment", (s) => s.get(attempts) > 1 && s.get(commits) === 1, {
      expected: p.pause + p.crash > 0,
    });
    // The protocol may stop here. Any other state in which it cannot continue is a deadlock.
    m.final("Done", (s) => s.get(commits) > 0);
    m.final("AllDown", (s) => workers.every((w) => faults.isDown(s, w)));

    m.simplifies({
      "no messages": "Heartbeats and commits arrive at once.",
      "reliable scheduler": "The scheduler never fails, and its clock is exact.",
    });
  },
});

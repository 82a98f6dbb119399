/**
 * ZooKeeper: a leader's startup code overwrites an error that another thread has reported.
 *
 * Source: ZOOKEEPER-4203; apache/zookeeper pull request #1596 (not merged). One thread of a new leader accepts
 * followers, and sets the server's state to ERROR if it fails. The main thread waits for a quorum, sets the state to
 * RUNNING, and then polls the state. If the error comes first, RUNNING overwrites it, and no further follower can ever
 * connect.
 *
 * The model has only the leader and its followers. A leader that gives up restarts with a new accepting thread.
 */
import { choice, defineSpec, faultBudget, integer, type ModelValue } from "dscheck";

type Follower = ModelValue<"follower">;

export default defineSpec({
  name: "zookeeper-startup",
  summary: "ZooKeeper: a leader's startup code overwrites an error that another thread has reported",
  source: "ZOOKEEPER-4203; apache/zookeeper pull request #1596",
  parameters: {
    followers: integer({ default: 2, min: 1, max: 8, meaning: "number of followers" }),
    acceptError: faultBudget({ default: 1, meaning: "how often accepting a connection may fail" }),
    start: choice(["from-initial", "always"], {
      default: "from-initial",
      meaning: "when a leader sets its state to RUNNING: always (the bug) or only from INITIAL (the repair)",
    }),
  },
  model(m, p) {
    const followers = m.scalarset("follower", p.followers);
    const isFollowing = m.perNode("isFollowing", followers, false);
    const accepts = m.cell("accepts", true);
    const state = m.cell<"INITIAL" | "RUNNING" | "ERROR">("state", "INITIAL");
    const hasStarted = m.cell("hasStarted", false);
    const acceptErrors = m.faultBudget("acceptError", p.acceptError);
    const isQuorum = (count: number): boolean => 2 * (count + 1) > p.followers + 1;

    m.action("Connect", { i: followers }, (s, { i }: { readonly i: Follower }) =>
      s.get(accepts) && !s.get(isFollowing, i) ? s.set(isFollowing, i, true) : null,
    );

    m.action(
      "AcceptFails",
      { i: followers },
      (s, { i }) =>
        s.get(accepts) &&
        !s.get(isFollowing, i) &&
        s.spend(acceptErrors).set(accepts, false).set(state, "ERROR"),
      { fault: "other" },
    );

    // The main thread has its quorum, and starts the server.
    m.action("Start", {}, (s) => {
      if (s.get(hasStarted) || !isQuorum(followers.count((i) => s.get(isFollowing, i)))) return;
      const next = s.set(hasStarted, true);
      return s.get(state) === "INITIAL" || p.start === "always" ? next.set(state, "RUNNING") : next;
    });

    // The main thread gives up if the server has failed, or if it has waited for a quorum in vain.
    m.action("GiveUp", {}, (s) => {
      if (s.get(accepts)) return;
      const hasQuorum = isQuorum(followers.count((i) => s.get(isFollowing, i)));
      if (s.get(hasStarted) ? s.get(state) === "RUNNING" : hasQuorum) return;
      return followers
        .reduce((next, i) => next.set(isFollowing, i, false), s)
        .set(accepts, true)
        .set(state, "INITIAL")
        .set(hasStarted, false);
    });

    m.final("AllFollow", (s) => s.get(hasStarted) && followers.every((i) => s.get(isFollowing, i)));

    m.invariant("ErrorSeen", (s) => !s.get(hasStarted) || s.get(accepts) || s.get(state) !== "RUNNING", {
      meaning: "a leader that can no longer accept followers is not in the state RUNNING",
    });

    m.simplifies({
      "one leader": "The model has only one leader and its followers.",
    });
  },
});

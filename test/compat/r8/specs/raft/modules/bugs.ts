/** Raft: seeded bugs in the modules. Each bug is a feature; the manifest has the bounds that show it. */
import { List } from "immutable";
import { type AnyFeature, allReductions, type Feature, feature } from "../feature.ts";
import { type Log, lastTerm, termOf } from "../server.ts";
import { type Configurations, configurationAt, hasVote, isSettled } from "./configurations.ts";
import type { FollowerReads } from "./follower-reads.ts";
import { CHANGING, type Switch } from "./index.ts";
import type { Leases } from "./leases.ts";
import type { Pipelining } from "./pipelining.ts";
import type { PreVote } from "./pre-vote.ts";
import type { ReadIndex } from "./read-index.ts";
import type { Sessions } from "./sessions.ts";
import type { Snapshots } from "./snapshots.ts";

interface ModuleBug {
  /** The bug needs at least one module from each of these lists. */
  readonly needs: readonly (readonly Switch[])[];
  readonly feature: AnyFeature;
}

function bug<A = unknown>(
  needs: readonly (Switch | readonly Switch[])[],
  definition: Omit<Feature<NoInfer<A>>, "name">,
): ModuleBug {
  return {
    needs: needs.map((one) => [one].flat()),
    feature: feature<A>({ name: "seeded bug", ...definition }),
  };
}

export const MODULE_BUGS = {
  "commit-stops-at-old-term": bug([], {
    rules: () => ({
      mayCommit: (me, index) =>
        me.log.slice(me.commitIndex, index).every((entry) => termOf(entry) === me.currentTerm),
    }),
  }),
  "retry-without-entries": bug<{ fields: { hasRetried: boolean }; marks: { entries: Log } }>([], {
    fields: { hasRetried: false },
    rules: ({ retrying }) => ({ retrying: (me, j) => retrying(me, j).set("hasRetried", true) }),
    marks: (me, { type }) => (type === "AppendEntries" && me.hasRetried ? { entries: List() } : {}),
  }),
  // This bug shows only with two leaders in one term, so `isQuorum` also lets any candidate win at once.
  "leader-accepts-entries": bug([], {
    rules: ({ recognizing, isQuorum }) => ({
      recognizing: (me) => (me.role === "leader" ? me : recognizing(me)),
      isQuorum: (me, test) => me.role === "candidate" || isQuorum(me, test),
    }),
  }),
  // Flexible quorums that need not intersect: the election and commit quorums add up to exactly the cluster size.
  "commit-quorum-too-small": bug([], {
    rules: ({ isQuorum, peers }) => ({
      isQuorum: (me, test) => {
        if (me.role !== "leader") return isQuorum(me, test);
        return peers(me.id).count(test) + Number(test(me.id)) >= Math.floor(peers(me.id).size / 2);
      },
    }),
  }),
  "leader-counts-unwritten": bug(["leaderWrites"], { rules: () => ({ ownMatch: (me) => me.log.size }) }),
  "success-keeps-next-index": bug<Pipelining>(["pipelining"], {
    rules: () => ({ nextAfterSuccess: (next) => next }),
  }),
  "snapshot-boundary": bug<Snapshots>(["snapshots"], {
    rules: () => ({ needsSnapshot: (me, next) => next < me.snapshotIndex }),
  }),
  "first-entry-appended-blindly": bug<Snapshots>(["snapshots"], {
    rules: ({ compared }) => ({
      compared: (me, slice) =>
        slice.prevIndex === 0 && me.snapshotIndex > 0
          ? { ...slice, prevIndex: me.log.size, prevTerm: lastTerm(me.log) }
          : compared(me, slice),
    }),
  }),
  "term-from-snapshot": bug<Snapshots>(["snapshots"], {
    rules: ({ installed }) => ({
      installed: (me, snapshot) => installed(me, snapshot).set("currentTerm", lastTerm(snapshot)),
    }),
    // The reduction `steps` stays sound, because the bug does not change how servers count votes and responses.
    keeps: { steps: [] },
  }),
  "leader-grants-pre-vote": bug<PreVote>(["preVote"], {
    rules: ({ grantsPreVote }) => ({
      grantsPreVote: (me, request) => grantsPreVote(me.set("role", "follower"), request),
    }),
  }),
  "read-not-confirmed": bug<ReadIndex>([["readIndex", "followerReads"]], {
    rules: () => ({ isConfirmed: () => true }),
    // All reductions stay sound, because the bug only makes the leader answer a read earlier.
    keeps: allReductions(),
  }),
  "follower-reads-early": bug<FollowerReads>(["followerReads"], {
    rules: () => ({ hasApplied: () => true }),
  }),
  // The leader does not read the clock before it answers a read, and relies on a timer to end its lease. If the lease
  // has a safety `margin`, this is unsafe only when the leader pauses.
  "lease-ends-by-timer": bug<Leases>(["leases"], {
    rules: ({ hasLease }) => ({ hasLease: (me) => hasLease(me, 0) }),
    // All reductions stay sound, because the bug only makes the leader answer reads for longer.
    keeps: allReductions(),
  }),
  "promise-not-persisted": bug<Leases>(["leases"], {
    rules: ({ restarted }) => ({ restarted: (me) => restarted(me).set("promisedUntil", 0) }),
    // All reductions stay sound, because the bug acts like a normal restart plus a promise that expires early.
    keeps: allReductions(),
  }),
  "change-before-own-entry": bug<Configurations>([CHANGING], {
    rules: () => ({ mayChange: isSettled }),
    // With the reduction `steps`, a leader commits in the step in which it handles the deciding response. So no
    // membership change can come between the response and the commit. That stays sound, because such a change could
    // equally happen before the response.
    keeps: { ...allReductions(), entries: false },
  }),
  "concurrent-changes": bug<Configurations>([CHANGING], { rules: () => ({ mayChange: () => true }) }),
  "learner-counted": bug<Configurations>(["learners"], {
    rules: ({ isQuorum }) => ({
      isQuorum: (me, test) => {
        const { voters, learners } = configurationAt(me);
        return me.role === "leader"
          ? 2 * voters.union(learners).count(test) > voters.size
          : isQuorum(me, test);
      },
    }),
  }),
  // An operator wipes a server whose removal is committed, and restarts it under its old id.
  "identity-reused": bug<Configurations>([CHANGING], {
    declare(m, { nodes, server }) {
      const wipes = m.faultBudget("wipes", 1);
      m.action(
        "Wipe",
        { j: nodes, i: nodes },
        (s, { j, i }) => {
          const leader = s.get(server, i);
          if (leader.role !== "leader" || !isSettled(leader) || hasVote(configurationAt(leader), j)) return;
          return s
            .spend(wipes)
            .update(server, j, (me) => me.clear().set("id", j))
            .sync(server, j);
        },
        { fault: true, by: null },
      );
    },
    // `sending` and `steps` stay sound after a wipe, because they do not depend on a server's persistent state.
    keeps: { sending: [], steps: [] },
  }),
  "sessions-not-in-snapshot": bug<Sessions>(["sessions", "snapshots"], {
    rules: () => ({ restored: (machine) => machine.delete("sessions") }),
  }),
  "expired-session-renewed": bug<Sessions>(["sessions"], {
    rules: ({ executes }) => ({
      executes: (session, serial) => session === "expired" || executes(session, serial),
    }),
  }),
};

/** Rules of Raft (Ongaro, Ousterhout 2014, figure 2) that fail at the wrong step, long before any data is lost. */
import type { Model, StateView } from "dscheck";
import { is, List } from "immutable";
import { isDown } from "../../library/outages.ts";
import type { PropertyName } from "./plan.ts";
import { planIn } from "./shapes.ts";
import { nodesIn, type System } from "./system.ts";
import { committedIn, leads, type RaftView, staysLeader, votersIn, writesIn } from "./view.ts";

export function declareEarlyProperties(m: Model, system: System): void {
  declareNodeRules(m, system);
  declareMajority(m, system);
  declareWritesOnce(m, system);
  declareReportedWrites(m, system);
  declareNextAboveMatch(m, system);
}

/** These fields are optional. A rule about a field that no leader shows is reported as vacuous. */
const shows = (view: RaftView, field: "match" | "next"): boolean =>
  leads(view) && view[field]?.some((index) => index !== null) === true;

const hasFirstMembers = (s: StateView, { joining, leaving }: System): boolean =>
  nodesIn(s, joining).isEmpty() && nodesIn(s, leaving).isEmpty();

/** These rules exempt restarts, because a node may lose what it has not yet promised to another node. */
function declareNodeRules(m: Model, system: System): void {
  const { plan, nodes, cluster } = system;
  const rule = (
    name: PropertyName,
    meaning: string,
    holds: (old: RaftView, now: RaftView) => boolean,
    isShownIn?: (view: RaftView) => boolean,
  ): void => {
    if (!plan.checks(name)) return;
    m.stepProperty(
      name,
      { i: nodes },
      (s, next, { i }) => holds(cluster.view(s, i), cluster.view(next, i)) || isDown(next, system, i),
      {
        meaning,
        exceptFaults: ["restart", "amnesia", "corruption"],
        ...(isShownIn && { premise: (s, { i }) => isShownIn(cluster.view(s, i)) }),
      },
    );
  };
  rule("TermGrows", "the term of a running node never falls", (old, now) => now.term >= old.term);
  rule(
    "CommitGrows",
    "the commit index of a running node never falls",
    (old, now) => now.commit >= old.commit,
  );
  rule(
    "CommitsOwnTerm",
    "a leader advances its commit index only to an entry of its own term",
    (old, now) => {
      if (!staysLeader(old, now) || now.commit <= old.commit) return true;
      // No other leader can overwrite the entries of a single voter.
      return (
        now.log.get(now.commit - 1)?.term === now.term ||
        [old, now].some((view) => votersIn(view, plan).size === 1)
      );
    },
  );
  rule(
    "MatchGrows",
    "a leader's match index for a member never falls within a term",
    (old, now) =>
      !staysLeader(old, now) ||
      (old.match ?? List<null>()).every(
        (match, at) => match === null || (now.match?.get(at) ?? match) >= match,
      ),
    (view) => shows(view, "match"),
  );
}

function declareMajority(m: Model, system: System): void {
  const { plan, nodes, cluster } = system;
  if (!plan.checks("CommittedOnMajority")) return;
  const isOnMajority = (s: StateView, { log, commit }: RaftView, voters: List<number>): boolean => {
    if (commit === 0) return true;
    const holders = [...nodes].filter(
      (j) => voters.includes(j.number) && is(cluster.view(s, j).log.get(commit - 1), log.get(commit - 1)),
    );
    return 2 * holders.length > voters.size;
  };
  m.stepProperty(
    "CommittedOnMajority",
    { i: nodes },
    (s, next, { i }) => {
      const [old, now] = [cluster.view(s, i), cluster.view(next, i)];
      if (hasFirstMembers(next, system))
        return isOnMajority(next, old.commit > now.commit ? old : now, List(planIn(s, system).voters));
      // Once the members may change, only the leader that commits an entry knows which voters count for it.
      if (!staysLeader(old, now) || now.commit <= old.commit) return true;
      return [old, now].some((view) => isOnMajority(next, now, votersIn(view, plan)));
    },
    { meaning: "a committed entry is in the logs of a majority of the voters" },
  );
}

function declareWritesOnce(m: Model, { plan, nodes, cluster }: System): void {
  if (plan.checks("CommitsWritesOnce"))
    m.invariant(
      "CommitsWritesOnce",
      { i: nodes },
      (s, { i }) => {
        const writes = writesIn(committedIn(cluster.view(s, i)));
        return writes.toSet().size === writes.size;
      },
      { meaning: "a write that was proposed once is committed at most once" },
    );
}

function declareReportedWrites(m: Model, system: System): void {
  const { plan, nodes, cluster } = system;
  const { reported } = system.observer;
  const hasWrites = plan.limit("propose") > 0;
  const hasReadsAtCrash = plan.limit("read") > 0 && plan.limit("crashAfter") > 0;
  if (!plan.checks("ReportsCommittedWrites") || reported === null || !(hasWrites || hasReadsAtCrash)) return;
  const isDurable = (s: StateView, isHeldIn: (log: RaftView["log"]) => boolean): boolean => {
    const holders = [...nodes].filter((i) => isHeldIn(cluster.view(s, i).log));
    if (!hasFirstMembers(s, system)) return holders.length > 0;
    const { voters } = planIn(s, system);
    return 2 * holders.filter((i) => voters.includes(i.number)).length > voters.length;
  };
  m.invariant(
    "ReportsCommittedWrites",
    (s) => {
      const index = s.get(reported.readBeforeCrash);
      return (
        s.get(reported.early).isEmpty() &&
        s
          .get(reported.beforeCrash)
          .every((write) => isDurable(s, (log) => log.some(({ value }) => value === write))) &&
        (index === 0 || isDurable(s, (log) => log.size >= index))
      );
    },
    {
      meaning: "a node reports the success of a write, or shows an entry to a read, only after its commit",
      ...(hasWrites && { premise: (s: StateView) => s.get(reported.hasAny) }),
    },
  );
}

function declareNextAboveMatch(m: Model, { plan, nodes, cluster }: System): void {
  if (!plan.checks("NextAboveMatch")) return;
  m.invariant(
    "NextAboveMatch",
    { i: nodes },
    (s, { i }) => {
      const view = cluster.view(s, i);
      return (
        !leads(view) ||
        (view.match ?? List<null>()).every(
          (match, at) => match === null || (view.next?.get(at) ?? Infinity) > match,
        )
      );
    },
    {
      meaning: "a leader's next index for a member is above its match index",
      premise: (s, { i }) => shows(cluster.view(s, i), "match") && shows(cluster.view(s, i), "next"),
    },
  );
}

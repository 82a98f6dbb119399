/**
 * Viewstamped Replication, as sections 4.1 and 4.2 of "Viewstamped Replication Revisited" (Liskov, Cowling 2012) state it:
 * normal operation and the view change. The spec has no shortcut: a backup may suspect its primary at any time.
 *
 *   npx dscheck examples/paper/vr.ts --reduce --no-deadlock --set maxView=3
 *   npx dscheck examples/paper/vr.ts --reduce --set maxView=3 --set bug=true
 *
 * Only the first entry of `checks` below is small enough for the deadlock check. The command without options includes it.
 *
 * Messages arrive in any order, late or never. A backup learns of a commit from the next Prepare or StartView, because the spec
 * has no Commit message. Recovery, state transfer and the client table are left out, so replicas must not restart.
 * The paper lets replicas send a message again, and the network duplicate it. The fault `duplication` stands for both.
 * The state machine is left out too: a replica may execute every operation up to its commit number.
 */
import { defineSpec, flag, integer, type OrderedId, type State, same, type Value, value } from "dscheck";
import { List, Map, Record, Set } from "immutable";

type Node = OrderedId<"replica">;
type Offer = Value<{ log: List<number>; lastNormal: number; commit: number }>;

type Body = { view: number } & (
  | { type: "Prepare"; op: number; request: number; commit: number }
  | { type: "PrepareOk"; op: number }
  | { type: "StartViewChange" }
  | { type: "DoViewChange"; offer: Offer }
  | { type: "StartView"; log: List<number>; commit: number }
);
type Message = { from: Node; to: Node } & Body;

const Replica = Record(
  {
    view: 0,
    status: "normal" as "normal" | "view-change",
    lastNormal: 0, // the last view in which the status was normal
    log: List<number>(), // its size is the paper's op-number
    commit: 0,
    // The PrepareOk, StartViewChange and DoViewChange messages that the replica has received in this view.
    acked: Map<Node, number>(),
    starts: Set<Node>(),
    offers: Map<Node, Offer>(),
  },
  "Replica",
);
type Replica = ReturnType<typeof Replica>;

function isLonger(one: Offer, other: Offer): boolean {
  return one.log.size > other.log.size;
}

function isMoreRecent(one: Offer, other: Offer): boolean {
  return one.lastNormal === other.lastNormal ? isLonger(one, other) : one.lastNormal > other.lastNormal;
}

function agreeUpTo(op: number, one: Replica, other: Replica): boolean {
  return same(one.log.take(op), other.log.take(op));
}

export default defineSpec({
  name: "paper-vr",
  summary: "Viewstamped Replication as its paper states it, without shortcuts",
  source: "Liskov, Cowling 2012, sections 4.1 and 4.2",
  parameters: {
    nodes: integer({ default: 3, min: 3, max: 7, meaning: "replicas" }),
    maxView: integer({ default: 2, min: 1, max: 9, meaning: "the highest view" }),
    requests: integer({ default: 2, max: 9, meaning: "client requests" }),
    bug: flag({
      default: false,
      meaning: "a new primary takes the longest log, whatever its last normal view",
    }),
  },
  checks: [
    { name: "one view change", parameters: { nodes: 3, maxView: 1, requests: 1 } },
    {
      name: "three view changes",
      parameters: { nodes: 3, maxView: 3, requests: 2 },
      faults: { duplication: 1 },
      reduce: true,
    },
  ],
  model(m, p) {
    const nodes = m.orderedIds("replica", p.nodes);
    const replica = m.perNode("replica", nodes, Replica());
    const net = m.network<Message>("net", nodes, { kind: "bag" });
    const maxView = m.bound("maxView", p.maxView);
    const requests = m.budget("requests", p.requests);

    /** A replica and f others form a quorum. */
    const f = nodes.majority - 1;
    const primaryOf = (view: number) => nodes.members[view % nodes.size]!;
    const isPrimary = (i: Node, me: Replica) => me.status === "normal" && primaryOf(me.view) === i;
    const toOthers = (i: Node, body: Body) =>
      nodes.others(i).map((to): Message => ({ ...body, from: i, to }));

    // --- normal operation (section 4.1) ---

    m.action("ClientRequest", { i: nodes }, (s, { i }) => {
      const me = s.get(replica, i);
      if (!isPrimary(i, me)) return;
      const request = p.requests - s.left(requests) + 1;
      const log = me.log.push(request);
      return s
        .spend(requests)
        .set(replica, i, me.set("log", log))
        .send(net, toOthers(i, { type: "Prepare", view: me.view, op: log.size, request, commit: me.commit }));
    });

    // The message waits in the network until the backup has started its view and has all earlier operations.
    m.receive("OnPrepare", net, "Prepare", (s, { from, to: i, view, op, request, commit }) => {
      const me = s.get(replica, i);
      if (view < me.view) return s;
      if (view > me.view || me.status !== "normal" || op !== me.log.size + 1) return;
      return s
        .set(replica, i, me.merge({ log: me.log.push(request), commit: Math.max(me.commit, commit) }))
        .send(net, { type: "PrepareOk", from: i, to: from, view, op });
    });

    // Once f backups have an operation, the primary commits it and all earlier ones.
    m.receive("OnPrepareOk", net, "PrepareOk", (s, { from, to: i, view, op }) => {
      const me = s.get(replica, i);
      if (view !== me.view || me.status !== "normal") return s;
      const acked = me.acked.set(from, Math.max(op, me.acked.get(from, 0)));
      const commit = acked.count((known) => known >= op) >= f ? Math.max(me.commit, op) : me.commit;
      return s.set(replica, i, me.merge({ acked, commit }));
    });

    // --- the view change (section 4.2) ---

    /** If the view is later than its own, replica i starts the change to that view. */
    function enter(s: State, i: Node, view: number): State {
      const me = s.get(replica, i);
      if (view <= me.view) return s;
      const { lastNormal, log, commit } = me;
      return s
        .set(replica, i, Replica({ view, status: "view-change", lastNormal, log, commit }))
        .send(net, toOthers(i, { type: "StartViewChange", view }));
    }

    m.action("Timeout", { i: nodes }, (s, { i }) => {
      const me = s.get(replica, i);
      if (isPrimary(i, me) || !s.within(maxView, me.view + 1)) return;
      return enter(s, i, me.view + 1);
    });

    // Once f others have started the change, the replica offers its log to the new primary, which may be itself.
    m.receive("OnStartViewChange", net, "StartViewChange", (before, { from, to: i, view }) => {
      const s = enter(before, i, view);
      const me = s.get(replica, i);
      if (view !== me.view || me.status !== "view-change" || me.starts.size >= f) return s;
      const starts = me.starts.add(from);
      const next = s.set(replica, i, me.set("starts", starts));
      if (starts.size < f) return next;
      const offer = value({ log: me.log, lastNormal: me.lastNormal, commit: me.commit });
      return next.send(net, { type: "DoViewChange", from: i, to: primaryOf(view), view, offer });
    });

    // With any f + 1 offers, the new primary starts the view with the most recent log.
    m.receive("OnDoViewChange", net, "DoViewChange", (before, { from, to: i, view, offer }) => {
      const s = enter(before, i, view);
      const me = s.get(replica, i);
      if (view !== me.view || me.status !== "view-change") return s;
      const offers = me.offers.set(from, offer);
      if (offers.size < f + 1) return s.set(replica, i, me.set("offers", offers));
      const all = nodes.members.flatMap((j) => offers.get(j) ?? []);
      const isBetter = p.bug ? isLonger : isMoreRecent;
      const { log } = all.reduce((best, one) => (isBetter(one, best) ? one : best));
      const commit = Math.max(me.commit, ...all.map((one) => one.commit));
      return s
        .set(replica, i, Replica({ view, lastNormal: view, log, commit }))
        .send(net, toOthers(i, { type: "StartView", view, log, commit }));
    });

    // The backup takes the primary's log, and acknowledges the operations that are not committed yet.
    m.receive("OnStartView", net, "StartView", (s, { from, to: i, view, log, commit }) => {
      const me = s.get(replica, i);
      if (view < me.view || (view === me.view && me.status === "normal")) return s;
      const backup = Replica({ view, lastNormal: view, log, commit: Math.max(me.commit, commit) });
      const next = s.set(replica, i, backup);
      if (log.size <= commit) return next;
      return next.send(net, { type: "PrepareOk", from: i, to: from, view, op: log.size });
    });

    // --- properties ---

    m.invariant("Agreement", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(replica, i), s.get(replica, j)];
      return agreeUpTo(Math.min(a.commit, b.commit), a, b);
    });

    // A committed operation keeps its position in all later views.
    m.invariant("CommittedSurvives", { i: nodes, j: nodes }, (s, { i, j }) => {
      const [a, b] = [s.get(replica, i), s.get(replica, j)];
      return !isPrimary(i, a) || a.view < b.view || agreeUpTo(b.commit, a, b);
    });

    m.reachable("CommittedInLaterView", { i: nodes }, (s, { i }) => {
      const me = s.get(replica, i);
      return me.lastNormal > 0 && me.commit === p.requests;
    });

    m.assume("no violation needs Commit messages, recovery, state transfer or the client table");
    if (!m.hasFault("duplication"))
      m.assume("no violation needs a message that is sent again or duplicated (see --faults duplication)");
  },
});

/** Raft: the actions that exist only if a reduction is off. A reduction merges them into the step that enables them. */
import type { Model, State } from "dscheck";
import { committable, isElected } from "../protocol.ts";
import { heartbeat } from "../sending.ts";
import { isOfCore, type Node, type ServerRecord, withTerm } from "../server.ts";
import type { Context } from "./context.ts";
import { become, commit, elect, lead, sendNext } from "./steps.ts";

const leads = ({ rules }: Context, me: ServerRecord, i: Node, j: Node): boolean =>
  me.role === "leader" && rules.others(me, i).has(j);

/** Declares the actions, and returns the names of those that progress depends on. */
export function declareLaterActions(m: Model, c: Context): string[] {
  const { nodes, server, net, rules, marked, isStepwise, sendsAtOnce, sendsHeartbeats } = c;
  if (!sendsAtOnce)
    m.action(
      "SendAppendEntries",
      { i: nodes, j: nodes },
      (s, { i, j }) => (leads(c, s.get(server, i), i, j) ? sendNext(c, s, i, j) : null),
      // The user has not asked for this action, and may check a model without entries.
      { expected: c.observed?.includes("sending") !== true },
    );

  if (sendsHeartbeats)
    m.action("SendHeartbeat", { i: nodes, j: nodes }, (s, { i, j }) => {
      const me = s.get(server, i);
      return leads(c, me, i, j) ? s.sendOnce(net, marked(me, heartbeat(me, i, j, rules))) : null;
    });

  if (isStepwise) declareSeparateSteps(m, c);

  return [
    ...(sendsAtOnce ? [] : ["SendAppendEntries"]),
    ...(sendsHeartbeats ? ["SendHeartbeat"] : []),
    ...(isStepwise ? ["BecomeLeader", "AdvanceCommit"] : []),
  ];
}

function declareSeparateSteps(m: Model, c: Context): void {
  const { nodes, server, net, rules } = c;
  m.receive(
    "AdoptTerm",
    net,
    (s, message) => {
      const { to, term } = message;
      const me = s.get(server, to);
      const adopts = term > me.currentTerm && isOfCore(message) && rules.takes(me, message);
      return adopts ? become(c, s, to, withTerm(me, term), message) : null;
    },
    { keep: true },
  );
  m.action("BecomeLeader", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i);
    return me.role === "candidate" && isElected(me, rules) ? elect(c, s, i, me) : null;
  });
  m.action("AdvanceCommit", { i: nodes }, (s, { i }) => {
    const me = s.get(server, i);
    if (me.role !== "leader") return;
    const commitIndex = committable(me, i, rules);
    if (commitIndex === me.commitIndex) return;
    const next = commit(c, s, i, me, commitIndex);
    return lead(c, next, i, next.get(server, i));
  });
}

/** Returns whether server i can take one of these actions, other than sending a redundant heartbeat. */
export function hasWork(c: Context, s: State, i: Node): boolean {
  const { server, rules, isStepwise, sendsAtOnce } = c;
  if (sendsAtOnce && !isStepwise) return false;
  const me = s.get(server, i);
  if (me.role !== "leader") return isStepwise && me.role === "candidate" && isElected(me, rules);
  if (isStepwise && committable(me, i, rules) !== me.commitIndex) return true;
  return !sendsAtOnce && rules.others(me, i).some((j) => sendNext(c, s, i, j) !== null);
}

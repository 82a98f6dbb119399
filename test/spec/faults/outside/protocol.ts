/** The protocol of world.ts as a spec. Each fault is either built in, or an action that a user could write. */
import { Record as ImmutableRecord } from "immutable";
import type { Environment } from "../../../../src/spec/faults/environment.ts";
import type { Model } from "../../../../src/spec/model/model.ts";
import type { StateView } from "../../../../src/spec/state/state.ts";
import type { Budget } from "../../../../src/spec/state/variables.ts";
import { type Id, type IdSet, membersOf } from "../../../../src/spec/values/ids.ts";
import { FAULTS, isFifo, type Setting, type Visible, type VisibleNode } from "./world.ts";

export const Server = ImmutableRecord({ hasSent: false, value: 0, isWarm: false });
type Message = { from: Id; to: Id; value: number };
export type Protocol = ReturnType<typeof declareProtocol>;

/** Declares the protocol, and the faults of the setting that are not in `own`. */
export function declareProtocol(m: Model, { nodes: size, kind, budgets, own }: Setting) {
  const nodes: IdSet = m.scalarset("node", size);
  const server = m.perNode("server", nodes, Server(), { persistent: ["hasSent", "value"], synced: true });
  const heard = m.perPair<Id, Id, boolean>("heard", [nodes, nodes], false);
  const net = m.network<Message>("net", nodes, { kind });
  const sends = m.budget("sends", 1);
  const clock = budgets.clockJump ? m.clock(nodes, { ticks: 1, jump: 1 }) : null;
  const builtIn = FAULTS.filter((fault) => fault in budgets && !own.includes(fault));
  const environment = m.faults(nodes, Object.fromEntries(builtIn.map((fault) => [fault, budgets[fault]])));

  // The variables of the user's faults. `halt` is volatile, so any restart ends a halt.
  const halt = m.perNode<Id, "up" | "paused" | "down">("halt", nodes, "up");
  const isolated = m.cell<Id | null>("isolated", null);
  const isApart = (s: StateView, from: Id, to: Id): boolean =>
    s.get(isolated) === from || s.get(isolated) === to;

  m.action("Send", { from: nodes, to: nodes }, (s, { from, to }) => {
    if (from === to || s.get(halt, from) !== "up") return;
    const sent = s.spend(sends).send(net, { from, to, value: 1 }, { from, to, value: 2 });
    return sent.update(server, from, (me) => me.merge({ hasSent: true, isWarm: true }));
  });
  m.receive("Store", net, (s, { from, to, value }) => {
    if (s.get(halt, to) !== "up" || isApart(s, from, to)) return;
    return s.set(heard, to, from, true).update(server, to, (me) => me.merge({ value, isWarm: true }));
  });
  if (budgets.powerLoss)
    m.action("Sync", { i: nodes }, (s, { i }) => s.get(halt, i) === "up" && s.sync(server, i));
  return { nodes, kind, server, heard, net, sends, clock, environment, halt, isolated, isApart };
}

function builtInStatus(s: StateView, environment: Environment, i: Id): VisibleNode["status"] {
  if (environment.isPaused(s, i)) return "paused";
  if (environment.isDamaged(s, i)) return "damaged";
  return environment.isDown(s, i) ? "down" : "up";
}

export function statusOf(s: StateView, { environment, halt }: Protocol, i: Id): VisibleNode["status"] {
  const status = builtInStatus(s, environment, i);
  return status === "up" ? s.get(halt, i) : status;
}

function valuesOn(s: StateView, { net, kind }: Protocol, from: Id, to: Id): number[] {
  if (isFifo(kind)) return [...s.channel(net, from, to)].map(({ value }) => value);
  return [...s.mailbox(net, to, from)].flatMap(([{ value }, copies]) => Array(copies).fill(value)).sort();
}

/** Reads a state as a property would. */
export function visible(s: StateView, protocol: Protocol, budgets: readonly Budget[]): Visible {
  const { server, heard, sends, clock, environment, isApart } = protocol;
  const ids = membersOf(protocol.nodes);
  const nodes = ids.map((i): VisibleNode => {
    const { hasSent, value, isWarm } = s.get(server, i);
    const peer = ids.findIndex((j) => s.get(heard, i, j));
    return {
      status: statusOf(s, protocol, i),
      data: { hasSent, value },
      isWarm,
      heard: peer < 0 ? null : peer,
      clock: clock?.now(s, i) ?? 0,
    };
  });
  const links = ids.flatMap((i, from) =>
    ids.flatMap((j, to) =>
      i === j
        ? []
        : {
            from,
            to,
            values: valuesOn(s, protocol, i, j),
            isCut: environment.isCut(s, i, j) || isApart(s, i, j),
          },
    ),
  );
  const left = Object.fromEntries(budgets.map((budget) => [budget.kind.name, s.left(budget)]));
  return { nodes, links, time: clock?.time(s) ?? 0, maySend: s.left(sends) > 0, left };
}

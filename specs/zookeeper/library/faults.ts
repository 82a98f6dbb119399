/** Closed connections and restarts. Unlike the built-in faults, these inform the servers at the other ends. */
import type { Model, State } from "dscheck";
import { mayBeKilled } from "./avoid.ts";
import { type System, spending } from "./system.ts";
import { isPaused, type Node } from "./view.ts";

export function declareFaults(m: Model, system: System): void {
  if (system.settings.disconnect > 0) declareDisconnect(m, system);
  if (system.settings.restart > 0) declareRestart(m, system);
}

function declareDisconnect(m: Model, system: System): void {
  const { settings, nodes, cluster } = system;
  const budget = m.faultBudget("disconnect", settings.disconnect);
  m.action(
    "Disconnect",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      const { leader, links } = cluster.view(s, i);
      if (leader !== j.number || !links.includes(j.number)) return;
      return spending(s, budget, (next) => closedAt(closedAt(next, system, i, j), system, j, i));
    },
    { fault: "disconnect", meaning: "the connection of follower i to j closes, and its packets are lost" },
  );
}

function declareRestart(m: Model, system: System): void {
  const { settings, nodes, cluster } = system;
  const budget = m.faultBudget("restart", settings.restart);
  const restarted = (s: State, i: Node): State =>
    nodes.others(i).reduce((next, j) => closedAt(next, system, j, i), cluster.input(s, i, "restart"));
  const restart = (s: State, i: Node) =>
    mayBeKilled(settings.avoided, cluster.view(s, i)) && spending(s, budget, (next) => restarted(next, i));
  const isMidway = (s: State, i: Node): boolean => isPaused(cluster.view(s, i), "main:epoch");
  m.action("Restart", { i: nodes }, (s, { i }) => restart(s, i), {
    fault: "restart",
    meaning: "the server's process is killed, and starts again from its files",
  });
  // A walk first draws an action, and then a server. Restart alone would seldom hit this short moment.
  m.action("RestartBeforeEpoch", { i: nodes }, (s, { i }) => isMidway(s, i) && restart(s, i), {
    fault: "restart",
    meaning: "a restart of a server that is about to write its current epoch",
  });
}

/** Drops the packets between two servers, and informs `end`. */
function closedAt(s: State, { network, cluster }: System, end: Node, peer: Node): State {
  return cluster.input(s.disconnect(network, end, peer), end, "disconnect", peer.number);
}

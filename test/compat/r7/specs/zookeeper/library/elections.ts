/** Takes the place of ZooKeeper's election. Discovery and synchronization, which follow it, are real. */
import type { Model, State, StateView } from "dscheck";
import type { System } from "./system.ts";
import { beats, isPaused, type Node } from "./view.ts";

export function declareElections(m: Model, system: System): void {
  const { nodes, cluster } = system;
  const isLooking = (s: StateView, i: Node): boolean => cluster.view(s, i).role === "looking";
  const hasQuorum = (s: StateView, i: Node): boolean =>
    nodes.filter((j) => cluster.view(s, j).leader === i.number).length >= nodes.majority;
  const voted = (s: State, voter: Node, winner: Node): State =>
    cluster.input(s, voter, "vote", winner.number);

  m.action(
    "Elect",
    { i: nodes, j: nodes },
    (s, { i, j }) => {
      if (!isLooking(s, i)) return;
      const willing = nodes.filter((k) => isLooking(s, k) && beats((one) => cluster.view(s, one), i, k));
      const voters = willing.filter((k) => k.number >= j.number).slice(0, nodes.majority - 1);
      if (voters[0] !== j || voters.length < nodes.majority - 1) return;
      return [i, ...voters].reduce((next, voter) => voted(next, voter, i), s);
    },
    { meaning: "i wins an election with the vote of j, and of as many further servers as a quorum needs" },
  );
  m.action(
    "Join",
    { i: nodes, j: nodes },
    (s, { i, j }) =>
      isLooking(s, i) && cluster.view(s, j).role === "leading" && hasQuorum(s, j) && voted(s, i, j),
    { meaning: "i learns that a quorum has chosen j, and follows j" },
  );
  m.action(
    "GiveUp",
    { i: nodes },
    (s, { i }) => {
      const me = cluster.view(s, i);
      const isAbandoned = me.role === "leading" && !hasQuorum(s, i) && me.links.size + 1 < nodes.majority;
      return isAbandoned && !isPaused(me, "main") && cluster.input(s, i, "timeout");
    },
    { meaning: "time passes at a leader that has lost its quorum" },
  );
}

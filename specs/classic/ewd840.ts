/**
 * EWD 840: a token travels around a ring to detect that a distributed computation has terminated.
 *
 * Source: Dijkstra, Feijen, van Gasteren, "Derivation of a termination detection algorithm for distributed
 * computations", EWD 840, 1983; EWD840 in tlaplus/Examples. Node 1 starts a round, in which the token visits the other
 * nodes in descending order. A node turns black if it activates a node that the token may already have passed, and a
 * black node turns the token black.
 * Network: none. A message activates the other node in the same step.
 * Bounds: none.
 *
 * TerminationDetection: if node 1 concludes from a white token that all nodes are passive, they are.
 * EndIsDetected: once all nodes are passive, node 1 eventually detects it, provided that the token keeps moving.
 * AlwaysDetected: termination is detected even if each node is merely passive infinitely often (`restless`). This is
 * false, because the nodes need not be passive at the same time. The source publishes it as FalseLiveness.
 */
import { anyOf, defineSpec, flag, integer, type StateView } from "dscheck";

type Color = "white" | "black";

export default defineSpec({
  name: "ewd840",
  summary: "termination detection in a ring",
  source: "Dijkstra, Feijen, van Gasteren: EWD 840, 1983; tlaplus/Examples, ewd840",
  parameters: {
    nodes: integer({ default: 3, min: 2, max: 6, meaning: "number of nodes in the ring" }),
    restless: flag({
      default: false,
      meaning: "assume that every node is passive infinitely often, and check AlwaysDetected",
    }),
  },
  model(m, p) {
    const nodes = m.orderedIds("nodes", p.nodes);
    const [first, last] = [nodes.members[0]!, nodes.members[p.nodes - 1]!];

    const active = m.perNode("active", nodes, anyOf([false, true]));
    const color = m.perNode("color", nodes, anyOf<Color>(["white", "black"]));
    const token = m.cell("token", anyOf(nodes));
    const tokenColor = m.cell<Color>("tokenColor", "black");

    const terminated = (s: StateView): boolean => nodes.every((i) => !s.get(active, i));
    const detected = (s: StateView): boolean =>
      s.get(token) === first &&
      s.get(tokenColor) === "white" &&
      s.get(color, first) === "white" &&
      !s.get(active, first);

    // The token is back at node 1, and the round was inconclusive. Node 1 starts another round.
    m.action("InitiateProbe", {}, (s) => {
      if (s.get(token) !== first || (s.get(tokenColor) === "white" && s.get(color, first) === "white"))
        return;
      return s.set(token, last).set(tokenColor, "white").set(color, first, "white");
    });

    // Node i passes the token on if i is passive, or if the round is already inconclusive.
    m.action("PassToken", { i: nodes }, (s, { i }) => {
      if (s.get(token) !== i || i === first) return;
      const isBlack = s.get(color, i) === "black";
      if (s.get(active, i) && !isBlack && s.get(tokenColor) === "white") return;
      const next = nodes.members[nodes.members.indexOf(i) - 1]!;
      return s
        .set(token, next)
        .set(tokenColor, isBlack ? "black" : s.get(tokenColor))
        .set(color, i, "white");
    });

    // Active node i activates node j. Node i turns black if the token may already have passed j.
    m.action("SendMsg", { i: nodes, j: nodes }, (s, { i, j }) => {
      if (i === j || !s.get(active, i)) return;
      const next = s.set(active, j, true);
      return j > i ? next.set(color, i, "black") : next;
    });

    m.action("Deactivate", { i: nodes }, (s, { i }) => s.get(active, i) && s.set(active, i, false));

    m.final("Detected", detected);

    // The token keeps moving, whichever node has it.
    m.fair("weak", ["InitiateProbe", "PassToken"], { per: "group" });
    if (p.restless) m.fair("weak", "Deactivate");

    m.invariant("TerminationDetection", (s) => !detected(s) || terminated(s), {
      meaning: "node 1 detects termination only if all nodes are passive",
      premise: detected,
    });
    m.invariant(
      "Inv",
      (s) => {
        const at = s.get(token);
        return (
          nodes.every((i) => i <= at || !s.get(active, i)) ||
          nodes.some((i) => i <= at && s.get(color, i) === "black") ||
          s.get(tokenColor) === "black"
        );
      },
      {
        meaning:
          "Dijkstra's invariant for his token ring. At least one of these is true: (1) every node that the token has visited in this round is passive; (2) some node that the token has not yet visited is marked black; (3) the token is marked black",
      },
    );
    m.leadsTo("EndIsDetected", terminated, detected, { meaning: "termination is eventually detected" });
    if (p.restless)
      m.infinitelyOften("AlwaysDetected", detected, {
        meaning: "if every node is passive infinitely often, termination is eventually detected",
      });

    m.simplifies({
      "no network": "A message activates its receiver in the step that sends it.",
    });
  },
});

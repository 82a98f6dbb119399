/**
 * Tests that a write commits on every member once faults stop and all messages arrive. The action StopFaults runs a fair
 * schedule (recovery.ts) on a copy of the cluster, and stores only a description of a failure.
 */
import type { Model, StateView, Trial } from "dscheck";
import { List } from "immutable";
import { Recovery } from "./recovery.ts";
import { planIn } from "./shapes.ts";
import { isClosed, nodesIn, powerOf, type System, spending } from "./system.ts";
import type { Node, RaftView } from "./view.ts";

export function declareProgress(m: Model, system: System): void {
  const { plan, nodes } = system;
  if (plan.progress === 0) return;
  const budget = m.budget("progress", plan.progress);
  const stuck = m.cell<string | null>("stuck", null);
  const attempt = m.cell("attempt", List<string>());
  m.action(
    "StopFaults",
    (s) => {
      // A crash that is still to come would be a fault.
      if (nodes.some((i) => powerOf(s, system, i) !== "up")) return;
      return spending(s, budget, (next) => {
        const trial = system.cluster.trial(s);
        // NoCrash reports this state. With --continue, a second report would hide a real failure of Progress.
        if (trial.crashed() !== null) return next;
        const recovery = recoveryFrom(s, system, trial);
        return recovery.succeeds()
          ? next
          : next.set(stuck, recovery.symptom()).set(attempt, List(recovery.report()));
      });
    },
    { meaning: "on a copy of the cluster, all messages arrive, timers fire in turn, and a client writes" },
  );
  m.invariant("Progress", (s) => s.get(stuck) === null, {
    meaning: "once faults stop and all messages arrive, a new write commits on every member",
  });
}

function recoveryFrom(s: StateView, system: System, trial: Trial<Node, RaftView>): Recovery {
  const { nodes, leaving } = system;
  for (const i of nodes)
    for (const j of nodes) if (isClosed(s, system, i, j)) trial.input(i, "connect", j.number);
  const staying = [...nodes].filter((i) => !nodesIn(s, leaving).has(i));
  return new Recovery(trial, planIn(s, system), [...nodes], staying);
}

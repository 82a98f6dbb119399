/**
 * Tests that the library recovers once faults stop. The action StopFaults runs the protocol's fair schedule on a copy of
 * the cluster, and stores only a description of a failure. One schedule is a test, and no proof of liveness.
 */
import type { Model, OrderedId, StateView, Trial } from "dscheck";
import { List } from "immutable";
import { spending } from "./budgets.ts";
import type { Library } from "./library.ts";
import { isClosed, powerOf } from "./outages.ts";

/** A failure to recover. A trace shows it in the variables `stuck` and `attempt`. */
export interface Stuck {
  readonly symptom: string;
  /** Lines that say what the schedule tried. */
  readonly attempt?: readonly string[];
}

export interface ProgressOptions<Node extends OrderedId, View> {
  /** The number of tests in one behaviour; 0 declares nothing. */
  readonly budget: number;
  /** Runs the schedule on a copy of the state `s`, whose connections are all open. Returns null if the library recovers. */
  readonly recover: (trial: Trial<Node, View>, s: StateView) => Stuck | null;
  /** Whether to test a state. By default each state is tested. */
  readonly when?: (s: StateView) => boolean;
  /** The meaning of Progress. */
  readonly meaning: string;
  /** The meaning of StopFaults. */
  readonly schedule?: string;
}

/** Declares the action StopFaults and the invariant Progress. A crash of the library during the schedule is a failure. */
export function declareProgress<Node extends OrderedId, View>(
  m: Model,
  library: Library<Node, View>,
  options: ProgressOptions<Node, View>,
): void {
  const {
    recover,
    when = () => true,
    meaning,
    schedule = "a copy of the cluster runs without faults",
  } = options;
  const { nodes, cluster } = library;
  if (options.budget === 0) return;
  const budget = m.budget("progress", options.budget);
  const stuck = m.cell<string | null>("stuck", null);
  const attempt = m.cell("attempt", List<string>());
  m.action(
    "StopFaults",
    (s) => {
      // A crash that is still to come would be a fault.
      if (nodes.some((i) => powerOf(s, library, i) !== "up") || !when(s)) return;
      return spending(s, budget, (next) => {
        const trial = cluster.trial(s);
        // NoCrash reports this state. With --continue, a second report would hide a real failure of Progress.
        if (trial.crashed() !== null) return next;
        for (const i of nodes)
          for (const j of nodes) if (isClosed(s, library, i, j)) trial.input(i, "connect", j.number);
        const failure = recover(trial, s);
        const symptom = trial.crashed() ?? failure?.symptom;
        if (symptom === undefined && failure === null) return next;
        if (typeof symptom !== "string") throw new Error("recover must return null or { symptom }");
        return next.set(stuck, symptom).set(attempt, List(failure?.attempt));
      });
    },
    { meaning: schedule },
  );
  m.invariant("Progress", (s) => s.get(stuck) === null, { meaning });
}

/**
 * Delivers messages until none is left. Before each delivery, it calls `work` until that returns false; `work` may give
 * a node an input. Returns false if the library crashes, or if it does not come to rest within `stepsMax` steps.
 */
export function settle<Node extends OrderedId, View>(
  trial: Trial<Node, View>,
  stepsMax: number,
  work: () => boolean = () => false,
): boolean {
  for (let steps = 0; steps <= stepsMax; steps++) {
    if (trial.crashed() !== null) return false;
    if (!work() && trial.deliver() === null) return true;
  }
  return false;
}

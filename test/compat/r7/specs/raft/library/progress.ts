/** Tests that a write commits on every member once faults stop and all messages arrive. recovery.ts has the schedule. */
import type { Model } from "dscheck";
import { declareProgress as declareTest } from "../../library/progress.ts";
import { Recovery } from "./recovery.ts";
import { planIn } from "./shapes.ts";
import { libraryOf, nodesIn, type System } from "./system.ts";

export function declareProgress(m: Model, system: System): void {
  const { plan, nodes, leaving } = system;
  declareTest(m, libraryOf(system), {
    budget: plan.progress,
    recover(trial, s) {
      const staying = [...nodes].filter((i) => !nodesIn(s, leaving).has(i));
      const recovery = new Recovery(trial, planIn(s, system), [...nodes], staying);
      return recovery.succeeds() ? null : { symptom: recovery.symptom(), attempt: recovery.report() };
    },
    meaning: "once faults stop and all messages arrive, a new write commits on every member",
    schedule: "on a copy of the cluster, all messages arrive, timers fire in turn, and a client writes",
  });
}

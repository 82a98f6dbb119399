/** Names the work of a search from its control words. The progress shows it while no state is generated. */
import { STOP } from "../engine/stop.ts";
import { CONTROL } from "../engine/store/memory.ts";
import { REDUCE } from "./methods/reduce-control.ts";
import { PHASE } from "./phase.ts";

export function currentTask(control: Int32Array, countsSets: boolean): string {
  const phase = control[CONTROL.phase];
  if (control[REDUCE.isTestingRounds] !== 0) return "testing the rounds";
  if (control[CONTROL.makingRoom] !== 0 || control[CONTROL.reindex] !== 0) return "enlarging the tables";
  if (phase === PHASE.view) return "testing the VIEW";
  if (phase === PHASE.audit) return "auditing the spec";
  if (phase >= PHASE.write && phase <= PHASE.join) return "merging states on disk";
  if (phase >= PHASE.count && phase <= PHASE.fairScc) return "checking liveness";
  if (phase === PHASE.end && control[CONTROL.stoppedBy] !== STOP.none) return "stopping the search";
  if (phase === PHASE.end) return "confirming the result";
  if (phase !== PHASE.explore) return "building the trace";
  return countsSets ? "expanding one large set" : "running one slow step";
}

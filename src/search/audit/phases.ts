/** The phase between exploration and traces: the audit may still refuse the spec before any violation is reported. */

import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { BFS } from "../bfs/control.ts";
import { expectSameAsWhole } from "../bfs/slow-collections.ts";
import type { WorkerContext, WorkerSetup } from "../context.ts";
import { finish } from "../finish.ts";
import { hasTrait } from "../methods/search-kind.ts";
import { PHASE, type PhaseId, type Phases } from "../phase.ts";
import { firstTarget } from "../trace/phases.ts";
import { AUDIT } from "./control.ts";
import { crossCheckTogether } from "./divided-cross-check.ts";
import { noteMissingSenders, watchSenders } from "./senders.ts";

export function auditPhases(context: WorkerContext, { copy = null }: WorkerSetup): Phases {
  watchSenders(context);
  const work = (): void => {
    auditDigests(context);
    context.audit.finish();
    if (context.audit.hasCrossCheck) crossCheckTogether(context, copy);
  };
  return { [PHASE.audit]: { work, next: () => afterAudit(context), keepsCache: true } };
}

/** Audits the digests of a real library, unless the search has no verdict anyway. */
function auditDigests(context: WorkerContext): void {
  const { control, engine, options } = context;
  if (options.audit === false || !hasTrait(options, "audits-digests")) return;
  if (control[CONTROL.stoppedBy] !== STOP.none) return;
  const claim = (count: number): number => {
    control[AUDIT.digestCount] = count;
    // The counter only hands out numbers; no other memory access pairs with it.
    return Atomics.add(control, AUDIT.digests, 1);
  };
  if (engine.model.driverHooks?.audit(claim, () => context.mustStop) === false) control[AUDIT.unshown] = 1;
}

/** Ends the exploration. Saves its stop reason in `stoppedBy` and clears `interrupt` for use by later phases. */
export function endExploration(context: WorkerContext): PhaseId {
  const { control } = context;
  expectSameAsWhole(context.engine, context.options.keepGoing);
  noteMissingSenders(context);
  control[CONTROL.explored] = 1;
  control[CONTROL.stoppedBy] = control[CONTROL.interrupt];
  control[CONTROL.interrupt] = STOP.none;
  control[BFS.statesMax] = 0;
  // A search that `widthMax` has stopped claims nothing, and the test of `m.ignore` is slow with many nodes.
  const claimsNothing =
    control[CONTROL.stoppedBy] === STOP.sample && context.engine.findings.violations().length === 0;
  return context.audit.hasFinalChecks && !claimsNothing ? PHASE.audit : firstTarget(context);
}

function afterAudit(context: WorkerContext): PhaseId {
  const { control } = context;
  const reason = control[CONTROL.interrupt];
  if (context.specErrors.any) return PHASE.end;
  // If a limit or an interrupt has cut the audit short, the whole search counts as stopped.
  if (control[AUDIT.unshown] !== 0 && control[CONTROL.stoppedBy] === STOP.none)
    control[CONTROL.stoppedBy] = reason;
  if (reason === STOP.interrupt || context.resultData.isUnverified) return finish(context);
  // Clear a stop that a limit caused, so that the violations still get their traces.
  control[CONTROL.interrupt] = STOP.none;
  context.resultData.expectRealVacuity();
  return firstTarget(context);
}

/**
 * Builds a trace for each finding in turn; the current finding is the target. The workers mark the shortest paths to
 * the target, backwards and level by level. The serial section then follows the marks and reports the violation.
 */
import { supposing } from "../../engine/evaluation/evaluate-spec.ts";
import type { Finding } from "../../engine/properties/findings.ts";
import { causesOf } from "../../engine/step/causes.ts";
import { Stepper } from "../../engine/step/stepper.ts";
import { STOP } from "../../engine/stop.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { takeLevel, takeRange } from "../bfs/levels.ts";
import type { WorkerContext } from "../context.ts";
import { finish } from "../finish.ts";
import { orEarlierViolation } from "../ordered/earlier-violation.ts";
import { PHASE, type PhaseId, type Phases } from "../phase.ts";
import { STUCK } from "../stuck/control.ts";
import { whyFoundIsStuck } from "../stuck/short-searches.ts";
import { TRACE } from "./control.ts";
import { explained } from "./counterexample.ts";
import { Marking } from "./marking.ts";
import { traceContext } from "./trace-context.ts";

export function tracePhases(context: WorkerContext): Phases {
  const { control } = context;
  const { space, checks } = context.engine;
  const marking = new Marking(context.engine);
  return {
    [PHASE.mark]: {
      refresh() {
        for (const check of checks.all) check.active = false;
        marking.target = targetOf(context);
      },
      work: () => space.run(marking),
      next(isRangeDone) {
        if (control[CONTROL.interrupt] === STOP.interrupt) return finish(context);
        if (!isRangeDone) return PHASE.mark;
        return context.isOnDisk ? PHASE.write : markLevelBefore(context, control[CONTROL.depth]);
      },
    },
  };
}

export function targetOf({ engine, control }: WorkerContext): Finding {
  return engine.findings.violations()[control[TRACE.targetIndex]];
}

export function firstTarget(context: WorkerContext): PhaseId {
  context.control[TRACE.targetIndex] = -1;
  return nextTarget(context);
}

/** Starts the trace of the next finding, or ends the search if there is none. */
export function nextTarget(context: WorkerContext): PhaseId {
  const { control, engine } = context;
  const targets = engine.findings.violations().slice(0, context.options.keepGoing ? undefined : 1);
  for (;;) {
    const at = ++control[TRACE.targetIndex];
    if (at >= targets.length) return finish(context);
    const { kind, levelDepth } = targets[at];
    if (kind === "temporal") {
      // If the violation was found before the exploration ended, a level is still queued for expansion.
      // Clear the range of states to expand, or the next phase would wait for that level.
      takeRange(engine.memory, 0, 0);
      return PHASE.target;
    }
    if (levelDepth >= 0) {
      control[TRACE.targetDepth] = levelDepth;
      if (context.isOnDisk) return context.disk!.marks.begin(levelDepth);
      engine.memory.marks.fill(0, 0, engine.space.table.roots.idCount);
      if (kind === "deadlock" && control[STUCK.found] > 0) {
        engine.memory.marks[control[STUCK.found] - 1] = 1;
        return markLevelBefore(context, levelDepth);
      }
      takeLevel(engine, levelDepth);
      return PHASE.mark;
    }
    // The finding is in an initial state, so there is no path to mark.
    reportTarget(context);
  }
}

/** Continues after the level at `depth` has been marked: with the level before it, or with the trace itself. */
export function markLevelBefore(context: WorkerContext, depth: number): PhaseId {
  if (depth <= 0) return targetOf(context).kind === "temporal" ? PHASE.lasso : afterMarking(context);
  takeLevel(context.engine, depth - 1);
  return PHASE.mark;
}

export function afterMarking(context: WorkerContext): PhaseId {
  reportTarget(context);
  return nextTarget(context);
}

function reportTarget(context: WorkerContext): void {
  const finding = targetOf(context);
  context.refresh();
  const place = context.control[TRACE.targetIndex];
  const whyStuck = finding.kind === "deadlock" ? whyFoundIsStuck(context.engine) : null;
  const found = explained(finding, { ...traceContext(context), whyStuck });
  const { violation, path } = orEarlierViolation(found, context.engine.model, context.options);
  context.reporter.violation(place, violation);
  if (path !== null) context.failed.push({ place, path });
}

/** Reports the causes of this worker's violations (engine/step/causes.ts). If the analysis throws, it reports none. */
export function reportCauses({ engine, failed, reporter }: WorkerContext): void {
  for (const { place, path } of failed) {
    const causes = supposing(() => causesOf(new Stepper(engine.values.declared), path));
    if (causes !== null) reporter.causes(place, causes);
  }
}

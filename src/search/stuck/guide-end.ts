/** Applies engine/stuck/stuck-rule.ts to the last state of a guide, so that a key of `--repeat` can lead to a stuck state. */
import { Stepper } from "../../engine/step/stepper.ts";
import { CONTROL } from "../../engine/store/memory.ts";
import { goalOf, needsStuckRule, StuckRule } from "../../engine/stuck/stuck-rule.ts";
import { hashOfState } from "../bfs/breadth-first.ts";
import type { WorkerContext } from "../context.ts";
import { STUCK } from "./control.ts";
import { noteStuck } from "./short-searches.ts";

/** Runs in the serial section, after the last level. */
export function judgeGuideEnd(context: WorkerContext): void {
  const { engine, control, options, guided } = context;
  const { task, deadlock } = options;
  if (task?.name !== "guided" || task.testsProgress || !deadlock || !needsStuckRule(engine.model)) return;
  if (context.mustStop || engine.findings.violations().length > 0) return;
  const last = [...guided!].at(-1);
  for (let depth = 0; depth < control[CONTROL.levelCount]; depth++)
    for (const ids of context.statesAt(depth, Number.POSITIVE_INFINITY)) {
      if (hashOfState(engine.parts, ids, task.seed) !== last) continue;
      const stepper = new Stepper(engine.values.declared);
      const goal = goalOf(stepper);
      control[STUCK.needsOnlyStep] = goal === "step" ? 1 : 0;
      if (new StuckRule(stepper, goal).reachFrom(engine.values.all(ids)) === "stuck")
        noteStuck(engine, { state: engine.space.find(ids), depth });
      return;
    }
}

/** The calls that the spec's thread answers for trace-source.ts. `open` comes first. */
import { specScope } from "../../../base/spec-scope.ts";
import { guideOf, pathOfGuide } from "../../../walks/guide.ts";
import type { Ids } from "../../../walks/model-steps.ts";
import { PlanFollower, planOf } from "../../../walks/plan.ts";
import { Random } from "../../../walks/random.ts";
import type { WalkTrace } from "../../../walks/system.ts";
import type { Missed } from "../api.ts";
import type { ItfTrace, TraceBatch, TraceRequest } from "../transferred.ts";
import { failedPathError } from "./failed-path.ts";
import { ItfStates } from "./itf-states.ts";
import { loadTestedModel, type TestedModel, withSpecErrors } from "./tested-model.ts";

/** Larger batches share more values, but delay the first failure. */
const BATCH_STEPS = 2000;

interface OpenModel extends TestedModel {
  readonly remaining: Generator<WalkTrace<Ids>, Missed>;
  readonly states: ItfStates;
}

const opened = specScope.variable<OpenModel | null>(null);

export async function open(request: TraceRequest): Promise<void> {
  const tested = await loadTestedModel(request);
  const { model, paths } = tested;
  opened.value = {
    ...tested,
    remaining: paths.all(),
    states: new ItfStates(model),
  };
}

export function nextBatch(): TraceBatch {
  const current = opened.value!;
  return withSpecErrors(() => {
    const traces: ItfTrace[] = [];
    for (let stateCount = 0; stateCount < BATCH_STEPS; stateCount += traces.at(-1)!.states.length) {
      const next = current.remaining.next();
      if (next.done) return { traces, missed: next.value };
      if (next.value.failure !== null) throw failedPathError(current, next.value);
      traces.push(traceAlong(current, next.value));
    }
    return { traces, missed: null };
  });
}

export function traceOf(guide: string): ItfTrace | null {
  return traceWithout(guide, []);
}

/** This may empty the engine. So `nextBatch` must not follow, unless it has not been called yet. */
export function traceWithout(guide: string, removed: readonly number[]): ItfTrace | null {
  const current = opened.value!;
  return withSpecErrors(() => {
    const system = current.paths.roomySystem();
    const whole = pathOfGuide(system, guide);
    if (whole === null) return null;
    const gone = new Set(removed);
    const plan = planOf(whole.steps.filter((_, at) => !gone.has(at)));
    const path = new PlanFollower(system, new Random(0, 0)).follow(whole, 0, plan);
    return path.failure === null ? traceAlong(current, path) : null;
  });
}

function traceAlong({ paths: { system, events }, states }: OpenModel, path: WalkTrace<Ids>): ItfTrace {
  const ids = [system.starts[path.start], ...path.steps.map(({ to }) => to)];
  return {
    guide: guideOf(system, path),
    events: path.steps.map((step, at) => events.eventOf(system, ids[at], step)),
    states: states.statesOf(system, ids),
  };
}

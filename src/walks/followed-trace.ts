/**
 * Turns the trace of another search into a route, as if a walk had taken it. A worker does this instead of a
 * batch of walks.
 */
import type { SizedModel } from "../bounds/declare.ts";
import { STOP } from "../engine/stop.ts";
import { CONTROL } from "../engine/store/memory.ts";
import { emptyReport, type VariedFailure, type WalkBatch } from "./batch.ts";
import { engineMemory } from "./model-subject.ts";
import { keepMessages, ModelSystem } from "./model-system.ts";
import { Random } from "./random.ts";
import { shrinkToRoutes } from "./routes.ts";
import type { WalkerSetup } from "./subject.ts";
import { failingPathAlong } from "./trace-paths.ts";
import { VariedModels } from "./varied-models.ts";

/** Lowering the parameters takes several engines at a time. */
const ENGINE_COUNT = 4;

/** Reports each route as a candidate; none if the steps of the trace lead to no failure. */
export function reportRoutesOf(
  { violation, parameters }: VariedFailure,
  setup: WalkerSetup,
  batch: WalkBatch,
): void {
  const { spec, given, options, keepsIgnored } = setup;
  const { choice, known, seed } = batch;
  const newSystem = ({ model }: SizedModel): ModelSystem => {
    keepMessages(model, keepsIgnored);
    const memory = engineMemory(model, options, ENGINE_COUNT);
    return new ModelSystem(model, memory, { ...options, known, isOnlyWalked: true });
  };
  const sized = { parameters, model: spec.instantiate(parameters) };
  const system = newSystem(sized);
  const path = failingPathAlong(system, violation);
  if (path === null) return;
  const space = new VariedModels(spec, given, options.properties, { choice });
  const endAt = performance.now() + 1000 * (batch.shrinkSecondsMax ?? Number.POSITIVE_INFINITY);
  shrinkToRoutes(
    { sized, system, path },
    { setup, space, newSystem, keepsIgnored },
    {
      random: new Random(seed, 0),
      mustStop: () => setup.memory.control[CONTROL.interrupt] === STOP.interrupt || performance.now() > endAt,
      onRoute: (route) =>
        setup.post({ ...emptyReport(), candidate: { walk: 0, failure: path.failure!, route } }),
    },
  );
}

/** Only the first worker reports. Its result is the same if another worker has solved all cases before it is ready. */
import { expect, test } from "vitest";
import { modelOf } from "../../support/engine.ts";
import { byPaths, runWorker } from "./by-paths.ts";
import { SITUATIONS, type SituationName } from "./situations/all.ts";

/** The audit counts the evaluations of one worker. */
function findingsOf(result: ReturnType<typeof byPaths>) {
  if (typeof result === "string") return result;
  const { properties, violations, paths, actions, bounds, whyNever, specWarnings } = result;
  return { properties, violations, paths, actions, bounds, whyNever, specWarnings };
}

test.for(Object.keys(SITUATIONS) as SituationName[])("%s", (name) => {
  const { declare } = SITUATIONS[name];
  const alone = byPaths(modelOf(declare));
  const late = byPaths(modelOf(declare), {}, undefined, (setup) => {
    runWorker(modelOf(declare), { ...setup, worker: 1 });
  });
  expect(findingsOf(late)).toEqual(findingsOf(alone));
});

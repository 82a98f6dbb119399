/**
 * Searches small models without shortcuts, for a result that contradicts a check. This is a test, not a proof: a mistake
 * may need a larger model, or a rare trace. It runs in the thread that has loaded the spec.
 */

import { firstByKey } from "../../base/maps.ts";
import type { SizedModel } from "../../search/bounds/declare.ts";
import type { Spec } from "../../spec/define-spec.ts";
import type { Model } from "../../spec/model/model.ts";
import { VariedModels } from "../../walks/varied-models.ts";
import { ModelTest, SMALL_STATES, type TestRequest, type TestResult } from "./model-test.ts";
import type { SharedSearches } from "./searches/shared-searches.ts";
import { smallModels } from "./small-models.ts";

/** If the tests on the small models have fewer states in all, there is time to test the check's own model too. */
const CHEAP_STATES = 10_000;

export function testShortcuts(
  spec: Spec,
  request: TestRequest,
  shared: SharedSearches | null = null,
): TestResult {
  const { parameters, states } = request;
  const given = { parameters, model: spec.instantiate(parameters) };
  const names = namesToTest(given.model, request.isAudited);
  const small = states !== null && states <= SMALL_STATES ? [given] : smallModels(spec, given);
  const models = small.map((sized) => new ModelTest(spec, sized, request, shared));
  for (const model of models) {
    model.testEach(names);
    if (model.hasFailure) return model.result;
  }
  const results = models.map(({ result }) => result);
  const open = small.includes(given) ? [] : namesForFullSize(spec, given, names, results);
  if (open.length > 0) {
    const fullSize = new ModelTest(spec, given, request, shared);
    fullSize.testEach(open);
    if (fullSize.hasFailure) return fullSize.result;
    models.push(fullSize);
  }
  testTogether(models, names);
  return merged(models.map(({ result }) => result));
}

/**
 * Two shortcuts can each hide the same failure. With all shortcuts off, even three Raft servers have millions of states,
 * so that search may stay shallow. Pairs then reach deeper. They are many, so only the smallest such model gets them.
 */
function testTogether(models: readonly ModelTest[], names: readonly string[]): void {
  for (const model of models) {
    model.testAll(names);
    if (model.hasFailure) return;
  }
  models.find(({ needsPairs }) => needsPairs)?.testPairs();
}

function merged(results: readonly TestResult[]): TestResult {
  // If a small model could not test a shortcut at all, a later model has tried again.
  const untested = results.flatMap((result, at) =>
    result.untested.filter(
      ({ shortcut }) => at === results.length - 1 || result.tests.some((test) => test.shortcut === shortcut),
    ),
  );
  return {
    tests: results.flatMap(({ tests }) => tests),
    jointTests: results.flatMap(({ jointTests }) => jointTests),
    // One group is enough: the search without all shortcuts comes first, and pairs would repeat its reason.
    untested: firstByKey(untested, ({ shortcut, group }) => (group ? "" : shortcut)),
    hidden: results.flatMap(({ hidden }) => hidden),
  };
}

/** Returns the shortcuts for which the small models are too little evidence. */
function namesForFullSize(
  spec: Spec,
  given: SizedModel,
  names: readonly string[],
  results: readonly TestResult[],
): readonly string[] {
  const states = results.flatMap(({ tests }) => tests).reduce((sum, test) => sum + test.states, 0);
  // With three nodes, a fixed quorum of three hides many mistakes.
  if (states < CHEAP_STATES || new VariedModels(spec, given, null, { choice: "cluster" }).mayBreakQuorum())
    return names;
  // A smaller model may lack a shortcut, or fail in any case.
  return names.filter((name) => !results.at(-1)!.tests.some(({ shortcut }) => shortcut === name));
}

/** The audit of the check itself tests a shortcut that is an `m.ignore`, and it does so at the full size. */
function namesToTest({ shortcutsOn, ignores }: Model, isAudited: boolean): string[] {
  const audited = isAudited ? ignores.map(({ options }) => options?.reduction) : [];
  return [...shortcutsOn.keys()].filter((name) => !audited.includes(name));
}

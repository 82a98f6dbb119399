/**
 * Some tests are skipped, or take a sample of their cases or a smaller model, so that .ci/run ends in time. With
 * DSCHECK_FULL=1 they all run in full, as they do each night and before a release. The assertions are the same in both forms.
 */
import { describe, test } from "vitest";

export const IS_FULL = process.env.DSCHECK_FULL === "1";

/** A test that runs only in the full form. Keep the main path of the feature in an ordinary test. */
export const fullTest = test.runIf(IS_FULL);

/** A group of tests that runs only in the full form. */
export const fullDescribe = describe.runIf(IS_FULL);

/** Returns the cases in the full form, and none otherwise. */
export const inFullForm = <T>(cases: readonly T[]): readonly T[] => (IS_FULL ? cases : []);

/** Returns all cases in the full form. Otherwise returns the first case and every `step`th after it. `[unknown]` makes rows tuples. */
export const sampleOf = <T extends [unknown] | object>(step: number, cases: readonly T[]): readonly T[] =>
  IS_FULL ? cases : cases.filter((_, at) => at % step === 0);

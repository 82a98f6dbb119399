/**
 * Some tests take a sample of their cases, or a smaller model, so that .ci/run ends in time. With DSCHECK_FULL=1 they take all
 * cases and the large models, as they do in the nightly workflow. The assertions are the same in both forms.
 */
export const IS_FULL = process.env.DSCHECK_FULL === "1";

/** Returns the cases in the full form, and none otherwise. */
export const inFullForm = <T>(cases: readonly T[]): readonly T[] => (IS_FULL ? cases : []);

/** Returns all cases in the full form. Otherwise returns the first case and every `step`th after it. `[unknown]` makes rows tuples. */
export const sampleOf = <T extends [unknown] | object>(step: number, cases: readonly T[]): readonly T[] =>
  IS_FULL ? cases : cases.filter((_, at) => at % step === 0);

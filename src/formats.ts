/**
 * The version numbers of the stored formats that a later release may open, and of the engine.
 *
 * Version 1 is the format that release 1ed564e wrote. For an incompatible change, increment the number, keep the reader
 * of the previous format, and add files of the new format to test/compat/stored.
 */
export const FORMATS = {
  /** `checkpoint.json` of `--checkpoint` and the file that it names; src/search/checkpoint/checkpoint-file.ts. */
  checkpoint: 2,
  /** The directory of `--disk`: a checkpoint, and files of sorted states; src/search/disk. */
  disk: 2,
  /** A result in the cache of `dscheck ci`; src/cli/ci/result-cache.ts. Unfinished checks are cached as checkpoints. */
  ciCache: 1,
  /** `schemaVersion` of JSON reports; src/report/formats/json.ts. */
  report: 1,
  /** The `format` field of a scenario (default: 1); src/cli/replay/scenario-file.ts. */
  scenario: 1,
  /** `dscheck-format` in `#meta` of an ITF trace (default: 1); src/report/formats/itf-trace.ts. */
  trace: 1,
  /** `protocol` in the `hello` of a driver; src/driver/protocol.ts. */
  driver: 1,
} as const;

/**
 * Increment this with every correction that may change which states a search stores, how it counts them, or its verdict
 * on a stored state. This covers the engine, the API that specs call, and Immutable.js. A search resumes from the
 * states of an earlier engine only if src/check/upgrade/corrections.ts shows that no correction affects them. Each
 * number needs an entry there.
 *
 * 1: the releases 8f02618, 990d50c and 1ed564e, which did not store the number.
 * 2: see "Corrected verdicts" of 0.2.0 in CHANGELOG.md.
 * 3: a checkpoint of engine 2 may name the wrong state layout, or hold states that a move to disk had overwritten.
 * 4: engine 3 chose different representatives, and its audit could miss an asymmetric delivery.
 * 5: engine 4 could store two representatives of a state if a spec with `m.ignore` began with messages, put members of
 *    split variables in different buckets, and could add a key in `update()` where Immutable.js does not.
 * 6: engine 5 compared values by the identity of decoded objects, applied `m.ignore` where it could change a verdict,
 *    took filtered ranges by member, and evaluated some ENABLED formulas of instances wrongly.
 * 7: engine 6 accepted specs that lose a change or spread a record, and did not sort the fields of a new value object.
 * 8: engine 7 accepted changes that were lost in helpers, loops and optional chains, and `equals` of some literals.
 * 9: engine 8 accepted a state that `&&` drops, and applied `m.ignore` to queues in which a fault blocks only some messages.
 * 10: engine 9 took some clocks for only printed, and missed a TLA+ asymmetry in a lazy constant or in TLCModelValue.
 * 11: engine 10 could store a state twice with `m.ignore`, and did not split what a VIEW hides under SYMMETRY.
 * 12: engine 11 missed the effects of methods, and errors that were caught, in a print that depends on a clock.
 */
export const ENGINE = 12;

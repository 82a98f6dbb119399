/**
 * The version numbers of the stored formats that a later release may open, and of the engine.
 *
 * Version 1 is the format that release 1ed564e wrote. For an incompatible change, increment the number, keep the reader
 * of the previous format, and add files of the new format to test/compat/releases.
 */
export const FORMATS = {
  /** `checkpoint.json` of `--checkpoint` and the file that it names; src/search/checkpoint/checkpoint-file.ts. */
  checkpoint: 2,
  /** The directory of `--disk`: a checkpoint, and files of sorted states; src/search/disk. */
  disk: 2,
  /** The `--storage` of `dscheck spark`: commits (src/spark/stored-search.ts), and levels of blocks. */
  spark: 2,
  /** A result in the cache of `dscheck ci`; src/changes/gate/result-cache.ts. Unfinished checks are cached as checkpoints. */
  ciCache: 1,
  /** `schemaVersion` of the JSON documents of all commands; src/report/formats/json.ts. */
  report: 2,
  /** The `format` field of a scenario (default: 1); src/check/trace-files/scenario-file.ts. */
  scenario: 1,
  /** `dscheck-format` in `#meta` of an ITF trace (default: 1); src/report/formats/itf-trace.ts. */
  trace: 1,
  /** `protocol` in the `hello` of a driver; src/real-code/driver/protocol.ts. */
  driver: 1,
} as const;

/** The values of `schemaVersion` in the reports that this release opens. */
export const READABLE_REPORTS: readonly unknown[] = [1, FORMATS.report];

/**
 * Increment this with every correction that may change which states a search stores, how it counts them, or its verdict
 * on a stored state. This covers the engine, the API that specs call, and Immutable.js. A search resumes from the
 * states of an earlier engine only if src/check/stored-searches/upgrade/corrections.ts shows that no correction affects them. Each
 * number needs an entry there. The releases 8f02618, 990d50c and 1ed564e stored no number, and count as engine 1.
 */
export const ENGINE = 20;

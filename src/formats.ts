/**
 * The numbers of all formats in which dscheck keeps something that a later release opens, and the number of the engine.
 *
 * A format has number 1 as release 1ed564e wrote it. A change that an older reader or an older file does not survive counts the
 * number up, keeps the reader of the format before, and adds files of the new one to test/compat/stored.
 */
export const FORMATS = {
  /** `checkpoint.json` of `--checkpoint`, with the file that it names; src/search/checkpoint/checkpoint-file.ts. */
  checkpoint: 2,
  /** The directory of `--disk`: a checkpoint, and files of sorted states; src/search/disk. */
  disk: 2,
  /** A result in the cache of `dscheck ci`; src/cli/ci/result-cache.ts. What it keeps of unfinished checks are checkpoints. */
  ciCache: 1,
  /** `schemaVersion` of JSON reports; src/report/formats/json.ts. */
  report: 1,
  /** `format` of a scenario, which is 1 where it is left out; src/cli/replay/scenario-file.ts. */
  scenario: 1,
  /** `dscheck-format` in `#meta` of an ITF trace, which is 1 where it is left out; src/report/formats/itf-trace.ts. */
  trace: 1,
} as const;

/**
 * Counted up with every correction after which a search may store other states, count them otherwise, or decide otherwise
 * about one that is stored: a correction of the engine, of what a spec calls, or of Immutable.js. A search continues from
 * the states of an earlier engine only if src/check/upgrade/corrections.ts shows that no correction affects them. Each number
 * needs an entry there.
 *
 * 1: the releases 8f02618, 990d50c and 1ed564e, which did not write it down.
 * 2: see "Corrected verdicts" of 0.2.0 in CHANGELOG.md.
 * 3: a checkpoint of engine 2 may name another layout than its states have, or hold states that a move to disk had overwritten.
 * 4: engine 3 chose other representatives, and its audit could miss a delivery that is not symmetric.
 * 5: engine 4 could store two representatives of a state if a spec with `m.ignore` began with messages, put members of split
 *    variables in other buckets, and could add a key in `update()` where Immutable.js does not.
 * 6: engine 5 compared values by the identity of decoded objects, applied `m.ignore` where it could change a verdict, took
 *    filtered ranges by member, and evaluated some ENABLED formulas of instances wrongly.
 * 7: engine 6 accepted specs that lose a change or spread a record, and did not sort the fields of a new value object.
 */
export const ENGINE = 7;

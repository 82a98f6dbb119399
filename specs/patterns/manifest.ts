/** The recorded checks of the patterns, as rows of the manifest. */
import type { RecordedCheck } from "dscheck";
import patterns from "./index.ts";

const checks: readonly RecordedCheck[] = patterns.flatMap(({ id, spec, runs }) =>
  runs.map(({ shows, steps, ...check }, at) => ({
    ...check,
    spec,
    counts: { ...check.counts, ...(steps === null ? {} : { traceLength: steps }) },
    // A nightly test repeats the "reference" rows with the reference search, which handles at most 10,000 states.
    origin: (check.counts?.distinct ?? 0) > 10_000 ? "recorded" : "reference",
    source: `pattern ${id}: ${shows}`,
    // `small` rows are in the default suite. Only a pattern's last variant, the repaired one, is such a row. A pattern
    // whose spec is raft.ts gets none, because raft.ts already has many small rows in the manifest.
    // test/specs/patterns.test.ts checks the other variants.
    small: at === runs.length - 1 && spec !== "raft.ts",
  })),
);
export default checks;

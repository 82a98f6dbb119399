/** The recorded checks of the patterns, as rows of the manifest. */
import type { RecordedCheck } from "dscheck";
import patterns from "./index.ts";

const checks: readonly RecordedCheck[] = patterns.flatMap(({ id, spec, runs }) =>
  runs.map(({ shows, steps, ...check }, at) => ({
    ...check,
    spec,
    counts: { ...check.counts, ...(steps === null ? {} : { traceLength: steps }) },
    // "reference" rows are compared with the reference search every night, which is limited to 10,000 states.
    origin: (check.counts?.distinct ?? 0) > 10_000 ? "recorded" : "reference",
    source: `pattern ${id}: ${shows}`,
    // The default suite runs only the last, repaired variant; test/specs/patterns.test.ts checks the others in process.
    // It skips the variants of raft.ts, because that spec has many small rows of its own.
    small: at === runs.length - 1 && spec !== "raft.ts",
  })),
);
export default checks;

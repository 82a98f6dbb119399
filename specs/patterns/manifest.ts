/** The runs of the patterns as rows of the manifest. */
import type { RecordedCheck } from "dscheck";
import patterns from "./index.ts";

const checks: readonly RecordedCheck[] = patterns.flatMap(({ id, spec, runs }) =>
  runs.map(({ shows, steps, ...check }, at) => ({
    ...check,
    spec,
    counts: { ...check.counts, ...(steps === null ? {} : { traceLength: steps }) },
    // The nightly comparison with the reference search ends at 10,000 states.
    origin: (check.counts?.distinct ?? 0) > 10_000 ? "recorded" : "reference",
    source: `pattern ${id}: ${shows}`,
    // Every suite runs the repair; test/specs/patterns.test.ts has the other runs, and starts no process for them.
    // Raft has many small rows of its own.
    small: at === runs.length - 1 && spec !== "raft.ts",
  })),
);
export default checks;

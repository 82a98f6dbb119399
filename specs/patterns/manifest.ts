/** The recorded checks of the patterns, as rows of the manifest. */
import type { RecordedCheck } from "dscheck";
import patterns from "./index.ts";

const checks: readonly RecordedCheck[] = patterns.flatMap(({ id, spec, runs }) =>
  runs.map(({ shows, steps, ...check }, at) => ({
    ...check,
    spec,
    counts: { ...check.counts, ...(steps === null ? {} : { traceLength: steps }) },
    // The nightly test compares only models of up to 10,000 states with the reference search.
    origin: (check.counts?.distinct ?? 0) > 10_000 ? "recorded" : "reference",
    source: `pattern ${id}: ${shows}`,
    // Only the repaired variant is in the default suite. test/specs/patterns.test.ts checks the other variants without
    // starting a process. Raft is left out, because it has many small rows of its own.
    small: at === runs.length - 1 && spec !== "raft.ts",
  })),
);
export default checks;

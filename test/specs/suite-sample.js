/**
 * A sample of `dscheck suite`, for .ci/run; `.ci/full suite` runs all rows. It leaves out rows with many states. Of the
 * others it has a row for every sixth pair of a spec and an expected outcome, and all rows
 * whose numbers come from a publication, TLC or a formula. With --smoke, it runs only every tenth row of that sample.
 */
import { parseArgs } from "node:util";
import { processorCount } from "../../dist/base/os/processors.js";
import { allRows, runRows } from "./suite-rows.js";

const INDEPENDENT = ["published", "tlc", "formula"];
const STATES_MAX = 10_000;

const small = (await allRows()).filter(
  ({ small = true, counts }) => small && (counts?.distinct ?? 0) <= STATES_MAX,
);
const kindOf = ({ spec, expect = "holds" }) => `${spec} ${expect}`;
const isFirstOfKind = (row) => row === small.find((other) => kindOf(other) === kindOf(row));
const sample = small.filter(isFirstOfKind).filter((_, at) => at % 6 === 0);
const chosen = small.filter((row) => INDEPENDENT.includes(row.origin) || sample.includes(row));
const { smoke } = parseArgs({ options: { smoke: { type: "boolean" } } }).values;
const rows = smoke ? chosen.filter((_, at) => at % 10 === 0) : chosen;

const doAllMatch = await runRows(rows, { resources: { workers: "1" }, together: processorCount() });
if (rows.length === 0 || !doAllMatch) process.exitCode = 1;

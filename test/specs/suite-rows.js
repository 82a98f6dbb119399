/** Reads and runs the rows of `dscheck suite`, for the scripts that choose among them. */

import { paint } from "../../dist/check/command-line/terminal.js";
import { readBugs, recordedCheck } from "../../dist/cli/bugs/registry.js";
import { readManifest, runSuite } from "../../dist/cli/suite/suite.js";
import { suiteEnd, suiteHeader, suiteRowLines } from "../../dist/cli/suite/suite-text.js";

export async function allRows() {
  const published = (await readBugs()).flatMap((bug) => bug.runs.map((run) => recordedCheck(bug, run)));
  return [...(await readManifest()), ...published];
}

/** Prints the table of the rows, and returns whether all of them match. Calls `onMatch` with each row that does. */
export async function runRows(rows, { resources, together, onMatch }) {
  const colours = paint();
  const unreported = rows.values();
  console.log(suiteHeader());
  const done = await runSuite(rows, {
    resources,
    together,
    signal: new AbortController().signal,
    onRow(result) {
      const row = unreported.next().value;
      if (result.differences.length === 0) onMatch?.(row);
      console.log(suiteRowLines(result, colours).join("\n"));
    },
  });
  console.log(suiteEnd(done, rows.length, colours));
  return done.length === rows.length && done.every(({ differences }) => differences.length === 0);
}

/** Runs the rows that `record` lacks, and adds those that match. Each gets all cores and all memory. */
export function resumeRows(rows, record) {
  const passed = new Set(record?.read());
  const remaining = rows.filter((row) => !passed.has(JSON.stringify(row)));
  if (remaining.length < rows.length)
    console.log(
      `skipped, passed earlier on this tree: ${rows.length - remaining.length} of ${rows.length} rows`,
    );
  return runRows(remaining, {
    resources: {},
    together: 1,
    onMatch: (row) => record?.add(JSON.stringify(row)),
  });
}

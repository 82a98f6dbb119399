/** The rows of `dscheck suite --all`, for .ci/full. Unlike the command, this script resumes. */
import { PassedRows } from "../support/resume/passed-rows.mjs";
import { allRows, resumeRows } from "./suite-rows.js";

if (!(await resumeRows(await allRows(), PassedRows.takeFromEnvironment()))) process.exitCode = 1;

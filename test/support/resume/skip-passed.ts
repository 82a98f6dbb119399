/** A setup file of vitest, which plugin.ts adds. It skips the tests that have passed on this tree. */
import { beforeEach, inject } from "vitest";
import { testRow } from "./test-row.ts";

const passed = new Set(inject("passedRows"));

beforeEach(({ task, skip }) => skip(passed.has(testRow(task)), "passed earlier on this tree"));

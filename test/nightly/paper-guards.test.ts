/** Every row of specs/GUARDS.md: without a guard, its check fails as recorded, or passes if the guard is redundant. */
// Resumes at any test.
import { test } from "vitest";
import { expectRecordedOutcome, REMOVALS } from "../support/paper-guards/removals.ts";

test.for([...REMOVALS])("%s", ([, removal]) => expectRecordedOutcome(removal));

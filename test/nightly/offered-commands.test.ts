/** Each command that the manual offers for a topic fails on the topic's seeded bugs, or misses them as its page says. */
// Resumes at any test.
import { test } from "vitest";
import { expectOutcome, TRIALS } from "../support/offered-commands.ts";

test.for([...TRIALS])("%s", ([, trial]) => expectOutcome(trial));

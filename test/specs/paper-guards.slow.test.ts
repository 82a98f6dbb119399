/** A sample of specs/GUARDS.md. test/nightly/paper-guards.test.ts runs all rows. */
import { test } from "vitest";
import { expectRecordedOutcome, REMOVALS } from "../support/paper-guards/removals.ts";

test.for([
  "raft.ts: a server votes for one candidate in a term",
  "zab.ts: a follower never lowers its promise",
  "plain/zab-star.ts: a follower never lowers its promise",
])("a check fails without this guard of %s", { tags: "costly" }, (name) =>
  expectRecordedOutcome(REMOVALS.get(name)!),
);

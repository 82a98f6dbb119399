/** The gate of `init --pattern` raises the number of crashes, so these patterns must be able to end with all nodes down. */
import { expect, test } from "vitest";
import { dscheck } from "../cli/binary.ts";

test.each([
  ["failover", "fencing=at-takeover"],
  ["heartbeat", "checkOwner=true"],
])("the repaired pattern %s has no deadlock if all nodes crash", (pattern, repair) => {
  const { code } = dscheck([`specs/patterns/${pattern}.ts`, "--set", repair, "--faults", "crash=2"]);
  expect(code).toBe(0);
});

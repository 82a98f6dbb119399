/** The test of shortcuts switches off combinations that the specs of earlier releases never had. */
import { expect, test } from "vitest";
import { frozen } from "../../scripts/frozen/releases.js";
import { checked } from "../support/check.ts";

test("a copy of the Raft of 0.6.0 passes without all its shortcuts", async () => {
  const report = await checked(frozen("0.6.0/specs/raft.ts"), { nodes: 2, set: { requests: 1 } });
  expect(report.shortcuts).toMatchObject({
    switchedOff: [],
    untested: [],
    jointTests: [{ isComplete: true }],
  });
});

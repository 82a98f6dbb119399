/** The test of shortcuts switches off combinations that the specs of earlier releases never had. */
import { expect, test } from "vitest";
import { frozen } from "../../scripts/frozen/releases.js";
import { checked } from "../support/check.ts";

const RELEASES = ["0.6.0", "0.7.0"];

test.each(RELEASES)(
  "a copy of the Raft of %s passes without all its shortcuts",
  { tags: "costly" },
  async (release) => {
    const report = await checked(frozen(release, "specs/raft.ts"), { nodes: 2, set: { requests: 1 } });
    expect(report.shortcuts).toMatchObject({
      switchedOff: [],
      untested: [],
      jointTests: [{ isComplete: true }],
    });
  },
);

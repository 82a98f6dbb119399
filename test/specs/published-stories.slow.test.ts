/** A bug's trace has the steps of its published account. `dscheck suite` compares only the trace's length. */
import { expect, test } from "vitest";
import bugs from "../../specs/bugs/index.ts";
import { checked } from "../support/check.ts";

/** The last actions of each trace, from the first one that the repaired model takes differently or not at all. */
const ENDINGS = {
  "hr-733": ["HandleAppendEntries(n2->n1)"],
  "hr-replicator": ["WakeReplicator(n1)", "HandleAppendEntries(n1->n5)", "HandleAppendEntries(n2->n5)"],
  "et-551": [
    "CampaignAndCrash(n3)",
    "HandleRequestVote(n3->n1)",
    "Timeout(n3)",
    "HandleRequestVoteResponse(n1->n3)",
  ],
  "et-558": ["Timeout(n2)", "HandleRequestVote(n2->n3)", "HandleRequestVoteResponse(n3->n2)"],
};

test.for(Object.entries(ENDINGS))(
  "the repair of %s follows the bug's trace up to the published mistake",
  { tags: "costly", timeout: 120_000 },
  async ([id, ending]) => {
    const { spec, parameters, properties } = bugs.find((bug) => bug.id === id)!.runs[0]!;
    const report = await checked(`specs/${spec}`, { set: parameters, properties: properties! });
    const { trace, differsAt } = report.violations[0]!;
    expect(trace.filter(({ step }) => step >= differsAt!).map(({ action }) => action)).toEqual(ending);
  },
);

import { defineConfig } from "dscheck";

const neverEnabled = ["ClientRequest", "HandleAppendEntries", "HandleAppendEntriesResponse", "AdvanceCommit"];

export default defineConfig({
  checks: [{ spec: "hearing.ts", parameters: { maxElections: 1, requests: 0 }, allow: { neverEnabled } }],
});

/**
 * ScyllaDB: in a joint configuration, a leader does not ask a demoted voter to confirm a read, although that server
 * still counts towards the quorum of C(old). Here, every voter that C(new) lacks stands for a demoted one.
 */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type Configurations, configurationAt, hasVote } from "../modules/configurations.ts";
import type { ReadIndex } from "../modules/read-index.ts";

const parameters = { fixed: flag({ default: false, meaning: "ask the voters of both configurations" }) };

export default defineRaft<Configurations & ReadIndex, typeof parameters>({
  name: "sc-29226",
  parameters,
  defaults: { nodes: 2, joint: true, readIndex: true, maxElections: 1 },
  change: ({ fixed }) => ({
    rules: (old) => ({
      askedToConfirm: (me) => {
        const now = configurationAt(me);
        return old.askedToConfirm!(me).filter((j) => (fixed ? hasVote(now, j) : now.voters.has(j)));
      },
    }),
    keeps: allReductions(),
  }),
});

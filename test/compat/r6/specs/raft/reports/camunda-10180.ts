/** Zeebe: a leader begins a snapshot again, but the follower still expects a later chunk, and refuses forever. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import type { Chunks } from "../modules/chunks.ts";

const parameters = { fixed: flag({ default: false, meaning: "a refusal discards the collected chunks" }) };

export default defineRaft<Chunks, typeof parameters>({
  name: "camunda-10180",
  parameters,
  defaults: { snapshots: true, chunks: 2, catchUp: true, retry: 1, maxElections: 1 },
  change: ({ fixed }) => ({
    rules: () => ({
      acceptsChunk: (me, { number }) => number === me.chunks.size + 1,
      afterRefusal: (me) => (fixed ? me.delete("chunks") : me),
    }),
    // All reductions stay sound, because the rules read and change only the chunks.
    keeps: allReductions(),
  }),
});

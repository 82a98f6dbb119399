/** Camunda: a restart takes a server back to the last configuration that it knew to be committed. */
import { flag } from "dscheck";
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import { type Configurations, configurationAt, configurationIndex } from "../modules/configurations.ts";

const parameters = {
  fixed: flag({ default: false, meaning: "a starting server applies the latest configuration in its log" }),
};

interface MetaStore {
  readonly fields: {
    /** The index of the configuration in the meta store, which a server writes when it learns of the commit. */
    readonly storedIndex: number;
    /** Whether the server uses the stored configuration, although its log has a later one. */
    readonly isReverted: boolean;
  };
}

export default defineRaft<Configurations & MetaStore, typeof parameters>({
  name: "camunda-58304",
  parameters,
  defaults: { nodes: 2, joint: true, maxElections: 1, restart: 1, crash: 1 },
  change: ({ fixed }) => ({
    fields: { storedIndex: 0, isReverted: false },
    persistent: ["storedIndex"],
    settles: (me, { before }) => {
      const committed = configurationIndex(me.set("log", me.log.take(me.commitIndex)));
      const storedIndex = Math.max(me.storedIndex, committed);
      const latest = configurationIndex(me);
      // A server applies a configuration when it appends the entry, or learns of its commit.
      const isReverted = me.isReverted && latest === configurationIndex(before) && latest > storedIndex;
      return me.merge({ storedIndex, isReverted });
    },
    rules: (old) => ({
      restarted: (me) =>
        old.restarted(me).set("isReverted", !fixed && configurationIndex(me) > me.storedIndex),
      configuration: (me) => (me.isReverted ? configurationAt(me, me.storedIndex) : old.configuration(me)),
    }),
    // The stored index depends on when a leader commits, and on when a heartbeat announces that commit.
    keeps: { ...allReductions(), heartbeats: false, steps: false },
  }),
});

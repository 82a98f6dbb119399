/**
 * openraft: a follower installs a snapshot, but keeps its old configuration if that configuration had a higher log
 * index than the one in the snapshot.
 */
import { defineRaft } from "../define.ts";
import { allReductions } from "../feature.ts";
import {
  type Configuration,
  type Configurations,
  configurationAt,
  configurationIndex,
} from "../modules/configurations.ts";
import type { Snapshots } from "../modules/snapshots.ts";

export default defineRaft<Configurations & Snapshots & { fields: { kept: Configuration | null } }>({
  name: "or-1808",
  defaults: { snapshots: true, learners: true, noOp: true, requests: 0 },
  change: {
    fields: { kept: null },
    rules: ({ installed, configuration }) => ({
      installed: (me, snapshot) => {
        const next = installed(me, snapshot);
        return next.set(
          "kept",
          configurationIndex(me) > configurationIndex(next) ? configurationAt(me) : null,
        );
      },
      configuration: (me) => me.kept ?? configuration(me),
    }),
    keeps: { ...allReductions(), entries: false },
    declare: (m, { nodes, server, rules }) =>
      m.invariant("ConfigurationIsLatest", { i: nodes }, (s, { i }) =>
        rules.configuration(s.get(server, i)).equals(configurationAt(s.get(server, i))),
      ),
  },
});

/** Membership changes of one voter at a time (Ongaro's dissertation, section 4.1). Needs configurations.ts. */
import { changed } from "dscheck";
import { type AnyFeature, allReductions, feature } from "../feature.ts";
import type { Configurations, Propose } from "./configurations.ts";

export const singleChanges = (propose: Propose): AnyFeature =>
  feature<Configurations>({
    name: "single changes",
    keeps: allReductions(),
    declare(m, cluster) {
      const two = { i: cluster.nodes, j: cluster.nodes };

      m.action("AddVoter", two, (s, { i, j }) =>
        propose(
          s,
          cluster,
          i,
          (now) => !now.voters.has(j) && !now.learners.has(j) && changed(now, { voters: now.voters.add(j) }),
        ),
      );

      // Server j may be the leader itself.
      m.action("RemoveVoter", two, (s, { i, j }) =>
        propose(s, cluster, i, (now) => now.voters.has(j) && changed(now, { voters: now.voters.delete(j) })),
      );
    },
  });

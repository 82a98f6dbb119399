/**
 * Learners (Ongaro's dissertation, section 4.2.1): members that receive the log, but do not count towards a quorum or
 * start elections. This module needs configurations.ts.
 *
 * A learner grants votes, because it may have been promoted without knowing. The leader may promote a learner at any
 * time, so the model covers every policy that waits for the learner to catch up.
 */
import { changed } from "dscheck";
import { type AnyFeature, allReductions, feature } from "../feature.ts";
import type { Configurations, Propose } from "./configurations.ts";

export const learners = (propose: Propose): AnyFeature =>
  feature<Configurations>({
    name: "learners",
    keeps: allReductions(),
    declare(m, cluster) {
      const two = { i: cluster.nodes, j: cluster.nodes };

      // Leader i makes server j, a voter or a non-member, a learner.
      m.action("MakeLearner", two, (s, { i, j }) =>
        propose(
          s,
          cluster,
          i,
          (now) =>
            !now.learners.has(j) &&
            changed(now, { voters: now.voters.delete(j), learners: now.learners.add(j) }),
        ),
      );

      m.action("Promote", two, (s, { i, j }) =>
        propose(
          s,
          cluster,
          i,
          (now) =>
            now.learners.has(j) &&
            changed(now, { voters: now.voters.add(j), learners: now.learners.delete(j) }),
        ),
      );
    },
  });

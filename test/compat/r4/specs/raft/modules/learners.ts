/**
 * Learners (Ongaro's dissertation, section 4.2.1): members that get the log, and neither count nor stand. It needs
 * configurations.ts. A learner votes when it is asked, because it may have been promoted without knowing. A promotion does not
 * wait for the learner to catch up, which includes every rule that does.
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

      // Server j, a voter or no member, becomes a learner.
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

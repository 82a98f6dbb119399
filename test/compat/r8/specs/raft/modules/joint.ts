/**
 * Joint consensus (Ongaro, Ousterhout 2014, section 6): the voters change arbitrarily, through a joint configuration in
 * which elections and commits need majorities of both the old and the new voters. The two configuration entries count
 * as one change. This module needs configurations.ts.
 */
import { changed, value } from "dscheck";
import { Set } from "immutable";
import { type AnyFeature, allReductions, feature } from "../feature.ts";
import {
  type Configurations,
  configurationAt,
  isSettled,
  type Propose,
  withConfiguration,
} from "./configurations.ts";

export const joint = (propose: Propose): AnyFeature =>
  feature<Configurations>({
    name: "joint consensus",
    keeps: allReductions(),
    declare(m, cluster) {
      const { nodes, server, rules, become } = cluster;

      // Leader i appends C(old,new).
      m.action("EnterJoint", { i: nodes, wanted: nodes.subsets() }, (s, { i, wanted }) =>
        propose(s, cluster, i, ({ voters: outgoing, learners }) => {
          const voters = wanted.toSet();
          return !voters.equals(outgoing) && value({ voters, outgoing, learners: learners.subtract(voters) });
        }),
      );

      // Leader i appends C(new) once it knows that C(old,new) is committed.
      m.action("LeaveJoint", { i: nodes }, (s, { i }) => {
        const me = s.get(server, i);
        if (me.role !== "leader" || !rules.mayAppend(me) || !isSettled(me)) return;
        const now = configurationAt(me);
        return (
          !now.outgoing.isEmpty() && become(s, i, withConfiguration(me, changed(now, { outgoing: Set() })))
        );
      });
    },
  });

/**
 * Raft: assembles the servers, their network and their actions. The actions are in handlers.ts. For the same protocol
 * in one file, read ../../examples/paper/raft.ts first.
 */
import type { IdSet, Model } from "dscheck";
import { declareHidden } from "./cluster/added-invariants.ts";
import { blameForIgnored } from "./cluster/advice.ts";
import { type Context, declareContext } from "./cluster/context.ts";
import { declareLaterActions, hasWork } from "./cluster/later-actions.ts";
import { declareOmissions } from "./cluster/omissions.ts";
import type { ClusterOptions } from "./cluster/options.ts";
import { declareClaims, planOf } from "./cluster/plan.ts";
import { declarePreserved } from "./cluster/preserved.ts";
import { become, campaign, fromLeader, stand } from "./cluster/steps.ts";
import type { Cluster } from "./cluster-interface.ts";
import { declareElection, declareFollower, declareLeader } from "./handlers.ts";
import { declareGrounds, declareIgnored, REDUCTIONS } from "./reductions.ts";
import type { Message, Node } from "./server.ts";

export function declareCluster(m: Model, nodes: IdSet<Node>, options: ClusterOptions): Cluster {
  const c = declareContext(m, nodes, planOf(m, options, nodes));
  declareIgnored(m, {
    ...c,
    ofFeatures: c.ignores,
    ifFalse: blameForIgnored(c.ownFeatures ?? [], c.replacements ?? []),
  });
  declarePreserved(m, c);
  declareGrounds(m, c.grounds);
  declareClaims(m, c);
  declareOmissions(m, c);

  declareElection(m, c);
  declareLeader(m, c);
  declareFollower(m, c);
  const cluster = clusterOf(c, declareLaterActions(m, c));
  for (const one of c.features) {
    const declare = (): void => m.feature(one.name, () => one.declare?.(m, cluster));
    if (options.variant?.withOwnNames?.includes(one)) m.ownNames(declare);
    else declare();
  }
  m.ownNames(() => declareHidden(m, c, c.watchers ?? []));
  return cluster;
}

function clusterOf(c: Context, laterActions: readonly string[]): Cluster {
  const { nodes, server, net, requests, rules, histories, isPapers, settled, marked } = c;
  return {
    nodes,
    server,
    net,
    requests,
    rules,
    histories,
    isPapers,
    settled,
    marked,
    laterActions,
    isReduced: REDUCTIONS.some(c.grounds.reduces),
    waived: c.features.flatMap(({ waives = [] }) => waives),
    hasWork: (s, i) => hasWork(c, s, i),
    become: (s, i, me, cause) => become(c, s, i, me, cause),
    stand: (s, i, cause) => stand(c, s, i, cause),
    campaign: (s, i) => campaign(c, s, i),
    fromLeader: (s, message, handle) => fromLeader(c, s, message, handle),
    say: (s, i, me, messages, cause) => {
      const next = become(c, s, i, me, cause);
      const mark = (message: Message): Message => marked(next.get(server, i), message, cause);
      return next.send(net, "type" in messages ? mark(messages) : messages.map(mark));
    },
  };
}

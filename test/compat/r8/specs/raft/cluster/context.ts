/** Raft: the variables and bounds of a cluster. */
import type { Bound, Budget, IdSet, Model } from "dscheck";
import type { Cluster } from "../cluster-interface.ts";
import { declareTermsUntilReused, type NewEntry, requestsAsEntries, termsAsEntries } from "../entries.ts";
import { declareHistories } from "../histories.ts";
import type { Message, Node } from "../server.ts";
import type { Plan } from "./plan.ts";

/** The rules, reductions and variables that all steps of a cluster share. */
export interface Context extends Plan, Pick<Cluster, "nodes" | "server" | "net" | "requests" | "histories"> {
  readonly elections: Budget;
  readonly maxTerm: Bound | null;
  readonly newEntry: NewEntry;
}

export function declareContext(m: Model, nodes: IdSet<Node>, plan: Plan): Context {
  const { options, rules, blank } = plan;
  // `rules.restarted` defines the state that survives every kind of crash.
  const server = m.perNode("server", nodes, blank, { persistent: rules.restarted, synced: true });
  const { loss, duplication, ghosts = true } = options;
  const net = m.network<Message>("network", nodes, {
    kind: "bag",
    ...(loss === undefined ? {} : { loss: m.faultBudget("loss", loss) }),
    ...(duplication === undefined ? {} : { duplication: m.faultBudget("duplication", duplication) }),
  });
  const elections = m.budget("elections", options.maxElections);
  const maxTerm =
    options.maxTerm === undefined || options.maxElections === Infinity
      ? null
      : m.bound("maxTerm", options.maxTerm);
  const requests = m.budget("requests", options.requests);
  const histories = ghosts ? declareHistories(m) : null;
  const newEntry = declareNewEntry(m, plan);
  return { ...plan, nodes, server, net, elections, maxTerm, requests, histories, newEntry };
}

function declareNewEntry(m: Model, { options, grounds, mayReadTerms }: Plan): NewEntry {
  const { entryFor, unreduced } = options;
  if (entryFor !== undefined) return (s, me, request) => [s, entryFor(me, request)];
  if (grounds.reduces("entries") || options.clients === false) return termsAsEntries;
  if (unreduced === "entries" || unreduced === "all" || !mayReadTerms) return requestsAsEntries;
  if (!grounds.isPapers("hasPrevious", "appended", "compared"))
    m.assume(
      "two different entries never have the same index and term (set unreduced=entries to drop this assumption)",
    );
  return declareTermsUntilReused(m);
}

/**
 * A connection breaks, and loses its messages in both directions. Only FIFO networks have connections: one for each
 * pair of nodes. If one network runs from id set A to B and another from B to A, the two share their connections.
 */

import type { State } from "../state/state.ts";
import type { StateVariable } from "../state/state-variable.ts";
import type { Budget } from "../state/variables.ts";
import { type Id, type IdSet, membersOf } from "../values/ids.ts";
import type { Unordered } from "../values/unordered.ts";
import { namesOf } from "./applied.ts";
import type { DeclaringMethods } from "./declares.ts";
import type { Environment } from "./environment.ts";

type Link = readonly [network: StateVariable, from: Id, to: Id];

export function declareDisconnect(m: DeclaringMethods, environment: Environment, budget: Budget): void {
  const { nodes, networks } = environment.context;
  const among = networks.filter(({ owners }) => owners.every((set) => set === nodes));
  const fault = { fault: "disconnect" } as const;
  for (const variables of connectionsIn(networks)) {
    const [one, other] = variables[0].owners as readonly [IdSet, IdSet];
    const name =
      among.length === 1 && among[0] === variables[0]
        ? "Disconnect"
        : `Disconnect ${namesOf(variables).join(" and ")}`;
    if (one === other) {
      const linksIn = (ends: Unordered<Id>): Link[] => {
        const pair = membersOf(one).filter((end) => ends.has(end));
        return pair.map((from, at) => [variables[0], from, pair[1 - at]]);
      };
      const pairs = { ends: one.subsets(2) };
      m.action(name, pairs, (s, { ends }) => broken(s, budget, linksIn(ends)), fault);
    } else {
      const linksAt = (ends: Readonly<Record<string, Id>>): Link[] =>
        variables.map((variable) => [variable, ends[variable.owners[0].name], ends[variable.owners[1].name]]);
      const ranges = { [one.name]: one, [other.name]: other };
      m.action(name, ranges, (s, ends) => broken(s, budget, linksAt(ends)), fault);
    }
  }
  environment.noteScope(budget, {
    networks: namesOf(networks.filter(({ role }) => role === "channel")),
    spares: networks
      .filter(({ role }) => role !== "channel")
      .map(({ name, network }) => ({ name, because: `a ${network} has no connections` })),
  });
}

/** Groups the FIFO networks that share their connections. */
function connectionsIn(networks: readonly StateVariable[]): readonly (readonly StateVariable[])[] {
  const connections: StateVariable[][] = [];
  for (const variable of networks.filter(({ role }) => role === "channel")) {
    const [one, other] = variable.owners;
    const same = connections.find(
      ([there, back]) =>
        one !== other && back === undefined && there.owners[0] === other && there.owners[1] === one,
    );
    if (same === undefined) connections.push([variable]);
    else same.push(variable);
  }
  return connections;
}

function broken(s: State, budget: Budget, links: readonly Link[]): State | undefined {
  if (links.every(([kind, from, to]) => s.channel({ kind }, from, to).isEmpty())) return;
  return links.reduce((next, [kind, from, to]) => next.clear({ kind }, from, to), s.spend(budget));
}

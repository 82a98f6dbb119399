/** Implements `trial`: steps of the library on a copy of the cluster. They make no state values, except the views that are read. */
import type { LibraryMessage, Trial } from "../../spec/model/implementation.ts";
import type { StateView } from "../../spec/state/state.ts";
import type { Network } from "../../spec/state/variables.ts";
import { type Id, nameOfId } from "../../spec/values/ids.ts";
import { HIDDEN } from "../../spec/values/value.ts";
import { CRASHED, type LibraryStep } from "./node-graph.ts";
import { commandName, type Driver } from "./protocol.ts";
import { stateValue } from "./state-values.ts";
import { type NodeValue, visibleFieldsOf } from "./views.ts";

interface InFlight {
  readonly to: Id;
  readonly type: string;
  readonly command: string;
}

interface TrialNode {
  /** The id of the node's state. */
  readonly id: string;
  readonly json: object | null;
  view: object | null;
}

export interface TrialSetup {
  readonly driver: Driver;
  readonly members: readonly Id[];
  readonly network: Network<LibraryMessage>;
  readonly valueAt: (node: Id) => NodeValue;
  readonly step: (id: string, command: string) => LibraryStep;
}

export function startTrial(s: StateView, setup: TrialSetup): Trial<Id, object> {
  const { driver, members, network, valueAt } = setup;
  const nodes = members
    .map(valueAt)
    .map((now): TrialNode => ({ id: now[HIDDEN], json: null, view: visibleFieldsOf(now) }));
  const queue = members.flatMap((from) => members.flatMap((to) => inFlight(s, network, from, to)));
  let crashed = nodes.some(({ id }) => id.startsWith(CRASHED)) ? "a node had already crashed" : null;

  const take = (node: Id, command: string): void => {
    if (crashed !== null) return;
    const at = members.indexOf(node);
    const { result, to } = setup.step(nodes[at].id, command);
    if (result.crashed !== null)
      crashed = `${nameOfId(node)} crashes at ${commandName(command)}: ${result.crashed}`;
    else nodes[at] = { id: to.id, json: result.view, view: null };
    for (const message of result.sent)
      queue.push({
        to: members[message.to - 1],
        type: message.type,
        command: driver.deliver(at + 1, message),
      });
  };
  return {
    input: (node, name, argument) => take(node, driver.input(name, argument)),
    deliver() {
      const message = queue.shift();
      if (message === undefined || crashed !== null) return null;
      take(message.to, message.command);
      return message.type;
    },
    view(node) {
      const now = nodes[members.indexOf(node)];
      now.view ??= stateValue(now.json) as object;
      return now.view;
    },
    crashed: () => crashed,
  };
}

/** Returns the messages of a link. Unordered ones are sorted, so that a trial depends only on the state. */
function inFlight(s: StateView, network: Network<LibraryMessage>, from: Id, to: Id): InFlight[] {
  const entryOf = (message: LibraryMessage): InFlight => ({
    to,
    type: message.type,
    command: Reflect.get(message, HIDDEN),
  });
  if (network.kind.role === "channel") return [...s.channel(network, from, to)].map(entryOf);
  return [...s.mailbox(network, to, from)]
    .flatMap(([message, copies]) => Array<InFlight>(copies).fill(entryOf(message)))
    .sort((a, b) => (a.command < b.command ? -1 : 1));
}

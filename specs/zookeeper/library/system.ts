/** The state of a check: the real servers, their connections, and the records that the properties read. */
import type { Budget, Implementation, LibraryMessage, Model, Network, OrderedIdSet, State } from "dscheck";
import { isHeld } from "./avoid.ts";
import { declareObserver, type Observer, observed } from "./observer.ts";
import type { Node, Output, Packet, View } from "./view.ts";

/** The parameters of specs/zookeeper-library.ts. */
export interface Settings {
  readonly driver: string;
  readonly answerSeconds: number;
  readonly nodes: number;
  readonly writes: number;
  readonly snapshots: number;
  readonly disconnect: number;
  readonly restart: number;
  readonly progress: number;
  readonly avoided: readonly string[];
}

export interface System {
  readonly settings: Settings;
  readonly nodes: OrderedIdSet<Node>;
  readonly network: Network<LibraryMessage<Node, Packet>>;
  readonly cluster: Implementation<Node, View>;
  readonly observer: Observer;
}

export function declareSystem(m: Model, settings: Settings): System {
  const { driver, answerSeconds, avoided } = settings;
  const nodes = m.orderedIds("node", settings.nodes);
  const network = m.network<LibraryMessage<Node, Packet>>("net", nodes, { kind: "fifo" });
  const observer = declareObserver(m);
  const cluster: System["cluster"] = m.implementation<Node, View, Output, Packet>("server", nodes, {
    driver,
    answerSeconds,
    directory: "current",
    network,
    accepts: (s, message) => !isHeld(avoided, message, cluster.view(s, message.to)),
    observe: (s, step) => observed(s, observer, step),
  });
  return { settings, nodes, network, cluster, observer };
}

/** Takes a step that spends a budget. An empty budget disables the step and reports the bound, without asking the driver. */
export function spending(s: State, budget: Budget, step: (spent: State) => State): State {
  return s.left(budget) === 0 ? s.spend(budget) : step(s.spend(budget));
}

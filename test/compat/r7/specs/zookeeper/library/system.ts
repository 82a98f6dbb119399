/** The state of a check: the real servers, their connections, and the records that the properties read. */
import type { LibraryMessage, Model } from "dscheck";
import { declareLibrary, type Library } from "../../library/index.ts";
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

export interface System extends Library<Node, View> {
  readonly settings: Settings;
  readonly observer: Observer;
}

/** Most failures need some of these actions, so they do not tell two bugs apart. */
const ROUTINE = ["Elect", "Join", "GiveUp", "Main", "Log", "Apply", "Write", "StopFaults"];

/** These properties fail at the faulty step, so earlier steps do not tell two bugs apart. */
const DIRECT = ["ExpectedAcks", "NoException"];

export function declareSystem(m: Model, settings: Settings): System {
  const { driver, answerSeconds, avoided } = settings;
  const nodes = m.orderedIds("node", settings.nodes);
  const network = m.network<LibraryMessage<Node, Packet>>("net", nodes, { kind: "fifo" });
  const observer = declareObserver(m);
  const library: Library<Node, View> = declareLibrary<Node, View, Output, Packet>(m, "server", nodes, {
    driver,
    answerSeconds,
    directory: "current",
    network,
    routine: ROUTINE,
    direct: DIRECT,
    accepts: (s, message) => !isHeld(avoided, message, library.cluster.view(s, message.to)),
    observe: (s, step) => observed(s, observer, step),
  });
  return { ...library, settings, observer };
}

/** The nodes of a real library, with the facts about its driver that the other parts need. */
import {
  type DriverOptions,
  driverHello,
  type Implementation,
  type ImplementationOptions,
  type LibraryMessage,
  type Model,
  type Network,
  type OrderedId,
  type OrderedIdSet,
  ParameterError,
} from "dscheck";
import { declareOutages, type Outages, withOutages } from "./outages.ts";

export interface Library<Node extends OrderedId, View> extends Outages<Node> {
  readonly nodes: OrderedIdSet<Node>;
  readonly network: Network<LibraryMessage<Node>>;
  readonly cluster: Implementation<Node, View>;
  /** Whether the nodes get this input; see docs/real-code/DRIVERS.md. */
  readonly hears: (input: "start" | "connect" | "disconnect") => boolean;
  /** Whether messages travel on connections, so that a restart loses them. */
  readonly hasConnections: boolean;
}

/** Takes the place of `m.implementation`, and has the same options. The driver's `hello` says which inputs the parts give. */
export function declareLibrary<Node extends OrderedId, View, Output = object, Fields = unknown>(
  m: Model,
  name: string,
  nodes: OrderedIdSet<Node>,
  options: ImplementationOptions<Node, View, Output, Fields>,
): Library<Node, View> {
  const { inputs, links } = driverHello(driverOptionsIn(options), nodes.size);
  const hears = (input: string): boolean => inputs.includes(input);
  const outages = declareOutages(m, nodes, {
    mayBeDown: hears("crashAfter"),
    mayStayClosed: hears("connect"),
  });
  const library = {
    ...outages,
    nodes,
    network: options.network,
    cluster: m.implementation<Node, View, Output, Fields>(name, nodes, withOutages(outages, options)),
    hears,
    hasConnections: links === "ordered" || hears("disconnect"),
  };
  refuseSilentFaults(m, library);
  if (hears("start") && m.hasFault("restart") && !m.hasFaultAction("restart"))
    throw new ParameterError(
      "the built-in fault restart cannot give the driver's input start; give declareRestart a budget instead",
    );
  declareFirstStart(m, library);
  return library;
}

function driverOptionsIn({ driver, directory, answerSeconds }: DriverOptions): DriverOptions {
  return {
    driver,
    ...(directory !== undefined && { directory }),
    ...(answerSeconds !== undefined && { answerSeconds }),
  };
}

/** After a built-in restart, the node would wait for `start` forever, which could hide a violation. */
export function refuseSilentFaults(m: Model, { hears }: Pick<Library<OrderedId, unknown>, "hears">): void {
  for (const fault of ["amnesia", "corruption"])
    if (hears("start") && m.hasFault(fault))
      throw new ParameterError(`the fault ${fault} cannot give the driver's input start; remove the fault`);
}

/** Gives each node the input `start` in the initial states, if the driver has it. */
export function declareFirstStart<Node extends OrderedId, View>(
  m: Model,
  { nodes, cluster, hears }: Pick<Library<Node, View>, "nodes" | "cluster" | "hears">,
): void {
  if (hears("start")) m.initial((s) => [...nodes].reduce((next, i) => cluster.input(next, i, "start"), s));
}

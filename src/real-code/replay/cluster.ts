/** The real nodes of `dscheck drive`: one driver process for each node, and the messages between them. */

import { temporaryDirectory } from "../../base/os/temporary-directory.ts";
import { RuleError } from "../../spec/errors.ts";
import { startDriver } from "../driver/process.ts";
import {
  commandName,
  Driver,
  DriverEnded,
  type DriverReply,
  type JsonObject,
  type SentMessage,
} from "../driver/protocol.ts";
import type { RealMessage, RealStep } from "./map.ts";

export type DriveVerdict = "reproduced" | "not reproduced" | "cannot follow";

export interface ClusterSetup {
  readonly command: string;
  readonly directory: string;
  readonly answerSeconds: number | undefined;
  /** The text of a crash that reproduces the failure. */
  readonly abort: RegExp | undefined;
  /** Called with a description of each command, before it is sent. */
  readonly onCommand: (text: string) => void;
  readonly afterStep: () => void;
  readonly end: (answer: DriveVerdict, reason: string) => never;
}

export type RealCluster = ReturnType<typeof realCluster>;

export function realCluster(nodes: readonly string[], setup: ClusterSetup) {
  const scratch = temporaryDirectory("dscheck");
  const connect = () => startDriver(setup.command, setup.directory, scratch, setup.answerSeconds);
  const drivers = nodes.map(() => new Driver(connect(), nodes.length));
  /** Each message as its driver wrote it. */
  const originals = new Map<RealMessage, SentMessage>();
  const cluster = {
    nodes,
    library: drivers[0].library,
    steps: [] as RealStep[],
    inFlight: [] as readonly RealMessage[],
    /** The first error of a driver, or of the check after a step. */
    failure: null as unknown,
    view: (node: string): JsonObject => views[indexOf(node)],
    input: (node: string, name: string, argument?: unknown) =>
      take(node, name, drivers[indexOf(node)].input(name, argument)),
    deliver,
    drop: (message: RealMessage): void => void takeFromFlight(message, "drop"),
    cannotFollow: (reason: string): never => setup.end("cannot follow", reason),
  };
  const views = drivers.map((driver, at) => ask(at, driver.reset(at + 1)).view);
  return cluster;

  function deliver(message: RealMessage): void {
    const original = takeFromFlight(message, "deliver");
    take(message.to, null, drivers[0].deliver(indexOf(message.from) + 1, original));
  }

  function takeFromFlight(message: RealMessage, caller: string): SentMessage {
    const original = originals.get(message);
    if (original === undefined) throw new Error(`${caller}() takes a message from inFlight, unchanged`);
    cluster.inFlight = cluster.inFlight.filter((other) => other !== message);
    return original;
  }

  function indexOf(node: string): number {
    if (nodes.includes(node)) return nodes.indexOf(node);
    throw new Error(`${node} is not a node; the nodes are ${nodes.join(", ")}`);
  }

  function take(node: string, input: string | null, command: string): readonly JsonObject[] {
    const at = indexOf(node);
    setup.onCommand(`${node}: ${commandName(command)}`);
    try {
      const { view, outputs } = ask(at, command);
      cluster.steps.push({ node, input, before: views[at], after: view, outputs });
      views[at] = view;
      setup.afterStep();
      return outputs;
    } catch (error) {
      cluster.failure ??= error;
      throw error;
    }
  }

  function ask(at: number, command: string): DriverReply {
    const driver = drivers[at];
    const endIfExpected = (text: string): void => {
      const line = text.split("\n").find((one) => setup.abort?.test(one));
      if (line !== undefined) setup.end("reproduced", `the library aborted at ${nodes[at]}: ${line.trim()}`);
    };
    let line: string;
    try {
      [line] = driver.connection.ask([command]);
    } catch (error) {
      if (error instanceof DriverEnded) endIfExpected(error.standardError);
      throw error;
    }
    const result = driver.result(command, line);
    if (result.crashed !== null) {
      endIfExpected(result.crashed);
      throw new RuleError(
        `the library crashed at ${nodes[at]}, and the map does not expect this crash: ${result.crashed}`,
      );
    }
    driver.expectFinished(command, result, true);
    for (const original of result.sent) {
      const message = { ...original, from: nodes[at], to: nodes[original.to - 1] };
      originals.set(message, original);
      cluster.inFlight = [...cluster.inFlight, message];
    }
    return result;
  }
}

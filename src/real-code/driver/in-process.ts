/** Adapts a driver that is a JavaScript function to the driver protocol, with a fixed clock and random source. */

import { FORMATS } from "../../base/formats.ts";
import { outsideEvaluation } from "../../engine/identity/comparisons.ts";
import { type FixedSource, withFixedClock } from "../../sanitizer/patches/clocks.ts";
import { AssertionFailure, messageOf, orFailedAssertion, RuleError } from "../../spec/errors.ts";
import type { DrivenNode, DriverFunction } from "../../spec/model/implementation.ts";
import { DeferredWork } from "./deferred-work.ts";
import { plainJson } from "./plain-json.ts";
import { type Connection, commandName } from "./protocol.ts";

export const RANDOM_CLAIM =
  "the values of Math.random() do not matter (the library got the same ones in each command of a node)";

const ASSUMED: Readonly<Record<FixedSource, string>> = {
  clock: "the passing of time does not matter (the library reads a clock, which always gave 0)",
  random: RANDOM_CLAIM,
};

export function connectInProcess(create: DriverFunction, nodes: number): Connection {
  let [node, sent, outputs] = [1, [] as unknown[], [] as unknown[]];
  let library: DrivenNode;
  const work = new DeferredWork();
  /** The assumptions of the current command's answer. */
  const claims = new Set<string>();
  // Copy each message at once, as a network would: the library may change the object later.
  const host = {
    nodes,
    send: (one: object) => void sent.push(JSON.parse(plainJson(one, "library", claims))),
    output: (one: object) => void outputs.push(JSON.parse(plainJson(one, "spec"))),
  };

  const answer = (line: string): object => {
    const command = JSON.parse(line);
    [node, sent, outputs] = [command.node ?? node, [], []];
    const { voters, learners } = command;
    if (command.do === "hello" || command.do === "reset")
      library = create({ ...host, node, ...(voters && { voters, learners }) });
    if (command.do === "hello")
      return {
        protocol: FORMATS.driver,
        library: "the library",
        ...library.hello,
        inputs: Object.keys(library.inputs),
      };
    try {
      if (command.do === "input") library.inputs[command.input](command.argument as never);
      if (command.do === "deliver") library.deliver(command.message as never, command.from);
    } catch (error) {
      if (error instanceof RuleError) throw error;
      return { crashed: messageOf(error) };
    }
    return { view: library.view(), digest: library.digest?.(), sent, outputs };
  };
  const answerOrCrash = (line: string): object => {
    const made = orFailedAssertion(() => answer(line));
    if (!(made instanceof AssertionFailure)) return made;
    return commandName(line) === "hello" ? { error: made.message } : { crashed: made.message };
  };
  const guarded = (line: string): string => {
    claims.clear();
    const { made, read } = withFixedClock(JSON.parse(line).node ?? node, () => answerOrCrash(line));
    for (const source of read) claims.add(ASSUMED[source]);
    const assumed = claims.size === 0 ? undefined : [...claims];
    const text = plainJson({ ...made, assumed }, "spec");
    const deferred = work.take();
    if (deferred === null) return text;
    throw new RuleError(
      `the library left work for later (a ${deferred}) when it handled ${commandName(line)}, and the search would miss that work; replace the library's timers with inputs, or run an asynchronous library in a driver process, by giving the path of its driver's module as "driver"`,
    );
  };
  return {
    errors: () => "",
    restart() {},
    // A driver function with a digest may rely on being the only node in its module.
    another: () => (library.digest === undefined ? connectInProcess(create, nodes) : null),
    ask: (commands) => work.watching(() => outsideEvaluation(() => commands.map(guarded))),
  };
}

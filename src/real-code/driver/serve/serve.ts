/** The driver's side of the protocol of docs/real-code/DRIVERS.md, for a JavaScript library in a process of its own. */
import { FORMATS } from "../../../base/formats.ts";
import type { FixedSource } from "../../../sanitizer/patches/clocks.ts";
import { listenToDoubts } from "../../../spec/doubts.ts";
import { messageOf, RuleError } from "../../../spec/errors.ts";
import type { AsyncDriver } from "../../../spec/model/implementation.ts";
import { RANDOM_CLAIM } from "../in-process.ts";
import { jsonLines, readLines } from "../lines.ts";
import { plainJson } from "../plain-json.ts";
import { BACKGROUND_CLAIM, watchBackgroundWork } from "./background-work.ts";
import { installClock, takeUsedSources } from "./clock.ts";
import { type NodePlace, ServedNode } from "./served-node.ts";

type Command =
  | { readonly do: "hello"; readonly digest?: boolean }
  | ({ readonly do: "reset" } & NodePlace)
  | { readonly do: "input"; readonly input: string; readonly argument?: unknown }
  | { readonly do: "deliver"; readonly message: unknown; readonly from: number }
  | { readonly do: "look" };

const ASSUMED: Readonly<Record<FixedSource, string>> = {
  clock:
    "time passes and timers fire only in the driver's inputs (the library reads a clock or sets a timer)",
  random: RANDOM_CLAIM,
};

/** `hello` does not name the size of the cluster. */
const NODE_OF_HELLO: NodePlace = { node: 1, nodes: 3 };

/**
 * Makes this process a driver: answers dscheck's commands with the nodes that `create` returns, and exits at the end of
 * the input. dscheck calls it for you if `driver` is the path of a module.
 *
 * - Each answer waits until no promise callback and no `setImmediate` is left. It does not wait for files, sockets,
 *   `crypto` or `zlib`; the report says so if the library uses them.
 * - An exception or a rejected promise that nothing catches is a crash of the library. Catch those that only refuse an input.
 * - Each node starts with a new clock that stands still; see `installClock`. `Math.random()` repeats in each command.
 * - The input `restart` first drops the pending timers. The variables of modules survive both it and a reset.
 * - A digest gets the time, and the times and code of the pending timers. It must cover the data of their callbacks itself.
 * - Other text for standard output, such as that of `console.log`, goes to standard error.
 * - To learn the inputs, it first creates node 1 of 3.
 */
export function serveDriver(create: AsyncDriver): void {
  serveLoaded(async () => create);
}

/** Calls `load` at the first `hello`, so that dscheck reports its error. */
export function serveLoaded(load: () => Promise<AsyncDriver>): void {
  const server = new Server(load);
  const write = process.stdout.write.bind(process.stdout);
  process.stdout.write = process.stderr.write.bind(process.stderr);
  process.on("uncaughtException", (error) => server.noteUncaught(error));
  process.on("unhandledRejection", (reason) => server.noteUncaught(reason));
  let answered: Promise<unknown> = Promise.resolve();
  readLines(process.stdin, (line) => {
    answered = answered.then(async () => write(jsonLines([await server.answer(line)])));
  });
  process.stdin.on("end", () => answered.then(() => write("", () => process.exit(0))));
}

class Server {
  readonly #load: () => Promise<AsyncDriver>;
  /** The assumptions of the next answer. */
  readonly #claims = new Set<string>();
  #create: Promise<AsyncDriver> | null = null;
  #hello: object | null = null;
  #needsDigests = true;
  #node = new ServedNode(NODE_OF_HELLO, this.#claims);

  constructor(load: () => Promise<AsyncDriver>) {
    this.#load = load;
    // A doubt cannot leave this process, so the verdict names the loss as an assumption.
    listenToDoubts((seen) => {
      if (seen.type === "note" && seen.note.kind === "driver-data")
        this.#claims.add(
          `nothing reads the getters, functions or other parts that JSON drops from "${seen.note.name}"`,
        );
    });
  }

  noteUncaught(error: unknown): void {
    this.#node.noteUncaught(error);
  }

  async answer(line: string): Promise<string> {
    try {
      const command = JSON.parse(line) as Command;
      if (command.do === "hello") return JSON.stringify(await this.#greet(command.digest !== false));
      const crashed = await this.#run(command);
      const result = crashed === null ? this.#node.takeResult(this.#needsDigests) : { crashed };
      // Writing the view may add a claim.
      return JSON.stringify({ ...JSON.parse(plainJson(result, "spec")), assumed: this.#takeClaims() });
    } catch (error) {
      return JSON.stringify({ error: messageOf(error) });
    }
  }

  async #greet(needsDigests: boolean): Promise<object> {
    this.#needsDigests = needsDigests;
    if (this.#hello === null) {
      await this.#reset(NODE_OF_HELLO);
      const { hello, inputs } = this.#node.driven;
      this.#hello = {
        protocol: FORMATS.driver,
        library: "the library",
        ...hello,
        inputs: Object.keys(inputs),
      };
    }
    return this.#hello;
  }

  /** Loading a module reads files, so the watch begins afterwards. */
  async #loadAndWatch(): Promise<AsyncDriver> {
    const create = await this.#load();
    watchBackgroundWork(() => this.#claims.add(BACKGROUND_CLAIM));
    return create;
  }

  async #reset({ node, nodes, voters, learners }: NodePlace): Promise<null> {
    this.#create ??= this.#loadAndWatch();
    const create = await this.#create;
    this.#node = new ServedNode(
      { node, nodes, ...(voters && { voters, learners: learners ?? [] }) },
      this.#claims,
    );
    await this.#node.start(create);
    return null;
  }

  /** Returns the text of a crash, or null. */
  #run(command: Exclude<Command, { readonly do: "hello" }>): Promise<string | null> {
    if (command.do === "reset") return this.#reset(command);
    const node = this.#node;
    const { driven } = node;
    if (command.do === "look") return node.run(() => {});
    if (command.do === "deliver")
      return node.run(() => driven.deliver(command.message as never, command.from));
    if (command.do !== "input" || !Object.hasOwn(driven.inputs, command.input))
      throw new RuleError(`the driver function has no handler for ${JSON.stringify(command)}`);
    // A timer from before the crash would run on the lost memory, and could still send messages.
    if (command.input === "restart") installClock().dropTimers();
    return node.run(() => driven.inputs[command.input](command.argument as never));
  }

  #takeClaims(): string[] | undefined {
    const claims = [...this.#claims, ...takeUsedSources().map((source) => ASSUMED[source])];
    this.#claims.clear();
    return claims.length === 0 ? undefined : claims;
  }
}

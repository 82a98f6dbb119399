/** One node of a driver process: it runs a command until the library has nothing left to do, and collects the answer. */
import { setImmediate } from "node:timers/promises";
import { messageOf, RuleError } from "../../../spec/errors.ts";
import type { AsyncDriver, DrivenNode, FirstMembers } from "../../../spec/model/implementation.ts";
import { plainJson } from "../plain-json.ts";
import { digestOfClock, restartRandom, startServedClock } from "./clock.ts";

/** A library that needs more turns of the event loop for one command is polling. They take about a second. */
const TURNS_MAX = 200_000;

const LOADING_CLAIM = "the timers that the library sets while it loads do not matter (they never fire)";

export interface NodePlace extends Partial<FirstMembers> {
  readonly node: number;
  readonly nodes: number;
}

function countOf(resource: "Immediate" | "Timeout"): number {
  return process.getActiveResourcesInfo().filter((name) => name === resource).length;
}

/** An immediate runs after all callbacks of promises, including those that they add. */
async function untilNoImmediateIsLeft(): Promise<void> {
  for (let turn = 0; turn < TURNS_MAX; turn++) {
    await setImmediate();
    if (countOf("Immediate") === 0) return;
  }
  throw new RuleError(
    `the library still calls setImmediate after ${TURNS_MAX} turns of the event loop; turn its polling into an input`,
  );
}

export class ServedNode {
  readonly #place: NodePlace;
  readonly #claims: Set<string>;
  readonly #sent: unknown[] = [];
  readonly #outputs: unknown[] = [];
  /** The errors of the current command that no code has caught. */
  readonly #uncaught: unknown[] = [];
  #driven: DrivenNode | null = null;

  /** `claims` gets the assumptions about the node's messages. */
  constructor(place: NodePlace, claims: Set<string>) {
    this.#place = place;
    this.#claims = claims;
  }

  get driven(): DrivenNode {
    if (this.#driven === null) throw new RuleError("there is no node; send reset first");
    return this.#driven;
  }

  /** Throws if the driver function fails. */
  async start(create: AsyncDriver): Promise<void> {
    if (startServedClock() > 0) this.#claims.add(LOADING_CLAIM);
    const host = {
      ...this.#place,
      send: (message: object) => this.#copy(this.#sent, () => plainJson(message, "library", this.#claims)),
      output: (output: object) => this.#copy(this.#outputs, () => plainJson(output, "spec")),
    };
    const crash = await this.run(async () => {
      this.#driven = (await create(host)) ?? {};
    });
    const name = `node ${host.node} of ${host.nodes}`;
    if (crash !== null) throw new RuleError(`the driver function threw for ${name}: ${crash}`);
    if (this.#driven === null)
      throw new RuleError(
        `the driver function did not finish for ${name}; await no timer, message or file in it`,
      );
    const { inputs, deliver, view } = this.#driven;
    if (typeof inputs !== "object" || typeof deliver !== "function" || typeof view !== "function")
      throw new RuleError("the driver function must return an object with inputs, deliver and view");
  }

  /** Returns the text of the library's first crash, or null. Throws for a mistake of the driver. */
  async run(command: () => unknown): Promise<string | null> {
    const realTimerCount = countOf("Timeout");
    restartRandom(this.#place.node);
    // The command's own promise is not awaited, because it may need a later command.
    (async () => command())().catch((error) => this.noteUncaught(error));
    await untilNoImmediateIsLeft();
    const uncaught = this.#uncaught.splice(0);
    const mistake = uncaught.find((error) => error instanceof RuleError);
    if (mistake !== undefined) throw mistake;
    if (countOf("Timeout") > realTimerCount)
      throw new RuleError(
        "the library has started a real timer; call installClock() before you import the library, or turn that timer into an input",
      );
    return uncaught.length === 0 ? null : messageOf(uncaught[0]);
  }

  noteUncaught(error: unknown): void {
    this.#uncaught.push(error);
  }

  /** Returns the fields of an answer, with the messages and outputs since the last one. */
  takeResult(needsDigest: boolean): object {
    const { driven } = this;
    const own = needsDigest ? driven.digest?.() : undefined;
    // Any other value stays as it is, so that dscheck reports it.
    const digest = typeof own === "string" ? `${own} at ${digestOfClock()}` : own;
    return { view: driven.view(), digest, sent: this.#sent.splice(0), outputs: this.#outputs.splice(0) };
  }

  /** Copies at once, as a network would: the library may change the object later. */
  #copy(list: unknown[], json: () => string): void {
    try {
      list.push(JSON.parse(json()));
    } catch (error) {
      // The library might catch the error, and the message would be lost.
      this.noteUncaught(error);
    }
  }
}

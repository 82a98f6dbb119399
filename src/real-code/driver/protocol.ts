/** The driver protocol of docs/real-code/DRIVERS.md: commands and answers as lines of JSON, and the validation of answers. */

import { FORMATS } from "../../base/formats.ts";
import { truncated } from "../../base/text/layout.ts";
import { isFields } from "../../engine/step/pattern.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { RuleError } from "../../spec/errors.ts";
import type { DriverHello, FirstMembers } from "../../spec/model/implementation.ts";
import { readHello } from "./hello.ts";
import { plainJson } from "./plain-json.ts";

export type JsonObject = { readonly [field: string]: unknown };
export type SentMessage = JsonObject & { readonly to: number; readonly type: string };

/** A driver's answer to any command except `hello`. If the library has crashed, the other fields are empty. */
export interface DriverReply {
  readonly crashed: string | null;
  readonly view: JsonObject;
  readonly digest: string | null;
  /** Sorted by receiver, because many libraries iterate over their peers in a random order. */
  readonly sent: readonly SentMessage[];
  readonly outputs: readonly JsonObject[];
}

/** Sends commands to a driver, and returns one line for each. Throws DriverEnded if the driver stops answering. */
export interface Connection {
  ask(commands: readonly string[]): readonly string[];
  /** Returns the end of the driver's standard error, as a suffix for a message. */
  errors(): string;
  /** Replaces the driver's process, if it has one. */
  restart(): void;
  /** Starts another instance of the driver, for a live node. Returns null if there can be only one. */
  another?(): Connection | null;
}

export class DriverEnded extends RuleError {
  /** The end of the standard error of a process that exited; empty if dscheck killed it. */
  readonly standardError: string;
  readonly hasExited: boolean;
  constructor(message: string, standardError: string | null) {
    super(message);
    this.standardError = standardError ?? "";
    this.hasExited = standardError !== null;
  }
}

/** The driver has answered with the field `error`, whose text is `reason`. */
export class DriverRejected extends RuleError {
  readonly reason: string;
  constructor(message: string, reason: string) {
    super(message);
    this.reason = reason;
  }
}

const HELLO = JSON.stringify({ do: "hello", protocol: FORMATS.driver });
const HELLO_OF_WALKS = JSON.stringify({ do: "hello", protocol: FORMATS.driver, digest: false });
const LOOK = JSON.stringify({ do: "look" });
const PAUSE_MS = 25;
const RESULT_FIELDS = new Set(["crashed", "view", "digest", "sent", "outputs", "assumed"]);

/** Returns JSON with sorted fields, so that equal values have equal texts. */
export function canonical(value: unknown): string {
  const byName = ([a]: [string, unknown], [b]: [string, unknown]): number => (a < b ? -1 : 1);
  return JSON.stringify(value, (_, one) =>
    isFields(one) ? Object.fromEntries(Object.entries(one).sort(byName)) : one,
  );
}

/** Describes the first field in which two results differ; null if they are equal. */
export function differenceOf(one: DriverReply, other: DriverReply): string | null {
  // The text of a crash may have memory addresses.
  if (one.crashed !== null && other.crashed !== null) return null;
  for (const field of ["crashed", "view", "sent", "outputs", "digest"] as const) {
    const [a, b] = [canonical(one[field]), canonical(other[field])];
    if (a === b) continue;
    // Start shortly before the first character that differs.
    const start = Math.max(0, a.split("").findIndex((one, at) => one !== b[at]) - 40);
    return `"${field}": ${[a, b].map((text) => truncated((start > 0 ? "..." : "") + text.slice(start), 100)).join(", then ")}`;
  }
  return null;
}

export function isReset(command: string): boolean {
  return command.startsWith('{"do":"reset"');
}

/** Returns a short name for a command, such as `timeout` or `MsgVote from node 2`. */
export function commandName(command: string): string {
  const { do: verb, input, message, from } = JSON.parse(command);
  return input ?? (message === undefined ? verb : `${message.type} from node ${from}`);
}

/** A driver that has answered `hello`. It plays one node of a cluster of `nodes` at a time. */
export class Driver {
  readonly connection: Connection;
  /** The library's name and version. */
  readonly library: string;
  /** The claims in the field `assumed` of all results so far. */
  readonly assumed = new Set<string>();
  readonly hello: DriverHello;
  readonly #nodes: number;

  constructor(connection: Connection, nodes: number, { digest } = { digest: true }) {
    this.connection = connection;
    this.#nodes = nodes;
    const [line] = connection.ask([digest ? HELLO : HELLO_OF_WALKS]);
    const hello = readHello(this.#parsed(HELLO, line));
    if (typeof hello === "string") throw this.#nonsense(HELLO, line, hello);
    this.hello = hello;
    this.library = hello.library;
  }

  reset(node: number, members?: FirstMembers): string {
    if (members !== undefined && !this.hello.members)
      throw new RuleError('the option "members" needs a driver whose hello has "members":true');
    return JSON.stringify({ do: "reset", node, nodes: this.#nodes, ...members });
  }

  input(input: string, argument?: unknown): string {
    if (!this.hello.inputs.includes(input))
      throw new RuleError(`the driver has no input ${input}${didYouMean(String(input), this.hello.inputs)}`);
    const command = { do: "input", input, argument };
    // plainJson is slow, and the usual arguments need no test.
    return argument === undefined || Number.isFinite(argument)
      ? JSON.stringify(command)
      : plainJson(command, "library");
  }

  deliver(from: number, message: SentMessage): string {
    return JSON.stringify({ do: "deliver", from, message });
  }

  restart(): void {
    this.connection.restart();
    this.connection.ask([HELLO]);
  }

  /** Tests with `look` that the node had finished its work when it answered. `pauses` gives it time to continue. */
  expectFinished(command: string, result: DriverReply, pauses: boolean): void {
    if (result.crashed !== null) return;
    if (pauses) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    const looked = this.result(LOOK, this.connection.ask([LOOK])[0]);
    const difference = differenceOf({ ...result, sent: [], outputs: [] }, looked);
    if (difference === null) return;
    throw new RuleError(
      `the driver answered too early: the node changed after its answer to ${commandName(command)} (${difference}); answer only when the node has nothing left to do`,
    );
  }

  /** Validates the answer to a command. */
  result(command: string, line: string): DriverReply {
    const answer = this.#parsed(command, line);
    const { crashed, view, digest = null, assumed } = answer;
    const claims = assumed ?? [];
    if (!Array.isArray(claims) || claims.some((one) => typeof one !== "string"))
      throw this.#nonsense(command, line, '"assumed" must be an array of strings');
    for (const claim of claims) this.assumed.add(claim);
    if (typeof crashed === "string") return { crashed, view: {}, digest: "", sent: [], outputs: [] };
    const broken = this.#brokenRule(answer);
    if (broken !== null) throw this.#nonsense(command, line, broken);
    // Go encodes an empty slice as null.
    const sent = (answer.sent ?? []) as SentMessage[];
    if (sent.some(({ to }, at) => at > 0 && to < sent[at - 1].to)) sent.sort((a, b) => a.to - b.to);
    const outputs = (answer.outputs ?? []) as JsonObject[];
    return { crashed: null, view: view as JsonObject, digest: digest as string | null, sent, outputs };
  }

  /** Returns the first rule that an answer without a crash breaks, or null. */
  #brokenRule(answer: JsonObject): string | null {
    const { crashed, view, digest } = answer;
    const sent = answer.sent ?? [];
    const outputs = answer.outputs ?? [];
    for (const name in answer)
      if (!RESULT_FIELDS.has(name))
        return `the field "${name}" is unknown${view === undefined ? "; write logs to standard error" : ""}`;
    if (crashed != null) return '"crashed" must be a string';
    if (!isFields(view)) return '"view" must be an object';
    if (digest != null && typeof digest !== "string") return '"digest" must be a string';
    if (!Array.isArray(outputs) || !outputs.every(isFields)) return '"outputs" must be an array of objects';
    const isNode = (to: unknown): boolean =>
      Number.isInteger(to) && Number(to) >= 1 && Number(to) <= this.#nodes;
    if (Array.isArray(sent) && sent.every((one) => isNode(one?.to) && typeof one.type === "string"))
      return null;
    return `"sent" must be an array of messages, each with a "type" and with "to" between 1 and ${this.#nodes}`;
  }

  #parsed(command: string, line: string): JsonObject {
    let answer: unknown = null;
    try {
      answer = JSON.parse(line);
    } catch {
      // Fall through to the error.
    }
    if (!isFields(answer))
      throw this.#nonsense(command, line, "it must be one JSON object; write logs to standard error");
    if (typeof answer.error !== "string") return answer;
    const isAboutField = commandName(command) === "hello" && answer.error.includes("digest");
    const remedy = isAboutField ? "; let the driver ignore the fields that it does not know" : "";
    throw new DriverRejected(
      `the driver rejected ${commandName(command)}: ${answer.error}${remedy}${this.connection.errors()}`,
      answer.error,
    );
  }

  #nonsense(command: string, line: string, rule: string): RuleError {
    return new RuleError(
      `the driver's answer to ${commandName(command)} is invalid: ${rule}. The answer was: ${truncated(line, 120)}${this.connection.errors()}`,
    );
  }
}

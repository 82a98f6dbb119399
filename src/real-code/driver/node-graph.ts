/**
 * The states that a library's nodes have reached, and the steps between them. A driver cannot save or load a node, so
 * a state is rebuilt by repeating the first history of commands that led to it. Each repeated command must get its
 * recorded answer again.
 *
 * Histories with one digest lead to one state, so a search must audit the digests (digest-audit.ts). The workers of a
 * search share their steps through an append-only file.
 * A step is in that file before any state of the search depends on it, so the file also serves a checkpoint.
 */
import { createHash } from "node:crypto";
import { closeSync, fstatSync, readFileSync, readSync } from "node:fs";
import { appendScratch, openScratch } from "../../base/files/scratch.ts";
import { specScope } from "../../base/spec-scope.ts";
import { checkpointStore, DRIVER_STEPS } from "../../search/checkpoint/file-names.ts";
import { RuleError } from "../../spec/errors.ts";
import type { FirstMembers } from "../../spec/model/implementation.ts";
import { canonical, commandName, Driver, type DriverReply, differenceOf, isReset } from "./protocol.ts";

export interface LibraryStep {
  /** Null for the `reset` that creates a node. */
  readonly from: NodeState | null;
  readonly command: string;
  /** The driver's answer, as text and parsed. */
  readonly line: string;
  readonly result: DriverReply;
  readonly to: NodeState;
}

export interface NodeState {
  readonly id: string;
  readonly node: number;
  /** The `reset` with other members that began the node's history, if any. A digest need not include its fields. */
  readonly origin?: string | undefined;
  /** The first step in `reachedBy` ends the history that rebuilds this state. */
  readonly reachedBy: LibraryStep[];
  /** By command. */
  readonly next: Map<string, LibraryStep>;
}

/** Starts the id of a state in which the library has crashed. */
export const CRASHED = "!";

/** For the first few commands of each kind, wait before testing that the node has finished its work. */
const PAUSES_PER_KIND = 2;

/** A node with a history this long gets a process of its own, so that a long run of commands needs only one rebuild. */
const LONG_HISTORY = 40;

interface OwnProcess {
  readonly driver: Driver;
  last: { readonly from: NodeState; readonly command: string } | null;
}

export function historyOf(state: NodeState | null): LibraryStep[] {
  const steps: LibraryStep[] = [];
  for (let at = state; at !== null; at = at.reachedBy[0].from) steps.push(at.reachedBy[0]);
  return steps.reverse();
}

function openForSpec(file: string): number {
  const descriptor = openScratch(file, "a+");
  specScope.defer(() => closeSync(descriptor));
  return descriptor;
}

export class LibraryGraph {
  /** In the order of the shared file, after the initial states. */
  readonly states = new Map<string, NodeState>();
  /** The step that creates each node. */
  readonly resets: readonly LibraryStep[];
  readonly driver: Driver;
  #hasDigests = true;
  /** Collects the steps during `stepsDuring`. */
  #recorded: LibraryStep[] | null = null;
  /** Set while a guided search runs. */
  confinement: { expect(id: string, command: string): void } | null = null;
  readonly #own = new Map<number, OwnProcess>();
  readonly #kinds = new Map<string, number>();
  #shared: { readonly file: string; descriptor: number | null; read: number } | null = null;

  constructor(driver: Driver, nodes: number, members?: FirstMembers) {
    this.driver = driver;
    this.resets = Array.from({ length: nodes }, (_, at) => {
      const command = driver.reset(at + 1, members);
      return this.#add(null, command, driver.connection.ask([command])[0], at + 1);
    });
  }

  /** False if the driver's first answer has no digest. Only its history then identifies a state. */
  get hasDigests(): boolean {
    return this.#hasDigests;
  }

  /** Returns the steps that `run` takes, including known ones. */
  stepsDuring(run: () => void): LibraryStep[] {
    this.#recorded = [];
    try {
      run();
      return this.#recorded;
    } finally {
      this.#recorded = null;
    }
  }

  /** Shares the steps in `file`. Call it before any step is taken. */
  share(file: string): void {
    this.#shared ??= { file, descriptor: null, read: 0 };
  }

  /** Returns the step that a command takes from a state. Asks the driver only if no worker has asked before. */
  step(id: string, command: string): LibraryStep {
    this.confinement?.expect(id, command);
    const step = this.#knownOrAsked(id, command);
    this.#recorded?.push(step);
    return step;
  }

  #knownOrAsked(id: string, command: string): LibraryStep {
    const known = (): LibraryStep | undefined => this.states.get(id)?.next.get(command);
    if (known() === undefined) this.readShared();
    const from = this.#stateOf(id);
    if (known() !== undefined) return known()!;
    const line = this.#ask(from, command);
    if (this.#shared === null) return this.#add(from, command, line);
    appendScratch(this.#shared.descriptor!, `${id} ${command}\t${line}\n`);
    this.readShared();
    return known()!;
  }

  /** Adds the steps that any worker has appended since the last call. */
  readShared(): void {
    const shared = this.#shared;
    if (shared === null) return;
    shared.descriptor ??= openForSpec(shared.file);
    const bytes = Buffer.allocUnsafe(fstatSync(shared.descriptor).size - shared.read);
    const size = readSync(shared.descriptor, bytes, 0, bytes.length, shared.read);
    // Another worker may be in the middle of a line.
    const end = bytes.subarray(0, size).lastIndexOf("\n") + 1;
    shared.read += end;
    const records = bytes.toString("utf8", 0, end).matchAll(/([^ ]+) ([^\t]+)\t([^\n]+)\n/g);
    for (const [, id, command, line] of records)
      if (!this.#stateOf(id).next.has(command)) this.#add(this.#stateOf(id), command, line);
  }

  #stateOf(id: string): NodeState {
    if (this.states.has(id)) return this.states.get(id)!;
    throw new RuleError(
      "a state of the library is unknown, because drivers gave different first answers or a file of the checkpoint is missing",
    );
  }

  /** Repeats paths, each starting with a reset, and then sends `more`. Returns the answers to `more`. */
  play(steps: readonly LibraryStep[], more: readonly string[] = [], driver = this.driver): readonly string[] {
    const lines = driver.connection.ask([...steps.map(({ command }) => command), ...more]);
    for (const [at, step] of steps.entries()) {
      if (lines[at] === step.line) continue;
      const difference = differenceOf(step.result, this.driver.result(step.command, lines[at]));
      const start = steps.findLastIndex(({ from }, before) => from === null && before <= at);
      if (difference !== null) throw this.#unrepeatable(steps.slice(start, at + 1), difference);
    }
    return lines.slice(steps.length);
  }

  #ask(from: NodeState, command: string): string {
    const kind = commandName(command);
    const count = this.#kinds.get(kind) ?? 0;
    this.#kinds.set(kind, count + 1);
    const history = historyOf(from);
    const own = history.length < LONG_HISTORY ? null : this.#ownProcess(from.node);
    const driver = own?.driver ?? this.driver;
    const isThere = own?.last?.from.next.get(own.last.command)?.to === from;
    const [line] = this.play(isThere ? [] : history, [command], driver);
    if (own !== null) own.last = { from, command };
    driver.expectFinished(command, driver.result(command, line), count < PAUSES_PER_KIND);
    return line;
  }

  #ownProcess(node: number): OwnProcess | null {
    const connection = this.#own.has(node) ? null : this.driver.connection.another?.();
    if (connection) this.#own.set(node, { driver: new Driver(connection, this.resets.length), last: null });
    return this.#own.get(node) ?? null;
  }

  #add(from: NodeState | null, command: string, line: string, node = from!.node): LibraryStep {
    const result = this.driver.result(command, line);
    if (from === null && result.crashed !== null)
      throw new RuleError(`the library crashed at reset: ${result.crashed}`);
    if (this.states.size === 0) this.#hasDigests = result.digest !== null;
    const identity = this.#hasDigests && result.digest !== null ? result.digest : [from?.id, command];
    const origin = from !== null && isReset(command) ? command : from?.origin;
    const facts = [node, result.view, identity, ...(origin === undefined ? [] : [origin])];
    const hash = createHash("sha256").update(canonical(facts));
    const id = (result.crashed === null ? "" : CRASHED) + hash.digest("base64url").slice(0, 22);
    const to: NodeState = this.states.get(id) ?? { id, node, origin, reachedBy: [], next: new Map() };
    const step = { from, command, line, result, to };
    this.states.set(id, to);
    to.reachedBy.push(step);
    from?.next.set(command, step);
    return step;
  }

  /** Explains why the last step of `path` got another answer than the recorded one. */
  #unrepeatable(path: readonly LibraryStep[], difference: string): RuleError {
    const last = path.at(-1)!;
    const first = [...historyOf(last.from), last];
    if (first.length === path.length && first.every((step, at) => step === path[at]))
      return notDeterministic(path, difference);
    const [one, other] = [first, path].map(commandsText);
    return new RuleError(
      `the driver's digest omits part of a node's state, or the node is not deterministic: node ${last.to.node} got the commands [${one}] and, after a reset, [${other}]. It had the same digest before the last command, but its answers differed (${difference}); add the missing state to the digest`,
    );
  }
}

function commandsText(steps: readonly LibraryStep[]): string {
  return steps.map(({ command }) => commandName(command)).join(", ");
}

/** Returns the error for a history whose last command got two different answers. */
export function notDeterministic(history: readonly LibraryStep[], difference: string): RuleError {
  return new RuleError(
    `the driver is not deterministic: node ${history[0].to.node} got the commands [${commandsText(history)}] twice, and the last answer differed (${difference}); fix the library's clock, random numbers and iteration order, make reset forget everything, and leave memory addresses out of the digest`,
  );
}

/** Prepares a checkpoint's shared file: empties it for a fresh search, and otherwise removes a line that a crash cut short. */
export function prepareShared(directory: string, isFresh: boolean): void {
  const store = checkpointStore(directory);
  store.prepare();
  store.append(DRIVER_STEPS, "");
  store.truncate(DRIVER_STEPS, isFresh ? 0 : readFileSync(store.pathOf(DRIVER_STEPS)).lastIndexOf("\n") + 1);
}

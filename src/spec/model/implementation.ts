/** The types of `m.implementation`, which makes a real library's nodes the nodes of a spec. src/real-code/driver implements it. */
import type { Doubt } from "../doubts.ts";
import type { Operation } from "../state/made.ts";
import type { State, StateView } from "../state/state.ts";
import type { Network } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";

/**
 * A message of the library. `Fields` declares the other fields that the driver gives it.
 *
 * It also has a hidden field, so it equals no literal. To discard a message, take it from `s.mailbox`.
 */
export type LibraryMessage<Node extends Id = Id, Fields = unknown> = Fields & {
  readonly type: string;
  readonly from: Node;
  readonly to: Node;
};

/** A driver's answer to `hello`; see docs/real-code/DRIVERS.md. */
export interface DriverHello {
  readonly library: string;
  readonly inputs: readonly string[];
  /** Null if the driver does not say. */
  readonly links: "ordered" | "unordered" | null;
  /** The nodes that get each further input. */
  readonly timers: Readonly<Record<string, "leader" | "follower" | "any" | "never">>;
  /** Whether `reset` may name the first members. */
  readonly members: boolean;
  /** The library's index of the first entry of a log in a view. Absent if the driver does not say. */
  readonly firstIndex?: number;
}

/** The numbers of the nodes that form the cluster at the start. */
export interface FirstMembers {
  readonly voters: readonly number[];
  readonly learners: readonly number[];
}

/** Creates one fresh node of a synchronous JavaScript library. Nodes are numbered from 1. */
export type InProcessDriver = (host: DriverHost) => DrivenNode & { readonly digest: () => string };

/** An InProcessDriver that may omit `digest`. Several of its nodes then exist at once, so they must share no state. */
export type DriverFunction = (host: DriverHost) => DrivenNode;

/** A DriverFunction for a library with promises and timers. It runs in a process: export it from a module, or call `serveDriver`. */
export type AsyncDriver = (host: DriverHost) => DrivenNode | Promise<DrivenNode>;

type DriverHost = {
  readonly node: number;
  readonly nodes: number;
  readonly voters?: readonly number[];
  readonly learners?: readonly number[];
  readonly send: (message: { readonly to: number; readonly type: string; [field: string]: unknown }) => void;
  readonly output: (output: object) => void;
};

export type DrivenNode = {
  readonly hello?: Partial<Omit<DriverHello, "inputs">>;
  readonly inputs: Readonly<Record<string, (argument: never) => unknown>>;
  readonly deliver: (message: never, from: number) => unknown;
  readonly view: () => object;
  readonly digest?: () => string;
};

/** One step of a node. In views and outputs, JSON arrays are Lists and JSON objects are value objects. */
export interface NodeStep<Node extends Id, View, Output> {
  readonly node: Node;
  readonly before: View;
  readonly after: View;
  readonly outputs: readonly Output[];
}

/** A step of a node, with its cause and its messages. */
export interface WatchedStep<Node extends Id, View, Output> extends NodeStep<Node, View, Output> {
  /** Null for a delivery. */
  readonly input: string | null;
  /** Null if the step has none. */
  readonly argument: unknown;
  readonly received: LibraryMessage<Node> | null;
  readonly sent: readonly LibraryMessage<Node>[];
}

export interface WatchOptions<Step, Rule extends string, Memory> {
  /** The meaning of each rule, by its name. */
  readonly rules: Readonly<Record<Rule, string>>;
  /** The memory before the first step. It is a state value that traces omit. */
  readonly memory: Memory;
  /**
   * Returns the memory after an input or delivery, and calls `warn` for each rule that the step breaks. A rule is not reported
   * again while its text stays the same. If the text starts with a case and a colon, the name of the finding has that case.
   */
  step(memory: Memory, step: Step, warn: (rule: Rule, text: string) => void): Memory;
}

/** Says how to start the driver of a real library. */
export interface DriverOptions {
  /** A shell command, the path of a module that exports a driver function, or a driver function that runs inside dscheck. */
  readonly driver: string | DriverFunction;
  /** Where the command runs, or the path begins: in the spec's directory (default), or in the current one. */
  readonly directory?: "spec" | "current";
  /** How long dscheck waits for one answer of a driver process; 30 unless given. */
  readonly answerSeconds?: number;
}

export interface Indexes {
  /** The index that the library gives the first item of a list in a view, such as a log. */
  readonly first: number;
  /** The fields of a view with indexes that count from 1, or with lists of them. Traces show them as counted from `first`; properties get the driver's numbers. */
  readonly fields?: readonly string[];
}

/** The options of `m.implementation`. */
export interface ImplementationOptions<Node extends Id, View, Output, Fields = unknown>
  extends DriverOptions {
  /** Carries the library's messages among the same nodes. The action `Deliver` is declared for it. */
  readonly network: Network<LibraryMessage<Node, Fields>>;
  /** Called after each input and delivery, for example to record outputs in a history. A built-in fault does not call it. */
  readonly observe?: (state: State, step: NodeStep<Node, View, Output>) => State;
  /** A message stays in flight while this returns false. */
  readonly accepts?: (state: StateView, message: LibraryMessage<Node, Fields>) => boolean;
  /** Sent with each `reset`. By default all nodes are voters. */
  readonly members?: FirstMembers;
  /** How traces show indexes. By default, lists count from 0. */
  readonly indexes?: Indexes;
  /** The actions that most failures need, such as timers and writes. The name of a finding omits them. */
  readonly routine?: readonly string[];
  /** The properties, and actions with assertions, that fail at the faulty step. The name of their finding omits all earlier actions. */
  readonly direct?: readonly string[];
}

/** A mutable copy of the nodes and their messages. Its steps change no state, and ignore `accepts`, `observe` and faults. */
export interface Trial<Node extends Id, View> {
  input(node: Node, name: string, argument?: unknown): void;
  /** Delivers the oldest message, and returns its type; null if no message is in flight. */
  deliver(): string | null;
  view(node: Node): View;
  /** Returns the text of the library's crash, or null. After a crash, the trial takes no more steps. */
  crashed(): string | null;
}

/** The nodes of a real library inside a model, as `m.implementation` returns them. */
export interface Implementation<Node extends Id, View> {
  /** Returns the state after a node has handled an input of its driver. `argument` must be plain JSON. */
  input(state: State, node: Node, name: string, argument?: unknown): State;
  /** Returns the driver's view of a node. */
  view(state: StateView, node: Node): View;
  /** Lets an action try out what the library would do from this state. */
  trial(state: StateView): Trial<Node, View>;
  /** Returns the state in which a node is new, with these first members. Use it in `m.initial`; `observe` does not see it. */
  reset(state: State, node: Node, members: FirstMembers): State;
  /** Returns why the driver cannot create its nodes with these first members, or null. Call it outside actions and properties. */
  refusal(members: FirstMembers): string | null;
  /** Declares rules that only warn. Random walks report them and continue; they fail a check only if it selects them. */
  watch<Rule extends string, Memory, Output = object>(
    options: WatchOptions<WatchedStep<Node, View, Output>, Rule, Memory>,
  ): void;
}

/** Is called with a field that a function reads; with null if it uses the value as a whole. */
export type FieldListener = (field: string | null) => void;

/** The nodes of a library during random walks. */
export interface LiveLibrary {
  /** The slots that hold the nodes. */
  readonly variable: { readonly firstSlot: number; readonly slotCount: number };
  /** Returns a proxy for the value of a node, which reports the reads of the node and of its view. */
  watched(node: unknown, onRead: FieldListener): object;
  /** The number of states of nodes that are kept in memory. */
  readonly stateCount: number;
  /** Drops all states of nodes, except those after a reset. */
  forget(): void;
  /** Calls `evaluate`. Meanwhile no command reaches the library, and each command leaves its node unchanged. */
  dryRun<T>(evaluate: () => T): T;
  /** The number of commands so far, including those whose answers were known. */
  readonly commandCount: number;
  /** Calls `evaluate`, in which a command beyond the limit throws. Returns null if one has done so. */
  limitedTo<T>(commandsMax: number, evaluate: () => T): T | null;
}

/** The connection between a search and the driver of its model. */
export interface DriverHooks {
  /** The library's name and version. `isCacheable` is false if the library could change without dscheck noticing. */
  readonly about: {
    readonly library: string;
    readonly isCacheable: boolean;
    readonly lacksDigests?: true;
    readonly routine: readonly string[];
    readonly direct: readonly string[];
  };
  /** The names of the variables of the views and of the messages, and the index of the first item of a list. */
  readonly variables: { readonly views: string; readonly network: string; readonly firstIndex: number };
  /** The fields of a view whose numbers traces shift to `firstIndex`. */
  readonly indexFields: readonly string[];
  /** The names of the inputs that the driver has. */
  readonly inputs: readonly string[];
  /** The names of the crashes that NoCrash accepts. Only a search that cannot say "holds" may add any. */
  readonly reportedCrashes: Set<string>;
  /** Returns the doubts that need all declarations of the model. */
  notes(): Doubt[];
  /** Lets the workers share the library's steps. The first worker must call this before any other does. */
  beginSearch(
    checkpoint: { readonly directory: string; readonly resume: boolean } | undefined,
    isFirst: boolean,
  ): void;
  /** Stops the rules of `watch`, so that their memory does not enlarge a search that checks none of them. */
  stopWatching(): void;
  /** Runs the model's steps on live nodes until `endWalks`. Their states are valid only during that time. Each call returns the same nodes. */
  beginWalks(): LiveLibrary;
  endWalks(): void;
  /** Disables the steps that give the library any command that `follow` does not give. Null enables them again. */
  confineTo(follow: (() => void) | null): void;
  /** Enables those steps during one call. */
  unconfined<T>(evaluate: () => T): T;
  /** Returns the assumptions that the driver has named in the steps of any worker, such as a stopped clock. */
  assumed(): readonly string[];
  /** Audits the digests whose numbers `claim` returns, given their count. Returns false if `mustStop` ended the audit. */
  audit(claim: (count: number) => number, mustStop: () => boolean): boolean;
  /**
   * Repeats the operations of a trace on fresh nodes, and then the commands that `evaluateLast` gives, which may have
   * left no operation. Throws a RuleError if the library then behaves differently.
   */
  expectTrace(operations: readonly Operation[], evaluateLast: () => void): void;
}

type DeclareLibrary = (...given: never[]) => unknown;
let declare: DeclareLibrary | null = null;

/** Registers the function behind `m.implementation`. It needs Node.js modules, which this layer does not import. */
export function provideImplementation(provided: DeclareLibrary): void {
  declare = provided;
}

export function addImplementation<Made>(...given: readonly unknown[]): Made {
  return declare!(...(given as never[])) as Made;
}

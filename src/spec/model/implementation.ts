/** The types of `m.implementation`, which makes a real library's nodes the nodes of a spec. src/driver implements it. */
import type { Operation, State, StateView } from "../state/state.ts";
import type { Network } from "../state/variables.ts";
import type { Id } from "../values/ids.ts";

/** A message of the library. It also has the other fields that the driver gave it. */
export interface LibraryMessage<Node extends Id = Id> {
  readonly type: string;
  readonly from: Node;
  readonly to: Node;
}

/** Creates one fresh node of a synchronous JavaScript library. Nodes are numbered from 1. */
export type InProcessDriver = (host: {
  readonly node: number;
  readonly nodes: number;
  readonly send: (message: { readonly to: number; readonly type: string; [field: string]: unknown }) => void;
  readonly output: (output: object) => void;
}) => {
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

export interface ImplementationOptions<Node extends Id, View, Output> {
  /** A shell command, which runs in the spec's directory, or a driver that runs inside dscheck. */
  readonly driver: string | InProcessDriver;
  /** Carries the library's messages. The action `Deliver` is declared for it. */
  readonly network: Network<LibraryMessage<Node>>;
  /** Called after each input and delivery, for example to record outputs in a history. */
  readonly observe?: (state: State, step: NodeStep<Node, View, Output>) => State;
  /** How long dscheck waits for one answer of a driver process; 30 unless given. */
  readonly answerSeconds?: number;
}

export interface Implementation<Node extends Id, View> {
  /** Returns the state after a node has handled an input of its driver. `argument` must be plain JSON. */
  input(state: State, node: Node, name: string, argument?: unknown): State;
  /** Returns the driver's view of a node. */
  view(state: StateView, node: Node): View;
}

/** The nodes of a library during random walks. */
export interface LiveLibrary {
  /** The number of states of nodes that are kept in memory. */
  readonly stateCount: number;
  /** Drops all states of nodes, except those after a reset. */
  forget(): void;
  /** Calls `evaluate`. Meanwhile no command reaches the library, and each command leaves its node unchanged. */
  dryRun<T>(evaluate: () => T): T;
}

/** The connection between a search and the driver of its model. */
export interface DriverHooks {
  /** The library's name and version. `isCacheable` is false if the library could change without dscheck noticing. */
  readonly about: { readonly library: string; readonly isCacheable: boolean };
  /** Lets the workers share the library's steps. The first worker must call this before any other does. */
  beginSearch(
    checkpoint: { readonly directory: string; readonly resume: boolean } | undefined,
    isFirst: boolean,
  ): void;
  /** Runs the model's steps on live nodes until `endWalks`. Their states are valid only during that time. */
  beginWalks(): LiveLibrary;
  endWalks(): void;
  /** Returns the assumptions that the driver has named in the steps of any worker, such as a stopped clock. */
  assumed(): readonly string[];
  /** Audits the digests whose numbers `claim` returns. Returns false if `mustStop` ended the audit. */
  audit(claim: () => number, mustStop: () => boolean): boolean;
  /** Repeats the operations of a trace on fresh nodes. Throws a RuleError if the library then behaves differently. */
  expectTrace(operations: readonly Operation[]): void;
}

type Declare = (...given: never[]) => unknown;
let declare: Declare | null = null;

/** Registers the function behind `m.implementation`. It needs Node.js modules, which this layer does not import. */
export function provideImplementation(provided: Declare): void {
  declare = provided;
}

export function addImplementation<Made>(...given: readonly unknown[]): Made {
  return declare!(...(given as never[])) as Made;
}

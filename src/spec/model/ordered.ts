/** The interface to TLA+ constructs that depend on the model checker's run, such as TLCGet. See src/tla/run. */

import { specScope } from "../../base/spec-scope.ts";
import type { SourceLocation } from "../call-site.ts";
import type { OrderSite } from "../errors.ts";
import { Scoped } from "../scoped.ts";
import type { PropertyDefinition } from "./definitions.ts";
import type { GraphLasso, ItfValue, PrintedCall } from "./formulas.ts";

export type ItfVariables = Readonly<Record<string, ItfValue>>;

/** The statistics of TLCGet. */
export interface TlcStatistics {
  generated: number;
  distinct: number;
  queue: number;
  initial: number;
  /** The number of levels. */
  diameter: number;
  /** The number of random walks that have begun. During walks, `diameter` counts those of one worker, as in TLC. */
  traces?: number;
}

export interface OperatorUse {
  readonly name: string;
  readonly location: SourceLocation;
}

export interface OfRun {
  /** The first construct that needs the ordered search: one worker, no cache, and the order of TLC. */
  readonly order: OperatorUse | null;
  /**
   * Where the spec first reads a state's BFS level; null if it never does. The level is stored in slot `at`. That slot
   * is ignored when states are compared.
   */
  readonly level: (OperatorUse & { readonly at: number }) | null;
  search(options: OrderedOptions): OrderedResult;
  /** Begins the walks of one worker of `dscheck tlc -simulate`. See src/tla/tlc-walks. */
  walker(options: WalkOptions): Walking;
  /** An action throws in the last of these states. Returns the violation that TLC's order finds there first, or null. */
  violationBeforeError(
    states: readonly (readonly unknown[])[],
    properties: readonly PropertyDefinition[],
  ): OrderedFinding | null;
  /** Evaluates a POSTCONDITION, or tests that a _POSSIBLE was satisfied. Returns null if it holds. */
  conclude(property: PropertyDefinition, counts: TlcStatistics): FailedCondition | null;
  /** Returns the value of the ALIAS for each state of a trace; an empty list if there is no ALIAS. */
  aliases(states: readonly (readonly unknown[])[]): readonly ItfVariables[];
}

export interface Dump {
  readonly file: string;
  /** The options of `-dump dot,actionlabels,...`; null to dump a plain list of states. */
  readonly dot: readonly string[] | null;
}

export type WriteText = (text?: string) => void;

export interface OrderedOptions {
  readonly dump?: (Dump & { readonly open: (file: string) => WriteText }) | undefined;
  readonly isDepthFirst: boolean;
  readonly properties: readonly PropertyDefinition[];
  readonly deadlock: boolean;
  readonly keepGoing: boolean;
  readonly usesView: boolean;
  /** With `true`, symmetry applies only while no formula distinguishes members. With "trusted" it always applies. */
  readonly symmetry: boolean | "trusted";
  readonly sample: { readonly width: number; readonly seed: number } | null;
  /** Called before a state at `depth` is expanded. While temporal properties are decided, `depth` is null. */
  readonly mustStop: (counts: TlcStatistics, depth: number | null) => boolean;
}

export interface OrderedResult {
  readonly counts: TlcStatistics;
  /** Distinct states by depth. */
  readonly levels: number[];
  readonly actions: Record<string, { enabled: number; generated: number }>;
  readonly findings: OrderedFinding[];
  readonly decisions: Map<string, "holds" | "vacuous">;
  /** The constraints that have rejected a state or a step. */
  readonly cutting: Set<string>;
  readonly isSymmetric: boolean;
  /** False also if a depth-first search had to be repeated breadth-first. */
  readonly isDepthFirst?: boolean;
  /** The asymmetric construct, such as CHOOSE, that made the search restart without symmetry; or null. */
  readonly asymmetry: OrderSite | null;
  /** The number of steps in the longest random walk. */
  longest?: number;
  /** Why the search ended early, unless a finding ended it. `exit`: by TLCSet; `periodic`: _PERIODIC was false. */
  end: "stopped" | "exit" | "periodic" | null;
}

export interface OrderedFinding {
  readonly kind:
    | "invariant"
    | "step"
    | "deadlock"
    | "assertion"
    | "action-error"
    | "property-error"
    | "temporal";
  readonly property: string;
  readonly isInitial?: true;
  readonly isSafety?: true;
  readonly question?: "constraint";
  readonly instance: string;
  readonly message: string;
  readonly location: SourceLocation | null;
  readonly ending?: Pick<GraphLasso, "loopTo" | "fair">;
  readonly steps: readonly {
    readonly call: PrintedCall | null;
    readonly location: SourceLocation | null;
    readonly state: ItfVariables;
    readonly alias?: ItfVariables;
  }[];
}

interface FailedCondition {
  readonly message: string;
  /** Set if a POSTCONDITION has the value FALSE; absent if it cannot be evaluated. */
  readonly isFalsePostcondition?: true;
}

/** Random walks in place of the search. Each worker takes at most `count` walks of at most `depth` steps. */
export interface Walks {
  readonly count: number;
  readonly depth: number;
  readonly seed: number;
  /** If set, each walk is written to a file whose name begins with this path. */
  readonly file?: string | undefined;
}

/** The value of TLCGet("config").worker. A thread that takes walks sets it before it loads the spec. */
export const configured = specScope.object(() => ({ workers: 1 }));

/**
 * While this is true, a TLA+ action that throws has the successors of its earlier branches instead, if there are any. TLC's
 * order reaches them before the error, so a trace may end with one. Only a replay sets it, and never a search.
 */
export const takesStepsBeforeError = new Scoped(false);

export type CodedRegisters = readonly (readonly [key: string, value: string])[];

/** One worker's view of all workers. A worker numbers its steps across all its walks. */
export interface Team {
  readonly worker: number;
  readonly size: number;
  /** The totals of all workers. */
  readonly generated: number;
  readonly traces: number;
  /** Whether a limit or a signal has stopped the simulation. */
  readonly isInterrupted: boolean;
  beginWalk(): void;
  publish(generated: number, longest: number): void;
  /** Sends this worker's registers to the others. Returns those that have arrived since the last call, by worker. */
  exchange(own: CodedRegisters): ReadonlyMap<number, CodedRegisters>;
  /** Asks the other workers to stop when they have taken as many steps. Times are in milliseconds. */
  endAt(step: number, now: number): void;
  hasEndedBefore(step: number, now: number): boolean;
}

export interface WalkOptions extends Pick<OrderedOptions, "properties" | "deadlock" | "keepGoing"> {
  readonly walks: Walks;
  readonly team: Team;
  readonly open: (file: string) => WriteText;
}

/** One worker's results, as plain data for another thread. TLA+ values are given by their codes. */
export interface WalkerResults {
  readonly result: OrderedResult;
  /** The number of the step at which each finding was made. */
  readonly foundAt: readonly number[];
  readonly registers: CodedRegisters;
  readonly counterexample: readonly { readonly values: readonly string[]; readonly action: string }[];
}

export interface Walking {
  /** Takes steps for a short time. Returns false when this worker has finished. */
  advance(): boolean;
  walked(): WalkerResults;
  /** Combines the results of all workers, and makes their registers available to the postconditions. */
  merge(all: readonly WalkerResults[]): OrderedResult;
}

/** The options and results of `passingTraces` and `assertFollows`. */
import type { CheckOptions } from "../../check/options/check-options.ts";
import type { Named, PlainMessage, PlainState, ReadMessage, ReadState } from "./plain-types.ts";

/** The options of `passingTraces`. */
export interface TraceOptions
  extends Pick<CheckOptions, "nodes" | "parameters" | "set" | "faults" | "messageFields"> {
  /** The number of random walks (default: 300). */
  readonly walks?: number;
  /** Selects other walks (default: 1). */
  readonly seed?: number;
  /** The most steps of a trace that change the state (default: 60). */
  readonly maxDepth?: number;
  /**
   * The actions whose guards the code has too. Traces then also try them where the spec disables them, in steps that
   * change nothing. They are not tried where a bound, a spent budget, a node that is down or a partition may be the reason.
   */
  readonly tryDisabled?: readonly string[];
  /** TLA+ only: the configuration file, relative to the spec's directory. */
  readonly config?: string;
  /** TLA+ only: directories with further modules, relative to the spec's directory. */
  readonly library?: readonly string[];
}

/** One step of a passing trace. The code may keep and change its arguments and messages. */
export interface PassingStep<S = unknown> {
  /** The name of the action, such as `Timeout`. */
  readonly action: string;
  /** The step as a trace prints it, such as `Timeout(n1)`. */
  readonly text: string;
  /** The receiver of a delivery. For other steps: the first node among the arguments, or null. */
  readonly node: string | null;
  /** The arguments by name. A delivery has `message`. */
  readonly arguments: Named<unknown>;
  /** The message of a delivery; empty for other steps. */
  readonly received: PlainMessage<S>[];
  /** All messages that the action sends. In TLA+, which has no sending, only those that are new in the network. */
  readonly sent: PlainMessage<S>[];
  /** The messages that leave the network unread: by a fault, `s.discard` or `s.clear`. */
  readonly lost: PlainMessage<S>[];
  /** The messages that a fault duplicates. */
  readonly doubled: PlainMessage<S>[];
  readonly isFault: boolean;
  /** True for a step of `tryDisabled`, and for a built-in restart that loses nothing in the spec. */
  readonly isDisabled: boolean;
  /** The state after the step. Its values are frozen, because steps share them. */
  readonly state: PlainState<S>;
}

/** A behaviour of a spec that violates no invariant and no step property. */
export interface PassingTrace<S = unknown> {
  /** Names the trace for the option `repeat`, while the spec and its parameters stay the same. */
  readonly key: string;
  readonly initial: PlainState<S>;
  readonly steps: readonly PassingStep<S>[];
}

/** The parts of a spec that no trace covers. */
export interface Missed {
  readonly actions: readonly string[];
  /** The properties of `m.reachable`. */
  readonly goals: readonly string[];
  /** The actions of `tryDisabled` that no trace takes while they are disabled. */
  readonly guards: readonly string[];
}

/** The result of `passingTraces`. */
export interface PassingTraces<S = unknown> {
  readonly traces: readonly PassingTrace<S>[];
  readonly missed: Missed;
}

type MaybeAsync<T> = T | PromiseLike<T>;

/** The options of `assertFollows`. `S` is the type of the spec, and `System` that of the code under test. */
export interface FollowOptions<S = unknown, System = unknown> extends TraceOptions {
  /** Returns a new system. It is called for each trace, also while a failing one is shrunk. */
  start(initial: PlainState<S>): MaybeAsync<System>;
  /** Takes one step of the spec in the system. An error counts as a difference. */
  step(system: System, step: PassingStep<S>): unknown;
  /**
   * Returns the variables to compare. A variable's outermost records may omit fields, and all other values are compared
   * whole. A set may be any iterable, and a map may be an object or a Map.
   */
  read(system: System): MaybeAsync<ReadState<S>>;
  /** Returns the messages that the system has sent since the last call. Only those of one FIFO link must be in order. */
  sent?(system: System): MaybeAsync<Iterable<ReadMessage<S>>>;
  /** Releases a system after its trace, even if the trace has failed. */
  stop?(system: System): unknown;
  /** The key of a trace that has failed. That trace runs first, and the usual traces follow if it passes. */
  readonly repeat?: string;
}

/** The result of `assertFollows`. */
export interface FollowResult {
  readonly traceCount: number;
  readonly stepCount: number;
  readonly missed: Missed;
}

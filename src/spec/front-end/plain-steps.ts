/**
 * The steps of a TLA+ spec on plain values, for the walks of `--simulate`. src/tla/walks implements these types, and
 * src/walks/plain schedules the steps. Only the front end knows the form of a state or a message.
 */

export interface FrontEndState {
  readonly values: readonly unknown[];
  /** TLCGet("level"). */
  readonly level: number;
}

/** A part of an action, such as `A` in `(A \/ B) /\ C`. Together, the alternatives have exactly the steps of the action. */
export interface Subaction {
  /** The index among all alternatives. */
  readonly kind: number;
  /** The name of the model's action. */
  readonly action: string;
  /** The name for reports, such as `Next > A`. Alternatives may share a name. */
  readonly name: string;
  /** Whether it still chooses among named actions, which walks then cannot count. */
  readonly isUndivided: boolean;
  /** Both are guesses. Each step of a budgeted alternative spends a budget. */
  readonly isFault: boolean;
  readonly isBudgeted: boolean;
}

/** An alternative with fixed arguments, apart from the message that it receives. */
export interface PlainCall {
  readonly alternative: Subaction;
  /** The texts of the arguments. */
  readonly words: readonly string[];
  /** The nodes among the arguments, as indexes into `PlainSteps.nodes`. */
  readonly nodes: readonly number[];
  /** The set from which the call takes a message; null if it takes none. */
  readonly inbox: Inbox | null;
  /** Whether an earlier evaluation shows that the call has no step from this state. Always false for a call with an inbox. */
  isKnownDisabled(state: FrontEndState): boolean;
  /** Forgets the evaluations that `isKnownDisabled` relies on. */
  forget(): void;
  /** Returns the successors that differ from `state`, ignoring constraints. Returns null after an evaluation error. */
  successors(state: FrontEndState, message: FrontEndMessage | null): readonly FrontEndState[] | null;
  /** Guesses whether a step of this call spends a budget. */
  spends(from: FrontEndState, to: FrontEndState): boolean;
}

export interface Inbox {
  /**
   * The messages, in an order that depends only on the state. `spent` has those with the count 0 in a bag. A set that is
   * empty or has an error gives one placeholder, for which a call has either no step or an error.
   */
  messagesIn(state: FrontEndState): {
    readonly pending: readonly FrontEndMessage[];
    readonly spent: readonly FrontEndMessage[];
  };
}

export interface FrontEndMessage {
  readonly value: unknown;
  /** Indexes into `PlainSteps.nodes`, or -1. */
  readonly from: number;
  readonly to: number;
  /** It is not 0, and is the same in all threads. */
  readonly hash: number;
}

export interface PlainTest {
  readonly name: string;
  readonly kind: "invariant" | "step property" | "constraint";
  /** Tests a step, or an initial state if `from` is null. Returns null after an evaluation error. */
  holds(from: FrontEndState | null, to: FrontEndState): boolean | null;
}

export interface PlainSteps {
  readonly nodes: readonly string[];
  /** All initial states, also those outside the constraints. */
  readonly starts: readonly FrontEndState[];
  readonly calls: readonly PlainCall[];
  /** The selected invariants, and the safety parts of the selected temporal formulas. */
  readonly properties: readonly PlainTest[];
  /** The state constraints and then the action constraints, in the order in which TLC evaluates them. */
  readonly constraints: readonly PlainTest[];
  /** Whether the whole next-state relation allows no step, not even a stuttering step. */
  isDeadlock(state: FrontEndState): boolean;
  /** Whether an action has an evaluation error in a state, for the arguments that it shares with `call`. */
  throwsAround(call: PlainCall, state: FrontEndState): boolean;
  /** Returns a hash of each variable that a step has changed. */
  changedValues(from: FrontEndState, to: FrontEndState): number[];
  /** Returns a measure of the data in a state. A step that loses a message gives a smaller state than one that sends it. */
  sizeOf(state: FrontEndState): number;
  /** Whether a state of the engine has the same values of the spec's variables. */
  equals(state: FrontEndState, partAt: (slot: number) => unknown): boolean;
}

/**
 * The parts of a TLA+ model besides variables, actions and properties: the printing of states, the VIEW, and temporal
 * formulas that the front end decides itself. src/tla implements these types.
 */
import type { Place } from "../../base/place.ts";
import type { SourceLocation } from "../call-site.ts";
import type { GuessedMessages, Guesses } from "../front-end/guesses.ts";
import type { PlainSteps } from "../front-end/plain-steps.ts";
import type { PropertySelection } from "../selection.ts";
import type { StateView } from "../state/state.ts";
import type { ItfValue } from "./formulas.ts";
import type { OfRun, OperatorUse } from "./ordered.ts";

export type * from "./formulas.ts";

/** The parameter that `--seed` sets in a spec that draws at random. No constant can have this name. */
export const SEED = "random-seed";

export interface FrontEnd {
  /** The names of model values. Reports print them without quotes. */
  readonly modelValues: readonly string[];
  /** The TLA+ variables. For a function over an id set, `owners` has the name of that set. */
  readonly variables: readonly { readonly name: string; readonly owners: readonly string[] }[];
  /** The sets of model values that are the domain of a variable, or are symmetric. */
  readonly idSets: readonly {
    readonly name: string;
    readonly ordered: boolean;
    readonly members: readonly string[];
  }[];
  /** Returns the values of the spec's own variables. */
  readonly stateOf: (partAt: (slot: number) => unknown) => Readonly<Record<string, ItfValue>>;
  /** Returns the printed name and value of a slot; null if the slot belongs to no variable of the spec. */
  readonly partOf: (
    partAt: (slot: number) => unknown,
    slot: number,
  ) => { what: string; value: ItfValue } | null;
  /** Compiles a user's expression about states. Throws a SpecError. */
  readonly expression: (text: string) => (state: StateView) => ItfValue;
  readonly checksDeadlock: boolean;
  /** Whether the initial predicate or the next-state action has an assertion. */
  readonly hasAssertions: boolean;
  /** False if the spec has only ASSUMEs. It then has one dummy state for evaluating expressions, and no search. */
  readonly hasBehaviour: boolean;
  /** The location of a SYMMETRY that is unusable because it lacks some permutations. Otherwise null. */
  readonly partialSymmetry: SourceLocation | null;
  /** Tries to prove SYMMETRY from the text, for the selected properties. Returns an obstacle, or null if none exists. */
  readonly findAsymmetry: (selected: PropertySelection) => OperatorUse | null;
  /** The first operator that reads a data file, or null. */
  readonly fileRead: OperatorUse | null;
  /** Where the spec asks for the checker's mode, or null. The answer is "breadth-first", so simulation is refused. */
  readonly modeAskedAt: SourceLocation | null;
  /** Null if no formula draws at random. */
  readonly seed: number | null;
  /** Caveats for the report. Each names an operator, such as a random choice, whose values are not all explored. */
  readonly uncovered: readonly string[];
  readonly view: TlaView | null;
  /** Likely mistakes, and the parts of the configuration that have no effect on a check. */
  readonly unused: readonly FrontEndRemark[];
  readonly slips: Slips;
  readonly run: OfRun;
  readonly encoding: Encoding;
  /** Lists the initial states for plain evaluations. There may be millions, so no State is made for them. */
  readonly writeInitial: (writer: InitialWriter) => void;
  readonly subformulas: Subformulas;
  readonly guesses: () => Guesses;
  /** Whether there are several guessed networks. This is cheaper than `guesses`. */
  readonly hasSeveralNetworks: () => boolean;
  /** Prepares the walks of `--simulate`, which check the properties with these names. */
  readonly plainSteps: (selected: readonly string[]) => PlainSteps;
}

/** A part of a TLA+ formula. */
export interface Subformula {
  readonly text: string;
  readonly location: Place;
}

/** Finds the parts of formulas that a report names. A state is given as its parts, by slot. */
export interface Subformulas {
  /** The initial predicate; null if the spec has only ASSUMEs. */
  readonly initial: Subformula | null;
  /** Returns the named alternative that a step took inside its action, or null. */
  innerAction(
    action: string,
    bound: Readonly<Record<string, unknown>>,
    before: readonly unknown[],
    after: readonly unknown[],
  ): Subformula | null;
  /** Returns the messages of a step, in the guessed networks. */
  messages(
    action: string,
    bound: Readonly<Record<string, unknown>>,
    before: readonly unknown[],
    after: readonly unknown[],
  ): GuessedMessages | null;
  /** Returns a false conjunct of an invariant that is false in `state`, or null. */
  falseConjunct(invariant: string, state: readonly unknown[]): Subformula | null;
}

/**
 * Converts between the front end's own values and the canonical encodings of parts (engine/parts/codec.ts), for plain
 * evaluations. An encoding is a string with one character for each byte.
 */
export interface Encoding {
  /** These two methods find a value in a cache without encoding it. The hash has 30 bits. */
  hashOf(value: unknown): number;
  areSame(one: unknown, other: unknown): boolean;
  encode(value: unknown): string;
  decode(encoded: string, slot: number): unknown;
}

/** Receives each state as assignments to the state before it, followed by a call of `end`. */
export interface InitialWriter {
  assign(slot: number, value: unknown): void;
  end(): void;
}

/** Likely mistakes in a TLA+ spec that can be detected only during a search. */
export interface Slips {
  /** The number of flags, one for each mistake that might be detected. */
  readonly count: number;
  /** Makes this thread's evaluations set a flag in `flags` for each mistake they detect. Workers share the array. */
  noteIn(flags: Int32Array): void;
  remarksOf(flags: Int32Array): readonly FrontEndRemark[];
}

export interface FrontEndRemark {
  readonly name: string;
  readonly message: string;
  readonly location: SourceLocation | null;
  /** Set if the remark only describes the search, and so is no doubt. */
  readonly isOfSearch?: true;
}

/** A VIEW of TLA+. Of several states with equal views, the search may expand only one. */
export interface TlaView {
  readonly name: string;
  readonly location: SourceLocation;
  /** Why the view may hide a violation; null if it cannot. */
  readonly doubt: string | null;
  /**
   * Whether a property reads statistics of the search, such as the number of distinct states. Those numbers depend on
   * the view, so the view is applied even if `doubt` is set.
   */
  readonly isCounted?: boolean;
  /** The slots that the view omits. Null if the view does more than omit slots. */
  readonly hidden: readonly number[] | null;
  /** A slot that stores omitted variables together with others. `shown` removes the omitted ones from its value. */
  readonly shared?: { readonly slot: number; readonly shown: (part: unknown) => unknown } | undefined;
  /** Two views are equal if all their items are. */
  readonly items: readonly ViewItem[];
}

export interface ViewItem {
  /** The slots that the item may read. Null if it has a side effect, so that its text must not be cached. */
  readonly slots: readonly number[] | null;
  /** Returns a text that is equal only for equal values, and that is no prefix of another such text. */
  readonly textIn: (state: StateView) => string;
}

/** Returns the view that a search applies, or null. */
export function appliedView(frontEnd: FrontEnd | null, isTrusted = false): TlaView | null {
  const view = frontEnd?.view ?? null;
  return view !== null && (view.doubt === null || view.isCounted || isTrusted) ? view : null;
}

/** Returns the VIEW that the search uses. If a slot holds the state's BFS level, the result also hides that slot. */
export function searchedView(frontEnd: FrontEnd | null, isTrusted = false): TlaView | null {
  const view = appliedView(frontEnd, isTrusted);
  const level = frontEnd?.run.level ?? null;
  if (level === null || view?.hidden === null) return view;
  const { name, location, at } = level;
  return { name, location, doubt: null, items: [], ...view, hidden: [...(view?.hidden ?? []), at] };
}

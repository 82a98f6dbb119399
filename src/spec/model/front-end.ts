/**
 * What a model that is written in TLA+ has besides variables, actions and properties: how its states are printed, its VIEW,
 * and temporal formulas that it decides itself. Types alone; src/tla makes the values.
 */
import type { SourceLocation } from "../call-site.ts";
import type { StateView } from "../state/state.ts";
import type { OfRun } from "./ordered.ts";

/** The parameter that `--seed` sets in a spec that draws at random. No constant can have this name. */
export const SEED = "random-seed";

/** A value in ITF's encoding. */
export type Shown = null | boolean | number | string | readonly Shown[] | { readonly [field: string]: Shown };

export interface FrontEnd {
  /** The names of model values. Reports print them without quotes. */
  readonly modelValues: readonly string[];
  /** The spec's own variables. `owners` names the id set that is the domain of one, if any is. */
  readonly variables: readonly { readonly name: string; readonly owners: readonly string[] }[];
  /** The sets of model values that are such domains, or interchangeable. */
  readonly idSets: readonly {
    readonly name: string;
    readonly ordered: boolean;
    readonly members: readonly string[];
  }[];
  /** Returns the values of the spec's own variables. */
  readonly stateOf: (partAt: (slot: number) => unknown) => Readonly<Record<string, Shown>>;
  /** Returns the name and the value of the part at a location; null if it belongs to no variable of the spec. */
  readonly partOf: (partAt: (slot: number) => unknown, slot: number) => { what: string; value: Shown } | null;
  /** Compiles an expression that a user asks about states. Throws a SpecError. */
  readonly expression: (text: string) => (state: StateView) => Shown;
  readonly checksDeadlock: boolean;
  /** False if the spec has assumptions alone. Its one state is for evaluating expressions, and a search does not begin there. */
  readonly hasBehaviour: boolean;
  /** The place of a SYMMETRY that cannot be applied, because it has only some permutations of its sets. */
  readonly partialSymmetry: SourceLocation | null;
  /** A place where the spec is told that the search is breadth-first, so that it cannot be simulated. */
  readonly modeAskedAt: SourceLocation | null;
  /** Null if no formula draws at random. */
  readonly seed: number | null;
  /** For each kind of operator that gives only some of the possible values: a clause that says so. */
  readonly uncovered: readonly string[];
  readonly view: View | null;
  /** Likely mistakes, and the parts of the configuration that have no effect on a check. */
  readonly unused: readonly Remark[];
  readonly slips: Slips;
  readonly run: OfRun;
}

/** The likely mistakes that show only during a search. */
export interface Slips {
  /** How many are possible. */
  readonly count: number;
  /** From now on, evaluations in this thread set a flag for each one that they meet. All workers share the `count` flags. */
  noteIn(flags: Int32Array): void;
  remarksOf(flags: Int32Array): readonly Remark[];
}

export interface Remark {
  readonly name: string;
  readonly message: string;
  readonly location: SourceLocation | null;
}

/** Of states with equal views a search may go on from one. */
export interface View {
  readonly name: string;
  readonly location: SourceLocation;
  /** Why it may hide a violation; null if it cannot. */
  readonly doubt: string | null;
  /** The locations that it leaves out, if it has all others as they are; else null. */
  readonly hidden: readonly number[] | null;
  /** Returns a text that is equal for equal views, and for no others. */
  readonly keyOf: (state: StateView) => string;
}

/** Returns the view that a search applies, or null. */
export function appliedView(frontEnd: FrontEnd | null, isTrusted = false): View | null {
  const view = frontEnd?.view ?? null;
  return view !== null && (view.doubt === null || isTrusted) ? view : null;
}

/** The same, but it also leaves out the level of a state, if the spec asks for that. */
export function searchedView(frontEnd: FrontEnd | null, isTrusted = false): View | null {
  const view = appliedView(frontEnd, isTrusted);
  const level = frontEnd?.run.level ?? null;
  if (level === null || view?.hidden === null) return view;
  const { name, location, at } = level;
  return { name, location, doubt: null, keyOf: () => "", ...view, hidden: [...(view?.hidden ?? []), at] };
}

/** How an action or a property with its arguments is printed. */
export interface Call {
  readonly name: string;
  /** `(n1, "ack")`, or empty. */
  readonly text: string;
  readonly arguments: Readonly<Record<string, Shown>>;
}

export type StepTest = (before: StateView, after: StateView) => boolean;

/**
 * All reachable states, without symmetry, and their steps; both are numbered from 0. The steps of state s are those from
 * `first[s]` to before `first[s + 1]`. The first of them stutters.
 */
export interface StateGraph {
  readonly initial: readonly number[];
  readonly first: Int32Array;
  /** By step: the state that it makes. */
  readonly made: Int32Array;
  /** By state: the one from which a run goes on. That is the state itself unless a view applies, and -1 outside the constraints. */
  readonly standsFor: Int32Array;
  /** By step: its position in `instances`; -1 if it stutters. */
  readonly by: Int32Array;
  /** Empty if the graph does not say which action takes a step. */
  readonly instances: readonly {
    readonly action: { readonly name: string };
    readonly bound: Readonly<Record<string, unknown>>;
  }[];
  /** Returns a number that is equal for equal parts at a location. */
  readonly partAt: (state: number, slot: number) => number;
  /** Runs a test. `onRead` is called with each location that it reads, and 0 or 1 for the state. Throws what the test throws. */
  readonly ask: (
    test: StepTest,
    before: number,
    after: number,
    onRead?: (slot: number, side: number) => void,
  ) => boolean;
  /** Throws if the search must end. */
  readonly heed: () => void;
}

/** A run that goes on for ever: it repeats the steps from `loopTo` on, or stutters if there are none. */
export interface GraphLasso {
  readonly start: number;
  readonly steps: readonly number[];
  readonly loopTo: number;
  /** The part of the formula that it violates, in words; may be empty. */
  readonly message: string;
  /** See FairProcess in walk/trace.ts. */
  readonly fair: readonly {
    readonly name: string;
    readonly strength: "weak" | "strong";
    readonly takenAt: number | null;
    readonly impossibleAt: number | null;
    readonly isNeverPossible?: true;
  }[];
}

/** Decides a temporal formula. `vacuous`: no run of the graph is fair. */
export type Decide = (graph: StateGraph) => GraphLasso | "holds" | "vacuous";

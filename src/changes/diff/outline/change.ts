/** The data of the report on a change: how the gate differs from that of the base revision. */
import type { Place } from "../../../engine/step/trace.ts";

export interface OutlineChange {
  /** For example "property", "action", "check", "bound", "fault" or "allowance". */
  readonly kind: string;
  readonly name: string;
  readonly change: "added" | "changed" | "removed";
  /** For example "2 -> 1"; may be empty. */
  readonly detail: string;
  /** The checks or the spec that the change concerns. */
  readonly within: readonly string[];
  /** Whether the gate may now pass a mistake that it caught in the base. */
  readonly isWeaker: boolean;
  readonly location: Place;
  /** For an edited property or a lost mistake: a sentence on the evidence for `isWeaker`. */
  readonly evidence?: string;
  /** A mutant that the base catches, and that a check or a property now misses. */
  readonly mistake?: LostMistake;
}

/** The kind of a change that says that no check catches a mistake any more. */
export const MISTAKE = "mistake";

export interface LostMistake {
  readonly file: string;
  readonly line: number;
  /** The lines that the mistake changes, before and after. */
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** These commands add the mistake, run a check that misses it, and remove it again. */
  readonly commands: readonly string[];
  /** These do the same in a copy of the base, where the check fails. */
  readonly baseCommands: readonly string[];
}

/** A change without its surroundings. */
export type UnplacedChange = Omit<OutlineChange, "within" | "location">;

/** A declaration of a spec, such as an action or a property. */
export interface Declaration {
  readonly kind: string;
  readonly name: string;
  /** The code, without comments and layout. */
  readonly text: string;
  /** The code of the helpers that it uses, directly or not, by their names. */
  readonly helpers: Readonly<Record<string, string>>;
  /** Equal for two declarations whose code, with the helpers, differs only in names and wording. */
  readonly shape: string;
  /** The shapes of the histories that it reads. A state has only their values, and not their functions. */
  readonly histories: readonly string[];
  /** The state variables, fields and strings of that code, in their order. Its shape leaves them out. */
  readonly names: readonly string[];
  /** The shapes of the assertions in that code. */
  readonly assertions: readonly string[];
  readonly location: Place | null;
}

export interface GateSetting {
  readonly kind: "bound" | "fault" | "parameter" | "network";
  /** "any" is Infinity. */
  readonly value: number | boolean | string;
}

/** The model of one check, as far as it is known without a search. */
export interface Outline {
  readonly declarations: readonly Declaration[];
  /** The properties that the check selects. */
  readonly selected: readonly string[];
  /** The actions that have `expected: false`. */
  readonly optionalActions: readonly string[];
  /** The names that must differ from each other: those of the state variables, the keys of each object, and the strings. */
  readonly nameGroups: readonly (readonly string[])[];
  readonly parameters: ReadonlyMap<string, GateSetting>;
  /** The limits of bounds and budgets, the sizes of id sets, and the kinds of networks. They need no parameter. */
  readonly limits: ReadonlyMap<string, GateSetting>;
}

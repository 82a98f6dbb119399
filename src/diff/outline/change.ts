/** The data of the report on a change: how the gate differs from that of the base revision. */
import type { Place } from "../../step/trace.ts";

export interface Change {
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
}

/** A change without its surroundings. */
export type Difference = Omit<Change, "within" | "location">;

/** A declaration of a spec, such as an action or a property. */
export interface Declaration {
  readonly kind: string;
  readonly name: string;
  /** The code, without comments and layout. */
  readonly text: string;
  /** The code of the helpers that it uses, directly or not, by their names. */
  readonly helpers: Readonly<Record<string, string>>;
  readonly location: Place | null;
}

export interface Setting {
  readonly kind: "bound" | "fault" | "parameter" | "network";
  /** "any" is Infinity. */
  readonly value: number | boolean | string;
}

/** The model of one check, as far as it is known without a search. */
export interface Outline {
  readonly declarations: readonly Declaration[];
  /** The properties that the check selects. */
  readonly selected: readonly string[];
  readonly parameters: ReadonlyMap<string, Setting>;
  /** The limits of bounds and budgets, the sizes of id sets, and the kinds of networks. They need no parameter. */
  readonly limits: ReadonlyMap<string, Setting>;
}

import type { Place } from "../errors.ts";

/** A variable that a module declares. */
export interface Variable {
  readonly name: string;
  /** Position among the variables of the specification. Mapped variables of instances come after them. */
  readonly index: number;
  readonly place: Place;
}

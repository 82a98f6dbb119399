import type { Place } from "../errors.ts";

export interface Variable {
  readonly name: string;
  /** The position among the variables of the specification. The mapped variables of instances are numbered last. */
  readonly index: number;
  readonly place: Place;
}

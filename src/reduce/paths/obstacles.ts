/** The errors that end the work on a case early. None of them says anything about the spec's properties. */
import type { SourceLocation } from "../../spec/call-site.ts";
import { atPlace } from "../advice/place.ts";

/** The spec breaks a condition of the method, so another method must give the verdict. */
export class Unfit extends Error {
  /** The sentences for the user, with the place in the spec and the remedy. */
  readonly advice: string;

  constructor(because: string, remedy: string | null = null, location: SourceLocation | null = null) {
    super(because);
    this.advice = adviceOn(because + atPlace(location), remedy);
  }
}

export function adviceOn(because: string, remedy: string | null = null): string {
  return `The search by paths, which may be far faster, does not fit: ${because}.${remedy === null ? "" : ` ${remedy}.`}`;
}

export const LOWER_BOUNDS = "Lower the budgets and bounds";

/** A function breaks the condition of symmetry/equivariance.ts. The method may still give the verdict, without symmetry. */
export class NotEquivariant extends Unfit {
  constructor(name: string, finding = "depends on the order of interchangeable ids") {
    super(`${name} ${finding}`);
  }
}

/** A limit of the user or an interrupt has asked the workers to stop, or another case has ended the search. */
export class PathsStopped extends Error {}

/** The case alone has needed more work than the plan allows for now. */
export class TooMuchWork extends Error {}

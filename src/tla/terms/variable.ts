import type { SourceLocation } from "../../spec/call-site.ts";

export interface Variable {
  readonly name: string;
  /** The position among the variables of the specification. The mapped variables of instances are numbered last. */
  readonly index: number;
  readonly place: SourceLocation;
}

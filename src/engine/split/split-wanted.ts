/** Carries the objection "large-collection". Unlike an ObjectionError, it ends the search at once, also inside the audit. */
import type { Objection } from "../objections/objection.ts";
import type { Splits } from "./plan.ts";

export class SplitWanted extends Error {
  override readonly name = "SplitWanted";
  readonly objection: Objection;
  constructor(splits: Splits) {
    super("the search must restart to store Sets and Maps by key");
    this.objection = { reason: "large-collection", because: "a Set or Map has many values", splits };
  }
}

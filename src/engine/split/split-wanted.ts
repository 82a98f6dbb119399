/** Thrown to restart a search with other plans for splitting. */
import type { Plans } from "./plan.ts";

export class SplitWanted extends Error {
  override readonly name = "SplitWanted";
  readonly plans: Plans;
  constructor(plans: Plans) {
    super("the search must restart with split variables");
    this.plans = plans;
  }
}

/** Ends a search that is to begin anew with other plans. */
import type { Plans } from "./plan.ts";

export class SplitWanted extends Error {
  override readonly name = "SplitWanted";
  readonly plans: Plans;
  constructor(plans: Plans) {
    super("the search is to begin anew with split variables");
    this.plans = plans;
  }
}

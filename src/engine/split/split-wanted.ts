/** Thrown to restart a search with other plans for splitting. */
import type { Plans } from "./plan.ts";

export class SplitWanted extends Error {
  override readonly name = "SplitWanted";
  readonly plans: Plans;
  constructor(plans: Plans) {
    super("the search must restart to store Sets and Maps by key");
    this.plans = plans;
  }
}

/** Thrown when a region of shared memory is full. The search then stops and reports its results so far. */
export class CapacityError extends Error {
  override readonly name = "CapacityError";
  readonly full: "states" | "values" | "values of one variable";
  constructor(full: CapacityError["full"]) {
    super(`no room for more ${full}`);
    this.full = full;
  }
}

/** No more room in a region of shared memory; the search stops with what it has. */
export class CapacityError extends Error {
  override readonly name = "CapacityError";
  readonly full: "states" | "values" | "values of one variable";
  constructor(full: CapacityError["full"]) {
    super(`no room for more ${full}`);
    this.full = full;
  }
}

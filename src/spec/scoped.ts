/** A setting of this thread that a caller changes for the duration of one synchronous call. */
export class Scoped<T> {
  value: T;

  constructor(value: T) {
    this.value = value;
  }

  /** Calls `run` with this value, and then restores the previous value, even if `run` throws. */
  during<Result>(value: T, run: () => Result): Result {
    const outer = this.value;
    this.value = value;
    try {
      return run();
    } finally {
      this.value = outer;
    }
  }
}

/** Tests an internal invariant. A failure is an internal error, which asks for a report. `values` go into its message. */
export function assert(condition: boolean, claim: string, ...values: readonly unknown[]): asserts condition {
  if (condition) return;
  const found = values.length === 0 ? "" : ` (found ${values.join("; ")})`;
  throw new Error(`bug in dscheck: expected that ${claim}${found}`);
}

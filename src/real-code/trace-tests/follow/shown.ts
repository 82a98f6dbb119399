import { inspect } from "node:util";
import { isImmutable } from "immutable";

/** Returns a value of the spec or of the user's code on one line. */
export function shown(value: unknown): string {
  const plain = isImmutable(value) ? value.toJS() : value;
  return inspect(plain, { depth: 8, breakLength: Number.POSITIVE_INFINITY, compact: true, sorted: true });
}

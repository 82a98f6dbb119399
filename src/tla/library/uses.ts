/**
 * A configuration can replace an operator. In TLC, this also changes every library operator whose definition uses it.
 * dscheck's library operators are native and would not see the replacement, so dscheck refuses the affected ones.
 */
import { USES } from "./module-facts.ts";

/** Whether TLC may evaluate the definition of `used` when it computes the library operator `operator`. */
export function dependsOn(operator: string, used: string): boolean {
  const reached = new Set([operator]);
  for (const one of reached) for (const next of USES.get(one)?.split(" ") ?? []) reached.add(next);
  return operator !== used && reached.has(used);
}

/** Whether TLC computes an operator by a recursive TLA+ definition, as it does for `ApaFoldSet`. */
export function isRecursiveInText(operator: string): boolean {
  return USES.get(operator)?.split(" ").includes(operator) ?? false;
}

/** In TLC a replacement also changes the operators of modules whose text uses it. A built-in operator has no text, so it is refused. */
import { USES } from "./module-facts.ts";

/** Whether TLC, to compute an operator of a module, may evaluate the definition of another one. */
export function dependsOn(operator: string, used: string): boolean {
  const reached = new Set([operator]);
  for (const one of reached) for (const next of USES.get(one)?.split(" ") ?? []) reached.add(next);
  return operator !== used && reached.has(used);
}

/** Whether TLC computes an operator by a text that calls itself, as it does `ApaFoldSet`. */
export function isRecursiveInText(operator: string): boolean {
  return USES.get(operator)?.split(" ").includes(operator) ?? false;
}

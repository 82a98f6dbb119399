/** Recognizes tautologies and implications by syntax. The rules are sound but incomplete, and only cause warnings. */
import { type AtomicProposition, type LtlFormula, not } from "./formula.ts";

/** `keyOf` must return equal keys only for equivalent atoms. */
export function implications(keyOf: (atom: AtomicProposition) => unknown) {
  return { isValid, implies };

  function isValid(formula: LtlFormula): boolean {
    if (formula.op === "atom") return false;
    if ("body" in formula) return isValid(formula.body);
    if (formula.op === "and") return formula.of.every((one) => isValid(one));
    return formula.of.some((one, at) => {
      const others: LtlFormula = { op: "and", of: formula.of.toSpliced(at, 1).map(not) };
      return isValid(one) || implies(others, one);
    });
  }

  function implies(given: LtlFormula, claim: LtlFormula): boolean {
    if (claim.op === "and") return claim.of.every((one) => implies(given, one));
    if (given.op === "or") return given.of.every((one) => implies(one, claim));
    if (given.op === "and" && given.of.some((one) => implies(one, claim))) return true;
    if (claim.op === "or" && claim.of.some((one) => implies(given, one))) return true;
    if (given.op === "atom" && claim.op === "atom")
      return given.is === claim.is && keyOf(given.atom) === keyOf(claim.atom);
    if ("body" in given && "body" in claim && given.op === claim.op) return implies(given.body, claim.body);
    if (given.op === "always") return implies(given.body, claim);
    return claim.op === "eventually" && implies(given, claim.body);
  }
}

export function hasEventually(formula: LtlFormula): boolean {
  if ("of" in formula) return formula.of.some(hasEventually);
  return formula.op === "eventually" || (formula.op === "always" && hasEventually(formula.body));
}

/** Decides whether a spec's use of registers allows SYMMETRY. */
import type { OrderSite } from "../../spec/errors.ts";
import { type Program, searchedIn } from "../program.ts";
import { useOf } from "../terms/effects.ts";
import { unfolded } from "../terms/substitute.ts";
import { isOperation, type Term, termsIn } from "../terms/term.ts";
import { SET_REGISTER } from "./operators.ts";

/**
 * Returns a use of registers that rules out SYMMETRY, because writes follow the order of the model values. Registers may
 * only collect statistics: no write is in a loop, and the search reads a register only to compute a write or a report.
 */
export function registerOrderIn(program: Program): OrderSite | null {
  const periodic = onlyReports(program) ? null : program.periodic;
  const formulas = [...searchedIn(program), ...program.possible, periodic];
  const terms = termsIn(...formulas.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one)));
  const loops = terms.filter(({ kind }) => kind === "binder" || kind === "lambda");
  const use = useOf(loops, ["set"]) ?? useOf(formulas, ["get"], true, SET_REGISTER);
  return use && program.run.writesRegisters ? { construct: use.name, place: use.location } : null;
}

/** Whether _PERIODIC is never false, asserts nothing, and changes nothing that another formula can read. */
function onlyReports({ periodic, formulas }: Program): boolean {
  if (periodic === null || useOf([periodic], ["set"])) return false;
  if (useOf([periodic], ["write"]) && useOf(formulas, ["read"])) return false;
  const asserts = termsIn(periodic.term).some(
    (term) => term.kind === "native" && term.native.name.startsWith("Assert"),
  );
  return !asserts && isNeverFalse(periodic.term);
}

function isNeverFalse(written: Term): boolean {
  const term = unfolded(written);
  if (term.kind === "value") return term.value === true;
  if (term.kind === "binder") return term.binder === "\\A" && isNeverFalse(term.body);
  if (term.kind === "native") {
    const { name, effects = [] } = term.native;
    return name === "Print" ? isNeverFalse(term.args[1]) : name === "PrintT" || effects.includes("write");
  }
  if (isOperation(term, "and")) return term.args.every(isNeverFalse);
  if (isOperation(term, "or")) return term.args.some(isNeverFalse);
  return (isOperation(term, "if") || isOperation(term, "=>")) && term.args.slice(1).every(isNeverFalse);
}

/**
 * Finds a use of registers that rules out SYMMETRY. A register keeps the last value written to it, and the writes follow
 * the order of the model values. So registers may only collect statistics: the search reads them just to compute a
 * write, and no write is inside a quantifier, a constructor or an operator argument.
 */
import type { OrderSite } from "../../spec/errors.ts";
import { type Program, searchedIn } from "../program.ts";
import { useOf } from "../terms/effects.ts";
import { termsIn } from "../terms/term.ts";
import { SET_REGISTER } from "./operators.ts";

export function registerOrderIn(program: Program): OrderSite | null {
  if (!program.run.writesRegisters) return null;
  const formulas = [...searchedIn(program), ...program.possible, program.periodic];
  const terms = termsIn(...formulas.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one)));
  const loops = terms.filter(({ kind }) => kind === "binder" || kind === "lambda");
  const use = useOf(loops, ["set"]) ?? useOf(formulas, ["get"], true, SET_REGISTER);
  return use && { construct: use.name, place: use.location };
}

/** Refuses a formula that uses an unsupported construct or primes an action, before any state is explored. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { TlaError, unsupported, wrong } from "../errors.ts";
import { useOf } from "./effects.ts";
import { bindsElsewhere } from "./givers.ts";
import { isRecursive, LEVEL, levelOf } from "./level.ts";
import { childrenOf, isOperation, type Term, type TermOf, termsIn } from "./term.ts";

const accepted = new WeakSet<Term>();

export function refusalOf(formula: Term): TlaError | null {
  try {
    expectSupported(formula);
    return null;
  } catch (error) {
    if (error instanceof TlaError && error.refusal === "unsupported") return error;
    throw error;
  }
}

export function expectSupported(formula: Term): void {
  const seen = new Set<Term>();
  const enter = (term: Term, place: SourceLocation): void => {
    if (seen.has(term) || accepted.has(term)) return;
    seen.add(term);
    visit(term, place);
  };
  const visit = (term: Term, place = term.place): void => {
    if (term.kind === "unsupported") throw unsupported(place, term.construct, term.remedy);
    if ((isOperation(term, "'") || isOperation(term, "UNCHANGED")) && levelOf(term.args[0]) > LEVEL.state)
      throw wrong(term.place, "cannot apply ' or UNCHANGED to an expression that already has a prime");
    if (term.kind === "call" && hidesAction(term))
      throw unsupported(
        term.place,
        "in an instantiated module, passing an action to a RECURSIVE operator with ENABLED or \\cdot",
        "define the operator without recursion",
      );
    if (
      term.kind === "call" &&
      term.definition.name === "TLCCache" &&
      term.definition.body.kind === "native" &&
      useOf(term.args, ["count", "get", "set", "write", "ordered"], true)
    )
      throw unsupported(term.place, "TLCCache of an expression with side effects", "use TLCSet instead");
    if (term.kind === "call") enter(term.definition.body, term.place);
    if (term.kind === "local" && term.local.meaning !== null) enter(term.local.meaning, term.place);
    for (const child of term.kind === "let" ? [term.body] : childrenOf(term)) visit(child);
  };
  enter(formula, formula.place);
  for (const term of seen) accepted.add(term);
}

/**
 * Whether a call passes an action to an ENABLED inside a recursive operator of another instance. That is refused:
 * recursive calls are not expanded, so the ENABLED cannot see which module passed the action.
 */
function hidesAction({ definition, args, own }: TermOf<"call">): boolean {
  if (own === undefined || !args.some((arg) => levelOf(arg) === LEVEL.action)) return false;
  return termsIn(definition.body).some(
    (one) => one.kind === "call" && isRecursive(one.definition) && bindsElsewhere(one.definition, own),
  );
}

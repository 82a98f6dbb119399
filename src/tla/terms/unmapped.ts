/**
 * In an argument, replaces each variable of an instance by the term that WITH substitutes for it.
 *
 * An ENABLED in an instance assigns the instance's variables, but only where the instance's own text names them. An
 * argument from outside can contain these variables too: in `I!Op(I!Next)`, it gets them from the definition of Next.
 * After the replacement, an ENABLED in Op no longer takes them for its own variables.
 */
import { childrenOf, type Term, type Variable } from "./term.ts";

/** `kept` lists the mapped variables to leave in place: those of the module that passes the argument. */
export function unmapped(
  argument: Term,
  kept: readonly Variable[],
  unfold: (term: Term) => Term | null,
): Term {
  const visit = (term: Term): Term => {
    if (!hasOthers(term, kept)) return term;
    switch (term.kind) {
      case "operator":
      case "native":
        return { ...term, args: term.args.map(visit) };
      case "lambda":
        return { ...term, body: visit(term.body) };
      case "binder": {
        const bounds = term.bounds.map((bound) => ({ ...bound, set: bound.set && visit(bound.set) }));
        return { ...term, bounds, body: visit(term.body) };
      }
      case "except":
        return { ...term, base: visit(term.base), path: term.path.map(visit), body: visit(term.body) };
      case "call":
        if (!hasOthers(term.definition.body, kept)) return { ...term, args: term.args.map(visit) };
        break;
      case "local":
        if (term.local.meaning === null) return { ...term, args: term.args.map(visit) };
    }
    const inner = unfold(term);
    if (inner !== null) return visit(inner);
    const construct = "passing a RECURSIVE operator of an instantiated module to ENABLED, WF or SF";
    return { kind: "unsupported", construct, remedy: "move the formula into that module", place: term.place };
  };
  return visit(argument);
}

/** Whether a term uses a mapped variable that is not in `kept`. Ignores uses under an instance's own ENABLED. */
function hasOthers(term: Term, kept: readonly Variable[]): boolean {
  const all = new Set([term]);
  for (const one of all) {
    if (one.kind === "mapped" && !kept.includes(one.variable)) return true;
    if (one.kind === "mapped" || (one.kind === "operator" && (one.own?.length ?? 0) > 0)) continue;
    for (const child of childrenOf(one)) all.add(child);
    if (one.kind === "call") all.add(one.definition.body);
    if (one.kind === "local" && one.local.meaning !== null) all.add(one.local.meaning);
  }
  return false;
}

/** Substitution in terms, and expansion of definitions. Each copied term gets fresh locals, to avoid capture. */
import { bindsElsewhere, marked } from "./givers.ts";
import { capturedBy, factsOf, isDrawnOnce, isFixed, isRecursive, LEVEL } from "./level.ts";
import {
  type BuiltInOperator,
  type Definition,
  isOperation,
  type Local,
  type Term,
  type TermOf,
  use,
} from "./term.ts";
import { unmapped } from "./unmapped.ts";

/** Replaces free locals. The replacement of an operator is a lambda. */
export function substitute(term: Term, replacements: ReadonlyMap<Local, Term>): Term {
  return substitution(replacements, [])(term);
}

/**
 * Returns the term that a call, a LET or a name stands for, with all arguments substituted. Returns null for any other
 * term, for a recursive call and for a random constant.
 */
export function unfold(term: Term): Term | null {
  switch (term.kind) {
    case "call":
      return isRecursive(term.definition) || isDrawnOnce(term.definition)
        ? null
        : applied(term.definition, argumentsOf(term));
    case "let":
      return substitute(term.body, new Map([[term.local, term.local.meaning!]]));
    case "local":
      return term.local.meaning;
    case "mapped":
      return term.args[0];
    default:
      return null;
  }
}

export function unfolded(term: Term): Term {
  const next = unfold(term);
  return next === null ? term : unfolded(next);
}

/** Unfolds a term, and flattens nested uses of `operator`. For "tuple", `<<a, <<b, c>>>>` gives a, b and c. */
export function flattened(written: Term, operator: BuiltInOperator): Term[] {
  const term = unfolded(written);
  return isOperation(term, operator) ? term.args.flatMap((arg) => flattened(arg, operator)) : [term];
}

const expansions = new WeakMap<Term, Term>();

/** Returns the body of a call. Unlike `unfold`, binds the arguments to locals, so that each is computed only once. */
export function expand(call: TermOf<"call">): Term {
  return expansions.getOrInsertComputed(call, () => {
    const named: Local[] = [];
    const args = argumentsOf(call).map((meaning, at) => {
      const isName = meaning.kind === "variable" || (meaning.kind === "local" && meaning.args.length === 0);
      if (isName || meaning.kind === "lambda" || isFixed(meaning)) return meaning;
      named.push({ name: call.definition.parameters[at].name, role: "argument", arity: 0, meaning });
      return use(named.at(-1)!, meaning.place);
    });
    return named.reduce<Term>(
      (body, local) => ({ kind: "let", local, body, place: body.place }),
      applied(call.definition, args),
    );
  });
}

/**
 * Returns the arguments of a call. If the callee uses ENABLED or fairness, first replaces instance variables in them by
 * their WITH terms (unmapped.ts), and marks them with the module that passes them (givers.ts).
 */
function argumentsOf({ definition, args, own }: TermOf<"call">): readonly Term[] {
  if (own === undefined || args.length === 0) return args;
  const { hasEnabled, level } = factsOf(definition.body);
  if (!hasEnabled && level !== LEVEL.temporal) return args;
  const instantiated = args.map((arg) => unmapped(arg, own, unfold));
  return bindsElsewhere(definition, own) ? instantiated.map((arg) => marked(arg, own)) : instantiated;
}

function applied({ parameters, body }: Pick<Definition, "parameters" | "body">, args: readonly Term[]): Term {
  return args.length === 0 ? body : substitute(body, new Map(parameters.map((one, at) => [one, args[at]])));
}

type Substitution = (term: Term) => Term;

/** `copies`: the definitions copied so far, each with the replacements it was made under. Shared with inner scopes. */
function substitution(
  replacements: ReadonlyMap<Local, Term>,
  copies: { readonly of: Definition; readonly under: readonly unknown[]; readonly copy: Definition }[],
): Substitution {
  return replaced;

  function replaced(term: Term): Term {
    if (!concerns(term)) return term;
    const all = (terms: readonly Term[]): Term[] => terms.map((one) => replaced(one));
    switch (term.kind) {
      case "local": {
        const { local, args } = term;
        const by = replacements.get(local);
        if (by === undefined)
          return local.meaning === null ? { ...term, args: all(args) } : replaced(local.meaning);
        if (by.kind !== "lambda") return by;
        // Build a call instead of substituting now, because the arguments may use definitions still being copied.
        const definition = { name: local.name, place: by.place, parameters: by.parameters, body: by.body };
        return { kind: "call", definition, args: all(args), place: term.place };
      }
      case "call":
        return { ...term, definition: copyOf(term.definition), args: all(term.args) };
      case "operator":
      case "native":
      case "mapped":
        return { ...term, args: all(term.args) };
      case "binder": {
        const [inner, rename] = within(term);
        const bounds = term.bounds.map(({ locals, isTuple, set }) => ({
          locals: locals.map(rename),
          isTuple,
          set: set && replaced(set),
        }));
        return { ...term, bounds, self: term.self && rename(term.self), body: inner(term.body) };
      }
      case "let": {
        const [inner, rename] = within(term);
        return { ...term, local: rename(term.local), body: inner(term.body) };
      }
      case "lambda": {
        const [inner, rename] = within(term);
        return { ...term, parameters: term.parameters.map(rename), body: inner(term.body) };
      }
      case "except": {
        const [inner, rename] = within(term);
        const [base, ...path] = all([term.base, ...term.path]);
        return { ...term, base: base, path, old: rename(term.old), body: inner(term.body) };
      }
      default:
        return term;
    }
  }

  function concerns(term: Term): boolean {
    for (const local of factsOf(term).free) if (replacements.has(local)) return true;
    return false;
  }

  /** Opens an inner scope. Returns its substitution, and a function that replaces a local there by a fresh copy. */
  function within({ place }: Term | Definition): [Substitution, (local: Local) => Local] {
    const extended = new Map(replacements);
    const rename = (local: Local): Local => {
      const copy = { ...local, meaning: local.meaning && replaced(local.meaning) };
      extended.set(local, use(copy, place));
      return copy;
    };
    return [substitution(extended, copies), rename];
  }

  function copyOf(of: Definition): Definition {
    const under = capturedBy(of).map((local) => replacements.get(local));
    if (under.every((by) => by === undefined)) return of;
    const known = copies.find((one) => one.of === of && one.under.every((by, at) => by === under[at]));
    if (known !== undefined) return known.copy;
    const [inner, rename] = within(of);
    const copy = { ...of, parameters: of.parameters.map(rename) };
    copies.push({ of, under, copy });
    copy.body = inner(of.body);
    return copy;
  }
}

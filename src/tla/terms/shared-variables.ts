/**
 * Finds the uses of ENABLED and `\cdot` in an instance that cannot be evaluated on the spec's variables.
 * With `WITH p <- z`, dscheck gives p and z the same next value. But in TLA+, the next values are independent if the
 * instance primes p while an argument from outside primes z. See Lamport, Specifying Systems, section 17.8.
 */
import { marked } from "./givers.ts";
import { LEVEL, levelOf } from "./level.ts";
import { unfold } from "./substitute.ts";
import {
  childrenOf,
  type Definition,
  isOperation,
  literal,
  type ModuleIdentity,
  operation,
  type Term,
  type TermOf,
  termsIn,
  type Variable,
} from "./term.ts";

export interface Sharing {
  readonly variable: Variable;
  /** ENABLED of only the conjuncts before the conflict. If it is false, the whole ENABLED is certainly false. */
  readonly weaker: Term;
}

/**
 * Returns a variable that is primed twice under this ENABLED: by the instance, and by an argument from outside. If such
 * a variable exists, the ENABLED can be trusted only when it is TRUE. Returns null if dscheck evaluates it exactly.
 */
export function sharingIn(enabled: TermOf<"operator">): Sharing | null {
  if (!hasMarks(enabled)) return null;
  const { own = [], place } = enabled;
  const uses = new Uses();
  const conjuncts = conjunctsOf(enabled.args[0], own);
  for (const [at, conjunct] of conjuncts.entries()) {
    uses.add(conjunct, own, false);
    if (uses.shared === null) continue;
    const before = operation("and", [literal(true, place), ...conjuncts.slice(0, at)], place);
    return { variable: uses.shared, weaker: { ...enabled, args: [before] } };
  }
  return null;
}

/**
 * `A \cdot B` passes through an intermediate state. Returns a variable of an instance whose intermediate value cannot
 * be stored in the spec's variables. Returns null if there is none.
 */
export function unrepresentedIn(composition: TermOf<"operator">): Variable | null {
  const { own = [], args } = composition;
  for (const one of termsIn(...args))
    if (one.kind === "mapped" && own.includes(one.variable)) return one.variable;
  if (!hasMarks(composition)) return null;
  const uses = new Uses();
  for (const arg of args) uses.add(arg, own, true);
  return uses.shared;
}

function hasMarks({ args }: TermOf<"operator">): boolean {
  return termsIn(...args).some(isMarked);
}

function isMarked(term: Term): boolean {
  return term.givenBy !== undefined || (term.kind === "call" && term.definedBy !== undefined);
}

function conjunctsOf(term: Term, own: ModuleIdentity): Term[] {
  if (isMarked(term)) return [term];
  if (isOperation(term, "and")) return term.args.flatMap((arg) => conjunctsOf(arg, own));
  if (isOperation(term, "<<A>>_v")) {
    const change = operation("~", [operation("UNCHANGED", [term.args[1]], term.place)], term.place);
    return [...conjunctsOf(term.args[0], own), change];
  }
  const inner = term.kind === "mapped" ? null : unfoldedBy(term, own);
  return inner === null ? [term] : conjunctsOf(inner, own);
}

/** Unfolds a term once. If it is a call, first marks the arguments as passed by `giver` (see givers.ts). */
function unfoldedBy(term: Term, giver: ModuleIdentity): Term | null {
  return unfold(term.kind === "call" ? { ...term, args: term.args.map((arg) => marked(arg, giver)) } : term);
}

/** Collects the primed variables of terms, each with the module whose text primes it. */
class Uses {
  /** The first variable that two modules prime. */
  shared: Variable | null = null;
  readonly #givers = new Map<Variable, ModuleIdentity>();
  readonly #entered = new Set<Definition>();

  add(term: Term, outer: ModuleIdentity, isPrimed: boolean): void {
    if (levelOf(term) < (isPrimed ? LEVEL.state : LEVEL.action)) return;
    const giver = term.givenBy ?? outer;
    if (term.kind === "variable" || (term.kind === "mapped" && giver.includes(term.variable))) {
      if ((this.#givers.get(term.variable) ?? giver) !== giver) this.shared ??= term.variable;
      this.#givers.set(term.variable, giver);
      return;
    }
    const inner = unfoldedBy(term, giver);
    if (inner !== null) this.add(inner, (term.kind === "call" && term.definedBy) || giver, isPrimed);
    else if (term.kind === "call") this.#addRecursive(term, giver);
    else
      for (const [at, child] of childrenOf(term).entries())
        this.add(child, giver, isPrimed || primes(term, at));
  }

  /** Adds a recursive call. It cannot be unfolded, so every variable in it conservatively counts as primed. */
  #addRecursive({ definition, args, definedBy }: TermOf<"call">, giver: ModuleIdentity): void {
    for (const arg of args) this.add(arg, giver, true);
    if (this.#entered.has(definition)) return;
    this.#entered.add(definition);
    this.add(definition.body, definedBy ?? giver, true);
    this.#entered.delete(definition);
  }
}

function primes(term: Term, at: number): boolean {
  if (isOperation(term, "[A]_v") || isOperation(term, "<<A>>_v")) return at === 1;
  return isOperation(term, "'") || isOperation(term, "UNCHANGED");
}

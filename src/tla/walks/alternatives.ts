/**
 * Splits the actions that TLC sees into the alternatives that an author means: `(A \/ B) /\ C` becomes `A /\ C` and
 * `B /\ C`, and `\E m \in messages : P` becomes `P` for one message. Every rewriting is an equivalence, so the guesses of
 * nodes and networks only decide how the steps of an action are grouped.
 */
import { cached } from "../../util/maps.ts";
import { type Carrier, carriersOf } from "../guess/carriers.ts";
import { namesFault } from "../guess/names.ts";
import { guessedNodes } from "../guess/nodes.ts";
import { profileOf } from "../model/sampling-profile.ts";
import { extended, opened, type Table, type TlaAction } from "../model/split.ts";
import type { Program } from "../program.ts";
import { factsOf, LEVEL, levelOf } from "../terms/level.ts";
import { type Bound, isOperation, literal, operation, type Term, type TermOf, use } from "../terms/term.ts";
import { areSame } from "../values/order.ts";
import { FiniteSet } from "../values/value.ts";

/** A quantifier over the messages of a carrier. Its set depends only on the state and on the locals of the table. */
export interface Source {
  readonly carrier: Carrier;
  readonly bound: Bound;
  /** Whether the set is the whole variable, or the domain of a bag. */
  readonly isWhole: boolean;
}

/** The free locals of `term` are those of the table, and then the message of `source`. */
export interface Branch extends Table {
  readonly term: Term;
  /** The definitions that name the branch inside its action, from the outermost. */
  readonly names: readonly string[];
  readonly source: Source | null;
  /** With a source: the branch with its quantifier, whose body is FALSE. It has the errors that need no message. */
  readonly outline?: Term;
}

interface Position extends Omit<Branch, "term" | "outline"> {
  /** Whether the term is one of several alternatives. Any other call is a helper, such as `Send(m)`. */
  readonly isAlternative: boolean;
}

/** Limits the argument combinations of one branch. Each step of a walk looks at all of them. */
const ROWS_MAX = 1024;

const known = new WeakMap<TlaAction, readonly Branch[]>();

export function branchesOf(program: Program, action: TlaAction): readonly Branch[] {
  return cached(known, action, () => {
    const { term, locals, rows } = action;
    const whole = { locals, rows, names: [], source: null };
    // Random values depend on the text of the formula, so a part would draw other values than the action.
    if (factsOf(term).draws) return [{ ...whole, term }];
    return split(program, term, { ...whole, isAlternative: action.path.some(offersChoice) });
  });
}

function offersChoice(term: Term): boolean {
  return isOperation(term, "or") || term.kind === "binder";
}

function split(program: Program, term: Term, position: Position): Branch[] {
  const inner = levelOf(term) === LEVEL.action ? opened(term) : null;
  if (inner !== null) {
    const isNamer = term.kind === "call" && position.isAlternative;
    const named = isNamer && { names: [...position.names, term.definition.name], isAlternative: false };
    return split(program, inner, { ...position, ...named });
  }
  if (levelOf(term) !== LEVEL.action) return [{ ...position, term }];
  if (isOperation(term, "or"))
    return term.args.flatMap((arg) => split(program, arg, { ...position, isAlternative: true }));
  if (isOperation(term, "and")) return splitConjunction(program, term, position);
  if (term.kind === "binder" && term.binder === "\\E") return splitQuantifier(program, term, position);
  return [{ ...position, term }];
}

/** Splits the first conjunct that chooses among named actions or messages. */
function splitConjunction(program: Program, term: TermOf<"operator">, position: Position): Branch[] {
  const actions = term.args.filter((arg) => levelOf(arg) === LEVEL.action);
  // If the other conjuncts are guards, the only action stands for the whole conjunction.
  const isAlternative = position.isAlternative && actions.length === 1;
  for (const action of actions) {
    const branches = split(program, action, { ...position, isAlternative });
    const hasNames = new Set(branches.map(({ names }) => names.join())).size > 1;
    const hasArguments = branches.some(
      ({ source, locals }) => source !== position.source || locals !== position.locals,
    );
    const isInner = branches.every(({ names }) => names.length > position.names.length);
    if (!hasNames && !isAlternative && !(hasArguments && (isInner || branches[0].source !== position.source)))
      continue;
    const at = term.args.indexOf(action);
    return wrapped(branches, (part) => ({ ...term, args: term.args.with(at, part) }));
  }
  return [{ ...position, term }];
}

/** Puts the branches of a subterm back into the term that surrounds it. */
function wrapped(branches: readonly Branch[], around: (part: Term) => Term): Branch[] {
  return branches.map((branch) => ({
    ...branch,
    term: around(branch.term),
    ...(branch.outline && { outline: around(branch.outline) }),
  }));
}

function splitQuantifier(program: Program, term: TermOf<"binder">, position: Position): Branch[] {
  const without = (bound: Bound): Term =>
    term.bounds.length === 1 ? term.body : { ...term, bounds: term.bounds.filter((one) => one !== bound) };
  const inside = { ...position, isAlternative: true };
  // All handlers of a message are evaluated together, so more arguments would only add calls.
  if (position.source !== null) return [{ ...position, term }];
  for (const bound of term.bounds) {
    const source = sourceOf(program, bound);
    if (source === null) continue;
    const outline = { ...term, body: literal(false, term.place) };
    return split(program, without(bound), { ...inside, source }).map((branch) => ({ ...branch, outline }));
  }
  for (const bound of term.bounds) {
    const table = extended(program, position, [bound], ROWS_MAX);
    if (table !== null) return split(program, without(bound), { ...inside, ...table });
  }
  const nodes = literal(new FiniteSet(guessedNodes(program)), term.place);
  const bound = term.bounds.find((one) => rangesOverNodes(program, one));
  const table = bound && extended(program, position, [{ ...bound, set: nodes }], ROWS_MAX);
  if (!bound || !table) return [{ ...position, term }];
  // The variable may change. So test that it has the node, and leave any other members to a further branch.
  const { place } = term;
  const isMember = operation("\\in", [use(bound.locals[0], place), bound.set!], place);
  const others = { ...bound, set: operation("\\", [bound.set!, nodes], place) };
  return [
    ...split(program, operation("and", [isMember, without(bound)], place), { ...inside, ...table }),
    { ...position, term: { ...term, bounds: term.bounds.map((one) => (one === bound ? others : one)) } },
  ];
}

/** Whether a bound ranges over a variable that is the set of nodes at first, as in `\E r \in replicas`. */
function rangesOverNodes(program: Program, { set, isTuple }: Bound): boolean {
  const term = set && fullyOpened(set);
  if (isTuple || term?.kind !== "variable") return false;
  const value = profileOf(program).sample[0]?.[term.variable.index];
  return value instanceof FiniteSet && areSame(value.members, guessedNodes(program));
}

function sourceOf(program: Program, bound: Bound): Source | null {
  if (bound.set === null || bound.isTuple || levelOf(bound.set) !== LEVEL.state) return null;
  const set = fullyOpened(bound.set);
  const isDomain = isOperation(set, "DOMAIN");
  const base = baseOf(set);
  const carrier = carriersOf(program).find(
    ({ variable }) => base.kind === "variable" && base.variable === variable,
  );
  if (carrier === undefined || carrier.form === "queue" || (isDomain && carrier.form !== "bag")) return null;
  const whole = isDomain ? fullyOpened(set.args[0]) : set;
  const isWhole = carrier.depth === 0 && whole === base && isDomain === (carrier.form === "bag");
  return { carrier, bound, isWhole };
}

/** Returns `v` for `DOMAIN v`, `v[i]`, `BagToSet(v)` or `{m \in v : P}`. */
function baseOf(written: Term): Term {
  const term = fullyOpened(written);
  const isConversion = term.kind === "call" && term.definition.name === "BagToSet";
  if (isConversion || isOperation(term, "DOMAIN") || isOperation(term, "apply"))
    return baseOf((term as TermOf<"call" | "operator">).args[0]);
  const filtered = term.kind === "binder" && term.binder === "filter" ? term.bounds[0].set : null;
  return filtered === null ? term : baseOf(filtered);
}

function fullyOpened(term: Term): Term {
  const inner = term.kind === "mapped" ? term.args[0] : opened(term);
  return inner === null ? term : fullyOpened(inner);
}

/** Returns the name of a branch in reports: that of its action, and of the innermost alternative if there are several. */
export function nameOfBranch(program: Program, action: TlaAction, { names }: Branch): string {
  const all = new Set(branchesOf(program, action).map((branch) => branch.names.at(-1)));
  return all.size > 1 && names.length > 0 ? `${action.name} > ${names.at(-1)}` : action.name;
}

/** Guesses whether a branch is a fault, from its names and that of its action. */
export function isFaultBranch({ definitionName }: TlaAction, { names }: Branch): boolean {
  return [definitionName, ...names].some(namesFault);
}

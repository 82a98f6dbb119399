/**
 * Splits the actions that TLC sees into the alternatives that an author means: `(A \/ B) /\ C` becomes `A /\ C` and
 * `B /\ C`, and `\E m \in messages : P` becomes `P` for one message. Every rewriting is an equivalence, so the guesses of
 * nodes and networks only decide how the steps of an action are grouped.
 *
 * An `IF` or `CASE` is split if it chooses among several named actions, but not in a helper that updates one variable.
 * An action with random values, a recursive action, and the second choice in a conjunction stay whole.
 */
import { type Carrier, carriersOf } from "../guess/carriers.ts";
import { namesFault } from "../guess/names.ts";
import { guessedNodes } from "../guess/nodes.ts";
import { profileOf } from "../model/sampling-profile.ts";
import { extended, opened, type Table, type TlaAction } from "../model/split.ts";
import type { Program } from "../program.ts";
import { factsOf, isRecursive, LEVEL, levelOf } from "../terms/level.ts";
import {
  isOperation,
  literal,
  operation,
  type QuantifierBound,
  type Term,
  type TermOf,
  termsIn,
  use,
} from "../terms/term.ts";
import { areSame } from "../values/order.ts";
import { FiniteSet } from "../values/value.ts";

/** A quantifier over the messages of a carrier. Its set depends only on the state and on the locals of the table. */
export interface MessageQuantifier {
  readonly carrier: Carrier;
  readonly bound: QuantifierBound;
  /** Whether the set is the whole variable, or the domain of a bag. */
  readonly isWhole: boolean;
}

/** The free locals of `term` are those of the table, and then the message of `source`. */
export interface ActionBranch extends Table {
  readonly term: Term;
  /** The definitions that name the branch inside its action, from the outermost. */
  readonly names: readonly string[];
  readonly source: MessageQuantifier | null;
  /** With a source: the branch with its quantifier, whose body is FALSE. It has the errors that need no message. */
  readonly outline?: Term;
}

interface Position extends Omit<ActionBranch, "term" | "outline"> {
  /** Whether the term is one of several alternatives. Any other call is a helper, such as `Send(m)`. */
  readonly isAlternative: boolean;
  /** Whether the term is inside a quantifier that stays in its branches. They then get no further arguments. */
  readonly isEnclosed?: boolean;
}

/** Limits the argument combinations of one branch. Each step of a walk looks at all of them. */
const ROWS_MAX = 1024;

const known = new WeakMap<TlaAction, readonly ActionBranch[]>();

export function branchesOf(program: Program, action: TlaAction): readonly ActionBranch[] {
  return known.getOrInsertComputed(action, () => {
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

function split(program: Program, term: Term, position: Position): ActionBranch[] {
  const inner = levelOf(term) === LEVEL.action ? opened(term) : null;
  if (inner !== null) {
    const isNamer = term.kind === "call" && position.isAlternative;
    const named = isNamer && { names: [...position.names, term.definition.name], isAlternative: false };
    const branches = split(program, inner, { ...position, ...named });
    // The definition may use a name that the enclosing quantifier binds, so it must stay inside that quantifier.
    return term.kind === "let" && position.isEnclosed
      ? wrapped(branches, (body) => ({ ...term, body }))
      : branches;
  }
  if (levelOf(term) !== LEVEL.action) return [{ ...position, term }];
  if (isOperation(term, "or"))
    return term.args.flatMap((arg) => split(program, arg, { ...position, isAlternative: true }));
  if (isOperation(term, "and")) return splitConjunction(program, term, position);
  if (isOperation(term, "if") || isOperation(term, "case")) return splitArms(program, term, position);
  if (term.kind === "binder" && term.binder === "\\E") return splitQuantifier(program, term, position);
  return [{ ...position, term }];
}

/** Splits the first conjunct that chooses among named actions or messages. */
function splitConjunction(program: Program, term: TermOf<"operator">, position: Position): ActionBranch[] {
  const actions = term.args.filter((arg) => levelOf(arg) === LEVEL.action);
  // If the other conjuncts are guards, the only action stands for the whole conjunction.
  const isAlternative = position.isAlternative && actions.length === 1;
  for (const action of actions) {
    if (actions.length > 1 && isUpdateHelper(action)) continue;
    const branches = split(program, action, { ...position, isAlternative });
    const hasNames = new Set(branches.map(({ names }) => names.join())).size > 1;
    const hasArguments = branches.some(
      ({ source, locals }) => source !== position.source || locals !== position.locals,
    );
    const isInNamedAction = branches.every(({ names }) => names.length > position.names.length);
    // A quantifier is worth a split if it picks a message, or the arguments of a named action. Any other picks a mere value.
    const picksStep = hasArguments && (isInNamedAction || branches[0].source !== position.source);
    if (!hasNames && !isAlternative && !picksStep) continue;
    const at = term.args.indexOf(action);
    return wrapped(branches, (part) => ({ ...term, args: term.args.with(at, part) }));
  }
  return [{ ...position, term }];
}

/** Whether a conjunct is a call such as `Send(m)`, whose IF or CASE only decides how to update one variable. */
function isUpdateHelper(term: Term): boolean {
  const body = fullyOpened(term);
  if (term.kind !== "call" || term.args.length === 0) return false;
  if (!isOperation(body, "if") && !isOperation(body, "case")) return false;
  const updates = termsIn(term).filter((one) => isOperation(one, "'") || isOperation(one, "UNCHANGED"));
  const variables = termsIn(...updates).flatMap((one) => (one.kind === "variable" ? one.variable : []));
  return new Set(variables).size === 1;
}

/**
 * Splits an IF or a CASE that chooses among named actions. A branch keeps all conditions, and has FALSE in the other
 * arms. So the first true condition still decides, and a CASE without one is still an error.
 */
function splitArms(program: Program, term: TermOf<"operator">, position: Position): ActionBranch[] {
  const places = armPlacesOf(term);
  const blank = term.args.map((arg, at) => (places.includes(at) ? literal(false, arg.place) : arg));
  const branches = places.flatMap((at) =>
    wrapped(split(program, term.args[at], { ...position, isAlternative: true }), (arm) => ({
      ...term,
      args: blank.with(at, arm),
    })),
  );
  const named = branches.filter(({ names }) => names.length > position.names.length);
  return new Set(named.map(({ names }) => names.join())).size > 1 ? branches : [{ ...position, term }];
}

/** Returns the indexes of the arguments of an IF or a CASE that are not conditions. */
function armPlacesOf({ operator, args }: TermOf<"operator">): number[] {
  return operator === "if" ? [1, 2] : [...args.keys()].filter((at) => at % 2 === 1 || at === args.length - 1);
}

/** Splits `\E x \in S : A \/ B` into `\E x \in S : A` and `\E x \in S : B`, if that separates named actions. */
function splitBody(program: Program, term: TermOf<"binder">, position: Position): ActionBranch[] {
  const branches = split(program, term.body, { ...position, isAlternative: true, isEnclosed: true });
  const isNamed = branches.some(({ names }) => names.length > position.names.length);
  return isNamed ? wrapped(branches, (body) => ({ ...term, body })) : [{ ...position, term }];
}

/** Puts the branches of a subterm back into the term that surrounds it. */
function wrapped(branches: readonly ActionBranch[], around: (part: Term) => Term): ActionBranch[] {
  return branches.map((branch) => ({
    ...branch,
    term: around(branch.term),
    ...(branch.outline && { outline: around(branch.outline) }),
  }));
}

function splitQuantifier(program: Program, term: TermOf<"binder">, position: Position): ActionBranch[] {
  const without = (bound: QuantifierBound): Term =>
    term.bounds.length === 1 ? term.body : { ...term, bounds: term.bounds.filter((one) => one !== bound) };
  const inside = { ...position, isAlternative: true };
  // All handlers of a message are evaluated together, so more arguments would only add calls.
  if (position.source !== null || position.isEnclosed) return splitBody(program, term, position);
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
  if (!bound || !table) return splitBody(program, term, position);
  // The variable may change. So test that it has the node, and leave any other members to a further branch.
  const { place } = term;
  const isMember = operation("\\in", [use(bound.locals[0], place), bound.set!], place);
  const others = { ...bound, set: operation("\\", [bound.set!, nodes], place) };
  const bounds = term.bounds.map((one) => (one === bound ? others : one));
  return [
    ...split(program, operation("and", [isMember, without(bound)], place), { ...inside, ...table }),
    ...splitBody(program, { ...term, bounds }, position),
  ];
}

/** Whether a bound ranges over a variable that is the set of nodes at first, as in `\E r \in replicas`. */
function rangesOverNodes(program: Program, { set, isTuple }: QuantifierBound): boolean {
  const term = set && fullyOpened(set);
  if (isTuple || term?.kind !== "variable") return false;
  const value = profileOf(program).sample[0]?.[term.variable.index];
  return value instanceof FiniteSet && areSame(value.members, guessedNodes(program));
}

function sourceOf(program: Program, bound: QuantifierBound): MessageQuantifier | null {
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

/**
 * Returns the name of a branch in reports: that of its action, and of the innermost alternative if there are several.
 * If different alternatives end in the same definition, such as `Reply`, the name also has the one before it.
 */
export function nameOfBranch(program: Program, action: TlaAction, { names }: ActionBranch): string {
  const all = branchesOf(program, action).map((branch) => branch.names);
  if (all.every((other) => other.join() === names.join())) return action.name;
  const isShared = all.some((other) => other.at(-1) === names.at(-1) && other.at(-2) !== names.at(-2));
  return [action.name, ...names.slice(isShared ? -2 : -1)].join(" > ");
}

/** Whether a branch still chooses among named actions, so that its steps do not show which of them were taken. */
export function hidesActions(term: Term, isChosen = false): boolean {
  if (levelOf(term) !== LEVEL.action) return false;
  if (term.kind === "call" && isChosen) return true;
  const inner = opened(term);
  if (inner !== null) return hidesActions(inner, isChosen);
  if (term.kind === "call") return isRecursive(term.definition);
  if (term.kind === "binder") return hidesActions(term.body, isChosen);
  if (term.kind !== "operator") return false;
  const isConditional = term.operator === "if" || term.operator === "case";
  const parts = isConditional ? armPlacesOf(term).map((at) => term.args[at]) : term.args;
  if (isConditional || term.operator === "or") {
    const open = parts.filter((part) => part.kind !== "value" || part.value !== false);
    return open.some((part) => hidesActions(part, isChosen || open.length > 1));
  }
  const actions = term.operator === "and" ? parts.filter((part) => levelOf(part) === LEVEL.action) : [];
  if (actions.length === 1) return hidesActions(actions[0], isChosen);
  return actions.some((part) => !isUpdateHelper(part) && hidesActions(part));
}

/** Guesses whether a branch is a fault, from its names and that of its action. */
export function isFaultBranch({ definitionName }: TlaAction, { names }: ActionBranch): boolean {
  return [definitionName, ...names].some(namesFault);
}

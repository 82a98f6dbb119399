/** Computes the level of a term and its free locals. Results are cached, so call this only after the spec is loaded. */
import {
  type BuiltInOperator,
  childrenOf,
  type Definition,
  type Local,
  localsOf,
  type Term,
} from "./term.ts";

export const LEVEL = { constant: 0, state: 1, action: 2, temporal: 3 } as const;

export interface TermFacts {
  /** A value of LEVEL. Free parameters count as constants. */
  readonly level: number;
  /** The free locals, including the locals that the term uses through called definitions and through other locals. */
  readonly free: ReadonlySet<Local>;
  /** The free parameters whose arguments can raise this term's level. A use under ENABLED does not count. */
  readonly carried: ReadonlySet<Local>;
  /** Whether the term contains ENABLED or `\cdot`. Calls must then be inlined, since an argument may be an action. */
  readonly hasEnabled: boolean;
  /** Whether the term has an effect (see OperatorEffect), so that its value must not be cached. */
  readonly hasEffect: boolean;
  readonly draws: boolean;
}

const NONE: ReadonlySet<Local> = new Set();
const CONSTANT: TermFacts = {
  level: LEVEL.constant,
  free: NONE,
  carried: NONE,
  hasEnabled: false,
  hasEffect: false,
  draws: false,
};
const OF_ACTIONS: readonly BuiltInOperator[] = ["'", "UNCHANGED", "[A]_v", "<<A>>_v", "\\cdot"];
const OF_STATES: readonly string[] = ["level", "count", "get", "set"];
const TEMPORAL: readonly string[] = ["[]", "<>", "~>", "-+->", "WF", "SF", "\\AA", "\\EE"];

const known = new WeakMap<Term, TermFacts>();
const ofBodies = new WeakMap<Definition, TermFacts>();
const calledBy = new WeakMap<Definition, ReadonlySet<Definition>>();

export function levelOf(term: Term): number {
  return factsOf(term).level;
}

/** Whether a term has the same value everywhere: constant level, no free locals and no effects. */
export function isFixed(term: Term): boolean {
  const { level, free, hasEffect } = factsOf(term);
  return level === LEVEL.constant && free.size === 0 && !hasEffect;
}

/** Whether a definition is a random constant. It is drawn once for the whole search, so it must not be inlined. */
export function isDrawnOnce(definition: Definition): boolean {
  const { level, free, draws } = ofBody(definition);
  return draws && level === LEVEL.constant && free.size + definition.parameters.length === 0;
}

export function factsOf(term: Term, cache = known): TermFacts {
  let facts = cache.get(term);
  if (facts === undefined) {
    facts = derive(term, cache);
    cache.set(term, facts);
  }
  return facts;
}

/** Returns the locals of enclosing scopes that the body of a definition uses. */
export function capturedBy(definition: Definition): Local[] {
  return [...without(ofBody(definition).free, definition.parameters)];
}

export function isRecursive(definition: Definition): boolean {
  return reachedFrom(definition).has(definition);
}

function reachedFrom(definition: Definition): ReadonlySet<Definition> {
  const before = calledBy.get(definition);
  if (before !== undefined) return before;
  const reached = new Set<Definition>();
  const visit = (term: Term): void => {
    if (term.kind === "call" && !reached.has(term.definition)) {
      reached.add(term.definition);
      const further = calledBy.get(term.definition);
      if (further === undefined) visit(term.definition.body);
      else for (const one of further) reached.add(one);
    }
    for (const child of childrenOf(term)) visit(child);
  };
  visit(definition.body);
  calledBy.set(definition, reached);
  return reached;
}

function ofBody(definition: Definition): TermFacts {
  if (!ofBodies.has(definition)) {
    if (isRecursive(definition)) settle([...reachedFrom(definition)].filter((one) => !ofBodies.has(one)));
    else ofBodies.set(definition, factsOf(definition.body));
  }
  return ofBodies.get(definition)!;
}

/** Computes the facts of mutually recursive definitions as a least fixed point. */
function settle(definitions: readonly Definition[]): void {
  const amountOf = (facts: TermFacts): number =>
    facts.level +
    facts.free.size +
    facts.carried.size +
    Number(facts.hasEnabled) +
    Number(facts.hasEffect) +
    Number(facts.draws);
  for (const one of definitions) ofBodies.set(one, CONSTANT);
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const one of definitions.toReversed()) {
      const facts = factsOf(one.body, new WeakMap());
      hasGrown ||= amountOf(facts) > amountOf(ofBodies.get(one)!);
      ofBodies.set(one, facts);
    }
  }
}

function derive(term: Term, cache: WeakMap<Term, TermFacts>): TermFacts {
  const children = childrenOf(term).map((child) => factsOf(child, cache));
  if (term.kind === "call") {
    const { parameters } = term.definition;
    const body = ofBody(term.definition);
    // As in TLC, a constant without parameters is computed only once, so its uses count as having no effects.
    const isOnce = parameters.length + body.free.size === 0 && body.level === LEVEL.constant;
    if (isOnce && body.hasEffect && term.definition.body.kind !== "native") return CONSTANT;
    const args = children.map((arg, at) => (body.carried.has(parameters[at]) ? arg : levelless(arg)));
    return args.reduce(joined, outside(body, parameters));
  }
  // A LET definition contributes its level only where it is used.
  if (term.kind === "let") children[0] = levelless(children[0]);
  const facts = outside(children.reduce(joined, CONSTANT), localsOf(term));
  const atLeast = (level: number): TermFacts => ({ ...facts, level: Math.max(level, facts.level) });
  switch (term.kind) {
    case "variable":
    case "mapped":
      return atLeast(LEVEL.state);
    case "local": {
      const { role, meaning } = term.local;
      const free = new Set([term.local]);
      const own = joined(facts, { ...CONSTANT, free, carried: role === "parameter" ? free : NONE });
      return meaning === null ? own : joined(own, factsOf(meaning, cache));
    }
    case "native": {
      const { effects = [] } = term.native;
      const level = effects.some((one) => OF_STATES.includes(one)) ? LEVEL.state : LEVEL.constant;
      return effects.length === 0
        ? facts
        : { ...atLeast(level), hasEffect: true, draws: facts.draws || effects.includes("draw") };
    }
    case "binder":
      return TEMPORAL.includes(term.binder) ? atLeast(LEVEL.temporal) : facts;
    case "operator":
      if (term.operator === "ENABLED")
        return { ...facts, level: LEVEL.state, carried: NONE, hasEnabled: true };
      if (term.operator === "\\cdot") return { ...atLeast(LEVEL.action), hasEnabled: true };
      if (TEMPORAL.includes(term.operator)) return atLeast(LEVEL.temporal);
      return OF_ACTIONS.includes(term.operator) ? atLeast(LEVEL.action) : facts;
    default:
      return facts;
  }
}

function levelless(facts: TermFacts): TermFacts {
  return { ...facts, level: LEVEL.constant, carried: NONE };
}

function outside(facts: TermFacts, locals: readonly Local[]): TermFacts {
  if (locals.length === 0) return facts;
  return { ...facts, free: without(facts.free, locals), carried: without(facts.carried, locals) };
}

function joined(a: TermFacts, b: TermFacts): TermFacts {
  if (a === CONSTANT || b === CONSTANT) return a === CONSTANT ? b : a;
  return {
    level: Math.max(a.level, b.level),
    free: union(a.free, b.free),
    carried: union(a.carried, b.carried),
    hasEnabled: a.hasEnabled || b.hasEnabled,
    hasEffect: a.hasEffect || b.hasEffect,
    draws: a.draws || b.draws,
  };
}

function union(a: ReadonlySet<Local>, b: ReadonlySet<Local>): ReadonlySet<Local> {
  if (a.size < b.size) return union(b, a);
  for (const local of b) if (!a.has(local)) return new Set([...a, ...b]);
  return a;
}

function without(all: ReadonlySet<Local>, some: readonly Local[]): ReadonlySet<Local> {
  return some.some((local) => all.has(local))
    ? new Set([...all].filter((local) => !some.includes(local)))
    : all;
}

/**
 * Compiles terms to JavaScript functions, each on its first call. The fast code does not track source locations. If an
 * expression has no value, the formula is evaluated again with tracing code, which finds the location of the error.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import type { OrderSite } from "../../spec/errors.ts";
import { collectingOrderSites, noteOrderRead, takeOrderRead } from "../../spec/values/order-reads.ts";
import { isCacheable } from "../cache/cacheable.ts";
import { Caches, ExpressionCache } from "../cache/expression-cache.ts";
import { attempt, fail, isStackOverflow, NoValue, TooDeep } from "../errors.ts";
import type { Host } from "../library/native.ts";
import { appliesItself, isFunctionTerm } from "../terms/forms.ts";
import { capturedBy, factsOf, isDrawnOnce } from "../terms/level.ts";
import { expectSupported } from "../terms/supported.ts";
import { type Definition, type Local, type Term, termsIn, type Variable } from "../terms/term.ts";
import { drawing, fraction } from "../values/chance.ts";
import { codeOf } from "../values/code.ts";
import { DefinedFunction } from "../values/functions.ts";
import { force, Lazy, LazySet, type LazyValue } from "../values/lazy.ts";
import { LastingMisses } from "../values/misses.ts";
import { isListable, sizeOf } from "../values/sets.ts";
import type { Symmetry } from "../values/symmetry.ts";
import { type TlaValue, tupleOf } from "../values/value.ts";
import { ActionWriter, expressionWriter } from "./actions.ts";
import type { ExpressionWriter } from "./expressions.ts";
import { Frame, NO_STATE } from "./frame.ts";
import type { Continuation } from "./runtime.ts";
import { CompilationUnit, type EvaluationMode, type Linker, type Purpose } from "./unit.ts";

/** `values` holds the values of the free locals. */
export type CompiledFormula<T> = (state: Frame, values: readonly TlaValue[]) => T;

/** Calls `found` for each solution, until it returns true. `state` is null for an initial predicate. */
export type ActionSolver = (
  state: Frame | null,
  values: readonly TlaValue[],
  found: (built: Frame) => boolean,
) => void;

type Code = { run: (...args: unknown[]) => unknown };

/** A constant function with at most this many keys is tabulated. */
const TABULATED_MAX = 4096;

const MODES = {
  initial: { kind: "initial", own: [] },
  next: { kind: "next", own: [] },
  uncounted: { kind: "next", own: [], mergesGuards: true },
} as const;

export class Compiler implements Linker {
  readonly host: Host;
  readonly variables: readonly Variable[];
  readonly isTraced: boolean;
  readonly lastingMisses = new LastingMisses();
  readonly #symmetry: Symmetry | null;
  readonly #operators = new WeakMap<Definition, Code>();
  readonly #actions: {
    readonly definition: Definition;
    readonly mode: EvaluationMode;
    readonly code: Code;
  }[] = [];
  readonly #subterms = new WeakMap<Term, Map<Purpose, Code>>();
  readonly #constants = new WeakMap<Term, Constant>();
  readonly #formulas = new WeakMap<Term, { readonly key: readonly unknown[]; readonly run: unknown }>();
  readonly #caches: Caches;
  #tracing: Compiler | null = null;

  constructor(host: Host, variables: readonly Variable[], symmetry: Symmetry | null, isTraced = false) {
    this.host = host;
    this.variables = variables;
    this.#symmetry = symmetry;
    this.#caches = new Caches(variables);
    this.isTraced = isTraced;
  }

  get isSymmetric(): boolean {
    return this.#symmetry !== null;
  }

  value(term: Term, free: readonly Local[] = []): CompiledFormula<TlaValue> {
    return this.#expression(term, free, "value");
  }

  predicate(term: Term, free: readonly Local[] = []): CompiledFormula<boolean> {
    return this.#expression(term, free, "truth");
  }

  /** The kind "uncounted" finds the same states as "next", with fewer repetitions. */
  solver(term: Term, free: readonly Local[], kind: keyof typeof MODES): ActionSolver {
    const count = this.variables.length;
    return this.#placing(term, [kind, ...free], (compiler): ActionSolver => {
      const unit = new CompilationUnit(compiler);
      const body = new ActionWriter(unit, MODES[kind]).write(term, "if(then())return true;");
      const run = unit.finish<(s: Frame, n: Frame, values: readonly TlaValue[], then: Continuation) => void>(
        "s,n,values,then",
        `${prologue(unit, term, free)}{${body}}`,
      );
      return this.#seeded<Parameters<ActionSolver>, void>(term, (state, values, found) => {
        const built = state?.open(count) ?? new Frame(null, count);
        run(state ?? built, built, values, () =>
          built.missing > 0 ? this.#incomplete(built) : found(built),
        );
      });
    });
  }

  #incomplete({ values, before }: Frame): never {
    const names = this.variables.filter(({ index }) => values[index] === undefined).map(({ name }) => name);
    if (before === null) fail(`the initial predicate gives no value to ${names.join(", ")}`);
    return fail(`the step gives no value to ${names.join("', ")}'; assign one, or add UNCHANGED`);
  }

  #expression<T>(term: Term, free: readonly Local[], as: "value" | "truth"): CompiledFormula<T> {
    return this.#placing(term, [as, ...free], (compiler) => {
      const unit = new CompilationUnit(compiler);
      const code = `${prologue(unit, term, free)}return ${expressionWriter(unit)[as](term)}`;
      return this.#seeded(term, unit.finish<CompiledFormula<T>>("s,values", code));
    });
  }

  /** Wraps `run` so that each evaluation has its own random stream, seeded by the formula and its inputs. */
  #seeded<Args extends [Frame | null, readonly TlaValue[], ...unknown[]], T>(
    term: Term,
    run: (...args: Args) => T,
  ): (...args: Args) => T {
    if (!factsOf(term).draws) return run;
    const places = termsIn(term).map(({ place }) => `${place.line}:${place.column}`);
    const formula = drawing(() => `${this.host.seed} ${places}`, fraction);
    return (...args) => {
      const [state, values] = args;
      // Skip a next state that is still being built (it has no `load`), because its variables may be unassigned.
      const frames = state === NO_STATE ? [] : [state, state?.next].filter((frame) => frame?.load);
      const parts = (): TlaValue[] =>
        frames.flatMap((frame) => this.variables.map((one) => force(frame!.get(one))));
      return drawing(
        () => formula + this.host.run.turn + codeOf(tupleOf([...values, ...parts()])),
        () => run(...args),
      );
    };
  }

  /** Compiles a term on first use, and adds source locations to its errors. Cached by `term` and `key`. */
  #placing<Args extends unknown[], T>(
    term: Term,
    key: readonly unknown[],
    compile: (by: Compiler) => (...args: Args) => T,
  ): (...args: Args) => T {
    const known = this.#formulas.get(term);
    if (known?.key.length === key.length && known.key.every((one, at) => one === key[at]))
      return known.run as (...args: Args) => T;
    expectSupported(term);
    let fast: ((...args: Args) => T) | undefined;
    let traced: typeof fast;
    const run = (...args: Args): T => {
      try {
        fast ??= compile(this);
        return fast(...args);
      } catch (thrown) {
        const isTooDeep = isStackOverflow(thrown);
        const error = isTooDeep ? new TooDeep("the recursion is too deep or does not terminate") : thrown;
        if (!(error instanceof NoValue)) throw error;
        try {
          this.#tracing ??= new Compiler(this.host, this.variables, this.#symmetry, true);
          traced ??= compile(this.#tracing);
          if (!isTooDeep) this.host.run.during({ isLive: false }, () => traced!(...args));
        } catch (again) {
          if (again instanceof NoValue) error.at = again.at;
        }
        error.at ??= term.place;
        throw error;
      }
    };
    this.#formulas.set(term, { key, run });
    return run;
  }

  operator(definition: Definition): Code {
    return this.#operators.getOrInsertComputed(definition, () =>
      this.#evaluating(definition.body, inputsOf(definition), (writer) => writer.operator(definition)),
    );
  }

  action(definition: Definition, mode: EvaluationMode): Code {
    const known = this.#actions.find((one) => one.definition === definition && one.mode === mode);
    if (known !== undefined) return known.code;
    const code = this.#solving(definition.body, inputsOf(definition), mode);
    this.#actions.push({ definition, mode, code });
    return code;
  }

  subterm(term: Term, purpose: Purpose): Code {
    const known = this.#subterms.getOrInsertComputed(term, () => new Map<Purpose, Code>());
    const free = [...factsOf(term).free];
    return known.getOrInsertComputed(purpose, () =>
      typeof purpose === "string"
        ? this.#evaluating(term, free, (writer) => writer[purpose](term))
        : this.#solving(term, free, purpose),
    );
  }

  #evaluating(term: Term, locals: readonly Local[], write: (writer: ExpressionWriter) => string): Code {
    const code = lazily(() => {
      const unit = new CompilationUnit(this, term);
      const names = unit.names(locals);
      let value = write(expressionWriter(unit));
      if (!this.isTraced && isCacheable(term, locals)) {
        const cache = unit.refer(new ExpressionCache(this.#caches, code));
        value = `(--${cache}.pause<0?${cache}.get(s,[${names}]):null)??(${value})`;
      }
      return unit.finish(`s,${names}`, `return ${value}`);
    });
    return code;
  }

  #solving(term: Term, locals: readonly Local[], mode: EvaluationMode): Code {
    return lazily(() => {
      const unit = new CompilationUnit(this);
      const body = new ActionWriter(unit, mode).write(term, "if(then())return true;");
      return unit.finish(`s,n,then,${unit.names(locals)}`, body);
    });
  }

  constant(written: Term): Constant {
    const term =
      written.kind === "call" && isDrawnOnce(written.definition) ? written.definition.body : written;
    // Let side effects such as Print happen even if they are off at the moment. A constant is computed only once, so
    // its effects would otherwise be lost.
    const compute = (): LazyValue =>
      this.host.run.during({ isLive: !this.isTraced }, () => this.#compute(term));
    const watched = (): LazyValue => this.lastingMisses.watch(compute);
    return this.#constants.getOrInsertComputed(term, () => new Constant(watched, this.#symmetry, term.place));
  }

  #compute(term: Term): LazyValue {
    const unit = new CompilationUnit(this);
    const writer = expressionWriter(unit);
    const code = isFunctionTerm(term) ? writer.function(term, true) : writer.computed(term);
    const result = this.#seeded(term, unit.finish<CompiledFormula<LazyValue>>("s", `return ${code}`))(
      NO_STATE,
      [],
    );
    if (result instanceof LazySet) result.isLasting = true;
    if (!(result instanceof DefinedFunction) || !isFunctionTerm(term) || appliesItself(term)) return result;
    const keys = result.domain();
    return attempt<LazyValue>(
      () => (isListable(keys) && sizeOf(keys) <= TABULATED_MAX ? result.force() : result),
      result,
    );
  }
}

function lazily(compile: () => Code["run"]): Code {
  const code: Code = {
    run(...args) {
      code.run = compile();
      return code.run(...args);
    },
  };
  return code;
}

function inputsOf(definition: Definition): Local[] {
  return [...capturedBy(definition), ...definition.parameters];
}

/** Returns statements that declare a term's free locals: those in `given`, and those defined by enclosing LETs. */
function prologue(unit: CompilationUnit, term: Term, given: readonly Local[]): string {
  const writer = new ActionWriter(unit, MODES.next);
  const defined = [...factsOf(term).free].filter(({ meaning }) => meaning !== null);
  return [
    ...given.map((local, at) =>
      given.includes(local, at + 1) ? "" : `const ${unit.name(local)}=values[${at}];`,
    ),
    ...defined.map((local) => writer.declaration(local)),
  ].join("");
}

/** The value of a constant term, computed once. If it breaks SYMMETRY, each use triggers the symmetry audit. */
class Constant {
  readonly #compute: () => LazyValue;
  readonly #symmetry: Symmetry | null;
  #value: LazyValue | undefined;
  readonly #place: SourceLocation;
  /** The constructs that cause the asymmetry. Empty if the value is symmetric. */
  #sites: readonly OrderSite[] = [];

  constructor(compute: () => LazyValue, symmetry: Symmetry | null, place: SourceLocation) {
    this.#place = place;
    this.#compute = compute;
    this.#symmetry = symmetry;
  }

  get(): LazyValue {
    this.#value ??= this.#symmetry === null ? this.#compute() : this.#judged(this.#symmetry);
    for (const site of this.#sites) noteOrderRead(site);
    return this.#value;
  }

  #judged(symmetry: Symmetry): LazyValue {
    const wasRead = takeOrderRead();
    try {
      const sites = new Set<OrderSite>();
      const value = collectingOrderSites(sites, this.#compute);
      const readsOrder = takeOrderRead();
      if (value instanceof Lazy ? readsOrder : !symmetry.preserves(value))
        this.#sites = sites.size > 0 ? [...sites] : [{ construct: "the constant", place: this.#place }];
      return value;
    } finally {
      if (wasRead) noteOrderRead();
    }
  }
}

/**
 * Generates the JavaScript that evaluates a term. In that code, `s` is the state (a Frame). A bound name holds a value,
 * a `let` holds a Thunk, and a parameter may hold either. An operator is a function whose first argument is the state.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { isCacheable } from "../cache/cacheable.ts";
import { unsupported } from "../errors.ts";
import { originOf } from "../json/origin.ts";
import { commutes, commutingChoiceIn } from "../library/any-order.ts";
import type { Host } from "../library/native.ts";
import { asMessage } from "../library/to-string.ts";
import {
  appliesItself,
  armsOf,
  fieldsOf,
  functionsGivenBy,
  isFunctionTerm,
  meant,
  operatorNamedBy,
  projectedChoiceIn,
  removalIn,
} from "../terms/forms.ts";
import { capturedBy, factsOf, isFixed, isRecursive, LEVEL, levelOf } from "../terms/level.ts";
import { expand } from "../terms/substitute.ts";
import {
  type Definition,
  isOperation,
  type Local,
  type QuantifierBound,
  type Term,
  type TermOf,
} from "../terms/term.ts";
import { sharedFields } from "../values/code.ts";
import { hasSymmetric, isString } from "../values/value.ts";
import { BOOLEAN, CALLED, formOf, SEPARATE, SPACES, WRITTEN_OUT } from "./operators.ts";
import { Candidates } from "./runtime.ts";
import { type SelectingCondition, sieveOf } from "./sieve.ts";
import type { CompilationUnit } from "./unit.ts";

export class ExpressionWriter {
  readonly #unit: CompilationUnit;
  /** The bound names that range over a set. A set member is never lazy, so these names need no call of `force`. */
  readonly #members = new Set<Local>();
  /** The function constructors that must stay lazy. */
  readonly #lazy = new Set<Term>();
  /** The CHOOSE terms whose choice cannot affect a result. */
  readonly #harmless = new Set<Term | null>();
  /** Returns the code for ENABLED and `\cdot`, which evaluate actions. */
  readonly #solved: (term: TermOf<"operator">) => string;

  constructor(unit: CompilationUnit, solved: (term: TermOf<"operator">) => string) {
    this.#unit = unit;
    this.#solved = solved;
  }

  /** Returns code that evaluates to a LazyValue, which may be lazy. */
  result(term: Term): string {
    if (SEPARATE.has(formOf(term)) && this.#mayCache(term)) return this.#unit.deferred(term, "result");
    if (!isFixed(term)) return this.computed(term);
    const plain = meant(term);
    if (plain.kind === "value" && !hasSymmetric(plain.value)) return this.#unit.refer(plain.value);
    return this.traced(term, `${this.#unit.refer(this.#unit.linker.constant(plain))}.get()`);
  }

  #mayCache(term: Term): boolean {
    const { root, linker } = this.#unit;
    return term !== root && !linker.isTraced && !this.#lazy.has(term) && isCacheable(term);
  }

  /** Returns code that evaluates to a Value, which is never lazy. */
  value(term: Term): string {
    if (
      term.kind === "value" ||
      (term.kind === "local" && this.#members.has(term.local)) ||
      WRITTEN_OUT.has(formOf(term))
    )
      return this.result(term);
    return this.traced(term, `force(${this.result(term)})`);
  }

  truth(term: Term): string {
    return BOOLEAN.has(formOf(term)) ? this.result(term) : this.traced(term, `truth(${this.result(term)})`);
  }

  /** Like `result`, for the body of a definition. If the body is a function, its values are computed on demand. */
  defined(term: Term): string {
    for (const one of functionsGivenBy(term)) this.#lazy.add(one);
    return this.result(term);
  }

  /** Returns the code for the body of an operator. */
  operator(definition: Definition): string {
    const { body, parameters } = definition;
    if (!isRecursive(definition) || isFunctionTerm(body)) return this.defined(body);
    const argumentsOf = (one: Term) =>
      one.kind === "call" && one.definition === definition ? one.args : null;
    this.#harmless.add(commutingChoiceIn(body, parameters, argumentsOf));
    return this.result(body);
  }

  /** Like `result`, but generates code to compute the term even if the term is a constant that could be cached. */
  computed(term: Term): string {
    return this.traced(term, this.#code(term));
  }

  traced({ place }: Term, code: string): string {
    return this.#unit.linker.isTraced ? `at(${this.#unit.refer(place)},()=>${code})` : code;
  }

  failure(term: Term, message: string): string {
    return this.traced(term, `fail(${this.#unit.refer(message)})`);
  }

  /** Declares a LET definition or an argument. With `isRepeated`, each use evaluates it again. */
  declaration(local: Local, isRepeated = false): string {
    const meaning = local.meaning!;
    const code = local.role === "let" ? this.defined(meaning) : this.#given(meaning);
    return `const ${this.#unit.name(local)}=${this.#thunk(meaning, code)}${isRepeated ? ".repeated()" : ""};`;
  }

  /** Returns the code for the captured locals and the arguments of a call. */
  passed({ definition, args }: TermOf<"call">): string {
    return [
      ...capturedBy(definition).map((one) => this.#unit.name(one)),
      ...args.map((arg) => this.#argument(arg)),
    ].join();
  }

  /** Returns nested loops that run `body` for all values of the bound names. As in TLC, the first name is innermost. */
  loops(term: TermOf<"binder">, body: string): string {
    let sets = "";
    let loops = body;
    for (const bound of term.bounds) {
      const [all, at] = [this.#unit.fresh(), this.#unit.fresh()];
      const isSpace = bound.set !== null && SPACES.has(formOf(meant(bound.set)));
      const listed = `${isSpace ? "streamed" : "members"}(${this.#set(term, bound, !isSpace)})`;
      sets += `const ${all}=${this.traced(bound.set ?? term, listed)};`;
      loops = isSpace
        ? `for(const ${at} of ${all}){${this.#binding(bound, at)}${loops}}`
        : `for(let ${at}=0;${at}<${all}.length;${at}++){${this.#binding(bound, `${all}[${at}]`)}${loops}}`;
    }
    return `{${sets}${loops}}`;
  }

  /** Returns code that evaluates to the domain of a function constructor. */
  domain(term: TermOf<"binder">): string {
    const sets = term.bounds.map((bound) => this.#set(term, bound));
    return sets.length === 1 ? sets[0] : `new Product(null,[${sets}])`;
  }

  /** Returns statements that bind the names of a function to `key`, a member of its domain. */
  bindings({ bounds }: TermOf<"binder">): string {
    return bounds
      .map((bound, at) => this.#binding(bound, bounds.length === 1 ? "key" : `key.values[${at}]`))
      .join("");
  }

  function(term: TermOf<"binder">, isLazy: boolean): string {
    // The values of a recursive function may be functions too ("rows"), as in `f[i \in S] == [j \in T |-> ...]`. A row
    // must be lazy, because one of its values may depend on another: `f[i][j]` on `f[i][j - 1]`.
    const rows = appliesItself(term) ? functionsGivenBy(term.body) : [];
    for (const row of rows) {
      this.#lazy.add(row);
      rows.push(...functionsGivenBy(row.body));
    }
    const [{ locals, isTuple }, ...others] = term.bounds;
    const argumentsOf = (one: Term) =>
      isOperation(one, "apply") && one.args[0].kind === "local" && one.args[0].local === term.self
        ? [one.args[1]]
        : null;
    if (!isTuple && others.length === 0)
      this.#harmless.add(commutingChoiceIn(term.body, locals, argumentsOf));
    const rule = this.result(term.body);
    const given = `${this.domain(term)},${this.#byKey(term, rule)}`;
    const plain = `${isLazy ? "new DefinedFunction" : "functionOn"}(${given})`;
    const removal = removalIn(term);
    if (removal !== null) return `(removed(${removal.map((one) => this.result(one))})??${plain})`;
    if (!appliesItself(term)) return plain;
    const self = this.#unit.name(term.self!);
    return block(`const ${self}=new DefinedFunction(${given});return ${self}`);
  }

  unchanged(written: Term): string {
    const term = meant(written);
    if (term.kind === "variable") return this.traced(written, `s.keeps(${this.#unit.refer(term.variable)})`);
    if (isOperation(term, "tuple"))
      return `(${["true", ...term.args.map((one) => this.unchanged(one))].join("&&")})`;
    return `(of=>equals(of(s),of(s.after())))(s=>${this.result(written)})`;
  }

  #thunk(term: Term, code: string): string {
    const { level, carried } = factsOf(term);
    const draws = this.#draws(term);
    const compute = draws ? `settled(${draws},s=>${code})` : `s=>${code}`;
    return `new Thunk(${compute},${level <= LEVEL.state && carried.size === 0})`;
  }

  /** Returns code for a JavaScript function that binds the names of `term` to its argument and evaluates `code`. */
  #byKey(term: TermOf<"binder">, code: string): string {
    const compute = `key=>{${this.bindings(term)}return ${code}}`;
    const draws = this.#draws(term.body);
    return draws ? `settled(${draws},${compute},codeOf)` : compute;
  }

  /** Returns code that tests whether a term is random, perhaps through an operator argument. "" means never random. */
  #draws(term: Term): string {
    const { draws, free } = factsOf(term);
    if (draws || this.#unit.linker.host.seed === null) return draws ? "true" : "";
    return [...free].flatMap((one) => (one.arity > 0 ? `${this.#unit.name(one)}.draws` : [])).join("||");
  }

  #binding({ locals, isTuple }: QuantifierBound, value: string): string {
    const names = this.#unit.names(locals);
    return isTuple ? `const[${names}]=unpack(${value},${locals.length});` : `const ${names}=${value};`;
  }

  /** With `isListed`, the caller lists all members at once. The list can be cached, although a lazy set cannot. */
  #set(term: TermOf<"binder">, bound: QuantifierBound, isListed = false): string {
    const { set, locals } = bound;
    const { name } = locals[0];
    if (set === null)
      return this.failure(
        term,
        `an unbounded ${term.binder} ${name} cannot be evaluated; write ${name} \\in S, or override the enclosing definition in the .cfg file`,
      );
    const sieve = this.#sieve(term, bound);
    if (sieve !== null) return `sift(${this.result(set)},${sieve})`;
    return isListed && this.#mayCache(set) ? this.#unit.deferred(set, "value") : this.result(set);
  }

  /**
   * Returns the code of a filter for set members, or null if there is no filter (see sieve.ts). The code is the list of
   * the arguments of `LabelFilter` in runtime.ts.
   */
  #sieve(term: TermOf<"binder">, bound: QuantifierBound): string | null {
    const { level, carried } = factsOf(bound.set!);
    if (level === LEVEL.constant && carried.size === 0) return null;
    const { conditions, isComplete, constantCount } = sieveOf(term, bound);
    if (conditions.length === 0) return null;
    const member = this.#unit.name(bound.locals[0]);
    const testOf = (some: readonly SelectingCondition[], last: string): string =>
      some.reduceRight((rest, { term: condition, fields }) => {
        const unknown = fields.map((field) => `positionOf(${member},${this.#unit.refer(field)})<0?null:`);
        return `(${unknown.join("")}${this.truth(condition)}&&${rest})`;
      }, last);
    const tests = [
      testOf(conditions, isComplete ? "true" : "null"),
      testOf(conditions.slice(0, constantCount), "null"),
    ];
    return `${tests.map((test) => `${member}=>${test}`)},${this.#unit.refer(new Candidates())}`;
  }

  #argument(term: Term): string {
    if (term.kind === "lambda") {
      // Pass an operator parameter on directly. Otherwise each level of a recursion would wrap it again.
      const passed = operatorNamedBy(term);
      if (passed !== null) return this.#unit.name(passed);
      const code = `(s,${this.#unit.names(term.parameters)})=>${this.result(term.body)}`;
      const draws = this.#draws(term);
      return draws ? `Object.assign(${code},{draws:${draws}})` : code;
    }
    if (term.kind === "local" && term.args.length === 0) return this.#unit.name(term.local);
    return meant(term).kind === "value" ? this.result(term) : this.#thunk(term, this.#given(term));
  }

  #code(term: Term): string {
    const unit = this.#unit;
    const projection = unit.linker.isSymmetric && !unit.linker.isTraced ? projectedChoiceIn(term) : null;
    if (projection !== null) return this.#binder(projection.choice, projection.keys);
    switch (term.kind) {
      case "value":
        return unit.refer(term.value);
      case "variable":
        return `s.get(${unit.refer(term.variable)})`;
      case "mapped": {
        const variable = unit.refer(term.variable);
        return `(s.own?.includes(${variable})?s.get(${variable}):${this.result(term.args[0])})`;
      }
      case "local": {
        const name = unit.name(term.local);
        if (term.args.length > 0) return `${name}(s,${term.args.map((arg) => this.#argument(arg))})`;
        if (term.local.role === "parameter") return `(${name} instanceof Thunk?${name}.get(s):${name})`;
        return term.local.role === "bound" ? name : `${name}.get(s)`;
      }
      case "call":
        return this.#call(term);
      case "native":
        return this.#native(term);
      case "lambda":
        return `(${unit.names(term.parameters)})=>${this.result(term.body)}`;
      case "let": {
        let declarations = "";
        let body: Term = term;
        for (; body.kind === "let"; body = body.body) declarations += this.declaration(body.local);
        return block(`${declarations}return ${this.result(body)}`);
      }
      case "except": {
        const old = factsOf(term.body).free.has(term.old) ? unit.name(term.old) : "";
        const update = unit.refer({ place: term.place, usesOld: old !== "" });
        const path = term.path.map((key) => this.value(key));
        return `except(${this.result(term.base)},[${path}],(${old})=>${this.result(term.body)},${update})`;
      }
      case "binder":
        return this.#binder(term);
      case "operator":
        return this.#operation(term);
      case "unsupported":
        return block(`throw ${unit.refer(unsupported(term.place, term.construct, term.remedy))}`);
    }
  }

  #native({ native, args, place }: TermOf<"native">): string {
    const { run, messageAt, originAt, totalAt, effects } = native;
    const codes = args.map((arg, at) =>
      arg.kind === "lambda" ? this.#code(arg) : this.result(at === messageAt ? asMessage(arg) : arg),
    );
    if (effects?.includes("level")) codes.push("s");
    if (originAt !== undefined) codes.push(this.#unit.refer({ ...originOf(args[originAt]), place }));
    if (totalAt !== undefined) codes.push(String(args[0].kind === "lambda" && commutes(args[0], totalAt)));
    return `${this.#unit.refer(run)}.call(${this.#host(native.name, place)},${codes})`;
  }

  /** Returns code that refers to the Host. Under SYMMETRY, this Host adds the call site to asymmetry warnings. */
  #host(construct: string, place: SourceLocation): string {
    const { host, isSymmetric } = this.#unit.linker;
    if (!isSymmetric) return this.#unit.refer(host);
    const site = { construct, place };
    const readsOrder: Host["readsOrder"] = (values) => host.readsOrder(values, site);
    return this.#unit.refer(Object.assign(Object.create(host), { readsOrder }));
  }

  #call(term: TermOf<"call">): string {
    const { definition, args } = term;
    const { body } = definition;
    // The body of a library operator passes its parameters through unchanged, so call the native function directly.
    if (body.kind === "native")
      return this.#code({ ...body, place: term.place, args: args.slice(args.length - body.args.length) });
    const { free, level, hasEnabled, hasEffect } = factsOf(body);
    // Inline the call, because ENABLED must see the action that a parameter stands for.
    if (hasEnabled && free.size > 0 && !isRecursive(definition)) return this.result(expand(term));
    const code = this.#unit.refer(this.#unit.linker.operator(definition));
    if (free.size > 0 || level > LEVEL.state || hasEffect) return `${code}.run(s,${this.passed(term)})`;
    // A constant body has its own cache, which reports an asymmetric value on each use. `memoized` would hide that.
    return level === LEVEL.constant ? `${code}.run(s)` : `s.memoized(${code})`;
  }

  /** For a CHOOSE, the code returns the chosen member's value at the path `keys`. */
  #binder(term: TermOf<"binder">, keys: readonly Term[] = []): string {
    const { binder, bounds, body } = term;
    for (const { locals } of bounds) for (const local of locals) this.#members.add(local);
    switch (binder) {
      case "\\A":
        return block(`${this.loops(term, `if(!${this.truth(body)})return false`)}return true`);
      case "\\E":
        return block(`${this.loops(term, `if(${this.truth(body)})return true`)}return false`);
      case "map":
        return `setOf(${this.#collected(term, this.#member(body))})`;
      case "function":
        return this.function(term, this.#lazy.has(term));
      case "filter":
      case "CHOOSE": {
        const isSymmetric = this.#unit.linker.isSymmetric && !this.#harmless.has(term);
        const test = this.#byKey(term, this.truth(body));
        const sieve = binder === "filter" ? this.#sieve(term, bounds[0]) : null;
        if (sieve !== null) return `select(${this.result(bounds[0].set!)},${sieve},${test})`;
        const given = `${this.#set(term, bounds[0])},${test}`;
        const use = keys.reduce((code, key) => `apply(${code},${this.value(key)})`, "chosen");
        return binder === "filter"
          ? `filter(${given})`
          : `choose(${given},${this.#host(binder, term.place)},${isSymmetric},chosen=>${use})`;
      }
      default:
        return this.failure(term, `${binder} is a temporal quantifier and cannot be evaluated in a state`);
    }
  }

  #member(term: Term): string {
    return `asMember(${this.result(term)})`;
  }

  /**
   * Returns code for an argument. TLC computes only the used values of an argument `[x \in S |-> e]`. So the code tries
   * to compute all values, but passes a lazy function if that fails.
   */
  #given(term: Term): string {
    if (!isFunctionTerm(term) || isFixed(term)) return this.result(term);
    return `writtenIfPossible(${this.function(term, true)})`;
  }

  #collected(term: TermOf<"binder">, item: string): string {
    return block(`const all=[];${this.loops(term, `all.push(${item})`)}return all`);
  }

  #operation(term: TermOf<"operator">): string {
    const { operator, args } = term;
    const [a, b, c] = args as [Term, Term, Term];
    const results = (terms = args): string => terms.map((arg) => this.result(arg)).join();
    if ((operator === "\\in" || operator === "\\notin") && isOperation(b, "DOMAIN"))
      return `${operator === "\\in" ? "" : "!"}isKey(${results([a, b.args[0]])})`;
    if (CALLED[operator] !== undefined) return `${CALLED[operator]}(${results()})`;
    switch (operator) {
      case "and":
      case "or":
        return `(${args.map((arg) => this.truth(arg)).join(operator === "and" ? "&&" : "||") || operator === "and"})`;
      case "~":
        return `!${this.truth(a)}`;
      case "=>":
        return `(!${this.truth(a)}||${this.truth(b)})`;
      case "<=>":
        return `(${this.truth(a)}===${this.truth(b)})`;
      case "if":
        return `(${this.truth(a)}?${this.result(b)}:${this.result(c)})`;
      case "case": {
        const { arms, other } = armsOf(term);
        const tests = arms.map(([condition, result]) => `${this.truth(condition)}?${this.result(result)}:`);
        return `(${tests.join("")}${other === null ? this.failure(term, NO_ARM) : this.result(other)})`;
      }
      case "set":
        return `setOf([${args.map((arg) => this.#member(arg))}])`;
      case "tuple":
        return `compound(null,[${results()}])`;
      case "product":
        return `new Product(null,[${results()}])`;
      case "record":
      case "records": {
        const fields = fieldsOf(term);
        const keys = this.#unit.refer(
          sharedFields(
            this.#unit.linker.host.names,
            fields.map(([key]) => key),
          ),
        );
        const terms = fields.map(([, one]) => one);
        if (operator === "records") return `new Product(${keys},[${results(terms)}])`;
        // A record of variables is often passed to an operator that uses only a few of its fields.
        const isOfVariables = terms.length > 1 && terms.every((one) => meant(one).kind === "variable");
        const given = `(${keys},[${results(terms)}])`;
        return isOfVariables ? `(s.isObserved?new LazyRecord${given}:compound${given})` : `compound${given}`;
      }
      case "apply":
        return `${b.kind === "value" && isString(b.value) ? "field" : "apply"}(${this.defined(a)},${this.value(b)})`;
      case "UNION": {
        // Do not list the operands of the union, because they may be infinite sets.
        const sets = isFixed(a) ? meant(a) : a;
        if (isOperation(sets, "set")) return `unionOf([${results(sets.args)}])`;
        if (sets.kind === "binder" && sets.binder === "map")
          return `unionOf(${this.#collected(sets, this.result(sets.body))})`;
        return `unionOf(members(${this.result(a)}))`;
      }
      case "STRING":
        return "STRINGS";
      case "'":
        return isFixed(a) ? this.result(a) : `(s=>${this.result(a)})(s.after())`;
      case "UNCHANGED":
        return this.unchanged(a);
      case "[A]_v":
        return `(${this.truth(a)}||${this.unchanged(b)})`;
      case "<<A>>_v":
        return `(${this.truth(a)}&&!${this.unchanged(b)})`;
      default:
        if (levelOf(term) < LEVEL.temporal) return this.#solved(term);
        return this.failure(term, `${operator} is a temporal operator and cannot be evaluated in a state`);
    }
  }
}

export const NO_ARM = "no condition of the CASE is true; add the missing case or OTHER";

function block(statements: string): string {
  return `(()=>{${statements}})()`;
}

/**
 * Generates the JavaScript that finds the states which satisfy an action or an initial predicate. Like TLC, it works
 * from left to right, and `x' = e` assigns if x' has no value yet. Each solution gives a state, so a guard `P \/ Q`
 * gives the same state twice if both disjuncts hold. Once all variables have values, the remaining conjuncts are only
 * tested.
 *
 * In the generated code, `s` is the current state and `n` the state being built; for an initial predicate they are the
 * same. `return true` stops the enumeration. The parameter `then` holds the statements to run for each solution.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { BeyondLimits } from "../errors.ts";
import { isRecursiveInText } from "../library/uses.ts";
import { appliesItself, armsOf, isFunctionTerm, meant } from "../terms/forms.ts";
import { capturedBy, factsOf, isFixed, isRecursive, LEVEL } from "../terms/level.ts";
import { sharingIn, unrepresentedIn } from "../terms/shared-variables.ts";
import { expand, unfold } from "../terms/substitute.ts";
import {
  isLargerThan,
  isOperation,
  type Local,
  localsOf,
  operation,
  type Term,
  type TermOf,
  type Variable,
} from "../terms/term.ts";
import { ExpressionWriter, NO_ARM } from "./expressions.ts";
import { keepingEntries } from "./kept-entries.ts";
import type { CompilationUnit, EvaluationMode } from "./unit.ts";

// Two refusals. If an unassigned variable is read, `assigning` (runtime.ts) appends one of them to the error message.
// BY_ARGUMENT is needed because the arguments of a recursive action are evaluated as values, so they cannot assign.
const BY_ARGUMENT =
  "an assignment in an argument of a RECURSIVE operator is not supported; assign the variable before the call";
const OPEN_STEP =
  "reading an unassigned variable in an operand of \\cdot is not supported; assign every variable in each operand, or add UNCHANGED";

/** A branch of an action with more subterms than this is compiled only when an evaluation reaches it. */
const INLINED_BRANCH_MAX = 150;
/** The same limit for the code that only tests a branching conjunct. That code rarely runs. */
const INLINED_TEST_MAX = 12;

export function expressionWriter(unit: CompilationUnit): ExpressionWriter {
  return new ExpressionWriter(unit, (term) => {
    const sharing = term.operator === "ENABLED" ? sharingIn(term) : null;
    if (sharing === null) return solved(unit, term);
    const refused = refusal(
      unit,
      term,
      `ENABLED or fairness in an instance is not supported here. ${sharing.variable.name}' occurs in the instantiated module, and also in an expression passed to that module. TLA+ treats these two occurrences as different variables; move the ENABLED, WF or SF out of the instantiated module`,
    );
    return `(${solved(unit, term)}||${expressionWriter(unit).truth(sharing.weaker)}&&${refused})`;
  });
}

/** Returns code that refuses the spec when it is evaluated. */
function refusal(unit: CompilationUnit, { place }: Term, message: string): string {
  const refuse = (): never => {
    throw Object.assign(new BeyondLimits(message), { at: place });
  };
  return `${unit.refer(refuse)}()`;
}

/** Returns the code that evaluates an ENABLED or a `\cdot`. */
function solved(unit: CompilationUnit, term: TermOf<"operator">): string {
  const own = term.own ?? [];
  const writer = new ActionWriter(unit, { kind: "enabled", own });
  const variables = unit.refer(unit.linker.variables);
  const found =
    term.operator === "ENABLED"
      ? writer.write(term.args[0], "return true;")
      : writer.write(
          term,
          `if(${variables}.every(v=>n.values[v.index]===undefined||equals(n.get(v),outer.after().get(v))))return true;`,
        );
  return `((s,outer)=>{const n=s.next;${found}return false})(trial(s,${variables},${unit.refer(own)}),s)`;
}

export class ActionWriter {
  readonly #unit: CompilationUnit;
  readonly #mode: EvaluationMode;
  readonly #of: ExpressionWriter;
  /** The recursive TLA+ functions whose bodies are being generated, each with its name in the generated code. */
  readonly #functions = new Map<Local, string>();
  readonly #branching = new Map<Term, boolean>();

  constructor(unit: CompilationUnit, mode: EvaluationMode) {
    this.#unit = unit;
    this.#mode = mode;
    this.#of = expressionWriter(unit);
  }

  write(term: Term, then: string): string {
    const mayAssign = factsOf(term).level >= this.#assigningLevel;
    if (!mayAssign && !this.#branches(term)) return this.#test(term, then);
    // The level of a recursive function's own name does not show that its body assigns.
    const isMerged = this.#mode.mergesGuards && !mayAssign && this.#functions.size === 0;
    return (isMerged ? this.#once(term, then) : this.#solve(term, then)) ?? this.#test(term, then);
  }

  /**
   * Runs `then` once if a guard has a solution. Otherwise `\A x \in S : \E y \in T : P` repeats the rest of its action
   * up to |T| to the power of |S| times. All branches are still evaluated, because a later one may have an error.
   */
  #once(guard: Term, then: string): string | null {
    const holds = this.#unit.fresh();
    const solved = this.#solve(guard, `${holds}=true;`);
    return solved && `{let ${holds}=false;${solved}if(${holds}){${then}}}`;
  }

  /**
   * Declares a LET definition or an argument that encloses an action. As in TLC, each use of a LET repeats its side
   * effects. Each use must also reach a branching argument again, whose `isKnown` decides how its solutions count.
   */
  declaration(local: Local): string {
    const { free, hasEffect } = factsOf(local.meaning!);
    const isAction = ({ role, meaning }: Local): boolean =>
      role === "argument" && factsOf(meaning!).level === LEVEL.action && this.#branches(meaning!);
    return this.#of.declaration(local, hasEffect ? local.role === "let" : [...free].some(isAction));
  }

  #test(term: Term, then: string): string {
    return `if(${this.#of.truth(term)}){${then}}`;
  }

  /** Like `write`, for a disjunct or for an arm of an IF or a CASE. */
  #branch(term: Term, then: string): string {
    if (!this.#defers(term, INLINED_BRANCH_MAX)) return this.write(term, then);
    return `if(${this.#unit.deferred(term, this.#mode, `s,n,()=>{${then}}`)})return true;`;
  }

  /** A separate function could not call the code in `#functions`, so their bodies stay in one piece. */
  #defers(term: Term, sizeMax: number): boolean {
    return this.#functions.size === 0 && isLargerThan(term, sizeMax);
  }

  /** Whether a term may have several solutions, each of which counts as a generated state. */
  #branches(term: Term): boolean {
    if (this.#mode.kind === "enabled") return false;
    return this.#branching.getOrInsertComputed(term, () => this.#findBranch(term));
  }

  /** Whether a call assigns nothing and takes only plain values. Such a call does not need to be inlined. */
  #isPlainGuard(call: TermOf<"call">): boolean {
    const { level, hasEnabled } = factsOf(call);
    if (level >= this.#assigningLevel || hasEnabled || capturedBy(call.definition).length > 0) return false;
    return !call.args.some(
      (arg) => arg.kind === "lambda" || isFunctionTerm(meant(arg)) || this.#branches(arg),
    );
  }

  get #assigningLevel(): number {
    return this.#mode.kind === "initial" ? LEVEL.state : LEVEL.action;
  }

  #findBranch(term: Term): boolean {
    const any = (terms: readonly Term[]): boolean => terms.some((one) => this.#branches(one));
    switch (term.kind) {
      case "call":
        // TLC computes constant definitions in advance, so they do not branch.
        if (term.definition.body.kind === "native" || (term.args.length === 0 && isFixed(term))) return false;
        return (
          isRecursive(term.definition) ||
          any([this.#isPlainGuard(term) ? term.definition.body : expand(term)])
        );
      case "local":
        return term.local.meaning !== null && any([term.local.meaning]);
      case "let":
        return any([term.body]);
      case "mapped":
        return any(term.args);
      case "binder":
        return term.binder === "\\E" || (term.binder === "\\A" && any([term.body]));
      case "operator":
        break;
      default:
        return false;
    }
    const { operator, args } = term;
    if (operator === "and") return any(args);
    if (operator === "if" || operator === "=>") return any(args.slice(1));
    if (operator === "case" || operator === "<<A>>_v") return any(args);
    if (operator !== "apply") return operator === "or" || operator === "[A]_v" || operator === "\\cdot";
    const f = meant(args[0]);
    if (f.kind === "local") return this.#functions.has(f.local);
    return isFunctionTerm(f) && !isFixed(f) && (appliesItself(f) || any([f.body]));
  }

  /** Returns the code that enumerates the solutions of a term, or null if the term can only be tested. */
  #solve(term: Term, then: string): string | null {
    switch (term.kind) {
      case "call": {
        if (term.definition.body.kind === "native") {
          if (!isRecursiveInText(term.definition.body.native.name)) return null;
          const test = `assigning(${this.#unit.refer(BY_ARGUMENT)},()=>${this.#of.truth(term)})`;
          return `if(${this.#of.traced(term, test)}){${then}}`;
        }
        if (!isRecursive(term.definition) && !this.#isPlainGuard(term)) return this.write(expand(term), then);
        const code = this.#unit.refer(this.#unit.linker.action(term.definition, this.#mode));
        const run = `${code}.run(s,n,()=>{${then}},${this.#of.passed(term)})`;
        const mayAssign =
          isRecursive(term.definition) &&
          term.args.some((arg) => arg.kind === "lambda" || factsOf(arg).level > LEVEL.constant);
        return `if(${mayAssign ? this.#of.traced(term, `assigning(${this.#unit.refer(BY_ARGUMENT)},()=>${run})`) : run})return true;`;
      }
      case "local": {
        const { meaning, role } = term.local;
        if (meaning === null) return null;
        if (role === "let") return this.write(meaning, then);
        // If TLC has already computed the argument's value, it tests that value and does not enumerate solutions.
        return this.#unless(`${this.#unit.name(term.local)}.isKnown(s)`, meaning, then);
      }
      case "mapped":
        return this.write(term.args[0], then);
      case "let":
        return this.#hoisting(then, (go) => this.declaration(term.local) + this.write(term.body, go));
      case "binder":
        if (term.binder === "\\E")
          return this.#hoisting(then, (go) => this.#of.loops(term, this.write(term.body, go)));
        return term.binder === "\\A" ? this.#forAll(term, then) : null;
      case "operator":
        return this.#operation(term, then);
      default:
        return null;
    }
  }

  /** Puts the code `then` into a function, so that the generated code can call it from several places and scopes. */
  #hoisting(then: string, write: (then: string) => string): string {
    if (/^(if\([$\w]+\(\)\))?return true;$/.test(then)) return `{${write(then)}}`;
    const name = this.#unit.fresh();
    return `{const ${name}=()=>{${then}};{${write(`if(${name}())return true;`)}}}`;
  }

  /** Returns code that evaluates `condition`. If it is true, the code only tests `term`; otherwise it solves `term`. */
  #unless(condition: string, term: Term, then: string): string {
    if (!this.#branches(term)) return this.write(term, then);
    const holds = this.#defers(term, INLINED_TEST_MAX)
      ? this.#unit.deferred(term, "truth")
      : this.#of.truth(term);
    return this.#hoisting(then, (go) => `if(${condition}){if(${holds}){${go}}}else{${this.write(term, go)}}`);
  }

  /** Solves a conjunction. The generated functions are not nested, because V8 parses nesting in quadratic time. */
  #conjunction(conjuncts: readonly Term[], then: string): string {
    let functions = "";
    const first = conjuncts.reduceRight((rest, conjunct, at) => {
      if (at === 0 || !this.#branches(conjunct)) return this.write(conjunct, rest);
      const name = this.#unit.fresh();
      functions += `const ${name}=()=>{${rest}};`;
      return this.#unless("n.missing===0", conjunct, `if(${name}())return true;`);
    }, then);
    return `{${functions}${first}}`;
  }

  #forAll(term: TermOf<"binder">, then: string): string {
    const names = this.#unit.names(localsOf(term));
    const [rows, row, go] = [this.#unit.fresh(), this.#unit.fresh(), this.#unit.fresh()];
    const body = this.#unless(`n.missing===0&&${row}!==${rows}[0]`, term.body, `if(${go}())return true;`);
    return `{const ${rows}=[];${this.#of.loops(term, `${rows}.push([${names}])`)}
if(forAll(${rows},(${row},${go})=>{const[${names}]=${row};${body}},()=>{${then}}))return true;}`;
  }

  #operation(term: TermOf<"operator">, then: string): string | null {
    const { operator, args, place } = term;
    const [a, b] = args as [Term, Term];
    switch (operator) {
      case "and":
        return this.#conjunction(args, then);
      case "or":
        return this.#hoisting(then, (go) => args.map((arg) => this.#branch(arg, go)).join(""));
      case "=>":
        return this.#hoisting(then, (go) => `${this.#test(a, this.write(b, go))}else{${go}}`);
      case "if":
      case "case":
        return this.#hoisting(then, (go) => {
          const { arms, other } = armsOf(term);
          const tests = arms.map(
            ([condition, arm]) => `${this.#test(condition, this.#branch(arm, go))}else `,
          );
          return `${tests.join("")}{${other === null ? this.#of.failure(term, NO_ARM) : this.#branch(other, go)}}`;
        });
      case "=":
      case "\\in":
      case "\\subseteq":
        return this.#assignment(term, then);
      case "UNCHANGED":
        return this.#unchanged(a, then, place);
      case "[A]_v":
        return this.write(operation("or", [a, operation("UNCHANGED", [b], place)], place), then);
      case "<<A>>_v":
        return this.write(a, `if(!${this.#of.unchanged(b)}){${then}}`);
      case "apply":
        return this.#application(meant(a), b, then);
      case "\\cdot":
        return this.#composition(term, then);
      default:
        return null;
    }
  }

  /** Replaces names by their definitions. An instance's variable is not replaced if ENABLED assigns it directly. */
  #plain(written: Term): Term {
    const term = meant(written);
    if (term.kind === "let") return this.#plain(unfold(term)!);
    return term.kind === "mapped" && !this.#mode.own.includes(term.variable)
      ? this.#plain(term.args[0])
      : term;
  }

  #assignedBy(left: Term): Variable | null {
    let term = this.#plain(left);
    if (this.#mode.kind !== "initial") {
      if (!isOperation(term, "'")) return null;
      term = this.#plain(term.args[0]);
    }
    return term.kind === "variable" || term.kind === "mapped" ? term.variable : null;
  }

  #assignment(term: TermOf<"operator">, then: string): string | null {
    const [left, right] = term.args as [Term, Term];
    const variable = this.#assignedBy(left);
    if (variable === null) return null;
    const { index } = variable;
    const [given, isNew, one] = [this.#unit.fresh(), this.#unit.fresh(), this.#unit.fresh()];
    const mayKeep = term.operator === "=" && this.#mode.kind !== "initial" && !this.#unit.linker.isTraced;
    const assigned = mayKeep ? keepingEntries(variable, right) : right;
    const result = this.#of.result(
      term.operator === "\\subseteq" ? operation("SUBSET", [right], right.place) : assigned,
    );
    const start = `const ${given}=${result},${isNew}=n.values[${index}]===undefined;`;
    const old = `n.get(${this.#unit.refer(variable)})`;
    const end = `${then}if(${isNew})n.retract(${index});`;
    if (term.operator === "=")
      return `{${start}if(${this.#of.traced(term, `${isNew}?(n.assign(${index},${given}),true):equals(${old},${given})`)}){${end}}}`;
    const choices = this.#of.traced(term, `${isNew}?members(${given}):isIn(${old},${given})?[0]:[]`);
    return `{${start}for(const ${one} of ${choices}){if(${isNew})n.assign(${index},${one});${end}}}`;
  }

  #unchanged(written: Term, then: string, place: SourceLocation): string {
    const itemsOf = (one: Term): Term[] => {
      const term = this.#plain(one);
      return isOperation(term, "tuple") ? term.args.flatMap(itemsOf) : [term];
    };
    const items = itemsOf(written);
    if (items.every((item) => item.kind === "variable")) {
      const kept = this.#unit.fresh();
      const variables = this.#unit.refer(items.map(({ variable }) => variable));
      const miss = this.#mode.kind === "next" ? `else missed(${this.#unit.refer(place)});` : "";
      return `{const ${kept}=[];if(n.keepAll(${variables},${kept})){${then}}${miss}n.retractAll(${kept});}`;
    }
    return items.reduceRight((rest, item) => {
      if (item.kind === "variable") return this.#unchanged(item, rest, place);
      return this.write(operation("=", [operation("'", [item], item.place), item], item.place), rest);
    }, then);
  }

  /** Solves `f[key]` by solving the body of `f`, as TLC does for a function that it has not tabulated. */
  #application(f: Term, key: Term, then: string): string | null {
    const call = (name: string): string => `if(${name}(${this.#of.value(key)},()=>{${then}}))return true;`;
    if (f.kind === "local" && this.#functions.has(f.local)) return call(this.#functions.get(f.local)!);
    if (!isFunctionTerm(f) || isFixed(f)) return null;
    const [name, go] = [this.#unit.fresh(), this.#unit.fresh()];
    const self = appliesItself(f) ? `const ${this.#unit.name(f.self!)}=${this.#of.function(f, true)};` : "";
    if (f.self !== null) this.#functions.set(f.self, name);
    const body = this.write(f.body, `if(${go}())return true;`);
    const check = this.#of.traced(key, `inDomain(key,${this.#of.domain(f)})`);
    return `{${self}const ${name}=(key,${go})=>{${check};${this.#of.bindings(f)}${body}};${call(name)}}`;
  }

  /** Solves `first \cdot second`: solves each step separately, then assigns the final state. */
  #composition(composition: TermOf<"operator">, then: string): string {
    const lacking = unrepresentedIn(composition);
    if (lacking !== null) {
      const message = `\\cdot in an instance is not supported here: dscheck must store the value of ${lacking.name} between the two composed actions, but the INSTANCE does not map ${lacking.name} to a variable of its own; move the \\cdot out of the instantiated module`;
      return `${refusal(this.#unit, composition, message)};`;
    }
    const [first, second] = composition.args as [Term, Term];
    const { variables } = this.#unit.linker;
    const all = this.#unit.refer(variables);
    const [found, last, given, whole] = Array.from({ length: 4 }, () => this.#unit.fresh());
    const writer = new ActionWriter(this.#unit, { kind: "next", own: [] });
    const step = (from: string, term: Term, rest: string): string =>
      `(s=>{const n=s.open(${variables.length});${writer.write(term, rest)}})(${from});`;
    // TLC counts the intermediate state as a generated state. To get the same count, list the last successor twice.
    const both = `${step(`n.between(${all},${whole})`, second, `${found}.push(n.assigned(${all}));`)}${found}.push(...${found}.slice(-1));`;
    const run = `assigning(${this.#unit.refer(OPEN_STEP)},()=>{${step(`s.copy(${all})`, first, both)}})`;
    return `{const ${found}=[],${whole}=n;${this.#of.traced(first, run)};
for(const ${last} of ${found}){const ${given}=[];if(n.takeAll(${all},${last},${given})){${then}}n.retractAll(${given});}}`;
  }
}

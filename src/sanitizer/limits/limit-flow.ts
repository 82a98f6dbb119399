/**
 * Follows a parameter through a spec's code: through variables, arguments, sums, and the bounds and budgets that have it
 * as their limit. All of these grow with the parameter. The flow ends at the expressions that do something else with it.
 */
import { keyName, type ParsedModule, propertyName } from "../lint/parsed-module.ts";
import { isFunction, type NodeOf, type SyntaxNode } from "../lint/syntax.ts";
import { argumentOf, calls, declaresLimit } from "./calls.ts";
import { readsInPattern, readsOfField, readsOfParameter } from "./reads.ts";

/** A field of the parameter's name may hold its bound too, so a "number" may also be used like a "bound". */
type Held = "number" | "bound";

export class LimitFlow {
  /** The expressions whose number the code around them uses. */
  readonly numbers: SyntaxNode[] = [];
  /** The calls of `s.within` on a bound with this limit. */
  readonly tests: SyntaxNode[] = [];
  readonly #module: ParsedModule;
  readonly #parameter: string;
  readonly #isTrusted: (node: SyntaxNode) => boolean;
  readonly #seen = { number: new Set<SyntaxNode>(), bound: new Set<SyntaxNode>() };

  constructor(module: ParsedModule, parameter: string, isTrusted: (node: SyntaxNode) => boolean) {
    this.#module = module;
    this.#parameter = parameter;
    this.#isTrusted = isTrusted;
    this.#follow(readsOfParameter(module, parameter), "number");
  }

  #follow(nodes: readonly SyntaxNode[], held: Held): void {
    for (const node of nodes) {
      if (this.#seen[held].has(node)) continue;
      this.#seen[held].add(node);
      if (this.#passesOn(node, held)) continue;
      if (held === "number") this.numbers.push(node);
      else if (!this.#isTrusted(node)) this.#follow(this.#limitsOfUnknownBounds(), "number");
    }
  }

  /** Follows `node` one step. Returns false if the flow ends here. */
  #passesOn(node: SyntaxNode, held: Held): boolean {
    const parent = this.#module.parentOf(node)!;
    switch (parent.type) {
      case "VariableDeclarator":
        return this.#assigns(parent.id, held);
      case "MemberExpression":
        if (propertyName(parent) === "limit") this.#follow([parent], "number");
        return propertyName(parent) !== null;
      case "BinaryExpression": {
        const grows = parent.operator === "+" || (parent.operator === "-" && parent.left === node);
        if (grows) this.#follow([parent], held);
        return grows;
      }
      case "Property":
        return parent.value === node && this.#becomesField(parent, held);
      case "CallExpression":
        return parent.callee === node || this.#becomesArgument(parent, node, held);
      default:
        return false;
    }
  }

  #assigns(target: SyntaxNode, held: Held): boolean {
    if (target.type === "ObjectPattern") {
      this.#follow(readsInPattern(this.#module, target, "limit"), "number");
      return true;
    }
    const reads = this.#module.readsOf(target);
    this.#follow(reads ?? [], held);
    return reads !== null;
  }

  /** A number under another name may enter the state, where code can use it without naming the field. */
  #becomesField(field: NodeOf<"Property">, held: Held): boolean {
    const name = keyName(field.key, field.computed);
    if (name === null || (held === "number" && name !== this.#parameter && !this.#isOption(field)))
      return false;
    this.#follow(readsOfField(this.#module, name), held);
    return true;
  }

  /** Matches an option of a trusted function, and a parameter that a refinement map gives to the abstract spec. */
  #isOption(field: SyntaxNode): boolean {
    const [, user, holder] = this.#module.ancestorsOf(field);
    if (holder?.type === "Property" && keyName(holder.key, holder.computed) === "parameters") return true;
    const callee = user.type === "CallExpression" ? this.#module.declaredValueOf(user.callee) : null;
    return callee !== null && this.#isTrusted(callee);
  }

  #becomesArgument(call: NodeOf<"CallExpression">, node: SyntaxNode, held: Held): boolean {
    if (declaresLimit(call) && argumentOf(call, 1) === node) {
      this.#follow([call], "bound");
      return true;
    }
    if (calls(call, "within", "spend", "left") && argumentOf(call, 0) === node) {
      if (calls(call, "within")) this.tests.push(call);
      return true;
    }
    const callee = this.#module.declaredValueOf(call.callee);
    if (callee === null || !isFunction(callee)) return false;
    if (call.arguments.some(({ type }) => type === "SpreadElement")) return false;
    const target = callee.params.find((_, at) => call.arguments[at] === node);
    return target !== undefined && this.#assigns(target, held);
  }

  /** Returns each read of a field `limit`, unless it evidently belongs to one declaration. The flow reaches those itself. */
  #limitsOfUnknownBounds(): SyntaxNode[] {
    return readsOfField(this.#module, "limit").filter(
      (read) => read.type !== "MemberExpression" || !declaresLimit(this.#module.declaredValueOf(read.object)),
    );
  }
}

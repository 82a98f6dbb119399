/**
 * Decides whether a spec may compare two sets of ids, which engines before 14 did by identity. Nearly every spec has such
 * sets, so the analysis follows each one from the call that makes it. A use that is not known to be harmless counts as a
 * comparison.
 *
 * All fields with one name are treated as one variable, and a function stands for its result. A read by a computed
 * name, and a function such as `Object.values`, may reach any field of its object.
 */
import { keyName, type ParsedModule, propertyName } from "../../../sanitizer/lint/parsed-module.ts";
import { isFunction, type NodeOf, PRIMITIVE, type SyntaxNode } from "../../../sanitizer/lint/syntax.ts";
import { resultsOf } from "../../../spec/syntax-tree.ts";

/** A set of ids, or a list of such sets. */
type Kind = "set" | "family";
type Call = NodeOf<"CallExpression">;

const MAKERS: ReadonlyMap<string | null, Kind> = new Map([
  ["scalarset", "set"],
  ["orderedIds", "set"],
  ["others", "set"],
  ["subsets", "family"],
]);

/** The methods of a model that take ranges, such as `{ i: nodes }` or `{ from: clients, to: servers }`. */
const TAKES_RANGES =
  /^(network|action|invariant|stepProperty|reachable|eventually(Always)?|leadsTo|infinitelyOften|preserves)$/;
/** The methods of a model that declare ids, or take the owners of a variable. */
const DECLARES = /^(scalarset|orderedIds|perNode|perPair|network|clock|faults|implementation)$/;
/** The methods of a collection, and the functions, that use only the members of a set. */
const TAKES_MEMBERS =
  /^(byzantineQuorum|anyOf|arrange|Set|List|from|concat|flatMap|union|intersect|subtract|isSubset|isSuperset)$/;
/** The methods of a family that pass each set to a callback. */
const VISITS = /^(some|every|count|filter|map|flatMap|forEach)$/;
/** The functions that read fields which their caller does not name. */
const READS_FIELDS = /^(Object\.(values|entries)|Reflect\.get)$/;

/** This packaged file compares sets of ids, but no release before engine 14 had it. */
const LATER_FILE = "specs/raft/cluster/added-invariants.ts";

export function mayCompareIdSets(module: ParsedModule): boolean {
  const flow = new IdSetFlow(module);
  return module.nodes.some((node) => {
    const kind = node.type === "CallExpression" ? MAKERS.get(propertyName(node.callee)) : undefined;
    return kind !== undefined && flow.follow(node, kind);
  });
}

/** Each method that follows a value returns whether the value may reach a comparison. */
class IdSetFlow {
  readonly #module: ParsedModule;
  readonly #followed = { set: new Set<SyntaxNode>(), family: new Set<SyntaxNode>() };
  /** The objects that the user's code reads by computed names. The packaged specs read no set of ids in this way. */
  readonly #readWithoutNames: readonly SyntaxNode[];

  constructor(module: ParsedModule) {
    this.#module = module;
    this.#readWithoutNames = module.nodes
      .filter((node) => module.fileOf(node)?.isOwn !== false)
      .flatMap((node) => readWithoutName(module, node) ?? []);
  }

  follow(node: SyntaxNode, kind: Kind): boolean {
    if (this.#followed[kind].has(node) || this.#module.fileOf(node)?.name.endsWith(LATER_FILE)) return false;
    this.#followed[kind].add(node);
    if (node.type === "FunctionDeclaration") return this.#intoVariable(node.id!, kind);
    const parent = this.#module.parentOf(node)!;
    switch (parent.type) {
      case "ChainExpression":
      case "ConditionalExpression":
      case "LogicalExpression":
      case "ArrowFunctionExpression":
        return this.follow(parent, kind);
      case "ReturnStatement":
        return this.follow(this.#module.ancestorsOf(parent).find(isFunction)!, kind);
      case "VariableDeclarator":
        return this.#intoVariable(parent.id, kind);
      case "Property":
        return this.#intoField(parent, kind);
      case "MemberExpression":
        return this.#intoMember(parent, kind);
      case "CallExpression":
        return parent.callee === node ? this.follow(parent, kind) : this.#intoCall(parent, node, kind);
      case "ForOfStatement":
        return kind === "family" && this.#intoVariable(parent.left, "set");
      case "ArrayExpression":
        return kind === "family" || this.follow(parent, "family");
      case "SpreadElement":
        return kind === "family";
      case "BinaryExpression":
        return (
          /^[!=]=/.test(parent.operator) &&
          ![parent.left, parent.right].some(({ type }) => PRIMITIVE.test(type))
        );
      default:
        return !/^(TemplateLiteral|UnaryExpression|ExpressionStatement|ExportSpecifier)$/.test(parent.type);
    }
  }

  #intoVariable(target: SyntaxNode, kind: Kind): boolean {
    if (target.type === "VariableDeclaration") return this.#intoVariable(target.declarations[0].id, kind);
    if (target.type === "AssignmentPattern") return this.#intoVariable(target.left, kind);
    if (target.type === "ArrayPattern" || target.type === "ObjectPattern") return kind === "family";
    return (
      target.type !== "Identifier" ||
      (this.#module.readsOf(target) ?? []).some((read) => this.follow(read, kind))
    );
  }

  #intoField(field: NodeOf<"Property">, given: Kind): boolean {
    // The argument of an action or a property is one member of its range.
    const isRange = this.#isRanges(this.#module.parentOf(field)!);
    if (isRange && given === "set") return false;
    const name = keyName(field.key, field.computed);
    if (name === null || this.#readWithoutNames.some((object) => !lacksField(this.#module, object, name)))
      return true;
    // An object that is not known to hold ranges may still be used for them.
    const kinds: Kind[] = isRange || given === "set" ? ["set"] : ["set", "family"];
    return kinds.some((kind) => this.#module.nodes.some((node) => this.#fromField(node, name, kind)));
  }

  /** Follows `node` if it reads or destructures the field `name`. */
  #fromField(node: SyntaxNode, name: string, kind: Kind): boolean {
    if (node.type !== "ObjectPattern") return propertyName(node) === name && this.follow(node, kind);
    return node.properties.some(
      (one) =>
        one.type === "Property" &&
        keyName(one.key, one.computed) === name &&
        this.#intoVariable(one.value, kind),
    );
  }

  #intoMember(member: NodeOf<"MemberExpression">, kind: Kind): boolean {
    const name = propertyName(member) ?? "";
    if (/^(filter|members)$/.test(name) && this.follow(member, kind)) return true;
    if (kind === "set" || /^(size|length)$/.test(name)) return false;
    const call = this.#module.parentOf(member)!;
    if (call.type !== "CallExpression" || call.callee !== member || !VISITS.test(name)) return true;
    return call.arguments.some((callback) => this.#intoParameter(callback, 0, "set"));
  }

  #intoCall(call: Call, argument: SyntaxNode, kind: Kind): boolean {
    const { callee, arguments: given } = call;
    const name = propertyName(callee) ?? this.#module.importOf(callee)?.name ?? this.#module.textOf(callee);
    if (this.#marksArgument(callee)) return this.follow(call, kind);
    if (DECLARES.test(name) || (kind === "set" && TAKES_MEMBERS.test(name))) return false;
    if (given.some(({ type }) => type === "SpreadElement")) return true;
    return this.#intoParameter(callee, (given as SyntaxNode[]).indexOf(argument), kind);
  }

  #intoParameter(callee: SyntaxNode, position: number, kind: Kind): boolean {
    // `BUGS[name](nodes)` may call any function of the table.
    const table = callee.type === "MemberExpression" ? this.#module.declaredValueOf(callee.object) : null;
    if (table?.type === "ObjectExpression" && table.properties.length > 0)
      return table.properties.some(
        (one) => one.type !== "Property" || this.#intoParameter(one.value, position, kind),
      );
    const called = this.#module.declaredValueOf(callee) ?? callee;
    if (!isFunction(called) || called.params.some(({ type }) => type === "RestElement")) return true;
    return position < called.params.length && this.#intoVariable(called.params[position], kind);
  }

  /** Matches a function that only returns `Object.assign(argument, ...)`, with which the Raft modules mark each rule. */
  #marksArgument(callee: SyntaxNode): boolean {
    const called = this.#module.declaredValueOf(callee);
    if (called === null || !isFunction(called) || called.params.length !== 1) return false;
    const reads = this.#module.readsOf(called.params[0]) ?? [];
    const [result, ...others] = resultsOf(called);
    if (reads.length !== 1 || result?.type !== "CallExpression" || others.length > 0) return false;
    const [target, marks] = result.arguments;
    const isAssign = this.#module.textOf(result.callee) === "Object.assign";
    return isAssign && target === reads[0] && marks?.type === "ObjectExpression";
  }

  /** Whether an object is used only as the ranges of actions and properties. */
  #isRanges(object: SyntaxNode): boolean {
    const parent = this.#module.parentOf(object)!;
    if (parent.type === "VariableDeclarator" && parent.id.type === "Identifier") {
      const reads = this.#module.readsOf(parent.id) ?? [];
      return reads.length > 0 && reads.every((read) => this.#isRanges(read));
    }
    return parent.type === "CallExpression" && TAKES_RANGES.test(propertyName(parent.callee) ?? "");
  }
}

/** Returns the object of `object[key]` or `Object.values(object)`, or a pattern with a computed key; else null. */
function readWithoutName(module: ParsedModule, node: SyntaxNode): SyntaxNode | null {
  switch (node.type) {
    case "MemberExpression":
      return propertyName(node) === null ? node.object : null;
    case "ObjectPattern":
      return keysOf(node).includes(null) ? node : null;
    case "CallExpression":
      return READS_FIELDS.test(module.textOf(node.callee)) ? node.arguments[0] : null;
    default:
      return null;
  }
}

/** Whether an expression certainly is a literal without this field. */
function lacksField(module: ParsedModule, object: SyntaxNode, name: string): boolean {
  const literal = module.declaredValueOf(object) ?? object;
  if (literal.type !== "ObjectExpression") return literal.type === "ArrayExpression";
  return keysOf(literal).every((key) => key !== null && key !== name);
}

/** A computed key, a spread and a rest element give null. */
function keysOf({ properties }: NodeOf<"ObjectExpression" | "ObjectPattern">): (string | null)[] {
  return properties.map((one) => (one.type === "Property" ? keyName(one.key, one.computed) : null));
}

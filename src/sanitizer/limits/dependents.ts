/** Finds the declarations of a spec that an expression may influence. */
import { TEMPORAL_KINDS } from "../../spec/model/definitions.ts";
import { keyName, type ParsedModule, propertyName } from "../lint/parsed-module.ts";
import { isFunction, type NodeOf, type SyntaxNode } from "../lint/syntax.ts";
import { calls } from "./calls.ts";

/** The call that declares a property, or "model" for everything else, such as an action or an initial value. */
export type Dependent = NodeOf<"CallExpression"> | "model";

const PROPERTY_METHODS = ["invariant", "stepProperty", "reachable", ...TEMPORAL_KINDS];

/** These options of a declaration change no step, and no answer of a property. */
const DESCRIBING_OPTIONS = ["expected", "meaning", "explain"];

export function dependentsOf(
  module: ParsedModule,
  node: SyntaxNode,
  seen = new Set<SyntaxNode>(),
): Dependent[] {
  if (seen.has(node)) return [];
  seen.add(node);
  const parent = module.parentOf(node);
  if (parent === null) return ["model"];
  if (onlyDescribes(module, parent)) return [];
  if (parent.type === "IfStatement" && parent.test === node && onlyDeclaresGoals(parent)) return [];
  if (parent.type === "CallExpression" && declaresProperty(module, parent)) return [parent];
  const name = nameOfDefinition(module, parent);
  const next = (name && module.readsOf(name)) ?? [parent];
  return next.flatMap((one) => dependentsOf(module, one, seen));
}

/** The assumptions of a spec can only refuse its parameters. */
function onlyDescribes(module: ParsedModule, node: SyntaxNode): boolean {
  if (node.type !== "Property") return false;
  const key = keyName(node.key, node.computed) ?? "";
  const [, user] = module.ancestorsOf(node);
  if (key === "assumptions") return node.value.type === "ArrayExpression";
  return DESCRIBING_OPTIONS.includes(key) && calls(user, "action", "receive", ...PROPERTY_METHODS);
}

function onlyDeclaresGoals(node: SyntaxNode): boolean {
  if (node.type === "IfStatement") return !node.alternate && onlyDeclaresGoals(node.consequent);
  if (node.type === "BlockStatement") return node.body.length > 0 && node.body.every(onlyDeclaresGoals);
  return node.type === "ExpressionStatement" && calls(node.expression, "reachable");
}

/** A method of the spec itself may have the same name, and declare anything. */
function declaresProperty(module: ParsedModule, call: NodeOf<"CallExpression">): boolean {
  const isNamesake = (node: SyntaxNode): boolean =>
    (node.type === "Property" || node.type === "MethodDefinition") &&
    keyName(node.key, node.computed) === propertyName(call.callee);
  return calls(call, ...PROPERTY_METHODS) && !module.nodes.some(isNamesake);
}

/** Returns the name of a function or a constant that has an effect only where the code uses that name; else null. */
function nameOfDefinition(module: ParsedModule, node: SyntaxNode): SyntaxNode | null {
  if (node.type === "FunctionDeclaration") return node.id ?? null;
  if (node.type !== "VariableDeclarator" || !node.init) return null;
  const mayHaveEffect = (part: SyntaxNode): boolean =>
    part.start >= node.start && part.end <= node.end && hasEffect(module, part);
  return isFunction(node.init) || !module.nodes.some(mayHaveEffect) ? node.id : null;
}

function hasEffect(module: ParsedModule, node: SyntaxNode): boolean {
  if (node.type !== "CallExpression")
    return ["AssignmentExpression", "UpdateExpression", "NewExpression"].includes(node.type);
  return node.callee.type !== "MemberExpression" || module.globalNameOf(node.callee.object) !== "Math";
}

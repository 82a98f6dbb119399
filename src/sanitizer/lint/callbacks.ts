/** Refuses a callback that makes `every`, `some` or a similar method constant, such as a callback without `return`. */
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import {
  type FunctionNode,
  hasPart,
  isFunction,
  type NodeOf,
  returnsValue,
  type SyntaxNode,
} from "./syntax.ts";

const TESTS: ReadonlySet<string | null> = new Set([
  ...["every", "some", "filter", "filterNot", "count", "find", "findIndex", "findLast", "findLastIndex"],
  ...["takeWhile", "skipWhile", "takeUntil", "skipUntil", "findKey", "findEntry", "maxBy", "minBy", "sortBy"],
]);
const MAP_TESTS = /^(every|some|count|filter(Not)?|find(Key)?|forEach|map|reject|partition)$/;

export const callbacks: Rule = (module) => {
  /** The names of the methods that the spec defines. Their meaning is unknown, so their calls are not refused. */
  const ownMethods = new Set<string | null>();
  const suspects: [method: string, at: SyntaxNode, message: string][] = [];
  const noteMethod = (node: NodeOf<"Property" | "MethodDefinition" | "PropertyDefinition">): void => {
    if (node.value && module.isOwn(node) && isFunction(module.declaredValueOf(node.value) ?? node.value))
      ownMethods.add(keyName(node.key, node.computed));
  };
  return {
    Property: noteMethod,
    MethodDefinition: noteMethod,
    PropertyDefinition: noteMethod,
    CallExpression({ callee, arguments: [test] }) {
      if (callee.type !== "MemberExpression" || !test || !isFunction(test) || !module.isOwn(test)) return;
      const method = propertyName(callee)!;
      const suspect = (name: string, what: string) =>
        suspects.push([name, callee.property, `calls ${method}() ${what}`]);
      if (TESTS.has(method) && test.async)
        suspect(method, "with a function that returns a promise; the function must not be async");
      else if (TESTS.has(method) && test.body.type === "BlockStatement" && !hasPart(test.body, answers))
        suspect(method, "with a function that returns nothing; did you forget return?");
      const source = callee.object.type === "CallExpression" ? propertyName(callee.object.callee) : null;
      // A mailbox is a Map from message to count, and a Map passes the value to its callback first.
      if ((source === "mailbox" || source === "sent") && MAP_TESTS.test(method) && readsField(module, test))
        suspect(
          source,
          "on a mailbox with a function that treats its first argument as the message; the message is the second argument: (count, message) => ...",
        );
    },
    finish() {
      for (const [method, at, message] of suspects) if (!ownMethods.has(method)) module.refuse(at, message);
    },
  };
};

const answers = (node: SyntaxNode): boolean => returnsValue(node) || node.type === "ThrowStatement";

/** Whether a function reads a field of its only parameter, which shows that it does not expect a number. */
function readsField(module: ParsedModule, { params }: FunctionNode): boolean {
  if (params.length !== 1) return false;
  if (params[0].type === "ObjectPattern") return true;
  return (module.variableOf(params[0])?.references ?? []).some(({ identifier }) => {
    const parent = module.parentOf(identifier as SyntaxNode)!;
    const name =
      parent.type === "MemberExpression" && parent.object === identifier ? propertyName(parent) : null;
    return name !== null && !(name in Number.prototype);
  });
}

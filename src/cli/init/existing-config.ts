/** Says what a project's configuration lacks. It does not run the file, because its imports may not be installed yet. */

import { parse } from "../../load/typescript-syntax.ts";
import { type Node, partsOf } from "../../sanitizer/lint/syntax.ts";
import { orElse } from "../../system/errors.ts";

const LACKS_STRICT =
  'has no "strict" beside "checks", so a check passes even if a note reports a likely mistake; add "strict: true"';

/** Returns null if the configuration needs no change. */
export function configLacks(source: string, spec: string): string | null {
  const lacks: string[] = [];
  if (!source.includes(spec)) lacks.push(`does not list ${spec}, so dscheck ci does not check that spec`);
  // `dscheck ci` reports a syntax error itself.
  const program = orElse(() => parse(source), null);
  if (program !== null && lacksStrict(program)) lacks.push(LACKS_STRICT);
  return lacks.length === 0 ? null : lacks.join(". It also ");
}

/** Whether the code has a configuration that sets `strict` neither for all checks at once, nor for each of them. */
function lacksStrict(node: Node): boolean {
  const checks = fieldOf(node, "checks");
  if (checks === null) return partsOf(node).some(lacksStrict);
  const isSetForEach = checks.type === "ArrayExpression" && partsOf(checks).every(hasStrict);
  return !hasStrict(node) && !isSetForEach;
}

function hasStrict(node: Node): boolean {
  return fieldOf(node, "strict") !== null;
}

/** Returns the value of a field, if the node is an object literal that has it. */
function fieldOf(node: Node, name: string): Node | null {
  if (node.type !== "ObjectExpression") return null;
  for (const field of node.properties) {
    if (field.type !== "Property") continue;
    const { key, computed, value } = field;
    if (key.type === "Identifier" && !computed && key.name === name) return value;
    if (key.type === "Literal" && key.value === name) return value;
  }
  return null;
}

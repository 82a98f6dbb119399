/**
 * Rewrites a bundle so that it reports each comparison of two objects by identity (see engine/split/identity.ts).
 * `a === b` becomes a call of the same length, so the source map stays true for all but the left operand, which moves by
 * two columns.
 */
import { COMPARED } from "../../engine/split/identity.ts";
import { type Node, parseJavaScript, partsOf } from "../../guard/lint/syntax.ts";

const OBJECT_IS = "Object.is";

/** The function for each comparison has a name of one letter. */
const NAMES: Readonly<Record<string, string>> = {
  "===": "\u1401",
  "!==": "\u1402",
  "==": "\u1403",
  "!=": "\u1404",
  [OBJECT_IS]: "\u1405",
  switch: "\u1406",
};

const FUNCTIONS = Object.entries(NAMES)
  .map(([operator, name]) => {
    if (operator === "switch") return `function ${name}(a) { ${NAMES["==="]}(a, a); return a; }`;
    const result = operator === OBJECT_IS ? `${OBJECT_IS}(a, b)` : `a ${operator} b`;
    const report = `globalThis[Symbol.for("${COMPARED}")]?.(a, b)`;
    return `function ${name}(a, b) { if (a && b && typeof a === "object" && typeof b === "object") ${report}; return ${result}; }`;
  })
  .join(" ");

/** Replaces `length` characters at a position. */
type Edit = readonly [at: number, length: number, text: string];

/** `text`: a module as esbuild prints it. Returns null if it cannot be rewritten. */
export function reportingComparisons(text: string): string | null {
  if (Object.values(NAMES).some((name) => text.includes(name))) return null;
  const module = parseJavaScript(text);
  const edits: Edit[] = [];
  if (!addEdits(module, text, edits)) return null;
  edits.push([partsOf(module).at(-1)!.end, 0, `;${FUNCTIONS}`]);
  let made = "";
  let from = 0;
  // Edits at one position stay in their order.
  for (const [at, length, put] of edits.sort(([a], [b]) => a - b)) {
    made += text.slice(from, at) + put;
    from = at + length;
  }
  return made + text.slice(from);
}

/** Returns false if an operator does not stand where esbuild puts it. */
function addEdits(node: Node, text: string, edits: Edit[]): boolean {
  if (node.type === "SwitchStatement") {
    const { discriminant, cases } = node;
    edits.push([discriminant.start, 0, `${NAMES.switch}((`]);
    const isDone = addEdits(discriminant, text, edits);
    edits.push([discriminant.end, 0, "))"]);
    return isDone && cases.every((one) => addEdits(one, text, edits));
  }
  if (node.type === "MemberExpression" && text.slice(node.start, node.end) === OBJECT_IS)
    edits.push([node.start, OBJECT_IS.length, NAMES[OBJECT_IS]!.padEnd(OBJECT_IS.length)]);
  if (
    node.type !== "BinaryExpression" ||
    NAMES[node.operator] === undefined ||
    partsOf(node).some(isNoObject)
  )
    return partsOf(node).every((part) => addEdits(part, text, edits));
  const { left, right, operator } = node;
  const closing = new RegExp(`^[\\s)]*?(?= ${operator} )`).exec(text.slice(left.end, right.start));
  edits.push([node.start, 0, `${NAMES[operator]}(`]);
  if (closing === null || !addEdits(left, text, edits)) return false;
  edits.push([left.end + closing[0].length, operator.length + 2, ",".padEnd(operator.length - 1)]);
  if (!addEdits(right, text, edits)) return false;
  edits.push([node.end, 0, ")"]);
  return true;
}

function isNoObject({ type }: Node): boolean {
  return type === "Literal" || type === "UnaryExpression";
}

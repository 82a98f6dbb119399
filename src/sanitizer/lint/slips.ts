/**
 * Finds slips that make a condition constant, and that neither the types nor a search can show: a property that ignores
 * one of its parameters, a `leadsTo` whose two tests are the same, and a comparison with a misspelt string.
 */
import { isNear } from "../../spec/did-you-mean.ts";
import { keyName, type ParsedModule, propertyName } from "./parsed-module.ts";
import type { Rule } from "./rule.ts";
import type { NodeOf, SyntaxNode } from "./syntax.ts";

/** The number of states that the test of each kind of property gets before its parameters. */
const STATE_COUNTS: ReadonlyMap<string | null, number> = new Map([
  ["invariant", 1],
  ["stepProperty", 2],
]);

/** Shorter words are often near each other by chance, and a spec often computes those with digits. */
const WORD = /^[a-z][a-z_-]{4,}$/i;

const READERS = /^JSON\.parse$|readFile(Sync)?\d*$/;

type Test = NodeOf<"ArrowFunctionExpression">;

export const slips: Rule = (module) => ({
  CallExpression({ callee, arguments: [first, ...rest] }) {
    const name = first === undefined ? null : keyName(first, true);
    const tests = rest.filter((one) => one.type === "ArrowFunctionExpression");
    if (name === null || tests.length === 0 || !isUsers(module, callee)) return;
    const stateCount = STATE_COUNTS.get(propertyName(callee));
    // A premise may read what the test ignores.
    if (stateCount !== undefined && !hasPremise(rest.at(-1)!))
      noteIgnored(module, name, tests[0], stateCount);
    if (propertyName(callee) === "leadsTo" && tests.length === 2) noteSameTests(module, name, tests);
  },
  finish: () => noteMisspelt(module),
});

function isUsers(module: ParsedModule, node: SyntaxNode): boolean {
  return module.isOwn(node) && module.fileOf(node)?.isPackaged !== true;
}

function hasPremise(last: SyntaxNode): boolean {
  if (last.type !== "ObjectExpression") return false;
  return last.properties.some(
    (one) => one.type !== "Property" || keyName(one.key, one.computed) === "premise",
  );
}

function noteIgnored(module: ParsedModule, property: string, { params }: Test, stateCount: number): void {
  const isRead = (name: SyntaxNode): boolean =>
    module.variableOf(name)?.references.some((one) => one.isRead()) ?? true;
  const states = params.slice(0, stateCount);
  const pattern = params.at(stateCount);
  const fields = pattern?.type === "ObjectPattern" ? pattern.properties : [];
  const names = [
    // A test that reads no state at all is no slip of one name.
    ...(states.some(isRead) ? states : []),
    ...fields.flatMap((field) => (field.type === "Property" ? field.value : [])),
  ];
  for (const node of names) {
    if (node.type !== "Identifier" || node.name.startsWith("_") || isRead(node)) continue;
    const message = `Property ${property} never reads one of its parameters. Use that parameter, remove it, or begin its name with _`;
    module.found.slips.push({ kind: "trivial", name: property, message, node });
  }
}

function noteSameTests(module: ParsedModule, property: string, [cause, effect]: readonly Test[]): void {
  if (module.textOf(cause) !== module.textOf(effect)) return;
  const message = `Both tests of ${property} are the same, so it holds in every behaviour. Correct one of them`;
  module.found.slips.push({ kind: "trivial", name: property, message, node: effect });
}

/** Notes each word that the bundle only compares with, if it makes a word that differs by a typo. */
function noteMisspelt(module: ParsedModule): void {
  const compared = new Map<string, SyntaxNode>();
  const made = new Set<string>();
  // A string may also come from a key, or from a part of a longer text.
  const known = new Set<string>();
  const noteParts = (text: string): void => {
    for (const part of [text, ...text.split(/[^\w-]+/)]) known.add(part);
  };
  for (const node of module.nodes) {
    // Data from outside the source may hold any string.
    if (node.type === "CallExpression" && READERS.test(module.textOf(node.callee)) && module.isOwn(node))
      return;
    if (node.type === "Property") known.add(keyName(node.key, node.computed) ?? "");
    if (node.type === "TemplateElement") noteParts(node.value.raw);
    if (node.type !== "Literal" || typeof node.value !== "string") continue;
    const other = comparedWith(module, node);
    if (other === null) {
      noteParts(node.value);
      if (WORD.test(node.value) && module.isOwn(node)) made.add(node.value);
    } else if (WORD.test(node.value) && isUsers(module, node) && !isMadeElsewhere(module, other))
      compared.set(node.value, node);
  }
  for (const [word, node] of compared) {
    const meant = known.has(word) ? undefined : [...made].find((one) => isNear(one, word));
    if (meant === undefined) continue;
    const message = `The spec compares a value with "${word}", but never makes that string; it does make "${meant}". Correct one of the two`;
    module.found.slips.push({ kind: "misspelt", name: word, message, node });
  }
}

/** JavaScript makes the names of types, and dscheck those of the built-in actions. */
function isMadeElsewhere(module: ParsedModule, value: SyntaxNode): boolean {
  return /^typeof |action|process\.env|\.name$/i.test(module.textOf(value));
}

/** Returns the value that a literal is tested for equality with; null if it has another use. */
function comparedWith(module: ParsedModule, literal: SyntaxNode): SyntaxNode | null {
  const parent = module.parentOf(literal)!;
  if (parent.type === "SwitchCase")
    return (module.parentOf(parent) as NodeOf<"SwitchStatement">).discriminant;
  if (parent.type !== "BinaryExpression" || !/^[!=]=/.test(parent.operator)) return null;
  return parent.left === literal ? parent.right : parent.left;
}

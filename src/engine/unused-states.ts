/**
 * Finds calls whose result a spec ignores: `s.set(x, 1);` as a statement does nothing, as states do not change. The run
 * shows that a state was not used; the text shows that it cannot have been. Only both together are a mistake: a state
 * that is made and then not needed may be meant.
 *
 * It reads the module that esbuild printed, in which every statement begins on a line of its own and ends with a
 * semicolon. A result counts as used if this file does not understand the text around it.
 */
import type { SourceLocation } from "../spec/call-site.ts";
import { ASKED } from "../spec/thrown-away.ts";
import { linesOf, wordPattern } from "./module-text.ts";

export function isThrownAway({ file, line, column }: SourceLocation): boolean {
  const lines = linesOf(file);
  if (lines === null) return false;
  const first = beginningOf(lines, line - 1);
  const before = lines.slice(first, line - 1).reduce((length, text) => length + text.length + 1, 0);
  return isIgnored(lines.slice(first).join("\n"), before + column - 1);
}

/** Whether the spec writes `undefined` among the arguments of a call. `place`: of the name of the function. */
export function saysUndefined(place: SourceLocation | null): boolean {
  return place !== null && /\bundefined\b|\bvoid 0\b/.test(textOfCall(place));
}

/** Returns the text of a call with its arguments; empty if the text of the module is not known. */
function textOfCall({ file, line, column }: SourceLocation): string {
  const text =
    linesOf(file)
      ?.slice(line - 1)
      .join("\n")
      .slice(column - 1) ?? "";
  return text.slice(0, Math.max(0, endOfBrackets(text, text.indexOf("("))));
}

/**
 * Returns the line on which the statement begins that a line belongs to. Its last line, such as `});`, is indented like
 * its first.
 */
function beginningOf(lines: readonly string[], from: number): number {
  const depth = depthOf(lines[from]!);
  let at = from;
  while (at > 0 && (depthOf(lines[at]!) > depth || /^\s*([)\]}]|$)/.test(lines[at]!))) at--;
  return at;
}

function depthOf(line: string): number {
  return line.search(/\S|$/);
}

/**
 * Methods of collections and records that return a changed one. Those of arrays, and of Map and Set, change the object
 * itself.
 */
const CHANGES =
  "set|setIn|update|updateIn|merge|mergeIn|mergeDeep|mergeDeepIn|delete|deleteIn|remove|removeIn|push|pop|shift|unshift|insert|add|union|subtract|intersect|clear";

/** A statement that calls such a method and ignores the result. */
export interface IgnoredChange {
  /** Position of the expression that is to change: `s.get(log)` in `s.get(log).push(1);`. */
  readonly from: number;
  readonly to: number;
  readonly end: number;
}

/** Finds all such statements in a module. */
export function changesIn(text: string): IgnoredChange[] {
  const changes: IgnoredChange[] = [];
  for (const { index, 0: line } of text.matchAll(new RegExp(`^ *[\\w$].*\\.(?:${CHANGES})\\(.*$`, "gm"))) {
    const start = index + afterConditions(line);
    const call = lastCall(text, start);
    if (call === null || !text.startsWith(");", call.end - 1) || !CHANGING.test(call.name)) continue;
    const to = start + text.slice(start, call.at).replace(/\??\.$/, "").length;
    if (to > start && text.slice(start, to) !== "super") changes.push({ from: start, to, end: call.end });
  }
  return changes;
}

const CHANGING = new RegExp(`^(?:${CHANGES})$`);

/** Beginnings of an expression whose value is ignored if the character `ends` follows it. */
const IGNORING: readonly { readonly begins: RegExp; readonly ends: string }[] = [
  { begins: /(?=[\w$])/y, ends: ";" },
  // A variable that is not named again.
  { begins: /(?:const|let|var) (?<name>[\w$]+) = /y, ends: ";" },
  { begins: /.*\.forEach\((?:\([^()]*\)|[\w$]+) => /y, ends: ")" },
];

/**
 * Whether the result of a call is ignored. `text` begins with the statement; `call` is the position of the method's
 * name.
 */
function isIgnored(text: string, call: number): boolean {
  const start = afterConditions(text);
  return IGNORING.some(({ begins, ends }) => {
    begins.lastIndex = start;
    const match = begins.exec(text);
    if (match === null) return false;
    const chain = endOfChain(text, start + match[0].length, call);
    if (chain === -1) return false;
    const end = text.startsWith(ASKED, chain) ? endOfBrackets(text, chain + ASKED.length - 1) : chain;
    if (text[end] !== ends) return false;
    const name = match.groups?.name;
    return name === undefined || !isNamedAfter(text, end, name);
  });
}

/** Returns where the statement begins that follows `if (...)`, `else` or a loop on the same line. */
function afterConditions(text: string): number {
  const condition = /else |(?:if|for|while) (?=\()/y;
  let at = depthOf(text);
  for (;;) {
    condition.lastIndex = at;
    const match = condition.exec(text);
    if (match === null) return at;
    const end = match[0] === "else " ? condition.lastIndex : endOfBrackets(text, condition.lastIndex) + 1;
    if (end === 0) return at;
    at = end;
  }
}

/**
 * Returns the end of the chain, such as `s.get(x).set(x, 1)`, that begins at `from`, if the call is the last one in it;
 * else -1.
 */
function endOfChain(text: string, from: number, call: number): number {
  const last = lastCall(text, from);
  return last?.at === call ? last.end : -1;
}

/**
 * Returns the last name in the chain that begins at `from`, and the end of the chain; null if there is no such name.
 */
function lastCall(
  text: string,
  from: number,
): { readonly at: number; readonly name: string; readonly end: number } | null {
  const link = /\??\.?(?<name>[\w$]+)|(?<opens>[([])/y;
  let last = -1;
  let name = "";
  let at = from;
  for (;;) {
    link.lastIndex = at;
    const match = link.exec(text);
    if (match === null) return last === -1 ? null : { at: last, name, end: at };
    if (match.groups!.opens === undefined) {
      name = match.groups!.name!;
      at = link.lastIndex;
      last = at - name.length;
    } else at = endOfBrackets(text, at);
    if (at === -1) return null;
  }
}

const TOKEN = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\(?:.|\n))*`|[([{]|[)\]}]|[^"'`()[\]{}]+/y;

/** Returns the end of the bracket that opens at `from`; -1 if it is not closed. */
export function endOfBrackets(text: string, from: number): number {
  let depth = 0;
  TOKEN.lastIndex = from;
  for (let match = TOKEN.exec(text); match !== null; match = TOKEN.exec(text)) {
    if (/^[([{]/.test(match[0])) depth++;
    else if (/^[)\]}]/.test(match[0]) && --depth === 0) return TOKEN.lastIndex;
  }
  return -1;
}

/** Whether a name occurs after a statement, in the same block. */
function isNamedAfter(text: string, end: number, name: string): boolean {
  const depth = depthOf(text);
  const rest = text.slice(end).split("\n").slice(1);
  const blockEnd = rest.findIndex((line) => line !== "" && depthOf(line) < depth);
  const block = rest.slice(0, blockEnd === -1 ? rest.length : blockEnd).join("\n");
  return wordPattern(name).test(block);
}

/** Parses the configuration of a model, TLC's `.cfg` file. */

import { didYouMean } from "../../spec/did-you-mean.ts";
import { misconfigured, TlaError, unsupported } from "../errors.ts";
import { quoted } from "../values/text.ts";
import { TokenCursor } from "./cursor.ts";
import { isOperator } from "./expressions.ts";
import { type SourceText, tokensOf } from "./lexer.ts";
import { KEYWORDS as RESERVED } from "./symbols.ts";
import type { Name } from "./tree.ts";

/** An array stands for a set. */
export type ConfigValue =
  boolean | number | { readonly text: string; readonly isModelValue: boolean } | ConfigValue[];

/**
 * One constant: `name = value`, `name(args) = value` or `name <- replacement`. `[module]` may precede the right side.
 */
export interface ConfigConstant extends Name {
  readonly module: Name | null;
  readonly args: readonly ConfigValue[];
  /** The right side as text. */
  readonly text: string;
  readonly value: ConfigValue | null;
  readonly replacement: Name | null;
}

/** `name <- [_] other` overrides `name` in whichever module defines it. Converted Toolbox models use this. */
export const DEFINING_MODULE = "_";

const SINGLE = ["SPECIFICATION", "INIT", "NEXT", "VIEW", "SYMMETRY", "ALIAS", "_PERIODIC"] as const;
const SEVERAL = [
  "INVARIANT",
  "PROPERTY",
  "CONSTRAINT",
  "ACTION_CONSTRAINT",
  "POSTCONDITION",
  "_POSSIBLE",
] as const;
const UNSUPPORTED = ["_RL_REWARD"];

export type Section = (typeof SINGLE)[number] | (typeof SEVERAL)[number];

export interface TlcConfig {
  readonly constants: readonly ConfigConstant[];
  readonly names: Readonly<Record<Section, readonly Name[]>>;
  readonly checksDeadlock: boolean;
}

const SECTIONS = new Map<string, Section>([
  ...[...SINGLE, ...SEVERAL].map((section) => [section, section] as const),
  ...SEVERAL.map((section) => [`${section.replace(/Y$/, "IE")}S`, section] as const),
]);
export const KEYWORDS = [...SECTIONS.keys(), "CONSTANT", "CONSTANTS", "CHECK_DEADLOCK", ...UNSUPPORTED];

const INTEGER_MAX = 2 ** 31 - 1;

export function parseConfig(source: SourceText): TlcConfig {
  const cursor = new TokenCursor(tokensOf(source));
  const constants: ConfigConstant[] = [];
  const names = {} as Record<Section, Name[]>;
  for (const section of SECTIONS.values()) names[section] = [];
  let checksDeadlock: boolean | null = null;
  const isInSection = (): boolean => cursor.peek().kind !== "end" && !KEYWORDS.includes(cursor.peek().text);
  const listed = (keyword: string): Name => withoutExpression(cursor, `${keyword} Name`, () => path(cursor));
  while (cursor.peek().kind !== "end") {
    const { text, place } = cursor.peek();
    if (isInSection()) {
      const { message } = cursor.unexpected("a keyword such as CONSTANT, SPECIFICATION or INVARIANT");
      throw new TlaError("syntax", place, `${message}${didYouMean(text, KEYWORDS)}`);
    }
    if (UNSUPPORTED.includes(text))
      throw unsupported(place, text, "remove it, since it only guides TLC's simulation");
    cursor.next();
    const section = SECTIONS.get(text);
    if (text === "CHECK_DEADLOCK") {
      if (!["TRUE", "FALSE"].includes(cursor.peek().text)) throw cursor.unexpected("TRUE or FALSE");
      if (checksDeadlock !== null) throw misconfigured(place, `${text} is given twice; keep one`);
      checksDeadlock = cursor.next().text === "TRUE";
    } else if (section === undefined) while (isInSection()) constants.push(constant(cursor));
    else if (SEVERAL.some((one) => one === section)) while (isInSection()) names[section].push(listed(text));
    else if (!isInSection()) throw cursor.unexpected(`a name after ${text}`);
    else if (names[section].push(listed(text)) > 1)
      throw misconfigured(place, `${text} is given twice; keep one`);
  }
  return { constants, names, checksDeadlock: checksDeadlock ?? true };
}

/** Parses a single value, in the syntax of the right side of `=`. */
export function parseConfigValue(source: SourceText): ConfigValue {
  const cursor = new TokenCursor(tokensOf(source));
  const read = value(cursor);
  if (cursor.peek().kind !== "end") throw cursor.unexpected("the end of the value");
  return read;
}

/** Reads `Name` or `M!Name`. Reserved words of TLA+ are accepted as names. */
function path(cursor: TokenCursor): Name {
  const symbol = cursor.symbol();
  const isName = isOperator(symbol) || (RESERVED.has(symbol) && !KEYWORDS.includes(symbol));
  let { name, place } = isName ? cursor.nextAsName() : cursor.name();
  while (cursor.take("!")) name += `!${cursor.name().name}`;
  return { name, place };
}

function constant(cursor: TokenCursor): ConfigConstant {
  const name = path(cursor);
  const args = cursor.take("(") ? cursor.list(() => value(cursor)) : [];
  if (args.length > 0) cursor.expect(")");
  const isReplaced = args.length === 0 && cursor.take("<-");
  if (!isReplaced && !cursor.take("=")) throw cursor.unexpected(`= or <- after ${name.name}`);
  const right = withoutExpression(cursor, `${name.name} <- Name`, () => rightSide(cursor, isReplaced));
  return { ...name, args, ...right };
}

function rightSide(cursor: TokenCursor, isReplaced: boolean): Omit<ConfigConstant, keyof Name | "args"> {
  const moduleName = (): Name =>
    cursor.symbol() === DEFINING_MODULE ? cursor.nextAsName() : cursor.name("the name of a module");
  const module = cursor.take("[") ? moduleName() : null;
  if (module !== null) cursor.expect("]");
  if (isReplaced) {
    const replacement = path(cursor);
    return { module, text: replacement.name, value: null, replacement };
  }
  const given = value(cursor);
  return { module, text: written(given), value: given, replacement: null };
}

/** Reads an item. On a syntax error in or right after it, adds the hint that a .cfg cannot contain expressions. */
function withoutExpression<T>(cursor: TokenCursor, remedy: string, item: () => T): T {
  try {
    const read = item();
    const { kind, text } = cursor.peek();
    const isWord = kind === "name" || RESERVED.has(text);
    const isAssigned = isOperator(cursor.symbol()) && ["=", "<-", "("].includes(cursor.symbol(1));
    if (kind === "end" || isWord || isAssigned) return read;
    throw cursor.unexpected("a name or a keyword");
  } catch (error) {
    const { kind, text } = cursor.peek();
    const hasOtherCause =
      kind === "end" || text === "," || KEYWORDS.includes(text) || Number(text) > INTEGER_MAX;
    if (!(error instanceof TlaError) || hasOtherCause) throw error;
    const advice = `a configuration cannot contain expressions, so define Name == ... in the module and write ${remedy}`;
    throw new TlaError("syntax", error.at, `${error.message}; ${advice}`);
  }
}

function value(cursor: TokenCursor): ConfigValue {
  const opening = cursor.peek();
  if (cursor.take("{")) {
    const members = cursor.symbol() === "}" ? [] : cursor.list(() => value(cursor));
    cursor.expect("}", opening);
    return members;
  }
  const isNegative = cursor.peek(1).kind === "number" && cursor.take("-");
  const { kind, text } = cursor.peek();
  if (kind === "number" && Number(text) > INTEGER_MAX) throw cursor.unexpected(`a number <= ${INTEGER_MAX}`);
  // A model value may be named like a keyword, such as VIEW. But in `N = VIEW v`, VIEW is a keyword and N has no value.
  const beginsSection =
    KEYWORDS.includes(text) &&
    cursor.peek(1).kind === "name" &&
    !KEYWORDS.includes(cursor.peek(1).text) &&
    !["=", "<-", "("].includes(cursor.symbol(2));
  if (kind !== "string" && (!/^\w+$/.test(text) || beginsSection))
    throw cursor.unexpected("a number, a string, a model value or a set of these");
  cursor.next();
  if (kind === "number") return isNegative ? 0 - Number(text) : Number(text);
  if (kind === "name" && (text === "TRUE" || text === "FALSE")) return text === "TRUE";
  // TLC does not interpret backslash escapes in the strings of a configuration.
  return kind === "string"
    ? { text: quoted(text).slice(1, -1), isModelValue: false }
    : { text, isModelValue: true };
}

function written(given: ConfigValue): string {
  if (Array.isArray(given)) return `{${given.map(written).join(", ")}}`;
  if (typeof given !== "object") return String(given).toUpperCase();
  return given.isModelValue ? given.text : `"${given.text}"`;
}

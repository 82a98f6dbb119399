/** Turns the text of a module or a configuration into tokens. Drops comments, including any PlusCal code in them. */

import type { SourceLocation } from "../../spec/call-site.ts";
import { TlaError } from "../errors.ts";
import { KEYWORDS, SPELLINGS } from "./symbols.ts";

export interface SourceText {
  readonly file: string;
  readonly text: string;
  /** Set if the text was generated from the file: maps each line of the text to a line of the file. */
  readonly lines?: readonly number[] | undefined;
}

export interface Token {
  /** "symbol" includes keywords and the lines `----` and `====`. "step" labels a proof step, as in `<1>2`. */
  readonly kind: "name" | "symbol" | "number" | "decimal" | "string" | "step" | "end";
  /** The canonical spelling of a symbol, the content of a string, or the decimal digits of a number. */
  readonly text: string;
  readonly written: string;
  readonly place: SourceLocation;
  /** The token's column for aligning bulleted `/\` and `\/` lists. A tab advances to the next multiple of eight. */
  readonly indent: number;
  /** Whether the token may begin an item of a bulleted list. `\land` and `\lor` may not. */
  readonly isBullet: boolean;
}

const TAB_WIDTH = 8;
const MODULE_START = /-{4,}[ \t]*MODULE\b/g;
const SYMBOL_LENGTH_MAX = Math.max(...[...SPELLINGS.keys()].map(({ length }) => length));
const ESCAPES = new Map(Object.entries({ '"': '"', "\\": "\\", n: "\n", t: "\t", r: "\r", f: "\f" }));
const NUMBER_SETS = new Map(Object.entries({ ℕ: "Nat", ℤ: "Int", ℝ: "Real" }));

/** Returns the tokens of the module in a file. Ignores the text before and after the module. */
export function tokensOfModule(source: SourceText): Token[] {
  const lexer = lexerOf(source);
  const tokens: Token[] = [];
  for (let depth = 0; depth > 0 || (tokens.length === 0 && lexer.seekModule());) {
    const token = lexer.next();
    if (token.kind === "end") break;
    if (tokens.length === 0) depth = 1;
    else if (token.kind === "symbol" && token.text === "====") depth--;
    else if (token.text === "MODULE" && tokens.length > 1 && tokens.at(-1)!.text === "----") depth++;
    tokens.push(token);
  }
  return [...tokens, lexer.end()];
}

export function tokensOf(source: SourceText): Token[] {
  const lexer = lexerOf(source);
  const tokens: Token[] = [];
  do tokens.push(lexer.next());
  while (tokens.at(-1)!.kind !== "end");
  return tokens;
}

/** The decoder gives every invalid byte as U+FFFD, so different strings would become equal. */
function refuseInvalidByte(written: string, place: SourceLocation): void {
  if (written.includes("\ufffd"))
    throw new TlaError(
      "syntax",
      place,
      `${written} has a byte that is not valid UTF-8; save the file as UTF-8`,
    );
}

function lexerOf({ file, text: raw, lines }: SourceText) {
  const source = raw.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  const here = { at: 0, line: 1, column: 1, indent: 0 };
  return { seekModule, end, next };

  function seekModule(): boolean {
    MODULE_START.lastIndex = here.at;
    const found = MODULE_START.exec(source);
    if (found !== null) advance(found.index - here.at);
    return found !== null;
  }

  function end(): Token {
    return { kind: "end", text: "", written: "", place: placeHere(), indent: -1, isBullet: false };
  }

  function next(): Token {
    skipBlanks();
    if (here.at >= source.length) return end();
    const place = placeHere();
    const indent = here.indent;
    const start = here.at;
    const [kind, text] = readWord() ?? readSymbol();
    const isBullet = kind === "symbol" && (text === "/\\" || text === "\\/") && here.at - start <= 2;
    return { kind, text, written: source.slice(start, here.at), place, indent, isBullet };
  }

  function readWord(): [Token["kind"], string] | null {
    const text = take(/[WS]F_|\d+\.\d+|\w+|[ℕℤℝ]/y);
    if (text === null) return null;
    if (KEYWORDS.has(text) || text === "WF_" || text === "SF_") return ["symbol", text];
    if (/^[\d.]+$/.test(text)) return [text.includes(".") ? "decimal" : "number", text];
    return ["name", NUMBER_SETS.get(text) ?? text];
  }

  function readSymbol(): [Token["kind"], string] {
    if (source[here.at] === '"') return ["string", readString()];
    const line = take(/-{4,}|={4,}/y);
    if (line !== null) return ["symbol", line.slice(0, 4)];
    const step = take(/<(\d+|[+*])>(?!>)\w*\.*/y);
    if (step !== null) return ["step", step];
    const digits = take(/\\(b[01]+|o[0-7]+|h[\da-f]+)/iy);
    if (digits !== null) return ["number", String(BigInt(`0${digits.slice(1).replace(/^h/i, "x")}`))];
    for (let length = source[here.at] === "\\" ? SYMBOL_LENGTH_MAX : 4; length > 0; length--) {
      const written = source.slice(here.at, here.at + length);
      const symbol = SPELLINGS.get(written);
      if (symbol === undefined) continue;
      advance(written.length);
      return ["symbol", symbol];
    }
    refuseInvalidByte(source[here.at], placeHere());
    const character = JSON.stringify(String.fromCodePoint(source.codePointAt(here.at)!));
    throw new TlaError("syntax", placeHere(), `expected a name, a number or an operator, found ${character}`);
  }

  function readString(): string {
    const place = placeHere();
    const written = take(/"(?:[^"\\\n]|\\.)*"/y);
    if (written === null) throw new TlaError("syntax", place, 'expected a closing " on the same line');
    refuseInvalidByte(written, place);
    return written.slice(1, -1).replace(/\\(.)/g, (all, letter: string) => {
      const meant = ESCAPES.get(letter);
      if (meant !== undefined) return meant;
      throw new TlaError(
        "syntax",
        place,
        `unknown string escape ${all}; use \\", \\\\, \\n, \\t, \\r or \\f`,
      );
    });
  }

  function skipBlanks(): void {
    for (;;) {
      if (take(/\s+|\\\*[^\n]*/y) !== null) continue;
      if (!source.startsWith("(*", here.at)) return;
      const marks = /\(\*|\*\)/g;
      marks.lastIndex = here.at + 2;
      for (let depth = 1; depth > 0;) {
        const mark = marks.exec(source);
        if (mark === null) throw new TlaError("syntax", placeHere(), "expected *) to close this comment");
        depth += mark[0] === "(*" ? 1 : -1;
      }
      advance(marks.lastIndex - here.at);
    }
  }

  function take(sticky: RegExp): string | null {
    sticky.lastIndex = here.at;
    const text = sticky.exec(source)?.[0] ?? null;
    if (text !== null) advance(text.length);
    return text;
  }

  function advance(count: number): void {
    const passed = source.slice(here.at, here.at + count);
    here.at += count;
    let lineStart = 0;
    for (let at = passed.indexOf("\n"); at >= 0; at = passed.indexOf("\n", lineStart)) {
      lineStart = at + 1;
      here.line++;
      here.column = 1;
      here.indent = 0;
    }
    here.column += count - lineStart;
    if (!passed.includes("\t", lineStart)) here.indent += count - lineStart;
    else
      for (let at = lineStart; at < count; at++)
        here.indent += passed[at] === "\t" ? TAB_WIDTH - (here.indent % TAB_WIDTH) : 1;
  }

  function placeHere(): SourceLocation {
    return { file, line: lines?.[here.line - 1] ?? here.line, column: here.column };
  }
}

/** Turns the text of a module or a configuration into tokens. Drops comments, including any PlusCal code in them. */
import { type Place, TlaError } from "../errors.ts";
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
  readonly place: Place;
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
  const lexer = new Lexer(source);
  const tokens: Token[] = [];
  for (let depth = 0; depth > 0 || (tokens.length === 0 && lexer.seekModule()); ) {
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
  const lexer = new Lexer(source);
  const tokens: Token[] = [];
  do tokens.push(lexer.next());
  while (tokens.at(-1)!.kind !== "end");
  return tokens;
}

class Lexer {
  readonly #file: string;
  readonly #text: string;
  readonly #lines: SourceText["lines"];
  #at = 0;
  #line = 1;
  #column = 1;
  #indent = 0;

  constructor({ file, text, lines }: SourceText) {
    this.#lines = lines;
    this.#file = file;
    this.#text = text.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n");
  }

  seekModule(): boolean {
    MODULE_START.lastIndex = this.#at;
    const found = MODULE_START.exec(this.#text);
    if (found !== null) this.#advance(found.index - this.#at);
    return found !== null;
  }

  end(): Token {
    return { kind: "end", text: "", written: "", place: this.#place(), indent: -1, isBullet: false };
  }

  next(): Token {
    this.#skipBlanks();
    if (this.#at >= this.#text.length) return this.end();
    const place = this.#place();
    const indent = this.#indent;
    const start = this.#at;
    const [kind, text] = this.#word() ?? this.#symbol();
    const isBullet = kind === "symbol" && (text === "/\\" || text === "\\/") && this.#at - start <= 2;
    return { kind, text, written: this.#text.slice(start, this.#at), place, indent, isBullet };
  }

  #word(): [Token["kind"], string] | null {
    const text = this.#take(/[WS]F_|\d+\.\d+|\w+|[ℕℤℝ]/y);
    if (text === null) return null;
    if (KEYWORDS.has(text) || text === "WF_" || text === "SF_") return ["symbol", text];
    if (/^[\d.]+$/.test(text)) return [text.includes(".") ? "decimal" : "number", text];
    return ["name", NUMBER_SETS.get(text) ?? text];
  }

  #symbol(): [Token["kind"], string] {
    if (this.#text[this.#at] === '"') return ["string", this.#string()];
    const line = this.#take(/-{4,}|={4,}/y);
    if (line !== null) return ["symbol", line.slice(0, 4)];
    const step = this.#take(/<(\d+|[+*])>(?!>)\w*\.*/y);
    if (step !== null) return ["step", step];
    const digits = this.#take(/\\(b[01]+|o[0-7]+|h[\da-f]+)/iy);
    if (digits !== null) return ["number", String(BigInt(`0${digits.slice(1).replace(/^h/i, "x")}`))];
    for (let length = this.#text[this.#at] === "\\" ? SYMBOL_LENGTH_MAX : 4; length > 0; length--) {
      const written = this.#text.slice(this.#at, this.#at + length);
      const symbol = SPELLINGS.get(written);
      if (symbol === undefined) continue;
      this.#advance(written.length);
      return ["symbol", symbol];
    }
    const character = JSON.stringify(String.fromCodePoint(this.#text.codePointAt(this.#at)!));
    throw new TlaError(
      "syntax",
      this.#place(),
      `expected a name, a number or an operator, found ${character}`,
    );
  }

  #string(): string {
    const place = this.#place();
    const written = this.#take(/"(?:[^"\\\n]|\\.)*"/y);
    if (written === null) throw new TlaError("syntax", place, 'expected a closing " on the same line');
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

  #skipBlanks(): void {
    for (;;) {
      if (this.#take(/\s+|\\\*[^\n]*/y) !== null) continue;
      if (!this.#text.startsWith("(*", this.#at)) return;
      const marks = /\(\*|\*\)/g;
      marks.lastIndex = this.#at + 2;
      for (let depth = 1; depth > 0; ) {
        const mark = marks.exec(this.#text);
        if (mark === null) throw new TlaError("syntax", this.#place(), "expected *) to close this comment");
        depth += mark[0] === "(*" ? 1 : -1;
      }
      this.#advance(marks.lastIndex - this.#at);
    }
  }

  #take(sticky: RegExp): string | null {
    sticky.lastIndex = this.#at;
    const text = sticky.exec(this.#text)?.[0] ?? null;
    if (text !== null) this.#advance(text.length);
    return text;
  }

  #advance(count: number): void {
    const passed = this.#text.slice(this.#at, this.#at + count);
    this.#at += count;
    let lineStart = 0;
    for (let at = passed.indexOf("\n"); at >= 0; at = passed.indexOf("\n", lineStart)) {
      lineStart = at + 1;
      this.#line++;
      this.#column = 1;
      this.#indent = 0;
    }
    this.#column += count - lineStart;
    if (!passed.includes("\t", lineStart)) this.#indent += count - lineStart;
    else
      for (let at = lineStart; at < count; at++)
        this.#indent += passed[at] === "\t" ? TAB_WIDTH - (this.#indent % TAB_WIDTH) : 1;
  }

  #place(): Place {
    return { file: this.#file, line: this.#lines?.[this.#line - 1] ?? this.#line, column: this.#column };
  }
}

/** A cursor over a list of tokens. It also builds the "expected ..." syntax errors. */
import { TlaError } from "../errors.ts";
import type { Token } from "./lexer.ts";
import type { Name } from "./tree.ts";

export class TokenCursor {
  readonly #tokens: readonly Token[];
  #at = 0;

  /** The last token must have the kind "end". */
  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  peek(ahead = 0): Token {
    return this.#tokens[this.#at + ahead] ?? this.#tokens.at(-1)!;
  }

  next(): Token {
    const token = this.peek();
    this.#at++;
    return token;
  }

  /** Returns the symbol or keyword `ahead` tokens from here, or "" for any other kind of token. */
  symbol(ahead = 0): string {
    const { kind, text } = this.peek(ahead);
    return kind === "symbol" ? text : "";
  }

  take(...symbols: readonly string[]): boolean {
    if (!symbols.includes(this.symbol())) return false;
    this.#at++;
    return true;
  }

  /** Consumes `symbol` or throws. `opening` is the token that requires the symbol, as IF requires THEN. */
  expect(symbol: string, opening?: Token): void {
    if (this.take(symbol)) return;
    const reason = opening && ` for the ${opening.text} at ${opening.place.line}:${opening.place.column}`;
    throw this.unexpected(`${symbol}${reason ?? ""}`);
  }

  name(expected = "a name"): Name {
    if (this.peek().kind !== "name") throw this.unexpected(expected);
    return this.nextAsName();
  }

  nextAsName(): Name {
    const { text, place } = this.next();
    return { name: text, place };
  }

  /** Reads one or more items, separated by commas. */
  list<T>(item: () => T): T[] {
    const items = [item()];
    while (this.take(",")) items.push(item());
    return items;
  }

  /** Reads an item. Also returns its source text, on one line and without comments. */
  withText<T>(item: () => T): [T, string] {
    const from = this.#at;
    const read = item();
    const words = this.#tokens.slice(from, this.#at).map(({ written, place }, at, all) => {
      const next = all[at + 1]?.place;
      const isJoined =
        next === undefined || (next.line === place.line && next.column === place.column + written.length);
      return isJoined ? written : `${written} `;
    });
    return [read, words.join("")];
  }

  unexpected(expected: string): TlaError {
    const { kind, text, place } = this.peek();
    const found = kind === "end" ? "the end of the file" : kind === "string" ? JSON.stringify(text) : text;
    return new TlaError("syntax", place, `expected ${expected}, found ${found}`);
  }
}

/** Locates the first error in invalid JSON (RFC 8259), because `JSON.parse` does not do so in every engine. */
import { inLine } from "./printable.ts";

const BLANKS = /[ \t\n\r]*/y;
const SCALAR = /true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
// biome-ignore lint/suspicious/noControlCharactersInRegex: JSON forbids them in strings
const STRING_PART = /[^"\\\u0000-\u001f]+|\\["\\/bfnrt]|\\u[\da-fA-F]{4}/y;

/** The number of characters shown on each side of the error. */
const CONTEXT = 24;

/** Returns a text like `unexpected NaN at column 9: {"time":NaN}`; null if the text is valid JSON. */
export function jsonMistake(text: string): string | null {
  const at = new Scanner(text).firstMistake();
  if (at === null) return null;
  const lines = text.slice(0, at).split("\n");
  const before = lines.at(-1)!;
  const [after] = /^[^\r\n]*/.exec(text.slice(at))!;
  const [found] = /^-?[A-Za-z]{1,20}|^./su.exec(text.slice(at)) ?? ["end"];
  const line = text.includes("\n") ? `line ${lines.length}, ` : "";
  const left = before.length > CONTEXT ? `...${before.slice(-CONTEXT)}` : before;
  const right = after.length > CONTEXT ? `${after.slice(0, CONTEXT)}...` : after;
  const around = `${left}${right}`.trim();
  return inLine(
    `unexpected ${found} at ${line}column ${before.length + 1}${around === "" ? "" : `: ${around}`}`,
  );
}

class Scanner {
  readonly #text: string;
  #at = 0;

  constructor(text: string) {
    this.#text = text;
  }

  /** Returns the offset of the first error, or null. It is iterative, so nesting cannot overflow the stack. */
  firstMistake(): number | null {
    const closers: string[] = [];
    for (;;) {
      if (closers.at(-1) === "}" && !(this.#string() && this.#symbol(":"))) return this.#at;
      const closer = this.#symbol("{") ? "}" : this.#symbol("[") ? "]" : null;
      if (closer === null) {
        if (!this.#match(SCALAR) && !this.#string()) return this.#at;
      } else if (!this.#symbol(closer)) {
        closers.push(closer);
        continue;
      }
      while (closers.length > 0 && this.#symbol(closers.at(-1)!)) closers.pop();
      this.#match(BLANKS);
      if (closers.length === 0) return this.#at === this.#text.length ? null : this.#at;
      if (!this.#symbol(",")) return this.#at;
    }
  }

  #string(): boolean {
    if (!this.#symbol('"')) return false;
    while (this.#match(STRING_PART));
    return this.#match(/"/y);
  }

  #symbol(symbol: string): boolean {
    this.#match(BLANKS);
    if (this.#text[this.#at] !== symbol) return false;
    this.#at++;
    return true;
  }

  #match(pattern: RegExp): boolean {
    pattern.lastIndex = this.#at;
    if (!pattern.test(this.#text)) return false;
    this.#at = pattern.lastIndex;
    return true;
  }
}

/**
 * Compares the expressions of a PlusCal algorithm with its translation. The algorithm is split into phrases wherever
 * the translator may rewrite it, and each phrase must occur in the translation. White space, parentheses, primes and
 * `[self]` are ignored.
 */
import { firstByKey } from "../base/maps.ts";

const TOKEN = /"(?:\\.|[^"\n])*"|\[\s*self\s*\]|:=|\|\||[<>=/]=|\|->|<<|>>|\\\/|\/\\|\\[a-zA-Z]+|\w+|\S/g;
const SYNONYMS: ReadonlyMap<string, string> = new Map([
  ["==", "="],
  ["∈", "\\in"],
  ["≔", ":="],
  ["‖", "||"],
]);
const KEYWORDS =
  "assert await begin call define do either else elsif end fair goto if macro or print procedure process return skip then variable variables when while with";
const SEPARATORS: ReadonlySet<string> = new Set(`${KEYWORDS} self [self] ; , : := || { }`.split(" "));
/** After one of these tokens, `name =` and `name \in` may declare the name. */
const DECLARING: ReadonlySet<string> = new Set("variable variables process procedure with ; ,".split(" "));
const IGNORED: ReadonlySet<string> = new Set(["(", ")", "'", "[self]"]);
const stemOf = (token: string): string => token.split("_", 1)[0];

/** Returns the first phrase of the algorithm that the translation lacks, or null. The texts must have no comments. */
export function missingPhrase(algorithm: string, translation: string): string | null {
  const known = tokensOf(translation).filter((token) => !IGNORED.has(token));
  const starts = new Map<string, number[]>();
  for (const [at, token] of known.entries()) starts.getOrInsert(stemOf(token), []).push(at);
  // The translator leaves out the labels and `while TRUE` if it needs no pc.
  const phrases = phrasesOf(withMacrosExpanded(tokensOf(algorithm)), known.includes("pc"));
  const missing = firstByKey(phrases, (phrase) => phrase.join(" ")).find(
    (phrase) => !["", "TRUE"].includes(phrase.join("")) && !occursIn(known, starts, phrase),
  );
  return missing?.join(" ") ?? null;
}

function tokensOf(text: string): string[] {
  return (text.match(TOKEN) ?? []).map((token) =>
    /^\[\s*self/.test(token) ? "[self]" : (SYNONYMS.get(token) ?? token),
  );
}

/** Replaces each macro call by the macro's body. Drops the arguments, because the macro may not use them. */
function withMacrosExpanded(tokens: readonly string[], macros = new Map<string, string[]>()): string[] {
  const result: string[] = [];
  for (let at = 0; at < tokens.length; at++) {
    const token = tokens[at];
    if (token === "macro" && tokens[at + 2] === "(") {
      const start = closing(tokens, at + 2, ")") + 1;
      const end = tokens[start] === "{" ? closing(tokens, start, "}") : tokens.indexOf("macro", start);
      if (end < 0) break;
      const parameters = tokens.slice(at + 3, start - 1).filter((one) => one !== ",");
      // The translator replaces a parameter `p` by its argument, so a phrase must end at `p`. If the argument is
      // `self`, `[p]` becomes `[self]`, so a phrase must end at `[p]` too. Phrases already end at `self` and `[self]`,
      // so replacing `p` by `self` covers both cases.
      const body = tokens.slice(start, end).map((one) => (parameters.includes(one) ? "self" : one));
      macros.set(tokens[at + 1], withMacrosExpanded(tokensOf(body.join(" ")), macros));
      result.push(";");
      at = end;
    } else if (macros.has(token) && tokens[at + 1] === "(") {
      result.push(";", ...macros.get(token)!, ";");
      at = closing(tokens, at + 1, ")");
    } else result.push(token);
  }
  return result;
}

function closing(tokens: readonly string[], start: number, close: string): number {
  let depth = 0;
  for (let at = start; at < tokens.length; at++) {
    if (tokens[at] === tokens[start]) depth++;
    else if (tokens[at] === close && --depth === 0) return at;
  }
  return tokens.length;
}

function phrasesOf(tokens: readonly string[], keepsLabels: boolean): string[][] {
  const phrases: string[][] = [];
  let [before, phrase]: [string, string[]] = ["", []];
  const end = (separator: string): void => {
    const label = separator === ":" ? phrase.splice(-1) : [];
    phrases.push(...partsOf(phrase, before, separator), keepsLabels ? label : []);
    [before, phrase] = [separator, []];
  };
  for (const [at, token] of tokens.entries()) {
    // In the C syntax of PlusCal, a statement can directly follow a condition.
    if (tokens[at - 1] === ")" && /^\w/.test(token)) end("");
    // `fair+`, `label:+` and `label:-` choose fairness.
    if (/^[+-]$/.test(token) && ["fair", ":"].includes(tokens[at - 1] ?? "")) continue;
    if (SEPARATORS.has(token)) end(token);
    else if (!IGNORED.has(token)) phrase.push(token);
  }
  end("");
  return phrases;
}

/** Splits a declared, assigned or called name off its phrase, because the translator rewrites the text after it. */
function partsOf(phrase: string[], before: string, after: string): string[][] {
  if (before === "goto") return [];
  if (before === "procedure" || before === "call")
    return [phrase.slice(0, 1), ...partsOf(phrase.slice(1), before === "call" ? "" : ",", after)];
  if (DECLARING.has(before) && ["=", "\\in"].includes(phrase[1] ?? ""))
    return [phrase.slice(0, 1), phrase.slice(2)];
  // The target of an assignment may end in a later phrase, as in `x[i, j] :=`.
  const count = (sought: string): number => phrase.filter((token) => token === sought).length;
  const isOpen = count("[") > count("]") || phrase.at(-1) === ".";
  const mayBeTarget =
    (after === ":=" || after === "[self]" || isOpen) && ["[", "."].includes(phrase[1] ?? "");
  return mayBeTarget ? [phrase.slice(0, 1), phrase.slice(1)] : [phrase];
}

/** `starts` has the positions of `tokens` by stem. A name may have a suffix with `_`, which resolves a clash. */
function occursIn(tokens: readonly string[], starts: Map<string, number[]>, phrase: string[]): boolean {
  const matches = (word: string, token = ""): boolean => token === word || token.startsWith(`${word}_`);
  const beginsAt = (start: number): boolean => phrase.every((word, at) => matches(word, tokens[start + at]));
  return starts.get(stemOf(phrase[0]))?.some(beginsAt) ?? false;
}

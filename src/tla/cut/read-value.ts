/** Reads a text that `textOf` wrote. Members and keys are in their order there, and nothing is checked. */
import type { Names } from "../values/names.ts";
import { Atom, FiniteSet, Mapping, tupleOf, type Value } from "../values/value.ts";

/** Stands in a text for a value that is stored beside it. */
export const HOLE = new Atom("?", true, -1);

const TOKEN = /"(?:[^"\\]|\\.)*"|-?\w+|<<|>>|[?{}()[\]]/g;
const ESCAPED: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", f: "\f" };

export function readValue(text: string, names: Names): Value {
  const tokens = text.match(TOKEN)!;
  let at = 0;
  const until = (end: string, keys: Value[] | null = null): Value[] => {
    const items: Value[] = [];
    while (tokens[at] !== end) {
      keys?.push(end === "]" ? names.string(tokens[at++]!) : read());
      items.push(read());
    }
    at++;
    return items;
  };
  const read = (): Value => {
    const token = tokens[at++]!;
    switch (token[0]) {
      case "{":
        return new FiniteSet(until("}"));
      case "<":
        return tupleOf(until(">>"));
      case "[":
      case "(": {
        const keys: Value[] = [];
        const values = until(token === "[" ? "]" : ")", keys);
        return new Mapping(token === "[" ? names.shared(keys) : keys, values);
      }
      case '"':
        return names.string(
          token.slice(1, -1).replace(/\\(.)/g, (_, letter: string) => ESCAPED[letter] ?? letter),
        );
      case "?":
        return HOLE;
      default:
        if (token === "TRUE" || token === "FALSE") return token === "TRUE";
        return /^-?\d+$/.test(token) ? Number(token) : names.modelValue(token);
    }
  };
  return read();
}

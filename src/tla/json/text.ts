/**
 * Writes values as JSON, as TLC does. Equal values can have different texts in TLC: an empty object from a file stays
 * `{}`, and ToJsonObject distinguishes a tuple from a function on 1..n. dscheck's states keep no such difference, so
 * the text follows from the value's TlcRepresentation. If the origin leaves it open, the check gets a doubt.
 * An empty sequence is then written as `[]`, and a sequence in ToJsonObject as a tuple. A key that TLC can print in
 * several ways, such as `1..2`, gets a doubt too.
 *
 * In output, a record keeps its written order, unless a constant defines it. Other keys are in TLC's order of strings.
 */

import { specScope } from "../../base/spec-scope.ts";
import { raiseDoubt } from "../../spec/doubts.ts";
import type { Host, PlacedOrigin, TlcRepresentation } from "../library/native.ts";
import { hasOpenPart } from "../library/to-string.ts";
import { positionOf } from "../values/functions.ts";
import { textOf } from "../values/text.ts";
import { Atom, FiniteSet, isString, Mapping, type TlaValue } from "../values/value.ts";
import { UNKNOWN } from "./origin.ts";

/** The value of `{}` in a file. It equals `<<>>`, and keeps its identity only until it is stored in a state or set. */
export const EMPTY_OBJECT = specScope.object(() => new Mapping(null, []));

/** The messages of the doubts, by their names. */
const OPEN_TEXTS = {
  empty:
    "the JSON text of <<>> may differ from TLC's. dscheck assumes [], but TLC gives {} if the value was an empty object in a JSON file. Convert the file's data directly, or write s \\o <<>> for a sequence s",
  sequence:
    "ToJsonObject of this sequence may differ from TLC's. dscheck gives an object, as TLC does for a tuple, but TLC gives an array for a function on 1..n. Use ToJson(s) for the array, or ToJsonObject(s \\o <<>>) for the object",
  key: "the JSON text of a key may differ from TLC's, which can print a record, a function or a range of integers in several ways. Use a string or a tuple as the key",
};

export class JsonWriter {
  readonly #host: Host;
  readonly #place: PlacedOrigin["place"];
  readonly #isOutput: boolean;

  /** `isOutput` is set if the text is only printed or written to a file. */
  constructor(host: Host, { place }: PlacedOrigin, isOutput: boolean) {
    this.#host = host;
    this.#place = place;
    this.#isOutput = isOutput;
  }

  /** Sets become arrays, and model values become strings. Keys other than strings use TLA+ notation. */
  text(value: TlaValue, origin: TlcRepresentation): string {
    if (value instanceof Atom) return quoted(value.text);
    if (typeof value !== "object") return String(value);
    if (value instanceof FiniteSet) {
      const ofMembers = origin.form === "computed" ? origin : UNKNOWN;
      return `[${value.members.map((member) => this.text(member, ofMembers))}]`;
    }
    if (value.values.length === 0) return this.#empty(value, origin);
    if (value.keys === null) return `[${this.items(value.values, origin)}]`;
    if (!this.#isOutput && value.keys.some(hasOpenPart)) this.#noteOpen("key");
    const fields = (origin.fields ?? value.keys).map((key) => {
      const text = this.text(value.values[positionOf(value, key)], origin.part(key));
      return `${quoted(isString(key) ? key.text : textOf(key))}:${text}`;
    });
    return `{${fields}}`;
  }

  /** `origin` is that of the whole sequence. */
  items(items: readonly TlaValue[], origin: TlcRepresentation): string[] {
    return items.map((item, at) => this.text(item, origin.part(at + 1)));
  }

  /** Implements ToJsonObject, which numbers the items of a tuple from 0. */
  object(value: Mapping, origin: TlcRepresentation): string {
    if (value.keys !== null || origin.form === "function") return this.text(value, origin);
    const isTuple = origin.form === "tuple" || origin.form === "file";
    if (!isTuple && this.#host.forms.mayHaveFunctionSequence()) this.#noteOpen("sequence");
    return `{${this.items(value.values, origin).map((text, at) => `"${at}":${text}`)}}`;
  }

  #empty(value: Mapping, { form }: TlcRepresentation): string {
    if (form !== "file" && form !== "unknown") return "[]";
    const isObject = value === EMPTY_OBJECT;
    if (form === "file") return isObject ? "{}" : "[]";
    if (isObject || this.#host.forms.mayHaveEmptyObject()) this.#noteOpen("empty");
    // Equal states must have equal successors, so only output follows an identity that storing can lose.
    return isObject && this.#isOutput ? "{}" : "[]";
  }

  /** The doubt names no action. Actions share cached expressions, so the name would depend on the workers. */
  #noteOpen(name: keyof typeof OPEN_TEXTS): void {
    if (this.#isOutput)
      raiseDoubt("json-output", name, `in printed or written output, ${OPEN_TEXTS[name]}`, this.#place);
    else raiseDoubt("json-text", name, OPEN_TEXTS[name], this.#place);
  }
}

/** TLC also escapes Unicode's line and paragraph separators. */
function quoted(text: string): string {
  return JSON.stringify(text).replaceAll("\u2028", "\\u2028").replaceAll("\u2029", "\\u2029");
}

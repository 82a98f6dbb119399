/** Derives from an expression how TLC represents its value. See `TlcRepresentation` in library/native.ts. */
import type { TlcRepresentation } from "../library/native.ts";
import { armsOf, isFunctionTerm } from "../terms/forms.ts";
import { isFixed, LEVEL, levelOf } from "../terms/level.ts";
import { unfold } from "../terms/substitute.ts";
import { isOperation, type Term, type TermOf, termsIn } from "../terms/term.ts";

export const UNKNOWN: TlcRepresentation = { form: "unknown", part: () => UNKNOWN };
const FILE: TlcRepresentation = { form: "file", part: () => FILE };
const COMPUTED: TlcRepresentation = { form: "computed", part: () => COMPUTED };

const TUPLE_OPERATORS = new Set(["Append", "Tail", "SubSeq", "SelectSeq", "\\o"]);
const FUNCTION_OPERATORS = new Set([":>", "@@"]);

/** Expanding definitions can produce exponentially many terms, so deeper parts have an unknown origin. */
const DEPTH_MAX = 12;

export function readsJson(term: Term): boolean {
  return term.kind === "native" && /^(nd)?JsonDeserialize$/.test(term.native.name);
}

/** `isSorted` is set inside a constant definition. TLC computes those in advance, and sorts their records. */
export function originOf(term: Term, isSorted = false, depth = 0): TlcRepresentation {
  if (depth > DEPTH_MAX) return UNKNOWN;
  const meaning = unfold(term);
  if (meaning !== null) {
    const isConstant = term.kind === "call" && term.args.length === 0 && levelOf(term) === LEVEL.constant;
    return originOf(meaning, isSorted || isConstant, depth);
  }
  const of = (inner: Term): TlcRepresentation => originOf(inner, isSorted, depth + 1);
  if (readsJson(term)) return FILE;
  if (isOperation(term, "record")) return recordOrigin(term, of, isSorted);
  if (isOperation(term, "tuple")) {
    const items = term.args.map(of);
    return { form: "tuple", part: (key) => items[Number(key) - 1] ?? UNKNOWN };
  }
  if (isFunctionTerm(term)) {
    const body = of(term.body);
    return { form: "function", part: () => body };
  }
  if (isOperation(term, "if")) return either(of(term.args[1]), of(term.args[2]));
  if (isOperation(term, "apply")) {
    const [base, key] = [of(term.args[0]), term.args[1]];
    if (key.kind === "value") return base.part(key.value);
    if (base === FILE) return FILE;
  }
  const opaque = isFixed(term) && !termsIn(term).some(readsJson) ? COMPUTED : UNKNOWN;
  const form = term.kind === "except" ? of(term.base).form : nativeForm(term);
  return form === "tuple" || form === "function" ? { form, part: () => opaque } : opaque;
}

function recordOrigin(
  record: TermOf<"operator">,
  of: (inner: Term) => TlcRepresentation,
  isSorted: boolean,
): TlcRepresentation {
  const parts = new Map(armsOf(record).arms.map(([key, one]) => [(key as TermOf<"value">).value, of(one)]));
  return {
    form: "computed",
    part: (key) => parts.get(key) ?? UNKNOWN,
    ...(!isSorted && { fields: [...parts.keys()] }),
  };
}

function nativeForm(term: Term): TlcRepresentation["form"] {
  const name = term.kind === "native" ? term.native.name : "";
  if (TUPLE_OPERATORS.has(name)) return "tuple";
  return FUNCTION_OPERATORS.has(name) ? "function" : "unknown";
}

function either(one: TlcRepresentation, other: TlcRepresentation): TlcRepresentation {
  return {
    form: one.form === other.form ? one.form : "unknown",
    part: (key) => either(one.part(key), other.part(key)),
  };
}

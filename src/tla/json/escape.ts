/**
 * Follows the data of a JSON file through a spec. An empty object *escapes* if it may reach a state, a set or another
 * place where it can lose its identity. If none escapes, every other `<<>>` has the text `[]`.
 */
import { specScope } from "../../base/spec-scope.ts";
import { childrenOf, isOperation, type Local, type Term } from "../terms/term.ts";
import { keysOf, Mapping, type TlaValue } from "../values/value.ts";
import { EMPTY_OBJECT } from "./text.ts";

/** Stands for any record or tuple that the spec builds around an empty object. */
const WRAPPED = specScope.object(() => new Mapping(null, [EMPTY_OBJECT]));

export class EscapeAnalysis {
  /** For a term or a parameter: the terms and parameters that may have its value. */
  readonly #copies = new Map<Term | Local, (Term | Local)[]>();
  /** For a term: the terms that compute something from its value. */
  readonly #users = new Map<Term | Local, Term[]>();
  readonly #followed = new Map<Term | Local, Set<TlaValue>>();

  /** `terms` are all terms of the spec. */
  constructor(terms: readonly Term[]) {
    for (const term of terms) this.#link(term);
  }

  /** Whether an empty object escapes if `source` has the value `data`. Do not ask again after the answer true. */
  from(source: Term | Local, data: TlaValue): boolean {
    const followed = this.#followed.getOrInsertComputed(source, () => new Set<TlaValue>());
    if (followed.has(data) || !hasEmptyObject(data)) return false;
    followed.add(data);
    return (
      (this.#copies.get(source) ?? []).some((copy) => this.from(copy, data)) ||
      (this.#users.get(source) ?? []).some((user) => this.#through(user, source, data))
    );
  }

  #through(user: Term, source: Term | Local, data: Mapping): boolean {
    if (user.kind === "native") return user.native.name !== "Len" && user.native.originAt === undefined;
    if (isOperation(user, "record") || isOperation(user, "tuple")) return this.from(user, WRAPPED);
    if (isOperation(user, "DOMAIN") || isOperation(user, "#")) return false;
    // The right side of an equation may be assigned to a variable.
    if (isOperation(user, "=")) return user.args[1] === source;
    if (!isOperation(user, "apply") || user.args[1] === source || data === WRAPPED) return true;
    const key = user.args[1];
    return keysOf(data).some(
      (one, at) => (key.kind !== "value" || key.value === one) && this.from(user, data.values[at]),
    );
  }

  #link(term: Term): void {
    const copy = (from: Term | Local, to: Term | Local) => this.#copies.getOrInsert(from, []).push(to);
    if (term.kind === "call") {
      copy(term.definition.body, term);
      for (const [at, arg] of term.args.entries()) copy(arg, term.definition.parameters[at]);
    } else if (term.kind === "local" && term.args.length === 0) copy(term.local.meaning ?? term.local, term);
    else if (term.kind === "let") copy(term.body, term);
    else if (isOperation(term, "if") || isOperation(term, "'")) for (const arg of term.args) copy(arg, term);
    else for (const child of childrenOf(term)) this.#users.getOrInsert(child, []).push(term);
  }
}

function hasEmptyObject(value: TlaValue): value is Mapping {
  return value === EMPTY_OBJECT || (value instanceof Mapping && value.values.some(hasEmptyObject));
}

/** Gives terms ids, so that copies made by substitution share an id. Terms with the same id are equivalent. */
import { childrenOf, type Definition, type Local, localsOf, type Term } from "../terms/term.ts";
import { textOf } from "../values/text.ts";

export class TermNumbers {
  readonly #numbers = new Map<unknown, number>();
  readonly #known = new Map<Term | Definition, number>();
  /** Identifies a bound name by its text and the place of its binder. */
  readonly #names = new Map<Local, string>();

  of(term: Term): number {
    if (term.kind === "let") return this.of(term.body);
    if (term.kind === "local" && term.local.meaning !== null) return this.of(term.local.meaning);
    let number = this.#known.get(term);
    if (number === undefined) {
      const names = this.#bind(localsOf(term), term.place);
      const children = childrenOf(term).map((child) => this.of(child));
      number = this.#numberOf(JSON.stringify([term.kind, this.#headOf(term), names, children]));
      this.#known.set(term, number);
    }
    return number;
  }

  #numberOf(key: unknown): number {
    return this.#numbers.getOrInsert(key, this.#numbers.size);
  }

  #bind(locals: readonly Local[], { file, line, column }: Term["place"]): string[] {
    return locals.map((local, at) => {
      const name = `${local.name} ${at} ${this.#numberOf(file)}:${line}:${column}`;
      this.#names.set(local, name);
      return name;
    });
  }

  #headOf(term: Term): unknown {
    switch (term.kind) {
      case "value":
        return textOf(term.value);
      case "variable":
      case "mapped":
        return this.#numberOf(term.variable);
      case "local":
        return this.#names.get(term.local) ?? this.#numberOf(term.local);
      case "call":
        return this.#ofDefinition(term.definition);
      case "operator":
        return [term.operator, term.own?.map((variable) => this.#numberOf(variable))];
      case "native":
        return this.#numberOf(term.native);
      case "binder":
        return term.binder;
      case "lambda":
      case "except":
        return null;
      default:
        return this.#numberOf(term);
    }
  }

  /** Returns the id of a definition, based on its body. A recursive definition gets an id that no other shares. */
  #ofDefinition(definition: Definition): number {
    if (!this.#known.has(definition)) {
      this.#known.set(definition, this.#numberOf(definition));
      const names = this.#bind(definition.parameters, definition.place);
      this.#known.set(definition, this.#numberOf(JSON.stringify([names, this.of(definition.body)])));
    }
    return this.#known.get(definition)!;
  }
}

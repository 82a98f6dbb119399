/** The names that are visible at a place in a module. As in SANY, a name cannot be redefined. */
import { didYouMean } from "../../spec/did-you-mean.ts";
import { UndefinedName, wrong } from "../errors.ts";
import { moduleThatDefines } from "../library/index.ts";
import type { Expression, ModuleSyntax, Name } from "../syntax/tree.ts";
import type { Definition, Local, Term } from "./term.ts";

export interface DefinitionMeaning {
  readonly kind: "definition";
  readonly definition: Definition;
  /** Identifies the definition in the source. The copies in all instances of the module have the same origin. */
  readonly origin: object;
  /**
   * `community` marks an operator of a community module. A spec may redefine it, because versions of those modules
   * differ. `passed` marks a name that a community module only re-exports; a later import may also override it.
   */
  readonly role: "defined" | "constant" | "standard" | "community" | "passed";
  /** The syntax of the definition, for resolving subexpression names such as `Def!2`. */
  readonly source?: { readonly body: Expression; readonly scope: NameScope };
}

export type Meaning =
  | DefinitionMeaning
  | { readonly kind: "variable"; readonly term: Term }
  | { readonly kind: "local"; readonly local: Local }
  | { readonly kind: "instance"; readonly parameters: readonly Local[]; readonly scope: NameScope };

export function isDeclared(meaning: Meaning): boolean {
  return meaning.kind === "variable" || (meaning.kind === "definition" && meaning.role === "constant");
}

export class NameScope {
  readonly #outer: NameScope | null;
  readonly #meanings = new Map<string, Meaning>();
  readonly #mayHide: boolean;
  /** The names that are not LOCAL. */
  readonly exported = new Map<string, Meaning>();
  readonly modules = new Map<string, { readonly syntax: ModuleSyntax; readonly scope: NameScope }>();

  /**
   * `mayHide` allows a name to be redefined. `Def!2` needs that, because a part of Def is then resolved again later.
   * By that time, `outer` also holds names defined after Def, which may equal a name that Def binds.
   */
  constructor(outer: NameScope | null = null, mayHide = false) {
    this.#outer = outer;
    this.#mayHide = outer === null ? mayHide : mayHide || outer.#mayHide;
  }

  find(name: string): Meaning | undefined {
    return this.#meanings.get(name) ?? this.#outer?.find(name);
  }

  findModule(name: string): { readonly syntax: ModuleSyntax; readonly scope: NameScope } | undefined {
    return this.modules.get(name) ?? this.#outer?.findModule(name);
  }

  get(name: Name): Meaning {
    const meaning = this.find(name.name);
    if (meaning !== undefined) return meaning;
    if (name.name === "@") throw wrong(name.place, "@ can be used only inside an EXCEPT");
    const module = moduleThatDefines(name.name);
    const remedy = module === null ? didYouMean(name.name, this.#names(), "") : `; add ${module} to EXTENDS`;
    throw new UndefinedName(name.place, name.name, remedy);
  }

  add({ name, place }: Name, meaning: Meaning, isLocal = false): void {
    const before = this.#mayHide || name === "@" ? undefined : this.find(name);
    if (before !== undefined && !isOptional(before))
      throw wrong(place, `${name} is already defined or declared; choose another name`);
    this.#meanings.set(name, meaning);
    if (!isLocal) this.exported.set(name, meaning);
  }

  /** Imports a name from another module. If the name is defined twice, the first definition wins. */
  adopt({ name, place }: Name, meaning: Meaning, isLocal: boolean): void {
    const before = this.find(name);
    const winner =
      before === undefined ||
      (isPassed(before) && !isPassed(meaning)) ||
      (isOptional(before) && isDeclared(meaning))
        ? meaning
        : before;
    if (winner !== meaning && !isOptional(meaning) && isDeclared(winner) !== isDeclared(meaning))
      throw wrong(place, `the imported ${name} conflicts with an existing ${name}; rename one of them`);
    this.#meanings.set(name, winner);
    if (!isLocal) this.exported.set(name, winner);
  }

  #names(): string[] {
    return [...this.#meanings.keys(), ...(this.#outer === null ? [] : this.#outer.#names())];
  }
}

function isPassed(meaning: Meaning): boolean {
  return meaning.kind === "definition" && meaning.role === "passed";
}

function isOptional(meaning: Meaning): boolean {
  return meaning.kind === "definition" && (meaning.role === "community" || meaning.role === "passed");
}

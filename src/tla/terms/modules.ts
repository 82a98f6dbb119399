/**
 * Resolves modules: declarations, definitions, EXTENDS and INSTANCE. A module is read once for each of its instances,
 * with the substitutions of that instance applied to its constants and variables.
 */

import type { SourceLocation } from "../../spec/call-site.ts";
import { TlaError, wrong } from "../errors.ts";
import { definitionsOf, LIBRARY, overrideOf } from "../library/index.ts";
import type {
  DefinitionSyntax,
  Expression,
  InstanceSyntax,
  ModuleSyntax,
  Name,
  NameWithArity,
  StatementSyntax,
  UnitSyntax,
} from "../syntax/tree.ts";
import type { AtomTable } from "../values/names.ts";
import type { TlcQueries } from "./answers.ts";
import { counted, declareLocal, isBuiltInName, Resolver, type ResolvingContext } from "./resolve.ts";
import { type DefinitionMeaning, isDeclared, type Meaning, NameScope } from "./scope.ts";
import {
  type Definition,
  type Local,
  type ModuleIdentity,
  newLocal,
  type Term,
  type Variable,
} from "./term.ts";

export interface NamedTerm {
  readonly name: string;
  readonly place: SourceLocation;
  readonly term: Term;
}

/** All modules of one specification. */
export class Modules {
  readonly names: AtomTable;
  readonly answers: TlcQueries;
  readonly files: ReadonlyMap<string, ModuleSyntax>;
  readonly variables: Variable[] = [];
  readonly mapped: { name: string; index: number; place: SourceLocation }[] = [];
  readonly constants: Definition[] = [];
  readonly assumptions: NamedTerm[] = [];
  /** Maps the name of a module to its scope in one of its instances. */
  readonly scopes = new Map<string, NameScope>();
  /** Maps a definition in the source text to its copies, one for each instance of its module. */
  readonly copies = new Map<object, Definition[]>();
  readonly aliases = new Map<Definition, Definition[]>();
  /** The definitions that belong to modules with constants or variables. */
  readonly dependent = new Set<Meaning>();
  /** The operators of built-in modules, each with the name of its module. */
  readonly builtIn = new Map<Definition, string>();
  /** The definitions that are ignored because their name was already defined, keyed by their place. */
  readonly conflicts = new Map<object, Name>();
  readonly open: ModuleSyntax[] = [];
  readonly root: NameScope;
  readonly #resolver: Resolver;

  constructor(
    root: ModuleSyntax,
    files: ReadonlyMap<string, ModuleSyntax>,
    names: AtomTable,
    answers: TlcQueries,
  ) {
    this.answers = answers;
    this.names = names;
    this.files = files;
    const instance = new Instance(this, null, []);
    this.root = instance.read(root, null);
    this.#resolver = instance.resolver;
    for (const [at, variable] of this.mapped.entries()) variable.index = this.variables.length + at;
  }

  /** Resolves an expression in the scope at the end of the root module. */
  term(expression: Expression): Term {
    return this.#resolver.term(expression, this.root);
  }

  meaningOf(definition: Definition, origin: object, role: DefinitionMeaning["role"]): DefinitionMeaning {
    this.copies.getOrInsert(origin, []).push(definition);
    return { kind: "definition", definition, origin, role };
  }

  /** Imports a name from another module into a scope. Records a conflict if an earlier definition takes precedence. */
  adopt(scope: NameScope, name: Name, meaning: Meaning, isLocal: boolean): void {
    scope.adopt(name, meaning, isLocal);
    const winner = scope.find(name.name)!;
    if (winner.kind !== "definition" || meaning.kind !== "definition") return;
    if (winner.role !== "defined" || meaning.role !== "defined") return;
    const [ours, theirs] = [winner.definition.place, meaning.definition.place];
    if (ours.file !== theirs.file || ours.line !== theirs.line)
      this.conflicts.set(theirs, { name: name.name, place: theirs });
  }

  library({ name, place }: Name): NameScope {
    const known = this.scopes.get(name);
    if (known !== undefined && !this.files.has(name)) return known;
    const module = LIBRARY.get(name);
    if (module === undefined)
      throw wrong(
        place,
        `the module ${name} is not found; put ${name}.tla beside the specification, or name its directory with --library`,
      );
    const scope = new NameScope();
    for (const base of module.extended ?? [])
      for (const [one, meaning] of this.library({ name: base, place }).exported) {
        const passed: Meaning =
          module.isStandard || meaning.kind !== "definition" ? meaning : { ...meaning, role: "passed" };
        scope.adopt({ name: one, place }, passed, false);
      }
    for (const one of definitionsOf(name, place)) {
      scope.add(one, this.meaningOf(one, one, module.isStandard ? "standard" : "community"));
      this.builtIn.set(one, name);
    }
    if (!this.files.has(name)) this.scopes.set(name, scope);
    return scope;
  }
}

/** Returns a placeholder for a constant or RECURSIVE name. `defined` gives the arities of its parameters, if known. */
function undefinedYet(
  { name, place, arity }: NameWithArity,
  defined: readonly NameWithArity[] = [],
): Definition {
  const parameters = Array.from({ length: arity }, (_, at) => newLocal("_", "parameter", defined[at]?.arity));
  return { name, place, parameters, body: { kind: "unsupported", construct: name, remedy: "", place } };
}

/** The root module or an INSTANCE, with the modules that it extends. */
class Instance implements ResolvingContext {
  readonly names: AtomTable;
  readonly answers: TlcQueries;
  readonly own: Variable[];
  readonly resolver = new Resolver(this);
  readonly #all: Modules;
  /** Returns the term that is substituted for a constant or variable. Null for the root module. */
  readonly #substitute: ((declared: NameWithArity) => Term) | null;
  readonly #declared = new Map<string, Meaning>();
  readonly #scopes = new Map<ModuleSyntax, NameScope>();
  /** The outer variables that WITH has already substituted for a variable of this instance. */
  readonly #taken = new Set<Variable>();
  readonly #parent: ModuleIdentity;
  /** The scopes around the submodules that this instance has read. */
  readonly #enclosing: NameScope[] = [];

  constructor(
    all: Modules,
    substitute: ((declared: NameWithArity) => Term) | null,
    own: readonly Variable[],
  ) {
    this.#all = all;
    this.names = all.names;
    this.answers = all.answers;
    this.#substitute = substitute;
    this.own = [...own];
    this.#parent = own;
  }

  enclosingOf(name: string, meaning: Meaning): ModuleIdentity | null {
    const isOuter =
      this.#substitute !== null && this.#enclosing.some((scope) => scope.find(name) === meaning);
    return isOuter ? this.#parent : null;
  }

  read(module: ModuleSyntax, outer: NameScope | null): NameScope {
    const scope = new NameScope(outer, outer !== null);
    if (outer !== null) this.#enclosing.push(outer);
    this.#all.open.push(module);
    for (const base of module.extended) {
      const { exported, modules } = this.#import(base, scope);
      for (const [name, meaning] of exported)
        this.#all.adopt(scope, { name, place: base.place }, meaning, false);
      for (const [name, inner] of modules) scope.modules.set(name, inner);
    }
    const inherited = new Set(scope.exported.values());
    this.defineAll(module.units, scope, module);
    this.#all.open.pop();
    const meanings = [...scope.exported.values()];
    if (meanings.some(isDeclared))
      for (const one of meanings) if (!inherited.has(one)) this.#all.dependent.add(one);
    this.#scopes.set(module, scope);
    this.#all.scopes.set(module.name, scope);
    return scope;
  }

  #import(name: Name, from: NameScope): NameScope {
    const inner = from.findModule(name.name);
    const module = inner?.syntax ?? this.#all.files.get(name.name);
    if (module === undefined) return this.#all.library(name);
    if (this.#all.open.includes(module)) throw wrong(name.place, `the module ${name.name} depends on itself`);
    return this.#scopes.get(module) ?? this.read(module, inner?.scope ?? null);
  }

  /** Adds the declarations and definitions in `units` to a scope. `module` is null in a LET. */
  defineAll(units: readonly UnitSyntax[], scope: NameScope, module: ModuleSyntax | null = null): Local[] {
    const locals: Local[] = [];
    const announced = new Map<string, Definition>();
    for (const unit of units)
      switch (unit.kind) {
        case "constants":
        case "variables":
          for (const one of unit.names) scope.add(one, this.#declare(unit.kind, one));
          break;
        case "recursive":
          for (const one of unit.names) {
            const later = units
              .filter((other) => other.kind === "definition")
              .find(({ name }) => name === one.name);
            announced.set(one.name, undefinedYet(one, later?.parameters));
            scope.add(one, this.#all.meaningOf(announced.get(one.name)!, one, "defined"));
          }
          break;
        case "definition":
          locals.push(...this.#define(unit, scope, announced, module));
          break;
        case "instance":
          this.#instantiate(unit, scope);
          break;
        case "module":
          scope.modules.set(unit.name, { syntax: unit, scope });
          break;
        default:
          this.#statement(unit, scope);
      }
    for (const { name, place } of announced.values())
      throw wrong(place, `${name} is declared RECURSIVE but never defined`);
    return locals;
  }

  alias(definition: Definition, parameters: readonly Local[]): Definition {
    const all = [...parameters, ...definition.parameters];
    const isAlike = (one: Definition): boolean => one.parameters.length === all.length;
    const known = this.#all.aliases.get(definition)?.find(isAlike);
    if (known !== undefined) return known;
    const alias = { ...definition, parameters: all };
    this.#all.aliases.getOrInsert(definition, []).push(alias);
    return alias;
  }

  /** Reuses the meaning of a name that is already declared. As in TLC, two extended modules may declare one name. */
  #declare(kind: "constants" | "variables", declared: NameWithArity): Meaning {
    return this.#declared.getOrInsertComputed(declared.name, () =>
      kind === "constants" ? this.#constant(declared) : { kind: "variable", term: this.#variable(declared) },
    );
  }

  #constant(declared: NameWithArity): Meaning {
    const definition = undefinedYet(declared);
    const by = this.#substitute?.(declared);
    if (by === undefined) this.#all.constants.push(definition);
    else
      Object.assign(
        definition,
        by.kind === "lambda" ? { parameters: by.parameters, body: by.body } : { body: by },
      );
    return this.#all.meaningOf(definition, definition, "constant");
  }

  #variable(declared: NameWithArity): Term {
    const { name, place } = declared;
    const variable = { name, place, index: this.#all.variables.length };
    const body = this.#substitute?.(declared);
    if (body === undefined) {
      this.#all.variables.push(variable);
      return { kind: "variable", variable, place };
    }
    if ((body.kind === "variable" || body.kind === "mapped") && !this.#taken.has(body.variable)) {
      this.#taken.add(body.variable);
      return body;
    }
    this.#all.mapped.push(variable);
    this.own.push(variable);
    const definition = { name, place, parameters: [], body };
    return { kind: "mapped", variable, args: [{ kind: "call", definition, args: [], place }], place };
  }

  /** Adds a definition to the scope. Returns a list with its Local if it is a LET without parameters, else []. */
  #define(
    unit: DefinitionSyntax,
    scope: NameScope,
    announced: Map<string, Definition>,
    module: ModuleSyntax | null,
  ): Local[] {
    const { name, place } = unit;
    if (isBuiltInName(name)) throw wrong(place, `${name} is built into TLA+; choose another name`);
    const recursive = announced.get(name);
    const inner = new NameScope(scope);
    const parameters = unit.parameters.map((one) => declareLocal(inner, one, "parameter"));
    const body =
      (module === null ? null : overrideOf(module, name, parameters, place)) ??
      (unit.isFunction && unit.body.kind === "binder"
        ? this.resolver.binder(unit.body, inner, recursive ? null : unit)
        : this.resolver.term(unit.body, inner));
    if (recursive !== undefined) {
      if (recursive.parameters.length !== parameters.length)
        throw wrong(
          place,
          `${name} must take ${counted(recursive.parameters.length)} to match its RECURSIVE declaration`,
        );
      Object.assign(recursive, { parameters, body, place });
      announced.delete(name);
      if (unit.isLocal) scope.exported.delete(name);
    } else if (module === null && parameters.length === 0 && announced.size === 0) {
      const local: Local = { name, role: "let", arity: 0, meaning: body };
      scope.add(unit, { kind: "local", local });
      return [local];
    } else {
      const isOfInstance = this.#substitute !== null;
      const meaning = this.#all.meaningOf({ name, place, parameters, body, isOfInstance }, unit, "defined");
      // Record the operator as built in. If the configuration replaces an operator that this one uses, the built-in
      // code would ignore the replacement. configure.ts then refuses this operator.
      if (body.kind === "native" && module !== null && !LIBRARY.get(module.name)?.isStandard)
        this.#all.builtIn.set(meaning.definition, module.name);
      scope.add(unit, { ...meaning, source: { body: unit.body, scope: inner } }, unit.isLocal);
    }
    return [];
  }

  #statement(unit: StatementSyntax, scope: NameScope): void {
    const { kind, name, place } = unit;
    if (kind === "theorem" && name === null) return;
    let body: Term;
    try {
      body = this.resolver.term(unit.body, scope);
    } catch (error) {
      // Defer a theorem's error until it is used, because it may refer to TLAPS modules, which are empty here.
      if (kind === "assumption" || !(error instanceof TlaError)) throw error;
      const remedy = `that theorem has an error: ${error.message}`;
      body = { kind: "unsupported", construct: `using the theorem ${name!.name}`, remedy, place };
    }
    if (kind === "assumption" && this.#substitute === null)
      this.#all.assumptions.push({ name: name?.name ?? "", place, term: body });
    if (name === null) return;
    const meaning = this.#all.meaningOf({ ...name, parameters: [], body }, unit, "defined");
    scope.add(name, { ...meaning, source: { body: unit.body, scope } });
  }

  #instantiate(unit: InstanceSyntax, scope: NameScope): void {
    const { module, substitutions, isLocal } = unit;
    const { place } = module;
    const inner = new NameScope(scope);
    const parameters = unit.parameters.map((one) => declareLocal(inner, one, "parameter"));
    const unused = new Set(substitutions);
    const substitute = ({ name, arity }: NameWithArity): Term => {
      const given = substitutions.find((one) => one.name === name);
      if (given !== undefined) unused.delete(given);
      else if (inner.find(name) === undefined)
        throw wrong(
          place,
          `INSTANCE ${module.name} has no substitution for ${name}; declare or define ${name} before the INSTANCE, or add WITH ${name} <- ...`,
        );
      return this.resolver.argument(
        given?.by ?? { kind: "name", parts: [{ name, place, args: [] }], place },
        arity,
        inner,
      );
    };
    const { exported } = new Instance(this.#all, substitute, this.own).#import(module, scope);
    for (const one of unused)
      throw wrong(
        one.place,
        `invalid substitution for ${one.name} in the WITH clause: ${one.name} is listed twice, or is not a constant or variable of ${module.name}`,
      );
    const target = unit.name === null ? scope : new NameScope();
    for (const [name, meaning] of exported)
      if (!isDeclared(meaning))
        this.#all.adopt(
          target,
          { name, place },
          unit.name === null ? this.#renewed(meaning) : meaning,
          isLocal,
        );
    if (unit.name !== null) scope.add(unit.name, { kind: "instance", parameters, scope: target }, isLocal);
  }

  /**
   * Copies a definition that an unnamed INSTANCE imports. If the configuration replaces the copy, the instantiated
   * module still uses the original.
   */
  #renewed(meaning: Meaning): Meaning {
    if (meaning.kind !== "definition" || meaning.role !== "defined" || !this.#all.dependent.has(meaning))
      return meaning;
    const alias = this.alias(meaning.definition, []);
    return { ...meaning, ...this.#all.meaningOf(alias, alias, "defined") };
  }
}

/** Applies the constant values and replacements of a configuration to the definitions of the modules. */

import { misconfigured } from "../errors.ts";
import { LIBRARY } from "../library/index.ts";
import { dependsOn } from "../library/uses.ts";
import { type ConfigConstant, type ConfigValue, DEFINING_MODULE } from "../syntax/config.ts";
import type { Name } from "../syntax/tree.ts";
import type { AtomTable } from "../values/names.ts";
import { LEVEL, levelOf } from "./level.ts";
import type { Modules } from "./modules.ts";
import { counted } from "./resolve.ts";
import type { DefinitionMeaning, NameScope } from "./scope.ts";
import { type Definition, literal, operation, type Term, use } from "./term.ts";

export function configure(modules: Modules, constants: readonly ConfigConstant[]): void {
  const missing = new Set(modules.constants);
  // As in TLC, a replacement wins over a value for the same name.
  for (const constant of constants.toSorted((a, b) => Number(a.value === null) - Number(b.value === null))) {
    const { name, place, module, value } = constant;
    const isAtSource = module?.name === DEFINING_MODULE;
    const scope = module === null || isAtSource ? modules.root : modules.scopes.get(module.name);
    if (scope === undefined)
      throw misconfigured(module!.place, `the specification has no module ${module!.name}`);
    // Ignore a value for an unknown name, as TLC does, because published configurations contain such lines.
    if (value !== null && !isAtSource && scope.find(name.split("!")[0]) === undefined) continue;
    const { definition, origin } = definitionNamed(scope, constant);
    const arity = definition.parameters.length;
    const bodyOf =
      value === null
        ? replacing(modules, constant, definition, constants)
        : assigning(modules.names, constant, arity, constants);
    const copies = modules.copies.get(origin)!;
    const replaced = isAtSource
      ? replacedAtSource(modules, definition, name.includes("!"))
      : name.includes("!")
        ? withAliases(modules, definition).slice(1)
        : module === null
          ? copies
          : copies.flatMap((one) => withAliases(modules, one));
    for (const one of replaced) {
      one.body = bodyOf(
        one.parameters.slice(one.parameters.length - arity).map((local) => use(local, place)),
      );
      missing.delete(one);
    }
    if (isOfLibrary(modules, definition, origin)) refuseUsers(modules, definition.name);
  }
  for (const { name, place } of missing)
    throw misconfigured(
      place,
      `the constant ${name} has no value; add CONSTANT ${name} = ... to the configuration`,
    );
  for (const { name, place, parameters, body } of modules.constants)
    if (parameters.length === 0 && levelOf(body) > LEVEL.constant)
      throw misconfigured(
        place,
        `the constant ${name} is replaced by a definition that depends on a variable`,
      );
}

function withAliases(modules: Modules, one: Definition): Definition[] {
  return [one, ...(modules.aliases.get(one) ?? []).flatMap((alias) => withAliases(modules, alias))];
}

/**
 * Returns the definitions that `name <- [_] replacement` replaces. If `name` comes from an INSTANCE, it is replaced
 * inside the instantiated module. Otherwise `[_]` makes no difference.
 */
function replacedAtSource(modules: Modules, definition: Definition, isOfInstance: boolean): Definition[] {
  const [original] = [...modules.aliases].find(([, aliases]) => aliases.includes(definition)) ?? [];
  if (original !== undefined) return replacedAtSource(modules, original, true);
  const copies = [...modules.copies.values()].find((all) => all.includes(definition))!;
  return isOfInstance ? copies.flatMap((one) => withAliases(modules, one)) : copies;
}

/** Whether a definition is built in, or comes from a file that replaces a built-in module. */
function isOfLibrary({ builtIn, files }: Modules, definition: Definition, origin: object): boolean {
  return (
    builtIn.has(definition) ||
    [...files].some(([name, { units }]) => LIBRARY.has(name) && units.some((unit) => unit === origin))
  );
}

function refuseUsers(modules: Modules, replaced: string): void {
  for (const [operator, module] of modules.builtIn) {
    if (!dependsOn(operator.name, replaced)) continue;
    const construct = `replacing ${replaced} inside the built-in operator ${operator.name}`;
    const remedy = `replace ${operator.name} in the configuration too${LIBRARY.get(module)!.isStandard || modules.files.has(module) ? "" : `, or put ${module}.tla beside the specification`}`;
    for (const one of withAliases(modules, operator))
      if (one.body.kind === "native") one.body = { kind: "unsupported", construct, remedy, place: one.place };
  }
}

function definitionNamed(scope: NameScope, { name, place }: Name): DefinitionMeaning {
  const [first, ...others] = /\w!/.test(name) ? name.split("!") : [name];
  const meaning = scope.get({ name: first, place });
  if (meaning.kind === "instance" && meaning.parameters.length === 0 && others.length > 0)
    return definitionNamed(meaning.scope, { name: others.join("!"), place });
  if (meaning.kind === "definition" && others.length === 0) return meaning;
  throw misconfigured(place, `${name} is neither a constant nor a definition`);
}

const BUILT_IN_CONSTANTS = ["TRUE", "FALSE", "BOOLEAN", "STRING"];

type BodyOf = (args: readonly Term[]) => Term;

function replacing(
  modules: Modules,
  constant: ConfigConstant,
  old: Definition,
  all: readonly ConfigConstant[],
): BodyOf {
  const { name, place } = constant.replacement!;
  // As in TLC, a built-in constant may also replace an operator. The arguments are then ignored.
  if (BUILT_IN_CONSTANTS.includes(name)) {
    const term = modules.term({ kind: "name", parts: [{ name, place, args: [] }], place });
    return () => term;
  }
  const { definition } = definitionNamed(modules.root, { name, place });
  if (
    all.some(
      (one) => one.name === name && one.replacement !== null && one.module?.name === constant.module?.name,
    )
  )
    throw misconfigured(
      place,
      `the configuration replaces ${constant.name} with ${name}, and also replaces ${name}; replacements cannot be chained, so give both names the same replacement`,
    );
  const [needed, found] = [old, definition].map(({ parameters }) =>
    parameters.map(({ arity }) => arity).join(),
  );
  if (needed !== found)
    throw misconfigured(
      place,
      `${name} cannot replace ${constant.name}, because their parameters differ; ${constant.name} takes ${counted(old.parameters.length)}`,
    );
  return (args) => ({ kind: "call", definition, args, place: definition.place });
}

function assigning(
  names: AtomTable,
  constant: ConfigConstant,
  arity: number,
  all: readonly ConfigConstant[],
): BodyOf {
  const { name, place } = constant;
  const termOf = (value: ConfigValue): Term => {
    if (Array.isArray(value)) return operation("set", value.map(termOf), place);
    if (typeof value !== "object") return literal(value, place);
    return literal(value.isModelValue ? names.modelValue(value.text) : names.string(value.text), place);
  };
  if (constant.args.length === 0) return () => termOf(constant.value!);
  if (constant.args.length !== arity) throw misconfigured(place, `${name} takes ${counted(arity)}`);
  const rows = all.filter((one) => one.name === name && one.args.length === arity);
  const matches = (row: ConfigConstant, args: readonly Term[]): Term =>
    operation(
      "and",
      row.args.map((arg, at) => operation("=", [args[at], termOf(arg)], place)),
      place,
    );
  return (args) =>
    operation(
      "case",
      rows.flatMap((row) => [matches(row, args), termOf(row.value!)]),
      place,
    );
}

/** Exposes the constants of a TLA+ spec as parameters, which `--set` overrides. */

import { ParameterError } from "../spec/errors.ts";
import { SEED } from "../spec/model/front-end.ts";
import { integer, type Parameter, type ParameterValue, readParameter } from "../spec/parameters.ts";
import { TlaError } from "./errors.ts";
import { parseConfig, parseConfigValue } from "./syntax/config.ts";
import type { SourceText } from "./syntax/lexer.ts";
import { parseModule } from "./syntax/parser.ts";
import type { Name } from "./syntax/tree.ts";

/**
 * Returns the spec's parameters. If a constant is a model value or has no value, its default is its own name. Reports
 * omit a parameter whose value is its own name.
 */
export function parametersOf(modules: readonly SourceText[], config: SourceText): Record<string, Parameter> {
  const parameters = new Map<string, Parameter>();
  const add = ({ name, place }: Name, text: string): void => {
    const parameter = {
      type: "constant",
      default: "",
      meaning: `${fileName(place.file)}:${place.line}`,
    } as const;
    parameters.set(name, { ...parameter, default: readParameter(name, parameter, text) as number | string });
  };
  for (const constant of parseConfig(config).constants) {
    const { module, args, replacement, text } = constant;
    if (module === null && args.length === 0)
      add(constant, replacement === null ? text : `<-${replacement.name}`);
  }
  for (const constant of declaredIn(modules))
    if (!parameters.has(constant.name)) add(constant, constant.name);
  if (modules.some(({ text }) => /Random(Element|Subset|SetOfSubsets)/.test(text)))
    parameters.set(
      SEED,
      integer({ default: 1, max: 2 ** 31 - 1, meaning: "the seed for random values; same as --seed" }),
    );
  // Parameter values are passed in plain objects, so skip names such as `constructor`.
  return Object.fromEntries([...parameters].filter(([name]) => !(name in Object.prototype)));
}

/** Returns the constants of the root module and of the modules that it extends. */
function declaredIn(sources: readonly SourceText[]): Name[] {
  const reached = new Set(sources.slice(0, 1));
  const names: Name[] = [];
  for (const source of reached) {
    const { extended, units } = parseModule(source).module;
    for (const unit of units) if (unit.kind === "constants") names.push(...unit.names);
    for (const other of sources)
      if (extended.some(({ name }) => fileName(other.file) === `${name}.tla`)) reached.add(other);
  }
  return names;
}

export function fileName(path: string): string {
  return path.replace(/^.*[\\/]/, "");
}

/** Returns the text of a value that the user has set. Throws a ParameterError if it is not valid in a configuration. */
export function valueText(name: string, value: ParameterValue): string {
  const text = String(value);
  const wrong = (why: string): Error => new ParameterError(`constant ${name}: ${text} ${why}`);
  if (text === "true" || text === "false") throw wrong(`is not a TLA+ Boolean; write ${text.toUpperCase()}`);
  try {
    parseConfigValue({ file: name, text });
  } catch (error) {
    if (!(error instanceof TlaError)) throw error;
    throw wrong(`is not a valid value (${error.message}); use .cfg syntax, as in 4, TRUE, "text" or {a, b}`);
  }
  return text;
}

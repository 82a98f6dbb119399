/** The tree of our parser as an outline: nested lists that have the structure of a module and nothing of its layout. */
import { TlaError } from "../../../src/tla/errors.ts";
import { parseModule } from "../../../src/tla/syntax/parser.ts";
import type { BoundSyntax, Expression, Name, UnitSyntax } from "../../../src/tla/syntax/tree.ts";

export type Outline = string | readonly Outline[];

export function ourOutline(text: string): Outline | TlaError {
  try {
    return ofUnit(parseModule({ file: "M.tla", text }).module);
  } catch (error) {
    if (error instanceof TlaError) return error;
    throw error;
  }
}

const namesOf = (all: readonly Name[]): string[] => all.map(({ name }) => name);

function ofUnit(unit: UnitSyntax): Outline {
  switch (unit.kind) {
    case "module":
      return ["module", unit.name, namesOf(unit.extended), ...unit.units.map(ofUnit)];
    case "definition":
    case "instance": {
      const name = unit.kind === "definition" ? unit.name : unit.name?.name;
      const body =
        unit.kind === "definition"
          ? of(unit.body)
          : ["instance", unit.module.name, ...unit.substitutions.map((one) => [one.name, of(one.by)])];
      const whole = name === undefined ? body : ["==", name, namesOf(unit.parameters), body];
      return unit.isLocal ? ["local", whole] : whole;
    }
    case "assumption":
    case "theorem":
      return ["statement", unit.name?.name ?? "", of(unit.body)];
    default:
      return [unit.kind, ...namesOf(unit.names)];
  }
}

function ofBound({ names, isTuple, set }: BoundSyntax): Outline {
  return [isTuple ? namesOf(names) : names[0]!.name, set === null ? "" : of(set)];
}

function of(one: Expression): Outline {
  switch (one.kind) {
    case "number":
      return String(one.value);
    case "string":
      return JSON.stringify(one.text);
    case "name": {
      const parts = one.parts.map(({ name, args }) => (args.length === 0 ? name : [name, ...args.map(of)]));
      return parts.length === 1 ? parts[0]! : ["!", ...parts];
    }
    case "form":
      return [one.operator, ...one.args.map(of)];
    case "binder":
      return [one.binder, one.bounds.map(ofBound), of(one.body)];
    case "let":
      return ["let", ...one.units.map(ofUnit), of(one.body)];
    case "lambda":
      return ["lambda", ...namesOf(one.parameters), of(one.body)];
    case "except":
      return ["except", of(one.base), one.path.map(of), of(one.body)];
    case "group":
      return [one.label ?? "()", of(one.body)];
    case "unsupported":
      return "unsupported";
  }
}

/**
 * Parameters of a spec: each has a default and a range, and may have a meaning. Every parameter is a
 * flag of the command (`--set maxTerm=3`; `--nodes` and `--faults` are short for some of them).
 */

import { wholeNumber } from "../base/numbers.ts";
import { ParameterError, SpecError } from "./errors.ts";
import { ANY, asAmount, asLimit, type FaultAmount, isAny } from "./faults/amounts.ts";

interface Common<T> {
  readonly default: T;
  /** One line, shown by `dscheck describe`. */
  readonly meaning?: string;
}

/** The result of `integer` and `faultBudget`. */
export interface IntegerParameter extends Common<number> {
  readonly type: "integer";
  readonly min: number;
  readonly max: number;
  /** Whether the parameter is a fault budget, which `--faults` can set. */
  readonly fault: boolean;
  /** Whether the value may be "any". The spec then gets Infinity, which may also be the `default`. */
  readonly allowsAny?: boolean;
  /** The default under `--simulate`, if it differs. */
  readonly simulate?: number;
  readonly simulateUnless?: readonly string[];
}

/** The result of `flag`. */
export interface FlagParameter extends Common<boolean> {
  readonly type: "flag";
}

/** The result of `choice`. */
export interface ChoiceParameter<T extends string = string> extends Common<T> {
  readonly type: "choice";
  readonly choices: readonly T[];
}

/** The result of `text`. */
export interface TextParameter extends Common<string> {
  readonly type: "text";
}

/** A constant of a TLA+ spec. Its value is a number, or text in the syntax of a TLC configuration. */
interface ConstantParameter extends Common<number | string> {
  readonly type: "constant";
}

export type Parameter =
  IntegerParameter | FlagParameter | ChoiceParameter | TextParameter | ConstantParameter;
export type ParameterValue = number | boolean | string;
export type Parameters = Readonly<Record<string, Parameter>>;

/** The values of declared parameters, by name. */
export type ParameterValues<P extends Parameters> = {
  readonly [K in keyof P]: P[K]["default"];
};

interface IntegerOptions extends Common<number> {
  readonly min?: number;
  readonly max?: number;
  /** The default under `--simulate`, which can afford larger budgets. */
  readonly simulate?: number;
  /** `simulate` does not apply if the user gives one of these parameters. */
  readonly simulateUnless?: readonly string[];
  /** Whether the value may be "any", which the spec gets as Infinity. By default it may if the parameter only limits the rounds. */
  readonly allowsAny?: boolean;
}

interface FaultOptions extends Omit<IntegerOptions, "default" | "allowsAny"> {
  readonly default: FaultAmount;
}

const DEFAULT_MAX = { integer: 1_000_000, fault: 100 };

/**
 * Declares an integer parameter in [min, max]. By default `min` is 0 and `max` is 1,000,000.
 * @example
 * const parameters = { nodes: integer({ default: 3, min: 1, max: 7, meaning: "servers" }) };
 */
export function integer(options: IntegerOptions): IntegerParameter {
  return { type: "integer", min: 0, max: DEFAULT_MAX.integer, fault: false, ...options };
}

/**
 * Declares a parameter that limits how often a fault happens in one behaviour. Without `max`, its value is at most 100,
 * or "any", which the spec gets as Infinity.
 */
export function faultBudget(options: FaultOptions): IntegerParameter {
  const declared = { min: 0, max: DEFAULT_MAX.fault, ...options };
  const allowsAny = options?.max === undefined;
  return { type: "integer", ...declared, default: asLimit(declared.default), fault: true, allowsAny };
}

/** Whether the spec narrows the range itself. It compares values, because a variant may copy a whole parameter. */
export function writtenRange({ min, max, fault }: IntegerParameter): { hasMin: boolean; hasMax: boolean } {
  return { hasMin: min !== 0, hasMax: max !== DEFAULT_MAX[fault ? "fault" : "integer"] };
}

/** Declares a parameter that is true or false. */
export function flag(options: Common<boolean>): FlagParameter {
  return { type: "flag", ...options };
}

/** Declares a parameter that takes one of the listed strings. */
export function choice<const T extends string>(
  choices: readonly T[],
  options: Common<NoInfer<T>>,
): ChoiceParameter<T> {
  return { type: "choice", choices, ...options };
}

/** Declares a parameter that takes any text, such as a command. */
export function text(options: Common<string>): TextParameter {
  return { type: "text", ...options };
}

/** Throws SpecError if `parameter` is not a parameter, or if its default is not one of its values. */
export function checkParameter(name: string, parameter: Parameter): void {
  if (parameter === undefined)
    throw new SpecError(
      `parameter ${name} is undefined; if you took it from another spec, that spec has no such parameter, so declare it yourself`,
    );
  if (!["integer", "flag", "choice", "text", "constant"].includes(parameter?.type))
    throw new SpecError(
      `parameter ${name} must be created with integer(), faultBudget(), flag(), choice() or text()`,
    );
  try {
    const declared = parameter.type === "integer" ? { allowsAny: false, ...parameter } : parameter;
    readParameter(name, declared, declared.default);
    if (declared.type === "integer" && declared.simulate !== undefined)
      readParameter(name, declared, declared.simulate);
  } catch (error) {
    if (!(error instanceof ParameterError)) throw error;
    throw new SpecError(`invalid default for ${error.message}`);
  }
}

/** Parses a value given as text, or validates one given as data. Throws ParameterError. */
export function readParameter(name: string, parameter: Parameter, given: ParameterValue): ParameterValue {
  switch (parameter.type) {
    case "integer": {
      // Only the model shows whether another parameter limits the rounds (unlimited/parameters.ts).
      if ((parameter.allowsAny ?? !parameter.fault) && isAny(given)) return ANY;
      if (parameter.fault && isAny(given)) {
        throw new ParameterError(
          `parameter ${name}: the spec limits this fault, so it cannot be "any"; choose ${parameter.min} to ${parameter.max}`,
        );
      }
      const number = typeof given === "string" ? (wholeNumber(given) ?? given) : given;
      if (typeof number !== "number" || !Number.isSafeInteger(number))
        throw new ParameterError(
          `parameter ${name}: ${JSON.stringify(asAmount(given))} is not a whole number${parameter.allowsAny ? ' or "any"' : ""}`,
        );
      if (number < parameter.min || number > parameter.max)
        throw new ParameterError(
          `parameter ${name}: ${number} is out of range; choose ${parameter.min} to ${parameter.max}`,
        );
      return number;
    }
    case "flag": {
      const answer = typeof given === "string" ? given.trim().toLowerCase() : String(given);
      if (answer === "true") return true;
      if (answer === "false") return false;
      throw new ParameterError(`parameter ${name}: ${JSON.stringify(given)} is neither true nor false`);
    }
    case "text":
      return String(given);
    case "constant": {
      const text = typeof given === "boolean" ? String(given).toUpperCase() : String(given).trim();
      return /^-?\d{1,15}$/.test(text) ? Number(text) : text;
    }
    case "choice": {
      for (const text of typeof given === "string" ? [given, given.trim()] : [])
        if (parameter.choices.includes(text)) return text;
      throw new ParameterError(
        `parameter ${name}: ${JSON.stringify(given)} is not one of ${parameter.choices.join(", ")}`,
      );
    }
  }
}

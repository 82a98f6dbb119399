/** Finds the parts of a spec and of its configuration that have no effect on a check, for warnings in the report. */

import type { SourceLocation } from "../spec/call-site.ts";
import type { FrontEndRemark } from "../spec/model/front-end.ts";
import { TlaError, UndefinedName } from "./errors.ts";
import type { Program } from "./program.ts";
import type { SourceText } from "./sources.ts";
import { parseConfig } from "./syntax/config.ts";
import { KEYWORDS } from "./syntax/symbols.ts";
import { variablesOf } from "./temporal/closed.ts";
import { refusalOf } from "./terms/supported.ts";

export function unusedIn(program: Program, config: SourceText): FrontEndRemark[] {
  const { alias, subscript, variables } = program;
  const remarks: FrontEndRemark[] = [];
  const say = (name: string, location: SourceLocation, message: string): void =>
    void remarks.push({ name, message, location });
  const refusal = alias && refusalOf(alias.term);
  if (refusal !== null) say("ALIAS", refusal.at, `ALIAS ${alias!.name} is not applied: ${refusal.message}`);
  const named = subscript && variablesOf(subscript);
  const free = variables.find((variable) => named?.includes(variable) === false);
  if (free !== undefined)
    say(
      free.name,
      subscript!.place,
      `The subscript v of [][Next]_v omits ${free.name}, so the spec allows ${free.name} to change at any time. Neither TLC nor dscheck explores those changes; add ${free.name} to the subscript`,
    );
  for (const { name, text, module, place } of parseConfig(config).constants)
    if (module === null && text !== name && !isDeclared(program, name))
      say(name, place, `The value for ${name} has no effect: no module declares that name`);
  return remarks;
}

export function isDeclared(program: Program, name: string): boolean {
  if (KEYWORDS.has(name)) return false;
  try {
    program.expression({ file: name, text: name });
    return true;
  } catch (error) {
    if (!(error instanceof TlaError)) throw error;
    // Any other error, such as missing arguments of an operator, shows that the name is declared.
    return !(error instanceof UndefinedName && error.missing === name);
  }
}

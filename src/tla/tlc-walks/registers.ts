/** Passes TLC's registers between workers. Each worker has its own, and only TLCGet("all") reads those of others. */
import type { CodedRegisters, Team } from "../../spec/model/ordered.ts";
import { type Program, searchedIn } from "../program.ts";
import { GETTERS } from "../run/operators.ts";
import type { Moment } from "../run/run.ts";
import { termsIn } from "../terms/term.ts";
import { codeOf, valueOfCode } from "../values/code.ts";

export function codedRegisters({ run }: Program): CodedRegisters {
  return [...run.registers].map(([key, value]) => [codeOf(key), codeOf(value)]);
}

export function decodedRegisters({ names }: Program, coded: CodedRegisters): Moment["registers"] {
  return new Map(coded.map(([key, value]) => [valueOfCode(key, names), valueOfCode(value, names)]));
}

/** Whether a formula reads the registers of all workers before the walks have ended. */
export function readsAllRegisters(program: Program): boolean {
  const formulas = [...searchedIn(program), ...program.possible, program.periodic, program.alias];
  const roots = formulas.flatMap((one) => (one === null ? [] : "term" in one ? one.term : one));
  const getters = [GETTERS.get("all"), GETTERS.get("all:named")];
  return termsIn(...roots).some((term) => term.kind === "native" && getters.includes(term.native));
}

export function exchangeRegisters(program: Program, team: Team): void {
  for (const [worker, coded] of team.exchange(codedRegisters(program)))
    program.run.otherRegisters[worker < team.worker ? worker : worker - 1] = decodedRegisters(program, coded);
}

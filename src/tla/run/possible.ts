/** Counts how often each _POSSIBLE formula was true. The counts are in a register, so postconditions can read them. */

import type { Program } from "../program.ts";
import { lookUp, put } from "../values/functions.ts";
import { force } from "../values/lazy.ts";
import { EMPTY_TUPLE } from "../values/value.ts";
import type { Moment } from "./run.ts";

const REGISTER = "s:_possible";

/** Returns the sum over all workers. */
export function timesMet(program: Program, name: string): number {
  const { registers, otherRegisters } = program.run;
  return [registers, ...otherRegisters].reduce((sum, one) => sum + countIn(one, program, name), 0);
}

function countIn(registers: Moment["registers"], { names }: Program, name: string): number {
  const counts = registers.get(names.string(REGISTER)) ?? EMPTY_TUPLE;
  return (lookUp(counts, names.string(name)) ?? 0) as number;
}

export function noteMet(program: Program, name: string, isMet: boolean): void {
  const { run, names } = program;
  const key = names.string(REGISTER);
  const counts = put(
    run.registers.get(key) ?? EMPTY_TUPLE,
    names.string(name),
    countIn(run.registers, program, name) + Number(isMet),
  );
  run.registers = new Map(run.registers).set(key, force(counts));
}

/** Combines the results of the workers of a simulation. */

import type { OrderedResult, WalkerResults } from "../../spec/model/ordered.ts";
import type { Program } from "../program.ts";
import { isSameFinding } from "../run/checks.ts";
import { codeOf, valueOfCode } from "../values/code.ts";
import { codedRegisters, decodedRegisters } from "./registers.ts";

export function walkedOf(program: Program, result: OrderedResult, foundAt: readonly number[]): WalkerResults {
  return {
    result,
    foundAt,
    registers: codedRegisters(program),
    counterexample: program.run.counterexample.map(({ values, action }) => ({
      values: values.map(codeOf),
      action,
    })),
  };
}

/** Runs in the first worker. `all` is ordered by worker. */
export function merged(program: Program, all: readonly WalkerResults[], keepGoing: boolean): OrderedResult {
  const { run, names } = program;
  // The order depends on steps, not on time, so that the same seed gives the same counterexample.
  const found = all
    .flatMap((by) => by.result.findings.map((finding, at) => ({ by, finding, step: by.foundAt[at] })))
    .sort((a, b) => a.step - b.step);
  const finder = found.at(0)?.by;
  const findings = found
    .filter(({ by }) => keepGoing || by === finder)
    .map(({ finding }) => finding)
    .filter((one, at, list) => list.findIndex((other) => isSameFinding(one, other)) === at);
  const decoded = (code: string) => valueOfCode(code, names);
  run.counterexample =
    finder?.counterexample.map((one) => ({ ...one, values: one.values.map(decoded) })) ?? [];
  run.otherRegisters = all.slice(1).map(({ registers }) => decodedRegisters(program, registers));
  return { ...totalOf(all.map(({ result }) => result)), findings };
}

function totalOf(results: readonly OrderedResult[]): OrderedResult {
  const [first] = results;
  const sum = (count: (one: OrderedResult) => number) =>
    results.reduce((total, one) => total + count(one), 0);
  const coverageOf = (name: string) => ({
    enabled: sum(({ actions }) => actions[name].enabled),
    generated: sum(({ actions }) => actions[name].generated),
  });
  const ends = ["periodic", "stopped", "exit"] as const;
  return {
    ...first,
    counts: {
      ...first.counts,
      generated: sum(({ counts }) => counts.generated),
      traces: sum(({ counts }) => counts.traces ?? 0),
    },
    actions: Object.fromEntries(Object.keys(first.actions).map((name) => [name, coverageOf(name)])),
    cutting: new Set(results.flatMap(({ cutting }) => [...cutting])),
    longest: Math.max(...results.map(({ longest }) => longest ?? 0)),
    end: ends.find((end) => results.some((one) => one.end === end)) ?? null,
  };
}

/** The advice after a counterexample. */
import { type Advice, type RunInfo, usersCommand } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";

const LOWERING_ENDS = {
  interrupt: "an interrupt",
  seconds: "its time limit",
  memory: "--max-memory",
  attempts: "its limit on attempts",
  error: "an error",
};

/** Advises an exhaustive search with the budgets that a simulation's counterexample has spent. */
export function searchForRepair({ simulation }: SearchResult): Advice[] {
  if (!simulation?.exhaustive?.command) return [];
  const { parameters, ofTrace, fixedBudgets, cutShortBy, command } = simulation.exhaustive;
  const assignments = (values: typeof parameters): string[] =>
    Object.entries(values).map(([name, value]) => `${name}=${value}`);
  const spent = [
    ...assignments(parameters),
    ...fixedBudgets.map((name) => `${simulation.spent![name]} of the budget ${name}, which has no parameter`),
  ];
  const other =
    ofTrace === undefined ? "" : ` in another trace (the one above needs ${assignments(ofTrace).join(", ")})`;
  const lower = cutShortBy
    ? `. Lower values may suffice: the search for them was cut short by ${LOWERING_ENDS[cutShortBy]}. To`
    : "; to";
  const reason = `The failure needs ${spent.join(", ")}${other}${lower} check a repair, search exhaustively:`;
  return [{ reason, commands: [command] }];
}

export function diagramAdvice(run: RunInfo, { violations }: SearchResult, options: CheckedOptions): Advice[] {
  // `dscheck tlc` has other options.
  if (!options.printsText || options.command !== undefined) return [];
  if (!violations.some(({ trace }) => trace.length > 1)) return [];
  const commands = [`${usersCommand(run)} --report html=trace.html`];
  return [{ topic: "diagram", reason: "To see the trace as a diagram:", commands }];
}

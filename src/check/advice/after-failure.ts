/** The advice after a counterexample. */

import { type Advice, type RunInfo, usersCommand } from "../../report/run-info.ts";
import type { SearchResult } from "../../search/result.ts";
import type { CheckedOptions } from "../options/options.ts";

export function diagramAdvice(run: RunInfo, { violations }: SearchResult, options: CheckedOptions): Advice[] {
  // `dscheck tlc` has other options.
  if (!options.printsText || options.command !== undefined) return [];
  if (!violations.some(({ trace }) => trace.length > 1)) return [];
  const commands = [`${usersCommand(run)} --report html=trace.html`];
  return [{ topic: "diagram", reason: "To see the trace as a diagram:", commands }];
}

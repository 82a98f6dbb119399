/** A state as TLC prints it. The caller has set the notation. */
import { format } from "../../report/itf.ts";
import type { ItfState } from "../../walk/trace.ts";

export function stateText(state: ItfState): string {
  const lines = Object.entries(state).map(([name, value]) => `${name} = ${format(value)}`);
  return lines.length === 1 ? lines[0]! : lines.map((line) => `/\\ ${line}`).join("\n");
}

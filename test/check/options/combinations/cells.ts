/** The cells of the table that a command line can show. */
import type { Compatibility } from "../../../../src/check/options/combinations/cells.ts";
import { type Feature, MODES } from "../../../../src/check/options/combinations/features.ts";
import { TABLE } from "../../../../src/check/options/combinations/table.ts";
import { NO_SPARK } from "../../../support/platform.ts";
import type { CommandMode } from "./lines.ts";

/** `dscheck spark` does not run on Windows. */
export const COMMAND_MODES = MODES.filter(
  (mode): mode is CommandMode => mode !== "ci" && !(mode === "spark" && NO_SPARK),
);

export function cellsOf(mode: CommandMode): [Feature, Compatibility][] {
  return Object.entries(TABLE[mode]) as [Feature, Compatibility][];
}

/** Whether the cell accepts the values that lines.ts gives. Those avoid the refusals that depend on a value. */
export function isAccepted(cell: Compatibility): boolean {
  return cell.works || cell.when !== undefined;
}

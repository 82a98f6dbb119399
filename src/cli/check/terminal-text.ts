/** Formats the report of a check with the colours and width of standard output. */
import { documentPath } from "../../check/documents.ts";
import type { ReportInput } from "../../report/formats/kinds.ts";
import { paint, width } from "../terminal.ts";

export async function terminalText(
  { run, result, expected, fullStates, coverage, verbose }: ReportInput,
  quiet: boolean,
): Promise<string> {
  const { textReport } = await import("../../report/text/text.ts");
  const options = {
    paint: paint(),
    width: width(),
    fullStates,
    quiet,
    coverage: coverage === true,
    compact: verbose !== true,
    recipes: documentPath("RECIPES.md"),
  };
  return textReport(run, result, expected, options);
}

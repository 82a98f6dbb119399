/** Applies the rules of base/files/outputs.ts to a command: refuses an output before the work, and saves it afterwards. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { type Output, obstacleTo, refusalOf, writeOutput } from "../../base/files/outputs.ts";
import { displayPath } from "../../base/os/paths.ts";
import { reading } from "../../base/os/stat.ts";
import { withSuffix } from "../../report/formats/file-suffix.ts";
import type { CommandArguments } from "./arguments.ts";
import { namesIn } from "./files.ts";
import { warn } from "./terminal.ts";

export const TLA_TRACE = "-dumpTrace tla";

/** The formats that have comments. */
const SYNTAXES: Readonly<Record<string, Output["syntax"]>> = {
  scenario: "yaml",
  vitest: "typescript",
  [TLA_TRACE]: "tla",
  html: "markup",
  junit: "markup",
  markdown: "markup",
  mermaid: "mermaid",
};

export function outputOf(kind: string, file: string, inputs: readonly string[] = []): Output {
  return { file, syntax: SYNTAXES[kind], inputs };
}

/** Returns the existing files that have the names of further traces (FILE-2.ext) or of walks (FILE-walk-1.ext). */
export function numberedFiles(file: string, prefix: "" | "walk-"): string[] {
  const [start, end] = withSuffix(basename(file), `${prefix}\0`).split("\0");
  const isNumbered = (name: string): boolean =>
    name.startsWith(start) &&
    name.endsWith(end) &&
    /^[1-9]\d*$/.test(name.slice(start.length, name.length - end.length));
  return namesIn(dirname(file))
    .filter(isNumbered)
    .map((name) => join(dirname(file), name));
}

/** Returns the command's inputs, or none if no file of `outputs` exists. Finding them takes a run of the compiler. */
export async function inputsAtRisk(
  given: Pick<CommandArguments, "specs" | "values">,
  outputs: readonly string[],
): Promise<string[]> {
  return outputs.some(existsSync) ? (await import("./inputs.ts")).inputsOf(given) : [];
}

/** Throws a UserError, whose message starts with `option`, if the output would overwrite a file that must stay. */
export function expectWritable(option: string, output: Output): void {
  const obstacle = reading(output.file, () => obstacleTo(output));
  if (obstacle !== null) throw wrongOption(`${option}: ${refusalOf(obstacle)}`);
}

/**
 * Writes a result, and returns its file. An obstacle may appear late: the user edits the file during the search, or a
 * second counterexample needs FILE-2. The result then goes to FILE-new, so that neither it nor the file is lost.
 */
export function saveOutput(output: Output, text: string): string {
  const obstacle = obstacleTo(output);
  if (obstacle === null) {
    writeOutput(output, text);
    return output.file;
  }
  const other = withSuffix(output.file, "new");
  warn(
    `${displayPath(output.file)} is ${obstacle}, so it stays, and dscheck writes ${displayPath(other)} instead`,
  );
  return saveOutput({ ...output, file: other }, text);
}

/**
 * The files that a user asks for, such as reports and scenarios. These rules hold for all commands:
 *
 * - An input of the command is never replaced or removed.
 * - Any other file is replaced only if it is empty, or if its checksum proves that it is unchanged since dscheck wrote it.
 * - A source file, such as a scenario or a test, is replaced only by one of its kind, and is never removed.
 *
 * Another process can still change a file between the check and the write.
 */
import { appendFileSync, existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { Checksum, provenSyntax, type Syntax, withChecksum } from "./authorship.ts";
import { removeFile, replaceFile } from "./portable.ts";
import { replaceEnding, targetOf, writeWhole } from "./whole-file.ts";

export interface Output {
  readonly file: string;
  /** How the checksum is written. Default: "blanks". */
  readonly syntax?: Syntax | undefined;
  /** The paths of the files that the command reads. */
  readonly inputs?: readonly string[] | undefined;
  /** Set if the file is in a folder of dscheck, where it needs no proof. */
  readonly isOwn?: boolean;
}

const SOURCE_SYNTAXES: readonly Syntax[] = ["yaml", "typescript", "tla"];

/** Returns null if the output may be written. Otherwise describes the file that it would overwrite. */
export function obstacleTo({ file, syntax, inputs = [], isOwn = false }: Output): string | null {
  if (isInput(file, inputs)) return "an input file";
  if (isOwn || !hasContent(file)) return null;
  const found = provenSyntax(file);
  if (found === null) return "a file that is yours, was edited, or is from an older dscheck";
  return found !== syntax && SOURCE_SYNTAXES.includes(found) ? "a scenario, a test or a module" : null;
}

export function refusalOf(obstacle: string): string {
  return `dscheck would overwrite ${obstacle}; choose another name, or move that file`;
}

/** Writes the output in one step. Throws an Error if there is an obstacle. */
export function writeOutput(output: Output, text: string): void {
  const obstacle = obstacleTo(output);
  if (obstacle !== null) throw new Error(refusalOf(obstacle));
  const { file, syntax = "blanks" } = output;
  writeWhole(file, text === "" || isStream(file) ? text : withChecksum(text, syntax));
}

/** Returns a function that writes the next lines of a long report. The checksum is valid after each call, in case of a kill. */
export function writeInParts(file: string): (lines: string) => void {
  const checksum = new Checksum();
  let ending: string | null = null;
  return (lines) => {
    if (isStream(file)) return appendOutput(file, lines);
    const body = (ending === null ? lines : `\n${lines}`).slice(0, -1);
    const next = checksum.add(body).ending("blanks");
    if (ending === null) writeOutput({ file }, lines);
    else replaceEnding(file, ending, body + next);
    ending = next;
  };
}

/** Removes the file if a report may replace it, and keeps any other. A link stays, and loses its target. */
export function removeReport(output: Output): void {
  if (hasContent(output.file) && obstacleTo({ ...output, syntax: "blanks" }) === null)
    removeFile(targetOf(resolve(output.file))!);
}

/** Whether a write would lose any content. */
export function hasContent(file: string): boolean {
  return !isStream(file) && Boolean(statSync(file, { throwIfNoEntry: false })?.size);
}

/** A device, a pipe and redirected output are never replaced, so they need no checksum. */
function isStream(file: string): boolean {
  return statSync(file, { throwIfNoEntry: false })?.isFile() === false || targetOf(resolve(file)) === null;
}

export function appendOutput(file: string, text: string): void {
  appendFileSync(file, text);
}

/** Creates a file and its directory. Throws if the file exists. */
export function createFile(file: string, content: string | Uint8Array): void {
  makeDirectory(dirname(file));
  writeFileSync(file, content, { flag: "wx" });
}

/** Creates a directory and its parents, if they are missing. */
export function makeDirectory(directory: string): void {
  mkdirSync(directory, { recursive: true });
}

/** Throws if `to` is a file, or a directory that is not empty. */
export function moveDirectory(from: string, to: string): void {
  replaceFile(from, to);
}

/** Writes as a TLA+ spec demands, for example with JsonSerialize. As in TLC, the spec alone decides what it replaces. */
export function writeForSpec(file: string, text: string, flags: number): void {
  // Node.js accepts a number for every file system flag, although its types say otherwise here.
  writeFileSync(file, text, { flag: flags as unknown as string });
}

/** Compares the files themselves, so links and other spellings of a path make no difference. */
function isInput(file: string, inputs: readonly string[]): boolean {
  const identity = identityOf(file);
  return identity !== null && inputs.some((input) => identityOf(input) === identity);
}

function identityOf(path: string): string | null {
  if (!existsSync(path)) return null;
  // Use bigints: Windows has 64-bit file ids, and two different ids may round to the same double.
  const stat = statSync(path, { bigint: true });
  return stat.isFile() ? `${stat.dev} ${stat.ino}` : null;
}

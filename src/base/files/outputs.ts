/**
 * The files that a user asks for, such as reports and scenarios. These rules hold for all commands:
 *
 * - An input of the command is never replaced or removed.
 * - A report replaces only an empty file, or an earlier report.
 * - A source file, such as a scenario or a test, may also replace one of its kind that dscheck wrote, if it is unedited.
 * - Only a report is ever removed.
 *
 * Another process can still change a file between the check and the write.
 */
import { appendFileSync, existsSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { type CommentMark, checksumOf, isReport, withChecksum } from "./authorship.ts";
import { removeFile, replaceFile } from "./portable.ts";
import { targetOf, writeWhole } from "./whole-file.ts";

export interface Output {
  readonly file: string;
  /** Set for a source file, which gets a checksum in a comment. */
  readonly commentMark?: CommentMark | undefined;
  /** The paths of the files that the command reads. */
  readonly inputs?: readonly string[] | undefined;
}

/** Returns null if the output may be written. Otherwise describes the file that it would overwrite. */
export function obstacleTo({ file, commentMark, inputs = [] }: Output): string | null {
  if (isInput(file, inputs)) return "an input file";
  if (!hasContent(file)) return null;
  const checksum = commentMark === undefined ? "none" : checksumOf(file, commentMark);
  if (checksum === "edited") return "a file that was edited after dscheck wrote it";
  if (checksum === "same" || isReport(file)) return null;
  return commentMark === undefined
    ? "a file that is not a report of dscheck"
    : "a file without a checksum of dscheck";
}

export function refusalOf(obstacle: string): string {
  return `dscheck would overwrite ${obstacle}; choose another name, or move that file`;
}

/** Writes the output in one step. Throws an Error if there is an obstacle. */
export function writeOutput(output: Output, text: string): void {
  const obstacle = obstacleTo(output);
  if (obstacle !== null) throw new Error(refusalOf(obstacle));
  const { file, commentMark } = output;
  writeWhole(file, commentMark === undefined ? text : withChecksum(text, commentMark));
}

/** Removes the file if it is a report, and keeps any other. A link stays, and loses its target. */
export function removeReport({ file, inputs = [] }: Output): void {
  if (hasContent(file) && !isInput(file, inputs) && isReport(file)) removeFile(targetOf(resolve(file))!);
}

/** Whether a write would lose any content. A device, a pipe and redirected output have none. */
export function hasContent(file: string): boolean {
  const stat = statSync(file, { throwIfNoEntry: false });
  return stat?.isFile() === true && stat.size > 0 && targetOf(resolve(file)) !== null;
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

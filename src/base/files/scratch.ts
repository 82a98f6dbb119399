/**
 * Writes in the directories that dscheck has created under a random name, such as its temporary ones. No file of the
 * user is there, so nothing is checked. test/project/architecture-files.test.ts lists the code that may use this file.
 */
import {
  appendFileSync,
  constants,
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { EXIT, UserError } from "../errors.ts";

export { copyTree, removeTree, replaceFile } from "./portable.ts";

/** Creates a directory in `parent`, whose name begins with `name`, and returns its path. */
export function newScratchDirectory(parent: string, name: string): string {
  return mkdtempSync(join(parent, `${name}-`));
}

/** Creates the file's directory too. */
export function writeScratch(file: string, content: string | Uint8Array): void {
  try {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
  } catch (error) {
    throw scratchError(`cannot write ${file}: ${(error as Error).message}`);
  }
}

/** A full or read-only temporary directory is a failure of the system, and not of the spec. */
export function scratchError(failure: string): UserError {
  const variable = process.platform === "win32" ? "TEMP" : "TMPDIR";
  return new UserError(EXIT.system, `${failure}; set ${variable} to a writable directory with free space`);
}

/** `file` is a path or a descriptor. */
export function appendScratch(file: string | number, text: string): void {
  try {
    appendFileSync(file, text);
  } catch (error) {
    throw scratchError(`cannot write a temporary file: ${(error as Error).message}`);
  }
}

/** Returns the descriptor of a file or a named pipe. */
export function openScratch(path: string, flags: "r" | "r+" | "w" | "a+"): number {
  return openSync(path, flags);
}

/** If `from` is a link, copies its target. */
export function copyToScratch(from: string, to: string): void {
  copyFileSync(from, to, constants.COPYFILE_FICLONE);
}

/** On Windows, `target` must be a directory. */
export function linkInScratch(target: string, link: string): void {
  symlinkSync(target, link, "junction");
}

/** Like `removeTree`, but does not block, and ignores errors. */
export function removeTreeLater(directory: string): void {
  rm(directory, { recursive: true, force: true }).catch(() => {});
}

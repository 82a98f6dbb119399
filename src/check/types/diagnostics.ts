/** Parses the output of `tsc --pretty false --listFiles`. */
import { isAbsolute, resolve } from "node:path";
import { pathInside } from "../../base/os/paths.ts";
import type { Place } from "../../engine/step/trace.ts";
import { NotChecked } from "./compiler.ts";

export interface Diagnostic {
  readonly code: number;
  /** The message, and then ever more specific reasons for it. */
  readonly lines: string[];
  /** Its file is an absolute path. */
  readonly location: Place;
}

export interface CompilerOutput {
  readonly diagnostics: readonly Diagnostic[];
  /** The absolute paths of the files that the compiler read, without those of the temporary project. */
  readonly files: readonly string[];
  /** False after a syntax error in any file, because the compiler then checks no types. */
  readonly hasCheckedTypes: boolean;
}

/** A file of the temporary project with a type error. If the compiler does not report it, it has checked no types. */
export const CANARY = { name: "canary.ts", text: "export const wrong: never = 0;" };

const DIAGNOSTIC = /^(.+?)\((\d+),(\d+)\): error TS(\d+): (.*)$/s;

/** `project` is the compiler's working directory. Throws NotChecked for an error that is about no source file. */
export function parseOutput(output: string, project: string): CompilerOutput {
  const diagnostics: Diagnostic[] = [];
  const files: string[] = [];
  const lines = output.split(/\r?\n/);
  const isAboutCanary = (line: string): boolean => line.startsWith(`${CANARY.name}(`);
  for (const line of lines.filter((one) => !isAboutCanary(one))) {
    const diagnostic = parseDiagnostic(line, project);
    if (diagnostic !== null) diagnostics.push(diagnostic);
    else if (line.startsWith(" ")) diagnostics.at(-1)?.lines.push(line.trim());
    else if (isAbsolute(line)) files.push(resolve(line));
    else if (line !== "") throw new NotChecked(`the compiler failed: ${line.replace(/\.$/, "")}`);
  }
  if (files.length === 0) throw new NotChecked("the compiler ended without a result");
  return {
    diagnostics,
    files: files.filter((file) => pathInside(project, file) === null),
    hasCheckedTypes: lines.some(isAboutCanary),
  };
}

function parseDiagnostic(text: string, project: string): Diagnostic | null {
  const match = DIAGNOSTIC.exec(text);
  if (match === null) return null;
  const [, name, line, column, code, message] = match;
  const file = resolve(project, name);
  if (pathInside(project, file) !== null) return null;
  return {
    code: Number(code),
    lines: [message],
    location: { file, line: Number(line), column: Number(column) },
  };
}

/** Returns the names and types that a line of a diagnostic quotes. The compiler offers them in no other form. */
export function quotedIn(line: string): string[] {
  return [...line.matchAll(/(?<!\w)'(.*?)'(?!\w)/g)].map(([, quoted]) => quoted);
}

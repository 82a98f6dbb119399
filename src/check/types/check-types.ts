/**
 * Type-checks a spec. The result is never stored: bundling erases types, so the hashes of the result cache and of
 * checkpoints do not cover them.
 */

import { displayPath, slashed } from "../../base/os/paths.ts";
import type { TypeCheck, TypeMistake } from "../../report/type-check.ts";
import { NotChecked } from "./compiler.ts";
import { type CompilerOutput, type Diagnostic, quotedIn } from "./diagnostics.ts";
import { isLikelyMistake, UNRESOLVED_IMPORT } from "./likely-mistakes.ts";
import { aliasesFor, compileProject, isOwnDeclaration, OWN_ALIASES } from "./project.ts";
import type { TypeRequest } from "./type-request.ts";

export interface CheckedTypes {
  readonly types: TypeCheck;
  /** The user's files that the compiler read. Unlike a bundle's files, they include those with only types. */
  readonly files: readonly string[];
}

/** The compiler's codes for syntax errors end here. */
const SYNTAX_CODE_MAX = 1999;

/** If the compiler is missing or fails, the result says so. */
export async function checkTypes({ mode, roots }: TypeRequest, signal: AbortSignal): Promise<CheckedTypes> {
  try {
    const output = await compileWithAliases(roots, signal);
    expectFullCheck(output, roots);
    const own = output.diagnostics.filter(({ location }) => isUsersFile(location.file, roots));
    const files = output.files.filter((file) => isUsersFile(file, roots));
    const mistakes = own.filter(isLikelyMistake).map(mistakeOf);
    const unparsed = output.hasCheckedTypes ? {} : { unparsed: mistakeOf(output.diagnostics[0]).location };
    return {
      types: { mode, mistakes, unresolved: unresolvedImports(own), notChecked: null, ...unparsed },
      files,
    };
  } catch (error) {
    if (!(error instanceof NotChecked)) throw error;
    return { types: { mode, mistakes: [], unresolved: [], notChecked: error.message }, files: [] };
  }
}

/** Reads the user's tsconfig.json only if an import needs it, because that takes another run of the compiler. */
async function compileWithAliases(roots: readonly string[], signal: AbortSignal): Promise<CompilerOutput> {
  const output = await compileProject(roots, { paths: {} }, signal);
  const paths =
    unresolvedImports(output.diagnostics).length === 0 ? null : await aliasesFor(roots[0], signal);
  return paths === null ? output : compileProject(roots, { paths }, signal);
}

function unresolvedImports(diagnostics: readonly Diagnostic[]): string[] {
  const unresolved = diagnostics.filter(({ code }) => code === UNRESOLVED_IMPORT);
  return [...new Set(unresolved.map(({ lines }) => quotedIn(lines[0])[0]))];
}

/** Whether a file belongs to the same package as one of the roots, which may itself be installed. */
function isUsersFile(file: string, roots: readonly string[]): boolean {
  return !isOwnDeclaration(file) && roots.some((root) => packageOf(root) === packageOf(file));
}

/** Returns the directory of the installed package that holds a file; null if there is none. */
function packageOf(file: string): string | null {
  return /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(slashed(file))?.[0] ?? null;
}

/** Throws NotChecked if the absence of mistakes would mean nothing. */
function expectFullCheck({ diagnostics, hasCheckedTypes }: CompilerOutput, roots: readonly string[]): void {
  const missing = unresolvedImports(diagnostics).find((name) => Object.hasOwn(OWN_ALIASES, name));
  if (missing !== undefined) throw new NotChecked(`the compiler cannot read the declarations of ${missing}`);
  if (hasCheckedTypes) return;
  if (diagnostics.length === 0) throw new NotChecked("the compiler ended without a result");
  const unparsed = diagnostics.find(
    ({ code, location }) => code <= SYNTAX_CODE_MAX && !isUsersFile(location.file, roots),
  );
  if (unparsed === undefined) return;
  const { file, line } = unparsed.location;
  throw new NotChecked(`the compiler cannot parse ${displayPath(file)}:${line}`);
}

/** Keeps the message and its most specific reason. */
function mistakeOf({ code, lines, location }: Diagnostic): TypeMistake {
  const message = lines.length === 1 ? lines[0] : `${lines[0]} ${lines.at(-1)}`;
  return { code, message, location: { ...location, file: displayPath(location.file) } };
}

/**
 * Finds `!log.isEmpty`, which is always false. The compiler reports `if (log.isEmpty)`, but not the negation. So it
 * compiles a copy of each suspect file, in which `!log.isEmpty?.call satisfies never` makes it print the type. That type
 * is `false` only if `isEmpty` is certainly a function.
 *
 * Correct code may test whether another method exists, so those get only a note (guard/lint/constant-conditions.ts).
 * `isEmpty` is the only predicate of a collection that takes no argument.
 */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, parse, relative } from "node:path";
import { removeDirectory, temporaryDirectory } from "../system/temporary-directory.ts";
import { NotChecked } from "./compiler.ts";
import { type Diagnostic, quotedIn } from "./diagnostics.ts";
import { type Aliases, compileProject } from "./project.ts";

/** Matches an `isEmpty` that ends an expression. After a cast, the type says nothing about the value. */
const SUSPECT = /(?<=\.(?<!\bas [^()]*\)\.)isEmpty)(?=\s*(?:[)\]},;:]|&&|\|\||\?\s|$))/g;
const PROBE = "?.call satisfies never";

/** The distance in characters within which a test of a method may guard its call. */
const NEARBY = 120;

const NOT_SATISFIED = 1360;
/** The compiler's code for `if (log.isEmpty)`. */
const NOT_CALLED = 2774;
const MESSAGE = "This condition is always false, because isEmpty is a method. Did you mean isEmpty()?";

interface Suspect {
  readonly file: string;
  readonly text: string;
}

/** Runs the compiler only if one of the files has a suspect. */
export async function uncalledMethods(
  files: readonly string[],
  paths: Aliases,
  signal: AbortSignal,
): Promise<Diagnostic[]> {
  const suspects = files
    .filter((file) => /\.m?ts$/i.test(file))
    .map((file) => ({ file, text: usingFiles(() => readFileSync(file, "utf8")) }))
    .filter(({ text }) => withProbes(text) !== text);
  if (suspects.length === 0) return [];
  const directory = temporaryDirectory("dscheck-types");
  try {
    const copies = suspects.map((suspect) => usingFiles(() => writeCopy(directory, suspect)));
    const rootDirs = [directory, ...new Set(suspects.map(({ file }) => parse(file).root))];
    const { diagnostics } = await compileProject(copies, { paths, rootDirs }, signal);
    return diagnostics
      .filter(({ code, lines }) => code === NOT_SATISFIED && quotedIn(lines[0])[0] === "false")
      .filter(({ location }) => copies.includes(location.file))
      .map((probe) => inOriginal(suspects[copies.indexOf(probe.location.file)], probe));
  } finally {
    removeDirectory(directory);
  }
}

function writeCopy(directory: string, { file, text }: Suspect): string {
  const copy = join(directory, relative(parse(file).root, file));
  mkdirSync(dirname(copy), { recursive: true });
  writeFileSync(copy, withProbes(text));
  return copy;
}

function withProbes(text: string): string {
  return text.replaceAll(SUSPECT, (_, at: number) => (guardsCall(text, at) ? "" : PROBE));
}

/** Matches `!all.isEmpty || all.isEmpty()`, which tests whether the method exists. `end` is the end of the suspect. */
function guardsCall(text: string, end: number): boolean {
  const [member] = /\w+\.isEmpty$/.exec(text.slice(Math.max(0, end - NEARBY), end)) ?? [];
  return member !== undefined && text.slice(end, end + NEARBY).includes(`${member}(`);
}

/** Returns the mistake that a probe shows, at the start of its `isEmpty`. */
function inOriginal({ file, text }: Suspect, { location: { line, column } }: Diagnostic): Diagnostic {
  const probed = withProbes(text).split("\n")[line - 1] ?? "";
  const before = probed.slice(0, column).replaceAll(PROBE, "");
  const location = { file, line, column: Math.max(0, before.lastIndexOf("isEmpty")) + 1 };
  return { code: NOT_CALLED, lines: [MESSAGE], location };
}

function usingFiles<Result>(use: () => Result): Result {
  try {
    return use();
  } catch (error) {
    throw new NotChecked(`cannot copy a file for the compiler: ${(error as Error).message}`);
  }
}

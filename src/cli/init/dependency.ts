/**
 * Decides how a new project depends on dscheck. If the running dscheck came from a registry, the project names its
 * version. If it was built from a git clone, it is copied into the project as a tarball, because `npm ci` on another
 * machine has only the project's files.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { EXIT, oneLine, orElse, UserError } from "../../base/errors.ts";
import { copyTree } from "../../base/files/scratch.ts";
import { pathInside } from "../../base/os/paths.ts";
import { disposableDirectory } from "../../base/os/temporary-directory.ts";
import { repositoryRoot } from "../../changes/revisions/git.ts";
import { attempt } from "../../check/command-line/files.ts";
import { warn } from "../../check/command-line/terminal.ts";
import { jsonMistake } from "../../report/json-mistake.ts";
import { runProgram } from "../run-program.ts";

export interface Dependency {
  readonly version: string;
  /** The version or `file:` path to write into package.json. */
  readonly range: string;
  /** The path of the tarball in the project; null if a registry has this version. */
  readonly file: string | null;
}

const PACKAGE = new URL("../../../", import.meta.url);
/** npm reads thousands of files, which can take minutes on a busy machine. */
const PACK_SECONDS_MAX = 600;

interface Manifest {
  readonly name?: string;
  readonly version?: string;
  /** Only releases to the registry have this field. */
  readonly published?: boolean;
  readonly workspaces?: unknown;
  readonly packageManager?: string;
  readonly files?: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}

/** Returns how a project should depend on the running dscheck. */
export function ownDependency(): Dependency {
  const { version = "", published } = manifestIn(readFileSync(new URL("package.json", PACKAGE), "utf8"));
  if (published === true) return { version, range: version, file: null };
  const file = `vendor/dscheck-${version}.tgz`;
  return { version, range: `file:${file}`, file };
}

/** Packs the running dscheck into a tarball. Skips npm's scripts, which in a git clone would rebuild dscheck. */
export function packed(): Buffer {
  if (process.stderr.isTTY) warn("packing a copy of dscheck for the project; this takes a few seconds");
  using directory = disposableDirectory("dscheck-pack");
  const copy = join(directory.path, "package");
  copyPackage(copy);
  const { isMissing, error, status, stderr } = runProgram(
    "npm",
    ["pack", "--ignore-scripts", "--loglevel=error"],
    {
      cwd: copy,
      // npm must not wait for a network here.
      env: {
        ...process.env,
        npm_config_offline: "true",
        npm_config_update_notifier: "false",
        npm_config_pack_destination: directory.path,
      },
      timeout: PACK_SECONDS_MAX * 1000,
    },
  );
  const name = readdirSync(directory.path).find((file) => file.endsWith(".tgz"));
  if (status === 0 && name !== undefined) return readFileSync(join(directory.path, name));
  const why = isMissing
    ? "npm was not found in PATH"
    : `npm pack failed: ${error?.message ?? oneLine(stderr)}`;
  throw new UserError(EXIT.system, `cannot copy dscheck into the project: ${why}`);
}

/** Copies the files of the running dscheck. pnpm installs equal files as hard links, on which `npm pack` fails. */
function copyPackage(to: string): void {
  const from = fileURLToPath(PACKAGE);
  const { files = [] } = manifestIn(readFileSync(join(from, "package.json"), "utf8"));
  const present = ["package.json", ...files].filter((name) => existsSync(join(from, name)));
  attempt("cannot copy dscheck into the project", () => {
    for (const name of present) copyTree(join(from, name), join(to, name));
  });
}

/** Matches the version ranges that npm resolves in a registry, such as `0.1.0`, `^1.2` or `latest`. */
const VERSIONS = /^(?:latest|[\d\s.*xX^~<>=|-]+)$/;

/**
 * Returns the problem with a project's dependency on dscheck, or null if there is none. `text` is the project's
 * package.json, `dscheck` is the running dscheck, and `lockFile` is the lock file's path, relative to the project.
 */
export function wrongDependency(
  text: string,
  project: string,
  dscheck: Dependency,
  lockFile: string,
): string | null {
  const { name, dependencies, devDependencies } = manifestIn(text);
  const range = devDependencies?.dscheck ?? dependencies?.dscheck;
  if (name === "dscheck") return null;
  if (range === undefined) return "does not list dscheck as a dependency";
  const path = /^(?:file|link):(.*)$/.exec(range)?.[1];
  if (path === undefined)
    return dscheck.file !== null && VERSIONS.test(range) && !isFromRegistry(project, lockFile)
      ? `requires dscheck ${range} from a package registry; installing may fail, because this project has never installed dscheck from a registry`
      : null;
  const file = resolve(project, path);
  if (!existsSync(file)) return `installs dscheck from ${path}, which was missing when init started`;
  return pathInside(repositoryRoot(project) ?? project, file) === null
    ? `installs dscheck from ${path}, which is outside the project, so other machines cannot install it`
    : null;
}

/** Whether the project's dscheck came from a registry. An entry for dscheck in the lock file counts as proof. */
function isFromRegistry(project: string, lockFile: string): boolean {
  const textOf = textsIn(project);
  return (
    manifestIn(textOf("node_modules/dscheck/package.json")).published === true ||
    /\bdscheck\b/.test(textOf(lockFile))
  );
}

/** Returns a function from a path in the project to the file's text, which is "" if there is no such file. */
export function textsIn(project: string): (path: string) => string {
  return (path) => (existsSync(join(project, path)) ? readFileSync(join(project, path), "utf8") : "");
}

/** Parses a package.json; returns {} if it is not valid JSON. */
export function manifestIn(text: string): Manifest {
  return orElse(() => JSON.parse(withoutMark(text)) as Manifest | null, null) ?? {};
}

/** Returns the syntax error in a package.json; null if it is valid JSON. */
export function manifestMistake(text: string): string | null {
  return jsonMistake(withoutMark(text));
}

/** Strips a byte order mark, which Windows editors may write and npm accepts. */
function withoutMark(text: string): string {
  return text.replace(/^\ufeff/, "");
}

/**
 * `dscheck init [directory]`: adds a first spec, a configuration for `dscheck ci` and a workflow to a new or existing
 * project. It never changes an existing file; it only prints what such a file lacks.
 */
import { existsSync, readFileSync, statSync } from "node:fs";
import { basename, isAbsolute, join, posix, relative, resolve } from "node:path";
import { EXIT, wrongOption } from "../../base/errors.ts";
import { createFile, makeDirectory } from "../../base/files/outputs.ts";
import { realPath, slashed } from "../../base/os/paths.ts";
import { shellWord } from "../../base/os/shell.ts";
import { columns } from "../../base/text/layout.ts";
import { git } from "../../changes/revisions/git.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { attempt } from "../../check/command-line/files.ts";
import { print, width } from "../../check/command-line/terminal.ts";
import { type Dependency, ownDependency, textsIn } from "./dependency.ts";
import { type InitFile, initFiles, type Project } from "./init-files.ts";
import { locationOf } from "./location.ts";
import { startOf } from "./start.ts";
import { tlaStart } from "./tla-start.ts";
import { ROOT_NIGHTLY, ROOT_WORKFLOW } from "./workflow.ts";

const NEVER_RUN =
  "GitHub does not run workflows in a subfolder; move your changes to the workflow at the repository's root, and delete this file";
const NO_REPOSITORY =
  "No git repository tracks this folder yet. If it becomes a subfolder of one, run dscheck init again.";

export async function initCommand({ spec: given, values }: CommandArguments): Promise<number> {
  const named = resolve(given ?? ".");
  const pattern = values.get("pattern")?.[0];
  const start = (pattern === undefined ? tlaStart(named) : null) ?? (await startOf(pattern));
  if (existsSync(named) && !statSync(named).isDirectory())
    throw wrongOption(`${given} is a file; give the directory of the project`);
  attempt(`cannot write ${given ?? "."}`, () => makeDirectory(named));
  const directory = realPath(named);
  const has = (path: string): boolean => existsSync(join(directory, path));
  const project = projectIn(directory);
  const dscheck = ownDependency();
  const files = initFiles(project, dscheck, start);
  const left = files
    .filter(({ path }) => has(path))
    .map(({ path, lacks }) => ({ path, lacks: lacks(readFileSync(join(directory, path))) }));
  const isLeft = (path: string): boolean => left.some((one) => one.path === path);
  // If an existing package.json already has a working dependency on dscheck, the tarball is not needed.
  const isAdded = left.every(({ path, lacks }) => path !== "package.json" || lacks !== null);
  const written = files.filter(({ path }) => !isLeft(path) && (isAdded || path !== dscheck.file));
  // Build all contents before writing any file. Otherwise a failure to pack the tarball could leave a package.json that
  // refers to a missing tarball.
  const contents = written.map(({ path, content }) => [path, content()] as const);
  for (const [path, content] of contents)
    attempt(`cannot write ${path}`, () => createFile(join(directory, path), content));
  const steps = installSteps(project, dscheck, written, isAdded);
  const { run } = project.manager;
  const purpose = start.isCorrect === true ? "check the spec" : "find a counterexample";
  if (written.some(({ path }) => path === start.spec))
    steps.push([`${run} dscheck ${start.firstCheck.map(shellWord).join(" ")}`, purpose]);
  steps.push([`${run} dscheck ci`, "run all checks in dscheck.config.ts"]);
  const wrote = written.map(({ path, what }) => [path, what]);
  const kept = left.map(({ path, lacks }) => [path, lacks ?? "no change needed"]);
  if (project.folder !== ".")
    for (const path of [ROOT_WORKFLOW, ROOT_NIGHTLY].filter(has)) kept.push([path, NEVER_RUN]);
  const outside = written.filter(({ path }) => path.startsWith("../"));
  const lines = [
    ...section("Wrote", wrote),
    ...section("Already present (not changed)", kept),
    ...section("Next", steps),
    `Commit ${project.lockFile} too: CI installs the package versions listed in that file.`,
    ...outside.map(({ path }) => `Also commit ${path}, which is outside the project's folder.`),
    ...(project.isInRepository ? [] : [NO_REPOSITORY]),
    "For TLA+ specs, see node_modules/dscheck/docs/language/TLA.md.",
  ];
  await print(`${lines.join("\n")}\n`);
  return EXIT.ok;
}

function projectIn(directory: string): Project {
  const location = locationOf(directory);
  const { folder, lockFolder, manager } = location;
  // The members of a workspace need different names, even if their paths end alike.
  const name = projectName(posix.relative(lockFolder, folder) || basename(directory));
  const lockFile = posix.relative(folder, posix.join(lockFolder, manager.lockFile));
  return { ...location, directory, name, lockFile };
}

/** Returns the commands that install dscheck, each with an explanation that may be empty. */
function installSteps(
  { directory, root, lockFolder, lockFile, manager }: Project,
  dscheck: Dependency,
  written: readonly InitFile[],
  isAdded: boolean,
): string[][] {
  const { name, add, setting } = manager;
  const wrote = (start: string): boolean => written.some(({ path }) => path.startsWith(start));
  const has = (path: string): boolean => existsSync(join(directory, path));
  const steps: string[][] = [];
  const from = slashed(relative(realPath("."), directory));
  // The path is absolute if it is on another drive, to which the cd of cmd.exe does not switch.
  if (from !== "") steps.push([`${isAbsolute(from) ? "pushd" : "cd"} ${shellWord(from)}`, ""]);
  if (setting?.isMade(textsIn(join(root, lockFolder))) === false) steps.push([setting.command, setting.why]);
  if (isAdded && !wrote("package.json")) steps.push([`${add} dscheck@${dscheck.range}`, ""]);
  else if (!has("node_modules/dscheck") || !has(lockFile)) steps.push([`${name} install`, ""]);
  if (isAdded && dscheck.file !== null && git(["check-ignore", "--quiet", dscheck.file], directory) !== null)
    steps.push([`git add --force ${dscheck.file}`, "git ignores this file, but CI needs it"]);
  return steps;
}

function section(title: string, rows: readonly (readonly string[])[]): string[] {
  return rows.length === 0 ? [] : [title, ...columns(rows, "  ", width()), ""];
}

/** Derives a valid npm package name from a path. */
function projectName(path: string): string {
  const name = path
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, "-")
    .replace(/^-+|-+$/g, "");
  // A package cannot depend on a package of its own name.
  return name === "" || name === "dscheck" ? "specs" : name;
}

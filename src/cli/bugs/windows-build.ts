/** Adapts the commands of a driver's build to Windows. A builds.json is written once, with the conventions of Unix. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { replaceFile } from "../../base/files/scratch.ts";
import { runProgram } from "../run-program.ts";

export interface DriverCommands {
  /** Commands that run in order, without a shell. Their results must work after the directory is renamed. */
  readonly build: readonly (readonly string[])[];
  /** The shell command that starts the driver. `{directory}` stands for the built copy. */
  readonly run: string;
}

/** The installer from python.org provides no `python3`, and by default puts only `py` on the path. */
const PYTHONS = ["python3", "python", "py"];

const CLASS_PATH_OPTIONS = ["-cp", "-classpath", "--class-path"];
const CLASS_PATH = new RegExp(`(?<= (?:${CLASS_PATH_OPTIONS.join("|")}) )(?:"[^"]*"|\\S+)`, "g");

/** Translates class paths, virtual environments and the name of Python. `findPython` is for tests. */
export function windowsCommands(
  { build, run }: DriverCommands,
  findPython = installedPython,
): DriverCommands {
  let python: string | undefined;
  const translated = (word: string, at: number, words: readonly string[]): string => {
    if (CLASS_PATH_OPTIONS.includes(words[at - 1])) return withSemicolons(word);
    if (at > 0 || word !== "python3") return withScriptsFolder(word);
    python ??= findPython();
    return python;
  };
  return {
    build: build.map((words) => words.map(translated)),
    run: withScriptsFolder(run).replaceAll(CLASS_PATH, withSemicolons),
  };
}

/** Keeps the colon of a drive. */
function withSemicolons(classPath: string): string {
  return classPath.replaceAll(/(?<!(?:^|[":;])[a-z]):|:(?![\\/])/gi, ";");
}

function withScriptsFolder(text: string): string {
  return text.replaceAll("venv/bin/", "venv/Scripts/");
}

/** Runs each candidate, because Windows has programs of these names that only advertise its store. */
function installedPython(): string {
  const isPython3 = (name: string): boolean => /^Python 3/.test(runProgram(name, ["--version"]).stdout ?? "");
  return PYTHONS.find(isPython3) ?? "python";
}

/** Adds ".exe" to the program that `run` starts. `go build -o driver` omits it, and Windows cannot start such a file. */
export function nameExecutable(run: string, directory: string): void {
  const name = /^"\{directory\}\/([^".]+)"/.exec(run)?.[1];
  if (name === undefined) return;
  const file = join(directory, name);
  if (statSync(file, { throwIfNoEntry: false })?.isFile() === true) replaceFile(file, `${file}.exe`);
}

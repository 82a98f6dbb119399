/**
 * Starts and ends a driver's processes on Windows, which has no process groups. When the launcher ends, even by force,
 * Windows ends its children, but not theirs. So a plain command runs without cmd.exe in between.
 */
import { type ChildProcess, type SpawnOptions, spawn, spawnSync } from "node:child_process";
import { lstatSync } from "node:fs";
import { win32 } from "node:path";

export interface SpawnSettings {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

/** The arguments of `spawn`. */
export type SpawnArguments = readonly [program: string, words: readonly string[], options: SpawnOptions];

const KILL_SECONDS_MAX = 10;

export function spawnOnWindows(command: string, place: SpawnSettings): ChildProcess {
  return spawn(...windowsStart(command, place));
}

/** Decides how to start a command that is written for cmd.exe. `exists` is for tests. */
export function windowsStart(command: string, place: SpawnSettings, exists = isFile): SpawnArguments {
  const options = {
    cwd: place.cwd,
    // The protocol uses UTF-8, but Python would read and write pipes in the system's code page.
    env: { PYTHONIOENCODING: "utf-8", ...place.env },
    // The launcher has no console, so each driver would open a window.
    windowsHide: true,
  };
  const [, name, rest = ""] = /^\s*("[^"]+"|[^\s"]+)(?:\s+(.*))?$/.exec(command) ?? [];
  const program = name === undefined ? undefined : candidates(name.replaceAll('"', ""), place).find(exists);
  if (program === undefined) return [command, [], { ...options, shell: true }];
  if (/\.exe$/i.test(program) && !hasShellSyntax(rest))
    return [program, [rest], { ...options, argv0: `"${program}"`, windowsVerbatimArguments: true }];
  // cmd.exe would read ./driver as the command "." with an option.
  return [`${name.replaceAll("/", "\\")} ${rest}`, [], { ...options, shell: true }];
}

/** Returns the files that a program's name may stand for, in the order in which cmd.exe tries them. */
function candidates(name: string, { cwd, env }: SpawnSettings): string[] {
  const listIn = (variable: string): string[] | undefined =>
    Object.entries(env)
      .find(([key]) => key.toUpperCase() === variable)?.[1]
      ?.replaceAll('"', "")
      .split(";")
      .filter((item) => item !== "");
  const folders = /[\\/:]/.test(name) ? [cwd] : [cwd, ...(listIn("PATH") ?? [])];
  const implied = listIn("PATHEXT") ?? [".com", ".exe", ".bat", ".cmd"];
  const endings = win32.extname(name) === "" ? implied : ["", ...implied];
  return folders.flatMap((folder) =>
    endings.map((ending) => win32.resolve(cwd, folder, name + ending.toLowerCase())),
  );
}

/** cmd.exe expands variables even inside quotes. */
function hasShellSyntax(text: string): boolean {
  return /%.*%/.test(text) || /[&|<>^]/.test(text.replaceAll(/"[^"]*"/g, ""));
}

function isFile(path: string): boolean {
  try {
    // A program from the Microsoft Store is a kind of link that `statSync` cannot follow.
    return !lstatSync(path).isDirectory();
  } catch {
    return false;
  }
}

/** Ends a process and its descendants. It blocks, so that it also works while the launcher exits. `run` is for tests. */
export function killTree(child: ChildProcess, run = spawnSync): void {
  // The id of an ended process may already belong to another process.
  if (child.pid === undefined || child.killed || child.exitCode !== null || child.signalCode !== null) return;
  const taskkill = win32.join(process.env.SystemRoot ?? "C:\\Windows", "System32", "taskkill.exe");
  run(taskkill, ["/F", "/T", "/PID", `${child.pid}`], {
    stdio: "ignore",
    windowsHide: true,
    timeout: KILL_SECONDS_MAX * 1000,
  });
  // A policy may forbid taskkill.
  child.kill("SIGKILL");
}

/** Runs TypeScript's native compiler, an optional dependency. Its `tsc` script would start one more Node.js. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { dirname, join, toNamespacedPath } from "node:path";
import { text } from "node:stream/consumers";
import { onAbort } from "../../base/disposal.ts";
import { after } from "../../base/os/timers.ts";

/** The types could not be checked. The message completes "Not checked: ...". */
export class NotChecked extends Error {
  override readonly name = "NotChecked";
}

/** Types can be recursive programs. This limit keeps them from withholding a verdict. */
const SECONDS_MAX = 60;

/** The compiler is a Go program. Collecting its garbage less often saves a third of its time. */
const GO_SETTINGS = { GOGC: "400" };

function compilerPath(): string {
  try {
    // With pnpm, only the package typescript can resolve the package for this platform.
    const typescript = createRequire(import.meta.url).resolve("typescript/package.json");
    const native = `@typescript/typescript-${process.platform}-${process.arch}/package.json`;
    const directory = dirname(createRequire(typescript).resolve(native));
    return toNamespacedPath(join(directory, "lib", process.platform === "win32" ? "tsc.exe" : "tsc"));
  } catch {
    throw new NotChecked(
      "the TypeScript compiler is missing; install dscheck with its optional dependencies, or use --types off",
    );
  }
}

/** Returns the compiler's output, whether or not it found errors. Throws NotChecked if it did not finish. */
export async function runCompiler(
  words: readonly string[],
  cwd: string,
  signal: AbortSignal,
): Promise<string> {
  const { output, errors, code, wasKilled } = await execute(compilerPath(), words, cwd, signal);
  if (signal.aborted) throw new NotChecked("the compiler was interrupted");
  if (wasKilled) throw new NotChecked(`the compiler did not finish in ${SECONDS_MAX} seconds`);
  if (code === null) throw new NotChecked("the compiler was killed");
  // A crash has the same exit code as a type error, but only a crash writes to standard error.
  if (code !== 0 && errors !== "") throw new NotChecked(`the compiler failed: ${errors.split("\n", 1)[0]}`);
  return output;
}

interface Execution {
  readonly output: string;
  readonly errors: string;
  /** Null if a signal ended the program. */
  readonly code: number | null;
  /** Whether this process sent that signal. */
  readonly wasKilled: boolean;
}

/** Resolves when the program has exited, so that its directory can be removed. */
async function execute(
  program: string,
  words: readonly string[],
  cwd: string,
  signal: AbortSignal,
): Promise<Execution> {
  try {
    const env = { ...process.env, ...GO_SETTINGS };
    const child = spawn(program, words, { cwd, env, stdio: ["ignore", "pipe", "pipe"], windowsHide: true });
    await once(child, "spawn");
    const kill = (): void => void child.kill("SIGKILL");
    using _timer = after(SECONDS_MAX * 1000, kill);
    using _listener = onAbort(signal, kill);
    if (signal.aborted) kill();
    const [output, errors] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, "close"),
    ]);
    return { output, errors, code: child.exitCode, wasKilled: child.killed && child.exitCode === null };
  } catch (error) {
    throw new NotChecked(`the compiler could not be started: ${(error as Error).message}`);
  }
}

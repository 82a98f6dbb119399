import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { cleanEnvironment, ROOT } from "../../cli/binary.ts";

/** The option `environment` sets variables before the check. */
export type Call = readonly [spec: string, options?: Readonly<Record<string, unknown>>];

export interface Called {
  /** Without its times and memory. */
  readonly report: Record<string, unknown>;
  /** The threads or child processes that the program has started so far. */
  readonly startCount: number;
  /** The threads of the calling process that specs have retired so far. */
  readonly retiredCount: number;
  /** Of the process that has searched; 0 except on Linux. */
  readonly residentMiB: number;
  readonly reservedMiB: number;
}

/** check() searches in a child process, except with a flag of the debugger. This flag starts no debugger. */
export const PLACES = {
  "the calling process": { NODE_OPTIONS: "--inspect-port=0" },
  "the default process": {},
};

/** Makes the calls in one new process. That process must then be able to start another one, and must exit by itself. */
export function inOneProcess(
  calls: readonly Call[],
  variables: object = PLACES["the calling process"],
): Called[] {
  const program = fileURLToPath(new URL("./run-checks.mjs", import.meta.url));
  const { status, stdout, stderr } = spawnSync(process.execPath, [program], {
    cwd: ROOT,
    input: JSON.stringify(calls),
    env: { ...cleanEnvironment(), DSCHECK_TYPES: "off", ...variables },
    encoding: "utf8",
    maxBuffer: 2 ** 29,
  });
  expect(status, stderr).toBe(0);
  return stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
}

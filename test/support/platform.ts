/** Reasons to skip a test on a system: `test.skipIf(NO_SIGNALS)(...)`. */
import { spawnSync } from "node:child_process";

export const IS_WINDOWS = process.platform === "win32";

/** On Windows one process cannot interrupt another: `kill("SIGINT")` ends it at once. */
export const NO_SIGNALS = IS_WINDOWS;

/** Windows runs no file by its `#!` line, and `sh` and `bash` may be missing there or lead to WSL. */
export const NO_SHELL_SCRIPTS = IS_WINDOWS;

/** `dscheck spark` refuses to start on Windows. */
export const NO_SPARK = IS_WINDOWS;

/** The exit code of a command that ends with 0 at Ctrl-C, after `kill("SIGINT")`. */
export const INTERRUPTED_OK = NO_SIGNALS ? null : 0;

/** Wine sets this variable for each of its processes. */
const IS_WINE = IS_WINDOWS && process.env.WINECONFIGDIR !== undefined;

/** .ci/wine installs no git, and a Windows process cannot use the git of Linux. */
export const NO_GIT = IS_WINE && spawnSync("git", ["--version"]).status !== 0;

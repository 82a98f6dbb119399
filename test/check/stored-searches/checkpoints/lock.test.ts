/** Who may search with a directory of checkpoints, as files tell it: a lock of this process, of one that is gone, of another machine. */
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { afterAll, beforeEach, expect, test } from "vitest";
import { lockCheckpoint } from "../../../../src/check/stored-searches/checkpoints/checkpoint-lock.ts";
import { Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const kept = join(scratch.directory, "kept");
const lock = join(kept, "checkpoint.lock");
beforeEach(async () => {
  rmSync(kept, { recursive: true, force: true });
  await mkdir(kept);
});

/** What stands in the lock of this process, but for some of it. */
function leaveLock(different: object, silentSeconds = 0): void {
  const held = lockCheckpoint(kept);
  const holder = JSON.parse(readFileSync(lock, "utf8")) as object;
  writeFileSync(join(kept, "other"), "so that the directory stays");
  held[Symbol.dispose]();
  writeFileSync(lock, JSON.stringify({ ...holder, ...different }));
  const then = Date.now() / 1000 - silentSeconds;
  utimesSync(lock, then, then);
}

/** The number of a process that has ended. */
const ENDED = spawnSync(process.execPath, ["--version"]).pid;

test("a lock has one holder, which is named; its release removes an empty directory", () => {
  const held = lockCheckpoint(kept);
  expect(() => lockCheckpoint(kept)).toThrow(
    // Only Linux says when a process was started. Elsewhere another process may have got the number.
    `${kept} is in use by process ${process.pid}${process.platform === "linux" ? ", which is running a search" : ` on ${hostname()}`}; wait until that process ends`,
  );
  held[Symbol.dispose]();
  expect(existsSync(kept)).toBe(false);
});

test("the lock of a killed process is taken over at once", () => {
  leaveLock({ pid: ENDED });
  lockCheckpoint(kept)[Symbol.dispose]();
  expect(existsSync(lock)).toBe(false);
});

test.runIf(process.platform === "linux")(
  "a stale lock is taken over even if another process has reused its process id",
  () => {
    leaveLock({ started: "1" });
    lockCheckpoint(kept)[Symbol.dispose]();
  },
);

test("a lock from another machine or container counts for a minute, and the error names its file", () => {
  const elsewhere = { pid: ENDED, host: "builder-7", place: "builder-7" };
  leaveLock(elsewhere, 20);
  expect(() => lockCheckpoint(kept)).toThrow(
    `${kept} is in use by process ${ENDED} on builder-7; wait until that process ends. If it has already ended, remove ${lock}`,
  );
  rmSync(lock);
  leaveLock(elsewhere, 90);
  lockCheckpoint(kept)[Symbol.dispose]();
});

test("a partly written lock counts as held", () => {
  writeFileSync(lock, "");
  expect(() => lockCheckpoint(kept)).toThrow(
    `${kept} is in use by another process; wait until that process ends. If`,
  );
});

/** Starting and ending the processes of drivers. */
import { spawn } from "node:child_process";
import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { describe, expect, test, vi } from "vitest";
import { orElse } from "../../src/base/errors.ts";
import { copyTree } from "../../src/base/files/portable.ts";
import { BINARY, ROOT } from "../cli/binary.ts";
import { IS_WINDOWS } from "../support/platform.ts";
import { DSCHECK, foreignFolder, Terminal } from "./terminal.ts";

const folder = foreignFolder();
const terminal = new Terminal(folder, { DSCHECK_TYPES: "off" });
copyTree(join(ROOT, "examples/drivers/promises"), folder);
copyTree(join(ROOT, "examples/drivers/toy"), join(folder, "toy"));
// dscheck is not installed beside the copy.
const program = readFileSync(join(folder, "driver.mjs"), "utf8");
const entry = JSON.stringify(pathToFileURL(join(ROOT, "dist/index.js")).href);
writeFileSync(join(folder, "driver.mjs"), program.replace('"dscheck"', entry));
copyFileSync(new URL("fixtures/hanging-driver.mjs", import.meta.url), join(folder, "hanging.mjs"));

describe("a driver in JavaScript", () => {
  const twoLeaders = { violations: [{ property: "OneLeader", steps: 10 }] };

  test("is searched exhaustively", () => {
    expect(terminal.report("spec.ts --workers 2")).toMatchObject({
      verdict: "holds-within",
      states: { distinct: 564 },
    });
  });

  test("shows its bug in a simulation", () => {
    expect(terminal.report("spec.ts --set race=true --simulate --seed 1 --workers 1", 12)).toMatchObject(
      twoLeaders,
    );
  });

  test("may be a module", () => {
    const without = "--set without=MatchGrows,NextAboveMatch,ReportsCommittedWrites";
    const report = terminal.report(
      `raft-library --set driver=toy/module.mjs --nodes 2 ${without} --workers 1`,
    );
    expect(report).toMatchObject({ verdict: "holds-within" });
  });

  test.runIf(IS_WINDOWS)("can be started by a batch file", () => {
    writeFileSync(join(folder, "voter.cmd"), "@node driver.mjs %*\r\n");
    const spec = readFileSync(join(folder, "spec.ts"), "utf8");
    writeFileSync(join(folder, "batch.ts"), spec.replaceAll("node driver.mjs", "./voter"));
    expect(terminal.report("batch.ts --set race=true --workers 1", 12)).toMatchObject(twoLeaders);
  });
});

/** Returns the process ids that hanging drivers have written to a file. */
function startedIn(file: string): number[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, "utf8").split("\n").slice(0, -1).map(Number);
}

function runningIn(file: string): number[] {
  return startedIn(file).filter((id) => orElse(() => process.kill(id, 0), false));
}

async function expectAllEnded(file: string): Promise<void> {
  expect(startedIn(file)).not.toEqual([]);
  await expect.poll(() => runningIn(file), { timeout: 30_000 }).toEqual([]);
}

function expectTimeOut(driver: string): void {
  const { stdout, stderr } = terminal.run(
    `${DSCHECK} raft-library --set "driver=${driver}" --set answerSeconds=10 --workers 1`,
    150,
  );
  expect(stdout + stderr).toMatch(/no\s+answer\s+for\s+10\s+s/);
}

describe("a hanging driver", () => {
  test("ends when its time is over", async () => {
    expectTimeOut("node hanging.mjs late.txt");
    await expectAllEnded(join(folder, "late.txt"));
  });

  test("ends if a shell has started it", async () => {
    expectTimeOut("cd . && node hanging.mjs shell.txt");
    await expectAllEnded(join(folder, "shell.txt"));
  });

  test("ends when dscheck is killed", async () => {
    const file = join(folder, "killed.txt");
    const words = [
      "raft-library",
      "--set",
      "driver=node hanging.mjs killed.txt",
      "--set",
      "answerSeconds=300",
    ];
    const check = spawn(process.execPath, [BINARY, ...words], { cwd: folder, env: terminal.environment });
    try {
      await vi.waitUntil(() => runningIn(file).length > 0, { timeout: 240_000 });
    } finally {
      check.kill("SIGKILL");
    }
    await expectAllEnded(file);
  });
});

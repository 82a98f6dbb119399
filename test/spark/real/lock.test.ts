/** Several commands on one storage. The tests build on each other, because each start of Spark is costly. */
import { type ChildProcess, execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, expect, test } from "vitest";
import { Host, hasEnded, until } from "./hosts.ts";

const SPEC = fileURLToPath(new URL("specs/paused.ts", import.meta.url));

const scratch = mkdtempSync(join(tmpdir(), "dscheck-lock-"));
const host = new Host("host", scratch);
const [storage, pause] = [join(scratch, "storage"), join(scratch, "pause")];
afterAll(() => {
  host.signal("SIGKILL");
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

const claims = (): string[] => readdirSync(join(storage, "locks")).filter((name) => !name.includes("."));

function start(log: string): ChildProcess {
  const words = [SPEC, "--master", "local", "--storage", pathToFileURL(storage).href];
  return host.dscheck(log, words, { PAUSE_FILE: pause });
}

/** Starts a command, and waits until it is in the middle of a level. */
async function paused(): Promise<ChildProcess> {
  writeFileSync(pause, "");
  rmSync(`${pause}.reached`, { force: true });
  const command = start("paused");
  await until(() => hasEnded(command) || existsSync(`${pause}.reached`));
  expect(hasEnded(command), host.read("paused")).toBe(false);
  return command;
}

/** Returns the process id of a command's Spark, which leads its own process group. */
function sparkOf({ pid }: ChildProcess): number {
  return Number(execFileSync("pgrep", ["-P", String(pid), "java"], { encoding: "utf8" }));
}

test("a second command is refused during a level, and Spark cancels that level if the first is killed", async () => {
  const first = await paused();
  const second = start("second");
  await until(() => hasEnded(second));
  expect(host.read("second")).toMatch(
    new RegExp(`is in use by process ${first.pid} on \\S+ \\(Spark application local-`),
  );
  expect([second.exitCode, claims().length]).toEqual([151, 1]);
  first.kill("SIGKILL");
  await until(() => claims().length === 0);
});

test("a command whose claim was removed commits nothing more", async () => {
  const command = await paused();
  rmSync(join(storage, "locks", claims()[0]));
  rmSync(pause);
  await until(() => hasEnded(command));
  expect(host.read("paused")).toContain("was removed, probably by another command");
  expect([command.exitCode, existsSync(join(storage, "committed/000003"))]).toEqual([153, false]);
});

test("a command that is killed together with Spark does not delay its continuation", async () => {
  const killed = await paused();
  process.kill(-sparkOf(killed), "SIGKILL");
  killed.kill("SIGKILL");
  rmSync(pause);
  expect(claims()).toHaveLength(1);
  const next = start("next");
  await until(() => hasEnded(next));
  expect(host.read("next")).toMatch(/as in the stored search[\s\S]*5 distinct/);
  expect(host.read("next")).not.toContain("waiting up to");
  expect([next.exitCode, claims()]).toEqual([0, []]);
});

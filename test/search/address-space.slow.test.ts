/** Checks under `ulimit -v`, as batch systems set it. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { EXIT } from "../../src/base/errors.ts";
import { BINARY, ROOT, Scratch, specText, usersEnvironment } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const MODEL = `const count = m.cell<number>("count", 0);
    const tries = m.budget("tries", p.tries);
    m.action("Try", (s) => s.spend(tries).set(count, s.get(count) + 1));
    m.invariant("AtMostTwo", (s) => s.get(count) <= 2);`;

// It holds with the default bound, and fails in the next larger size.
scratch.write(
  "larger.ts",
  specText({ model: MODEL, parameters: 'tries: integer({ default: 2, meaning: "tries" })' }),
);
scratch.write(
  "dscheck.config.ts",
  'import { defineConfig } from "dscheck";\nexport default defineConfig({ checks: [{ spec: "larger.ts", oneModel: true }] });',
);

function underLimit(gib: number, ...words: string[]) {
  const command = ["-c", `ulimit -v ${gib * 2 ** 20}; exec "$@"`, "sh", process.execPath, BINARY, ...words];
  return spawnSync("sh", command, { cwd: scratch.directory, env: usersEnvironment(), encoding: "utf8" });
}

describe.runIf(process.platform === "linux")("ulimit -v", () => {
  test("2 GiB is refused in one line, with a value that works", () => {
    expect(underLimit(2, "larger.ts")).toMatchObject({
      status: EXIT.system,
      stderr:
        "dscheck: cannot reserve address space under ulimit -v 2097152; raise that limit to 4194304 (KiB) or more\n",
    });
    expect(underLimit(4, "larger.ts").status).toBe(EXIT.invariant);
  });

  const RAFT = [join(ROOT, "specs/raft.ts"), "--nodes", "2", "--one-model"];

  describe.each([4, 32])("%i GiB", { tags: "costly" }, (gib) => {
    test.each<[string, string[], number]>([
      ["larger sizes", ["larger.ts", "--workers", "16"], EXIT.invariant],
      ["a --max-memory that does not fit", ["larger.ts", "--max-memory", "100%"], EXIT.invariant],
      ["a simulation", ["larger.ts", "--simulate", "--vary"], EXIT.invariant],
      ["a gate", ["ci"], EXIT.ok],
      ["TLA+", [join(ROOT, "examples/tla/Lock.tla")], EXIT.invariant],
      ["liveness", [...RAFT, "--set", "calm=true", "--faults", "loss=1,retry=1"], EXIT.ok],
      ["--reduce", [...RAFT, "--reduce"], EXIT.ok],
    ])("%s", (_, words, code) => {
      const { status, stdout, stderr } = underLimit(gib, ...words);
      expect(status, stdout + stderr).toBe(code);
    });
  });
});

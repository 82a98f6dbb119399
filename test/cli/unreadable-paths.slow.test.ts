/** A path that the system refuses gives one line and 151. */
import { chmodSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { configOf } from "../changes/gate/queue.ts";
import { dscheck, Scratch, specText } from "./binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const REFUSED = { code: 151, stderr: expect.stringMatching(/^dscheck: .*\n$/) };

/** Root may read any file. */
const PATHS = ["queue.ts/x", "loop/x", "x".repeat(300), ...(process.getuid?.() === 0 ? [] : ["locked"])];

describe.skipIf(process.platform === "win32")("an unreadable path", () => {
  beforeAll(() => {
    scratch.write("queue.ts", specText());
    scratch.write("M.tla", "---- MODULE M ----\n====\n");
    symlinkSync("loop", join(scratch.directory, "loop"));
    for (const ending of ["ts", "tla", "cfg", "json"]) chmodSync(scratch.write(`locked.${ending}`, ""), 0);
  });

  test.each([
    "@.ts",
    "tlc @.tla",
    "M.tla --config @.cfg",
    "diff queue.ts @.ts",
    "queue.ts --refines @.ts --map queue.ts",
    "conform @.json queue.ts --map queue.ts",
    "replay @.json",
    "resume @",
    "ci --config @.ts",
  ])("in dscheck %s", (line) => {
    for (const path of PATHS)
      expect(dscheck(line.replace("@", path).split(" "), scratch.directory), path).toMatchObject(REFUSED);
  });

  test.each([
    ["spec", configOf([{ spec: "@.ts" }])],
    ["scenario", configOf([{}], { scenarios: ["@.json"] })],
  ])("as a %s of a configuration", (_, config) => {
    for (const path of PATHS) {
      scratch.write("dscheck.config.ts", config.replace("@", path));
      expect(dscheck(["ci"], scratch.directory), path).toMatchObject(REFUSED);
    }
  });
});

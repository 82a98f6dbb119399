/** On a Spark executor, standard output carries the frames for the Python worker. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("a spec's standard output does not corrupt the frames", () => {
  scratch.write(
    "job.json",
    JSON.stringify({ parameters: {}, options: { plan: { ignoreOff: [] } }, environment: [], copies: [] }),
  );
  scratch.write(
    "spec.mjs",
    `import { stdout } from "node:process";
    process.stdout.write("one ");
    stdout.write("two");
    export default { instantiate: () => ({ switchIgnoreOff: () => null }) };`,
  );
  const program = join(ROOT, "dist/spark/expanding-program.js");
  const ended = spawnSync(process.execPath, [program, scratch.directory], { input: "", encoding: "utf8" });
  expect(ended).toMatchObject({ status: 0, stdout: "", stderr: "one two" });
});

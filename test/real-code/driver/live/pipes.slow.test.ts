/** Driver processes on named pipes and under a wrapper: their stray lines, and their end. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, inNewProcess, ROOT, Scratch } from "../../../cli/binary.ts";
import { stillRunning } from "../processes.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPEC = join(ROOT, "test/real-code/driver/fixtures/unusual/ring.ts");

/** A driver for ring.ts. `inWalk` is code that runs before each answer in a walk, and may use `heard`. */
function driverFile(name: string, { inWalk = "", atStart = "" }): string {
  return scratch.write(
    `${name}.cjs`,
    `const { appendFileSync, writeSync } = require("node:fs");
    appendFileSync(__filename + ".pids", process.pid + "\\n");
    ${atStart}
    let [next, heard, isWalk] = [0, 0, false];
    require("node:readline").createInterface({ input: process.stdin }).on("line", (line) => {
      const { do: verb, node, nodes, digest } = JSON.parse(line);
      let before = "";
      if (verb === "hello") isWalk = digest === false;
      if (verb === "reset") [next, heard] = [(node % nodes) + 1, 0];
      if (verb === "deliver") heard++;
      if (isWalk) { ${inWalk} }
      const sent = verb === "input" ? [{ to: next, type: "Ping" }] : [];
      const hello = { protocol: 1, library: "counter", inputs: ["ping"] };
      writeSync(1, before + JSON.stringify(verb === "hello" ? hello : { view: { heard }, digest: "", sent }) + "\\n");
    });`,
  );
}

function simulate(DRIVER: string) {
  return JSON.parse(
    dscheck([SPEC, "--simulate", "--workers", "1", "--format", "json"], ROOT, { DRIVER }).stdout,
  );
}

test("an error quotes a log line in JSON, and not the answer that follows it", () => {
  const file = driverFile("logs", { inWalk: `if (heard === 3) before = '{"level":"info"}\\n';` });
  const { exitCode, error } = simulate(`node ${file}`);
  expect([exitCode, error.message]).toEqual([78, expect.stringContaining('{"level":"info"}')]);
});

test.runIf(process.platform === "linux").each([
  ["linux", "named pipe"],
  ["darwin", "socket"],
])("on %s a driver in a walk writes to a %s", { tags: "costly" }, (platform, expected) => {
  // The main thread keeps the true platform, by which esbuild finds its program.
  const preload = scratch.write(
    `as-${platform}.cjs`,
    `if (!require("node:worker_threads").isMainThread)
      Object.defineProperty(process, "platform", { value: "${platform}" });`,
  );
  const file = driverFile(platform, {
    atStart: `const kind = require("node:fs").fstatSync(1).isFIFO() ? "named pipe" : "socket";`,
    inWalk: `if (heard === 3) appendFileSync(__filename + ".kinds", kind + "\\n");`,
  });
  const environment = { DRIVER: `node ${file}`, NODE_OPTIONS: `--require "${preload}"` };
  const { stdout } = inNewProcess(
    [SPEC, "--simulate", "--workers", "1", "--format", "json"],
    ROOT,
    environment,
  );
  expect(JSON.parse(stdout).exitCode).toBe(12);
  expect(new Set(readFileSync(`${file}.kinds`, "utf8").trim().split("\n"))).toEqual(new Set([expected]));
});

describe.runIf(process.platform === "linux")("no process is left under a wrapper", { tags: "costly" }, () => {
  test.each([
    ["with its own session, if the driver ends with its input", "setsid -w", ""],
    [
      "with its own process group, even if the driver outlives its input",
      "timeout 100",
      "setInterval(() => {}, 1000);",
    ],
  ])("%s", async (_, wrapper, atStart) => {
    const file = driverFile(wrapper.split(" ")[0], { atStart });
    // The second command keeps the shell from replacing itself with the wrapper.
    expect(simulate(`${wrapper} node ${file}; exit`).exitCode).toBe(12);
    await expect.poll(() => stillRunning(`${file}.pids`), { timeout: 30_000 }).toEqual([]);
  });
});

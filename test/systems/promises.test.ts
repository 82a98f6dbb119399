/** The example of a driver for a JavaScript library with promises and timers. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { dscheck, ROOT } from "../cli/binary.ts";

const EXAMPLE = "examples/drivers/promises";

function search(race: boolean): unknown {
  const words = [`${EXAMPLE}/spec.ts`, "--set", `race=${race}`, "--workers", "1", "--format", "json"];
  return JSON.parse(dscheck(words).stdout);
}

test("quick: a vote that is recorded after an await elects two leaders", () => {
  // Each candidate needs its campaign, two timers and two deliveries.
  expect(search(true)).toMatchObject({ violations: [{ property: "OneLeader", steps: 10 }] });
});

test("a vote that is recorded before the await elects one leader", () => {
  expect(search(false)).toMatchObject({ verdict: "holds-within", states: { distinct: 564 } });
});

test("quick: a rejected promise is a crash, and a reset drops the timers", () => {
  const reset = { do: "reset", node: 1, nodes: 2 };
  const strayResponse = { do: "deliver", from: 2, message: { type: "Response", call: 7 } };
  const commands = [reset, { do: "input", input: "campaign" }, strayResponse, reset];
  const input = commands.map((command) => `${JSON.stringify(command)}\n`).join("");
  const text = execFileSync(process.execPath, [`${EXAMPLE}/driver.mjs`], {
    cwd: ROOT,
    input,
    encoding: "utf8",
  });
  const lines = text.trim().split("\n");
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    { view: { timers: 0 } },
    { view: { timers: 1 }, sent: [{ to: 2, type: "Request" }] },
    { crashed: expect.stringContaining("is not a function") },
    { view: { timers: 0 }, sent: [] },
  ]);
});

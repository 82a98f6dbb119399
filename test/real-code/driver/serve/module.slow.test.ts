/** The path of a module as the option `driver`. */
import { chmodSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { shellCommandOf } from "../../../../src/real-code/driver/serve/module-command.ts";
import { Scratch } from "../../../cli/binary.ts";
import { type CheckReport, checked } from "../../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const TOY = "examples/drivers/toy";

function checkWith(driver: string): Promise<CheckReport> {
  return checked("specs/raft-library.ts", { nodes: 2, set: { driver }, strict: false });
}

test("a module has the same states as a program for the same library", { tags: "costly" }, async () => {
  const [module, program] = [await checkWith(`${TOY}/module.mjs`), await checkWith(`node ${TOY}/driver.mjs`)];
  expect(module.verdict).toBe("holds-within");
  expect(module.states).toEqual(program.states);
});

test("a TypeScript module may be asynchronous, and use CommonJS files that read their own place", async () => {
  scratch.write("it's here/place.cjs", 'exports.folder = require("node:path").basename(__dirname);');
  scratch.write(
    "it's here/driver.ts",
    `import { type AsyncDriver, installClock } from "dscheck";
    import { folder } from "./place.cjs";
    const wait = setTimeout;
    export default (() => {
      const clock = installClock();
      let seen = "";
      wait(async () => { seen = await folder; }, 5000);
      return { inputs: { timer: () => clock.fireNext() }, deliver() {}, view: () => ({ seen }) };
    }) satisfies AsyncDriver;`,
  );
  const spec = scratch.write(
    "timer.ts",
    `import { defineSpec } from "dscheck";
    export default defineSpec({ name: "timer", model(m) {
      const nodes = m.orderedIds("node", 1);
      const network = m.network("net", nodes, { kind: "bag" });
      const { input, view } = m.implementation("s", nodes, { driver: "it's here/driver.ts", network });
      m.action("Timer", { i: nodes }, (s, { i }) => input(s, i, "timer"));
      m.invariant("Elsewhere", { i: nodes }, (s, { i }) => view(s, i).seen !== "it's here");
    } });`,
  );
  expect((await checked(spec)).violations).toMatchObject([{ property: "Elsewhere", steps: 1 }]);
});

test("the report says that a timer of the module itself never fires", async () => {
  scratch.write(
    "sweeper.mjs",
    `let sweeps = 0;
    setInterval(() => sweeps++, 10);
    export default () => ({ inputs: { nothing() {} }, deliver() {}, view: () => ({ sweeps }), digest: () => "" });`,
  );
  const spec = scratch.write(
    "sweeps.ts",
    `import { defineSpec } from "dscheck";
    export default defineSpec({ name: "sweeps", model(m) {
      const nodes = m.orderedIds("node", 1);
      const network = m.network("net", nodes, { kind: "bag" });
      const { input, view } = m.implementation("s", nodes, { driver: "./sweeper.mjs", network });
      m.action("Nothing", { i: nodes }, (s, { i }) => input(s, i, "nothing"));
      m.invariant("Unswept", { i: nodes }, (s, { i }) => view(s, i).sweeps === 0);
    } });`,
  );
  const report = JSON.stringify(await checked(spec));
  expect(report).toContain("the timers that the library sets while it loads");
  expect(report).toContain("timers fire only in the driver's inputs");
});

test.each([
  [
    "program.mjs",
    "process.stdin.resume();",
    /program\.mjs exports no driver function.*"node .*program\.mjs"/,
  ],
  ["misnamed.ts", "export const mine = () => {};", /misnamed\.ts exports no driver function/],
  ["broken.ts", "export const driver = (;", /broken\.ts:1:24: Unexpected/],
  ["throws.ts", 'export default 1; throw new Error("no");', /throws\.ts threw an error while loading: no/],
  ["empty.cjs", "module.exports = () => {};", /must return an object with inputs, deliver and view/],
])("the mistake in %s is named", { tags: "costly" }, async (name, text, message) => {
  await expect(checkWith(scratch.write(name, text))).rejects.toThrow(message);
});

test("a spec that imports a driver with a clock is told to give its path", async () => {
  const spec = scratch.write(
    "imports.ts",
    `import { defineSpec, installClock } from "dscheck";
    export default defineSpec({ name: "imports", model(m) {
      const nodes = m.orderedIds("node", 1);
      m.implementation("s", nodes, { driver: installClock, network: m.network("net", nodes, { kind: "bag" }) });
    } });`,
  );
  await expect(checked(spec)).rejects.toThrow("installClock() works only in a driver process");
});

test("a command and an executable script stay commands", () => {
  const script = scratch.write("script.mjs", "#!/usr/bin/env node\n");
  const module = scratch.write("executable.mjs", "export default () => {};");
  for (const file of [script, module]) chmodSync(file, 0o755);
  const isCommand = (driver: string): boolean => shellCommandOf(driver, scratch.directory, "") === driver;
  const drivers = ["./script.mjs", "node executable.mjs", "./missing.ts", "./executable.mjs"];
  expect(drivers.map(isCommand)).toEqual([true, true, true, false]);
});

/** A spec that retires its thread makes every later job of its check load the engine again. */
import { readdirSync, readFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { inSpecs } from "../../../src/base/os/packaged.ts";
import { bundle } from "../../../src/check/load/bundle.ts";
import { Scratch } from "../../cli/binary.ts";
import { inOneProcess } from "./in-one-process.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test("the code of every packaged spec is self-contained", async () => {
  const specs = readdirSync(inSpecs("."), { recursive: true, encoding: "utf8" })
    .map((name) => inSpecs(name))
    .filter((file) => file.endsWith(".ts") && /^export default/m.test(readFileSync(file, "utf8")));
  expect(specs).toContain(inSpecs("raft.ts"));
  // With one bundle, the shared modules are linted only once.
  const lines = specs.map((file, at) => `export { default as spec${at} } from ${JSON.stringify(file)};`);
  using bundled = await bundle(scratch.write("all.ts", lines.join("\n")));
  const text = readFileSync(bundled.file, "utf8");
  expect(/"isSelfContained":(\w+)/.exec(text)?.[1]).toBe("true");
});

test("checks of Raft and Zab leave their thread reusable", { tags: "costly" }, () => {
  const specs = ["specs/raft.ts", "specs/raft-modules.ts", "specs/zab.ts"];
  const called = inOneProcess(specs.map((spec) => [spec, { nodes: 2 }]));
  expect(called.map(({ report, retiredCount }) => [report.exitCode, retiredCount])).toEqual(
    specs.map(() => [0, 0]),
  );
});

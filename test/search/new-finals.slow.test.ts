/** An upgrade may add an `m.final` to a packaged spec while a search of it is stored. */
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";
import { ofOtherBuild } from "../support/other-build.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** Returns the manifest of a search that has stopped after it reached the goal `Three`. */
function stoppedWith(names: readonly string[]): string {
  const finals = names.map((name) => `m.final("${name}", (s) => s.get(y) === 20);`).join("");
  const file = scratch.write(
    "spec.ts",
    `import { defineSpec } from "dscheck";
    export default defineSpec({ name: "counters", parameters: {}, model(m) {
      const [x, y] = [m.cell("x", 0), m.cell("y", 0)];
      m.action("X", (s) => s.get(x) < 20 && s.update(x, (n) => n + 1));
      m.action("Y", (s) => s.get(x) === 20 && s.get(y) < 20 && s.update(y, (n) => n + 1));
      m.constraint("Small", (s) => s.get(x) < 30);
      ${finals}
      m.reachable("Three", (s) => s.get(x) === 3);
      m.invariant("Low", (s) => s.get(y) < 15); } });`,
  );
  const directory = join(dirname(file), names.join(""));
  dscheck([file, "--checkpoint", directory, "--max-states", "10"]);
  return join(directory, "checkpoint.json");
}

test("a stored search continues with new final states, and keeps the findings and reads of its checks", () => {
  const [before, after] = [["B"], ["A", "B", "C"]].map(stoppedWith);
  // The first search now claims the revised spec, as it does after an upgrade.
  const { about } = JSON.parse(readFileSync(after, "utf8"));
  writeFileSync(before, ofOtherBuild(readFileSync(before, "utf8"), { about }));

  const [upgraded, usual] = [before, after].map((manifest) => {
    const { stdout, stderr } = dscheck(["resume", dirname(manifest), "--format", "json"]);
    const { states, reached, properties } = JSON.parse(stdout);
    const verdicts = properties.map(({ name, verdict }: Record<string, string>) => `${name} ${verdict}`);
    return { stderr, states, reached, verdicts };
  });
  expect(upgraded).toEqual(usual);
  expect(upgraded).toMatchObject({ stderr: "", reached: [{ property: "Three", steps: 3 }] });
  expect(upgraded.verdicts).toContain("Low violated");
});

/** A user's compiler finds no error in the package, although the settings of `tsc --init` are stricter than ours. */
import { spawnSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../cli/binary.ts";
import { COMPILER } from "../support/compiler.ts";
import { install } from "../support/install.mjs";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function compiler(...words: string[]) {
  const { status, stdout } = spawnSync(process.execPath, [...COMPILER, ...words], {
    cwd: scratch.directory,
    encoding: "utf8",
  });
  return { status, stdout };
}

/** These settings include `declaration`, for which the package must export the type of each export of a user. */
const USER = `
import { choice, defineRefinement, flag, integer, text } from "dscheck";
import { defineRaft } from "dscheck/specs/raft/define.ts";

export default defineRaft({ name: "mine" });
export const parameters = {
  size: integer({ default: 1, meaning: "a value" }),
  isOn: flag({ default: true, meaning: "a value" }),
  mode: choice(["a", "b"], { default: "a", meaning: "a value" }),
  label: text({ default: "", meaning: "a value" }),
};
// @ts-expect-error: the packaged Raft has types, and this rule is a function
export const wrong = defineRaft({ name: "wrong", change: { rules: () => ({ isUpToDate: 1 }) } });
export const refine = (map: Parameters<typeof defineRefinement>[0]) => defineRefinement(map);
`;

test("the public files, the specs to run and a variant compile with the settings of tsc --init", () => {
  const linked = (page: string, link: RegExp) =>
    [...readFileSync(page, "utf8").matchAll(link)].map(([, file]) => file);
  const files = [
    ...linked("docs/reference/EXPORTS.md", /^\| \[`specs\/(\S+)`\]/gm),
    ...linked("specs/LIST.md", /^\| \[(\S+\.ts)\]/gm),
  ];
  expect(files).toEqual(expect.arrayContaining(["raft/define.ts", "zab.ts"]));
  scratch.write("package.json", JSON.stringify({ type: "module" }));
  scratch.write("main.ts", files.map((file) => `import "dscheck/specs/${file}";\n`).join(""));
  scratch.write("mine.ts", USER);
  install(process.cwd(), scratch.directory);
  expect(compiler("--init").status).toBe(0);
  expect(compiler()).toEqual({ status: 0, stdout: "" });
  expect(compiler("--skipLibCheck", "false")).toEqual({ status: 0, stdout: "" });
  // A user may copy a packaged spec, so its source must compile too.
  rmSync(join(scratch.directory, "node_modules/dscheck/dist/specs"), { recursive: true });
  expect(compiler("--noEmit", "--allowImportingTsExtensions")).toEqual({ status: 0, stdout: "" });
});

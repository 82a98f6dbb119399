/** A shortcut can hide a violation from a property that a user adds to a copy of a packaged spec. The verdict says so. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { dscheck, ROOT, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const ASSUMED = [
  expect.stringMatching(/^the imported shortcuts? .* with the spec's own actions and properties/),
];

function check(text: string, ...words: string[]) {
  const { code, stdout } = dscheck(
    [scratch.write("copy.ts", text), ...words, "--format", "json"],
    scratch.directory,
  );
  return { code, assumed: JSON.parse(stdout).assumed ?? [] };
}

describe.each([
  {
    name: "raft",
    before: "declareRounds(m, cluster);",
    holds: 's.get(server, i).role !== "candidate" || s.get(server, i).votesGranted.size < nodes.majority',
  },
  {
    name: "zab",
    before: "const awaited =",
    holds: 's.get(ensemble.server, i).role !== "following" || s.get(ensemble.server, i).leader !== null',
  },
])("a copy of specs/$name.ts", ({ name, before, holds }) => {
  const copy = readFileSync(join(ROOT, `specs/${name}.ts`), "utf8").replaceAll(
    'from "./',
    'from "dscheck/specs/',
  );
  const edited = copy.replace(
    before,
    `m.invariant("Mine", { i: nodes }, (s, { i }) => ${holds});\n${before}`,
  );

  test("assumes nothing while it is unchanged", () => {
    expect(check(copy, "--nodes", "2", "--set", "restart=1", "--faults", "pause=1")).toEqual({
      code: 0,
      assumed: [],
    });
  });

  test("assumes that the shortcuts hide nothing from an added invariant", () => {
    expect(check(edited, "--nodes", "2")).toEqual({ code: 0, assumed: ASSUMED });
  });

  test("violates that invariant without the shortcuts", () => {
    expect(check(edited, "--nodes", "2", "--set", "unreduced=all")).toEqual({ code: 12, assumed: [] });
  });
});

test.each([
  ["merges(m, true);", ASSUMED],
  ["merges(m, false);", []],
  ['m.reduces("merged", true);', []],
  ['merges(m, true); m.assume("the shortcut is sound");', ["the shortcut is sound"]],
  ['merges(m, true); m.assume("clocks agree");', ["clocks agree", ...ASSUMED]],
])("the assumptions of a spec with an action and %s", (model, assumed) => {
  scratch.write("merges.js", 'export const merges = (m, isSound) => m.reduces("merged", isSound);');
  expect(check(specText({ before: 'import { merges } from "./merges.js";', model }))).toEqual({
    code: 0,
    assumed,
  });
});

/**
 * The top-level specs of earlier releases on today's modules, such as specs/raft/cluster.ts. They stand for the specs of users,
 * who import these modules and get the new ones with an upgrade.
 */
// @module-tag costly
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { FROZEN_VERSIONS, frozen } from "../../scripts/frozen/releases.js";
import { ROOT, Scratch } from "../cli/binary.ts";
import { CORRECTIONS_OF_MODULES } from "./corrections.ts";
import { COMPILING_MS, compile, HERE, outcomeOf, recorded } from "./programs.ts";

const RELEASES = FROZEN_VERSIONS.filter((version) => existsSync(frozen(version, "specs")));
const MODULES = ["raft", "zab", "zookeeper", "systems", "variant", "library"];

const textOf = (program: string): string => readFileSync(frozen(program), "utf8");
const isTopLevel = (program: string): boolean => /^export default/m.test(textOf(program));
const isOnModules = (program: string): boolean =>
  isTopLevel(program) && /from "\.\.?\//.test(textOf(program));

const scratch = new Scratch();
afterAll(() => scratch.remove());

beforeAll(() => {
  symlinkSync(join(ROOT, "node_modules"), join(scratch.directory, "node_modules"), "junction");
  scratch.write("package.json", '{ "type": "module" }');
  const files = RELEASES.flatMap((release) => {
    for (const name of MODULES)
      cpSync(join(ROOT, "specs", name), join(scratch.directory, release, "specs", name), { recursive: true });
    return readdirSync(frozen(release, "specs"), { recursive: true, encoding: "utf8" })
      .map((name) => join(release, "specs", name))
      .filter((program) => program.endsWith(".ts") && isTopLevel(program));
  });
  for (const program of files) scratch.write(program, textOf(program));
  const compilerOptions = { paths: { dscheck: [join(ROOT, "dist/index.d.ts")] } };
  const config = { extends: join(HERE, "tsconfig.json"), compilerOptions, files, include: [] };
  scratch.write("tsconfig.json", JSON.stringify(config));
});

test("the programs compile", { timeout: COMPILING_MS }, () => {
  const places = compile(scratch.directory).match(/^\S+(?=: error)/gm);
  // The first release's raft.ts records a CommittedEntry without `entry`, and takes the `matchIndex` of an answer for a number,
  // which is null in a refusal. No type allows these lines and also what later releases allow. The spec runs all the same.
  expect(places).toEqual(
    ["322,39", "389,91", "395,80"].map((place) => `0.1.0-pre.1/specs/raft.ts(${place})`),
  );
});

describe("the programs have the outcome that their release gave", () => {
  const rows = recorded.filter(({ program }) => isOnModules(program));
  test.each(rows)("$program", async ({ program, set = {}, ...outcome }) => {
    const expected = { ...outcome, ...CORRECTIONS_OF_MODULES.find((one) => one.program === program)?.now };
    expect(await outcomeOf(join(scratch.directory, program), set, outcome)).toEqual(expected);
  });
});

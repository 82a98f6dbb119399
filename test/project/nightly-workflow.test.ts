/** The nightly workflow runs what .ci/run leaves out, and its random specs go on from the last seed. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { ROOT, Scratch } from "../cli/binary.ts";
import { NO_SHELL_SCRIPTS } from "../support/platform.ts";
import { keepingSeed, readNextSeed, SEED_FILE } from "../support/written/next-seed.ts";
import { sampled } from "../support/written/sample.ts";
import { writtenSpec } from "../support/written/written-spec.ts";

interface Step {
  readonly run?: string;
  readonly uses?: string;
  readonly if?: string;
  readonly with?: Readonly<Record<string, string>>;
}

const { jobs } = parse(readFileSync(join(ROOT, ".github/workflows/nightly.yml"), "utf8")) as {
  jobs: Record<string, { steps: Step[] }>;
};
const commands = Object.values(jobs).flatMap(({ steps }) => steps.flatMap(({ run }) => run ?? []));

const scratch = new Scratch();
afterAll(() => scratch.remove());

test.skipIf(NO_SHELL_SCRIPTS)("it runs every part of .ci/full once, and trusts no record", () => {
  const parts = execFileSync(join(ROOT, ".ci/full"), ["--list"], { encoding: "utf8" }).trim().split("\n");
  const named = commands.flatMap(
    (command) => /^\.ci\/full --anew (.+)/m.exec(command)?.[1]?.split(" ") ?? [],
  );
  expect(named.sort()).toEqual(parts.sort());
});

test("it provides TLC to the tests that compare with it", () => {
  expect(commands.find((one) => one.includes("export TLA2TOOLS"))).toContain(".ci/full --anew tlc");
});

test("it runs the README's two commands on Windows and macOS", () => {
  const readme = [...readFileSync(join(ROOT, "README.md"), "utf8").matchAll(/^npm ci && .*$/gm)].flat();
  expect(jobs.platforms).toMatchObject({ strategy: { matrix: { os: ["windows-latest", "macos-latest"] } } });
  expect(jobs.platforms!.steps.flatMap(({ run }) => run ?? [])).toEqual(readme);
});

test("it runs the tests of the part windows also on Windows itself", () => {
  expect(jobs.windows).toMatchObject({ "runs-on": "windows-latest" });
  expect(jobs.windows!.steps).toContainEqual({ run: "npm run test:windows" });
});

test("it restores the next seed before the written specs, and saves it also after a failure", () => {
  const { steps } = jobs["written-specs"]!;
  const at = steps.findIndex(({ run }) => run === ".ci/full --anew written-specs");
  const [restore, , save] = steps.slice(at - 1) as [Step, Step, Step];
  expect(save).toEqual({
    uses: "actions/cache/save@v6",
    if: "always()",
    with: { path: SEED_FILE, key: expect.stringMatching(/^next-seed-.*run_id.*run_attempt/) },
  });
  expect(restore).toEqual({
    uses: "actions/cache/restore@v6",
    with: { ...save.with, "restore-keys": "next-seed-" },
  });
});

test("a run of written specs continues where the last one ended, and repeats a spec that did not pass", async () => {
  const file = join(scratch.directory, SEED_FILE);
  const night = async (goesOn: (count: number) => boolean): Promise<readonly string[]> => {
    const first = readNextSeed(file) ?? 1;
    return (await sampled(first, keepingSeed(file, first, goesOn))).searched;
  };
  expect(await night((count) => count < 1)).toEqual([writtenSpec(1)]);
  await expect(night(() => expect.fail("it differs"))).rejects.toThrow("it differs");
  expect(await night((count) => count < 1)).toEqual([writtenSpec(2)]);
  expect(readNextSeed(file)).toBe(3);
});

test("the file of the seed may have a BOM and CRLF, and is refused if it has no whole number", () => {
  expect(readNextSeed(scratch.write("seed", "\uFEFF17\r\n\r\n"))).toBe(17);
  for (const text of ["", "-1", "1.5", "NaN"])
    expect(() => readNextSeed(scratch.write("seed", text))).toThrow(`"${text}" is no seed`);
});

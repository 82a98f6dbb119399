/** The nightly workflow runs what .ci/run leaves out, and its random specs go on from the last seed. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { parse } from "yaml";
import { ROOT, Scratch } from "./cli/binary.ts";
import { keepingSeed, readNextSeed, SEED_FILE } from "./support/written/next-seed.ts";
import { sampled } from "./support/written/sample.ts";
import { writtenSpec } from "./support/written/written-spec.ts";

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

test("it runs the full form of the tests, every recorded model, and every file of test/nightly", () => {
  expect(commands).toContain("DSCHECK_FULL=1 npm run test:all");
  expect(commands).toContain("npx dscheck suite --all");
  const filters = commands.flatMap((command) => /test:nightly -- (.+)/.exec(command)?.[1]?.split(" ") ?? []);
  const files = readdirSync(join(ROOT, "test/nightly")).filter((name) => name.endsWith(".test.ts"));
  expect(files.filter((name) => !filters.some((filter) => name.includes(filter)))).toEqual([]);
});

test("it provides TLC to the tests that compare with it", () => {
  const command = commands.find((one) => one.includes("export TLA2TOOLS"));
  for (const file of ["test/tla/tlc.test.ts", "test/tla/temporal/tlc.test.ts"]) {
    expect(readFileSync(join(ROOT, file), "utf8")).toContain("TLA2TOOLS");
    expect(command).toContain(file);
  }
});

test("it runs the README's two commands on Windows and macOS", () => {
  const readme = [...readFileSync(join(ROOT, "README.md"), "utf8").matchAll(/^npm ci && .*$/gm)].flat();
  expect(jobs.platforms).toMatchObject({ strategy: { matrix: { os: ["windows-latest", "macos-latest"] } } });
  expect(jobs.platforms!.steps.flatMap(({ run }) => run ?? [])).toEqual(readme);
});

test("it restores the next seed before the written specs, and saves it also after a failure", () => {
  const { steps } = jobs["written-specs"]!;
  const at = steps.findIndex(({ run }) => run === "npm run test:nightly -- written-specs");
  const [restore, , save] = steps.slice(at - 1) as [Step, Step, Step];
  expect(save).toEqual({
    uses: "actions/cache/save@v5",
    if: "always()",
    with: { path: SEED_FILE, key: expect.stringMatching(/^next-seed-.*run_id.*run_attempt/) },
  });
  expect(restore).toEqual({
    uses: "actions/cache/restore@v5",
    with: { ...save.with, "restore-keys": "next-seed-" },
  });
});

test("a run of written specs goes on where the last one ended, and repeats a spec that did not pass", async () => {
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

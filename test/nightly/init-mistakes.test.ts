/** Each check that `dscheck init` writes catches a mistake that the other checks of its project miss. */
// Resumes at any test.
import { expect, onTestFinished, test } from "vitest";
import { dscheck, Scratch } from "../cli/binary.ts";
import { checkOf } from "../cli/init/mistakes/mistake.ts";
import { PROJECTS, writeProject } from "../cli/init/mistakes/projects.ts";
import { smallOrLarge } from "../support/full.ts";

interface Judged {
  readonly name: string;
  readonly asExpected: boolean | null;
  readonly differences: readonly string[];
}

/**
 * The simulations that must pass get at most this budget, except in the full form. The one that must fail
 * keeps its own.
 */
const PASSING_STATES_MAX = smallOrLarge(1000, Number.POSITIVE_INFINITY);

const SIMULATION = /(name: "([^"]+)",(?:(?!name: ).)*?simulate: true,[^}]*maxStates: )(\d+)/gs;

function withShortSimulations(config: string, except: string): string {
  return config.replaceAll(SIMULATION, (whole, start: string, name: string, states: string) =>
    name === except ? whole : `${start}${Math.min(Number(states), PASSING_STATES_MAX)}`,
  );
}

const ROWS = PROJECTS.flatMap(({ id, start, mistakes }) =>
  Object.entries(mistakes).map(([key, mistake]) => [id, checkOf(key), mistake.what, start, mistake] as const),
);

test.each(ROWS)("in %s, only %s fails if %s", (_id, check, _what, start, mistake) => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  writeProject(scratch, { ...start, config: withShortSimulations(start.config, check) }, mistake);
  const words = ["ci", "--workers", "1", "--types", "off", "--no-cache", "--format", "json"];
  const { code, stdout, stderr } = dscheck(words, scratch.directory);
  expect(stdout, stderr).toContain('"checks"');
  const { checks } = JSON.parse(stdout) as { checks: readonly Judged[] };
  const failures = checks
    .filter(({ asExpected }) => asExpected !== true)
    .map(({ name, differences }) => [name, differences.join("\n")]);
  const ofSearch = mistake.failsSearch ? [["exhaustive", expect.any(String)]] : [];
  expect(failures).toEqual([...ofSearch, [check, expect.stringMatching(mistake.reason)]]);
  expect(code).toBe(1);
});

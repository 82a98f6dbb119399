/**
 * Rules for the checks that `dscheck init` writes. test/nightly/init-mistakes.test.ts runs the checks on
 * their mistakes.
 */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import patterns from "../../../specs/patterns/index.ts";
import type { Config } from "../../../src/changes/gate/config.ts";
import { loadDefaultExport } from "../../../src/check/load/load-spec.ts";
import { PAPER_PROTOCOLS } from "../../../src/cli/init/paper-protocols.ts";
import type { Starter } from "../../../src/cli/init/start.ts";
import type { Spec } from "../../../src/spec/define-spec.ts";
import { Scratch } from "../binary.ts";
import { checkOf, withEdits } from "./mistakes/mistake.ts";
import { MISTAKES, PROJECTS, writeProject } from "./mistakes/projects.ts";

async function loaded(start: Starter) {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const config = (await loadDefaultExport(writeProject(scratch, start))) as Config;
  const spec = (await loadDefaultExport(join(scratch.directory, start.spec))) as Spec;
  return { checks: config.definition.checks, spec };
}

test("each pattern has seeded mistakes", () => {
  const ids = [...PAPER_PROTOCOLS, ...patterns].map(({ id }) => id);
  expect(Object.keys(MISTAKES)).toEqual(ids);
});

test.each(PROJECTS)("each check of $id has a mistake that fits the spec", ({ start, mistakes }) => {
  expect(new Set(Object.keys(mistakes).map(checkOf))).toEqual(
    new Set(start.purposes.map(({ name }) => name)),
  );
  for (const { file = start.spec, edits } of Object.values(mistakes)) {
    const { text } = start.files.find(({ path }) => path === file)!;
    expect(withEdits(text, edits)).not.toBe(text);
  }
});

// A size is an integer parameter that is no fault budget. The values that `vary` may reach do not count.
test.each(PROJECTS)("each size of $id exceeds 1 in some check", async ({ start }) => {
  const { checks, spec } = await loaded(start);
  const sizes = [...checks, ...(spec.checks ?? [])];
  const small = Object.entries(spec.parameters)
    .filter(([, parameter]) => parameter.type === "integer" && !parameter.fault)
    .filter(([name, parameter]) =>
      sizes.every((check) => Number(check.parameters?.[name] ?? parameter.default) <= 1),
    )
    .map(([name]) => name);
  expect(small).toEqual([]);
});

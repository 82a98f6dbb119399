/** The table of the papers' guards fits the specs, the packaged checks and specs/GUARDS.md. `-u` rewrites that page's tables. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import config from "../../dscheck.config.ts";
import manifest from "../../specs/manifest.ts";
import { ROOT } from "../cli/binary.ts";
import { type Check, type Guard, parametersOf, type Removal } from "../support/paper-guards/guard.ts";
import { RAFT_GUARDS } from "../support/paper-guards/raft.ts";
import { editedFiles, REMOVALS } from "../support/paper-guards/removals.ts";
import { ZAB_GUARDS } from "../support/paper-guards/zab.ts";

const PAGE = join(ROOT, "specs/GUARDS.md");

test("every removal has its own name, and its edits still apply", () => {
  expect(REMOVALS.size).toBe([...RAFT_GUARDS, ...ZAB_GUARDS].flatMap(({ removals }) => removals).length);
  for (const [name, removal] of REMOVALS) expect(editedFiles(removal).size, name).toBeGreaterThan(0);
});

test("every check is a passing search of dscheck.config.ts or of the manifest", () => {
  const settingsOf = ({ spec, parameters, faults, reduce, deadlock }: Check) => ({
    spec: spec.replace(/^specs\//, ""),
    values: { nodes: 3, ...parameters, ...faults },
    reduce,
    deadlock,
  });
  const passing = [...config.definition.checks, ...manifest]
    .filter((one) => !["expect", "simulate", "properties", "only"].some((option) => option in one))
    .map(settingsOf);
  for (const [name, { check }] of REMOVALS) expect(passing, name).toContainEqual(settingsOf(check));
});

function optionsOf(removal: Removal): string {
  const { faults = {}, reduce, deadlock } = removal.check;
  const words = [
    ...Object.entries(parametersOf(removal)).map(([name, value]) => `--set ${name}=${value}`),
    ...Object.entries(faults).map(([name, amount]) => `--faults ${name}=${amount}`),
    ...(reduce ? ["--reduce"] : []),
    ...(deadlock === false ? ["--no-deadlock"] : []),
  ];
  return words.length === 0 ? "none" : `\`${words.join(" ")}\``;
}

function sectionOf(spec: string, guards: readonly Guard[]): string {
  const rows = guards.flatMap(({ place, guard, removals }) =>
    removals
      .filter(({ check }) => check.spec === spec)
      .map((removal) => {
        const outcome =
          "fails" in removal ? `\`${removal.fails}\` fails` : `**Redundant.** ${removal.redundant}`;
        return `| ${place} | ${guard} | ${outcome} | ${optionsOf(removal)} |\n`;
      }),
  );
  return `\n## ${spec}\n\n| place | guard | without it | options |\n|---|---|---|---|\n${rows.join("")}`;
}

test("specs/GUARDS.md shows every removal", async () => {
  const [introduction] = readFileSync(PAGE, "utf8").split("\n## ");
  const sections = [
    sectionOf("raft.ts", RAFT_GUARDS),
    sectionOf("zab.ts", ZAB_GUARDS),
    sectionOf("plain/zab-star.ts", ZAB_GUARDS),
  ];
  await expect(introduction + sections.join("")).toMatchFileSnapshot(PAGE);
});

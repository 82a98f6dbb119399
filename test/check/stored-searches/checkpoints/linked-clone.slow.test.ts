/** A stored search continues after the link `node_modules/dscheck` has moved to another clone. */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { cleanEnvironment, ROOT, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const project = join(scratch.directory, "project");
const link = join(project, "node_modules/dscheck");
mkdirSync(join(project, "node_modules"), { recursive: true });

/** Returns another build than the repository's. */
function cloneOf(version?: string): string {
  const clone = join(scratch.directory, `clone-${version}`);
  for (const name of ["bin", "dist", "specs", "examples", "tsconfig.json"])
    cpSync(join(ROOT, name), join(clone, name), { recursive: true });
  const manifest = JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8"));
  scratch.write(
    `clone-${version}/package.json`,
    JSON.stringify({ ...manifest, ...(version && { version }) }),
  );
  scratch.write(`clone-${version}/dist/other-build.js`, "");
  symlinkSync(join(ROOT, "node_modules"), join(clone, "node_modules"), "junction");
  return clone;
}

function runThroughLink(clone: string, ...words: string[]) {
  rmSync(link, { force: true });
  symlinkSync(clone, link, "junction");
  const options = { cwd: project, env: cleanEnvironment(), encoding: "utf8" } as const;
  return spawnSync(process.execPath, [join(link, "bin/dscheck.js"), ...words], options);
}

test.each([
  ["the same version", undefined, "specs/raft.ts", "--checkpoint"],
  ["another version", "2.0.0-pre.1", "specs/raft.ts", "--disk"],
  ["another version", "2.0.0-pre.2", "examples/paper/raft.ts", "--checkpoint"],
])("from a clone of %s (%s): %s %s", { tags: "costly" }, (_, version, spec, option) => {
  const saved = `saved-${version}`;
  const words = [`node_modules/dscheck/${spec}`, "--nodes", "2", "--max-states", "30", option, saved];
  expect(runThroughLink(cloneOf(version), ...words).status).toBe(152);
  const { status, stderr } = runThroughLink(ROOT, "resume", saved, "--max-states", "100");
  expect(stderr).not.toContain("restarts");
  expect(stderr.includes("the search continues")).toBe(version !== undefined);
  expect(status).toBe(152);
});

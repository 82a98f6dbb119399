/**
 * A project upgrades the dscheck in its node_modules, and resumes the searches of a release. The upgrade also replaces
 * the packaged specs, so these tests fail after a change of their code until `npm run revisions` has recorded it.
 */
import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";
import { smallOrLarge, sweepOf } from "../../support/full.ts";
import { install } from "../../support/install.mjs";
import { INSTALLED_SEARCHES } from "./installed-searches.mjs";

const HERE = join(ROOT, "test/compat/stored");

const RELEASES = ["fbedefea", "c6424319", "0b0824da", "2254af55"];

/** A search continues after an edit of a comment. But it then tests Raft's shortcuts, which takes most of its time. */
const WITH_COMMENT = smallOrLarge(RELEASES.slice(-1), RELEASES);

describe.each(RELEASES)("%s", (release) => {
  const stored = join(HERE, release, "installed");
  const scratch = new Scratch();
  afterAll(() => scratch.remove());
  cpSync(join(HERE, "spec"), scratch.directory, { recursive: true });
  cpSync(stored, join(scratch.directory, "installed"), { recursive: true });
  const command = install(ROOT, scratch.directory);
  const searches = INSTALLED_SEARCHES.filter(({ name }) => existsSync(join(stored, `${name}.json`)));

  if (WITH_COMMENT.includes(release))
    appendFileSync(join(command, "../../specs/raft/protocol.ts"), "// No command has recorded this comment.\n");

  describe.each(searches)("$name", (search) => {
    const { name } = search;
    // The usual form alternates, so that each search and each release still has both kinds.
    const isEven = (RELEASES.indexOf(release) + searches.indexOf(search)) % 2 === 0;
    test.each(sweepOf(2, isEven ? ["kept", "disk"] : ["disk", "kept"]))("the search in %s continues, and ends with the counts of the release", (kind) => {
      const words = [command, "resume", `installed/${name}-${kind}`, "--workers", "1", "--format", "json"];
      const options = { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" } as const;
      const { stdout, stderr } = spawnSync(process.execPath, words, options);
      expect(stderr).toContain("the search continues");
      expect(stderr).not.toContain("restarts");
      expect(JSON.parse(stdout)).toMatchObject(JSON.parse(readFileSync(join(stored, `${name}.json`), "utf8")));
    });
  });
});

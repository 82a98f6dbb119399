/**
 * A project upgrades the dscheck in its node_modules, and resumes the searches of a release. The upgrade also replaces
 * the packaged specs, so these tests fail after a change of their code until `npm run revisions` has recorded it.
 */
import { spawnSync } from "node:child_process";
import { appendFileSync, cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { frozen } from "../../../scripts/frozen/releases.js";
import { bundle } from "../../../src/check/load/bundle.ts";
import { readRecord, sourcesHash } from "../../../src/check/shortcuts/record.ts";
import { cleanEnvironment, ROOT, Scratch } from "../../cli/binary.ts";
import { smallOrLarge, sweepOf } from "../../support/full.ts";
import { install } from "../../support/install.mjs";
import { INSTALLED_SEARCHES } from "./installed-searches.mjs";
import { removedSpec } from "./removed-specs.ts";

const HERE = join(ROOT, "test/compat/stored");

const RELEASES = ["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0"];

/** A search continues after an edit of a comment. But it then tests Raft's shortcuts, which takes most of its time. */
const WITH_COMMENT = smallOrLarge(RELEASES.slice(-1), RELEASES);

/** Returns the record of tested sources with the variant added, so that its check does not test the shortcuts. */
async function recordWithVariant(): Promise<string> {
  using bundled = await bundle(join(HERE, "spec/variant.ts"));
  const text = sourcesHash(bundled.inputs);
  return JSON.stringify({ ...readRecord(), "variant.ts": { text } });
}

describe.each(RELEASES)("%s", { tags: "costly" }, (release) => {
  const stored = frozen(release, "stored/installed");
  const scratch = new Scratch();
  afterAll(() => scratch.remove());
  cpSync(join(HERE, "spec"), scratch.directory, { recursive: true });
  cpSync(stored, join(scratch.directory, "installed"), { recursive: true });
  const command = install(ROOT, scratch.directory);
  const searches = INSTALLED_SEARCHES.filter(({ name }) => existsSync(join(stored, `${name}.json`)));

  beforeAll(async () => {
    const specs = join(command, "../../specs");
    // This is the step that the error for a removed spec names.
    for (const file of ["plain/raft.ts", "plain/zab.ts"]) {
      const text = removedSpec(release, file);
      if (text !== undefined) writeFileSync(join(specs, file), text);
    }
    if (WITH_COMMENT.includes(release))
      appendFileSync(join(specs, "raft/protocol.ts"), "// No command has recorded this comment.\n");
    // The test of the variant's shortcuts is the same for each release, and the release with the comment runs it.
    else writeFileSync(join(specs, "tested-sources.json"), await recordWithVariant());
  });

  // The usual form resumes all searches of the last release, and a quarter of those of each earlier one.
  const step = release === RELEASES.at(-1) ? 1 : 4;
  describe.each(sweepOf(step, searches, RELEASES.indexOf(release)))("$name", (search) => {
    const { name } = search;
    // The usual form alternates, and the earlier releases take the other kind than the last.
    const isEven = (searches.indexOf(search) + Number(step > 1)) % 2 === 0;
    test.each(sweepOf(2, isEven ? ["kept", "disk"] : ["disk", "kept"]))("the search in %s continues, and ends with the counts of the release", (kind) => {
      const words = [command, "resume", `installed/${name}-${kind}`, "--workers", "1", "--format", "json"];
      const options = { cwd: scratch.directory, env: cleanEnvironment(), encoding: "utf8" } as const;
      const { stdout, stderr } = spawnSync(process.execPath, words, options);
      expect(stderr).toContain("the search continues");
      expect(stderr).not.toContain("restarts");
      const recorded = JSON.parse(readFileSync(join(stored, `${name}.json`), "utf8"));
      // The final states of the removed Zab omit a rival that waits for a timeout, which a bound has hidden.
      const corrected = name === "plain-zab" && { verdict: "deadlock" };
      // In this small size, an action of Raft never runs.
      const doubted = name === "raft-standard" && { verdict: "in-doubt" };
      expect(JSON.parse(stdout)).toMatchObject({ ...recorded, ...corrected, ...doubted });
    });
  });
});

/** A stored search does not depend on where dscheck is installed. */
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { hashOf } from "../../../../src/check/load/content-hash.ts";
import {
  changedFile,
  type SearchedSpec,
} from "../../../../src/check/stored-searches/checkpoints/same-spec.ts";
import { nameOf, settingsOf } from "../../../../src/check/stored-searches/checkpoints/source-names.ts";
import { withPresentNames } from "../../../../src/check/stored-searches/upgrade/former-names.ts";
import { REVISED_FILES } from "../../../../src/check/stored-searches/upgrade/revised-files.ts";
import { revisionOf } from "../../../../src/check/stored-searches/upgrade/revision-rows.ts";
import { specToResume } from "../../../../src/check/stored-searches/upgrade/revisions.ts";
import { ROOT, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const SPECIFIER = "dscheck/specs/raft/define.ts";
const IN_YARN = "node_modules/.store/dscheck-file-1111111111/package/specs/raft/define.ts";

const path = scratch.write("mine.ts", "");
const define = join(ROOT, "specs/raft/define.ts");
const sources = { inputs: [path, define], links: [{ from: path, specifier: SPECIFIER, to: define }] };

function search(version: string, name: string, settings: string, hash = "same"): SearchedSpec {
  const rest = { path, engine: 18, code: version, environment: [], readers: [], words: [] };
  return {
    ...rest,
    version,
    tool: version,
    settings,
    files: [
      ["mine.ts", "same"],
      [name, hash],
    ],
  };
}

/** Returns the settings that the releases have stored for an import of this name. */
function storedSettings(name: string, tsconfigs: readonly string[] = []): string {
  return hashOf(JSON.stringify([[`mine.ts ${SPECIFIER} ${name}`], tsconfigs]));
}

const now = search("0.9.0", nameOf(define, path), settingsOf(path, sources));

function changeSince(stored: SearchedSpec): string | null {
  return changedFile(withPresentNames(stored, { about: now, ...sources, code: "" }), now);
}

test("a clone describes a search as an installation by npm does", () => {
  const name = `node_modules/${SPECIFIER}`;
  expect(now).toEqual(search("0.9.0", name, storedSettings(name)));
});

test("a search of a release continues although its names have a folder of the package manager", () => {
  expect(changeSince(search("0.8.0", IN_YARN, storedSettings(IN_YARN)))).toBeNull();
});

test("such a search still notices another text and other settings", () => {
  expect(changeSince(search("0.8.0", IN_YARN, storedSettings(IN_YARN), "edited"))).toBe(
    "specs/raft/define.ts",
  );
  expect(changeSince(search("0.8.0", IN_YARN, storedSettings(IN_YARN, ["{}"])))).toContain("tsconfig.json");
});

test("a search that a clone has stored continues with other settings if its bundle is the same", () => {
  const stored = search("0.8.0", "../dscheck/specs/raft/define.ts", "with the clone's tsconfig.json");
  expect(changeSince({ ...stored, code: now.code })).toBeNull();
  expect(changeSince(stored)).toContain("tsconfig.json");
});

test("a packaged spec behind a link continues, although 1.0.0 has named its files by the place of the clone", () => {
  symlinkSync(ROOT, join(scratch.directory, "linked"), "junction");
  const linked = join(scratch.directory, "linked/specs/raft.ts");
  const inputs = [join(ROOT, "specs/raft.ts"), define];
  const about: SearchedSpec = {
    ...now,
    path: linked,
    files: inputs.map((file) => [nameOf(file, linked), "same"]),
  };
  expect(about.files.map(([name]) => name)).toEqual(["raft.ts", "raft/define.ts"]);
  const changeOf = (hash: string): string | null => {
    const files = about.files.map(([name]) => [`../../../old/specs/${name}`, hash] as const);
    const stored = { ...search("1.0.0", "", "of the old clone"), files };
    return changedFile(withPresentNames(stored, { about, inputs, links: [], code: "" }), about);
  };
  expect(changeOf("same")).toBeNull();
  expect(changeOf("edited")).toMatch(/raft\.ts$/);
});

test("the spec of an old clone stands for the packaged one only if no file of the search was edited", () => {
  const releasedText = (file: string): string =>
    REVISED_FILES.map(revisionOf)
      .find((row) => row.file === file)!
      .released.at(-1)!.text;
  const resumed = (folder: string, ...hashes: string[]): string =>
    specToResume({
      ...search("1.0.0", "", ""),
      path: join(scratch.directory, folder, "specs/raft.ts"),
      files: hashes.map((hash) => ["", hash]),
    });
  const [packaged, released] = [join(ROOT, "specs/raft.ts"), releasedText("raft.ts")];
  scratch.write("old/package.json", '{ "name": "dscheck", "version": "1.0.0" }');
  const [old, own] = ["old", "own"].map((folder) => scratch.write(`${folder}/specs/raft.ts`, ""));
  expect(resumed("old", released)).toBe(packaged);
  expect(resumed("removed", released)).toBe(packaged);
  expect(resumed("old", released, "edited")).toBe(old);
  expect(resumed("own", released)).toBe(own);
  // `init` copies this example to specs/raft.ts.
  expect(resumed("removed", releasedText("../examples/paper/raft.ts"))).not.toBe(packaged);
});

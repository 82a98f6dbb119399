/** A stored search does not depend on where dscheck is installed. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { hashOf } from "../../../../src/check/load/content-hash.ts";
import {
  changedFile,
  type SearchedSpec,
} from "../../../../src/check/stored-searches/checkpoints/same-spec.ts";
import { nameOf, settingsOf } from "../../../../src/check/stored-searches/checkpoints/source-names.ts";
import { withPresentNames } from "../../../../src/check/stored-searches/upgrade/former-names.ts";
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

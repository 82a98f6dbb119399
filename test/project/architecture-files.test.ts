/** Only src/base/files can change a file, and only the code that has directories of its own can do so without a check. */
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { expect, test } from "vitest";

const SOURCE = new URL("../../src/", import.meta.url);

const sources = readdirSync(SOURCE, { recursive: true, encoding: "utf8" })
  .map((name) => name.replaceAll("\\", "/"))
  .filter((name) => /\.[cm]?[jt]sx?$/.test(name) && !name.startsWith("base/files/"))
  .map((name) => ({ name, text: readFileSync(new URL(name, SOURCE), "utf8") }));

/** `writeSync` needs a descriptor, such as a pipe's, and `openSync` is tested below. */
const HARMLESS = new Set(
  `access accessSync closeSync constants existsSync fstatSync lstatSync openSync readdirSync readFile readFileSync
  readlinkSync readSync realpathSync statfs statfsSync statSync writeSync`.split(/\s+/),
);

const MODULE = '"(?:node:)?fs(?:/promises)?"';
const NAMED = new RegExp(String.raw`^import \{([^}]*)\} from ${MODULE};`, "gm");
const DEFAULT = new RegExp(`^import fs from ${MODULE};`, "m");
const LOADED = new RegExp(String.raw`(?:from |\()${MODULE}.*`, "g");

/** Returns the uses of node:fs that may change a file. Any unknown function or form of import counts. */
function changesIn(text: string): string[] {
  const code = text.replaceAll(/^\s*(?:\/\/|\/?\*).*/gm, "");
  const imported = [...code.matchAll(NAMED)].flatMap(([, names]) =>
    names.split(",").map((name) => name.trim()),
  );
  const rest = code.replaceAll(NAMED, "").replace(DEFAULT, "");
  const members = DEFAULT.test(code)
    ? [...rest.matchAll(/\bfs\.(?:promises\.)?([a-z]\w*)/g)].map(([, name]) => name)
    : [];
  return [
    ...[...imported, ...members].filter(
      (name) => !/^(?:type |promises$|$)/.test(name) && !HARMLESS.has(name),
    ),
    ...imported.filter((name) => name === "promises"),
    ...(rest.match(LOADED) ?? []),
    ...(rest.match(/\bopenSync\(.*/g) ?? []).filter((call) => !/, (?:"r"\)|constants\.O_RDONLY)/.test(call)),
  ];
}

test.each([
  'import { readFileSync, rmSync } from "node:fs";',
  'import { rm as readFile } from "node:fs/promises";',
  'import { promises } from "node:fs";',
  'import * as all from "node:fs";',
  'import fs from "node:fs";\nfs.promises.unlink(file);',
  'const { rm } = await import("node:fs");',
  'import { openSync } from "node:fs";\nopenSync(file, "w");',
])("a change is found in %j", (text) => {
  expect(changesIn(text)).toHaveLength(1);
});

test("no file outside src/base/files can write or remove a file", () => {
  expect(sources.length).toBeGreaterThan(500);
  expect(sources.flatMap(({ name, text }) => changesIn(text).map((use) => `${name}: ${use}`))).toEqual([]);
});

function importersOf(file: string): string[] {
  return sources.filter(({ text }) => text.includes(`/files/${file}"`)).map(({ name }) => name);
}

test("other code uses only the files that say whose file is written", () => {
  const entries = ["outputs.ts", "scratch.ts", "start-cache.ts", "store.ts"];
  const inner = readdirSync(new URL("base/files/", SOURCE)).filter((name) => !entries.includes(name));
  expect(inner.flatMap(importersOf)).toEqual([]);
});

test("only the users of temporary directories write without a check", () => {
  expect([...new Set(importersOf("scratch.ts").map(posix.dirname))].sort()).toEqual([
    "base/os",
    "changes/revisions",
    "check/debug",
    "check/load",
    "check/types",
    "cli/bugs",
    "cli/init",
    "real-code/driver",
    "real-code/driver/live",
    "real-code/driver/serve",
    "sanitizer",
    "sanitizer/patches",
    "sanitizer/runtime",
    "spark",
  ]);
  expect(
    importersOf("outputs.ts").filter((name) =>
      /writeForSpec/.test(readFileSync(new URL(name, SOURCE), "utf8")),
    ),
  ).toEqual(["check/load/data-files.ts"]);
});

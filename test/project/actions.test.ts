/** GitHub's runner has no Node.js 20 for actions any more: those that are used, shown or written run on a later one. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { PAGES } from "../docs/pages.ts";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** The first major version whose action.yml has `using: node24`; of codeql-action the one that is not retired. */
const MAJOR_MIN: Readonly<Record<string, number>> = {
  "actions/checkout": 5,
  "actions/setup-node": 5,
  "actions/setup-java": 5,
  "actions/setup-python": 6,
  "actions/setup-go": 6,
  "actions/cache/restore": 5,
  "actions/cache/save": 5,
  "actions/upload-artifact": 6,
  "actions/download-artifact": 7,
  "github/codeql-action/upload-sarif": 4,
};

const files = [
  "action.yml",
  "src/cli/init/workflow.ts",
  ...readdirSync(join(ROOT, ".github/workflows")).map((name) => `.github/workflows/${name}`),
  ...PAGES,
];

const uses = files.flatMap((file) => {
  const found = readFileSync(join(ROOT, file), "utf8").matchAll(
    /uses: ([\w-]+\/[\w/-]+)@(\S+)(?: # (v\S+))?/g,
  );
  return [...found].map(([, action, revision, tag]) => ({ file, action: action!, revision: revision!, tag }));
});

test("no workflow uses a retired version of an action", () => {
  const known = uses.filter(({ action }) => action !== "OWNER/dscheck");
  expect(known.length).toBeGreaterThan(20);
  for (const { file, action, revision, tag = revision } of known)
    expect(Number(/^v(\d+)/.exec(tag)?.[1]), `${file}: ${action}`).toBeGreaterThanOrEqual(MAJOR_MIN[action]!);
});

test("the action and the release workflow pin other actions by commit hash", () => {
  const pinned = uses.filter(({ file }) => file === "action.yml" || file.endsWith("release.yml"));
  for (const { revision, tag } of pinned) {
    expect(revision).toMatch(/^[0-9a-f]{40}$/);
    expect(tag).toMatch(/^v\d+\.\d+\.\d+$/);
  }
});

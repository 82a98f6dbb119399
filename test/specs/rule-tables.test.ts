/** The manual lists every rule of the core that a variant can replace. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PAPER as RAFT } from "../../specs/raft/protocol.ts";
import { PAPER as ZAB } from "../../specs/zab/protocol.ts";

test.each([
  ["RAFT", [...Object.keys(RAFT), "others", "peers", "isQuorum"]],
  ["ZAB", [...Object.keys(ZAB), "isQuorum", "mayCommit"]],
])("the table of %s has exactly its rules", (page, rules) => {
  const text = readFileSync(new URL(`../../docs/protocols/${page}.md`, import.meta.url), "utf8");
  const [table] = /^\| rule \|.*?\n\n/ms.exec(text)!;
  const listed = [...table.matchAll(/^\| `(\w+)/gm)].map(([, name]) => name);
  expect(listed.sort()).toEqual(rules.sort());
});

/** A search of 1.0.0 restarts only if its spec has a construct that engine 20 corrected. */
import { expect, test } from "vitest";
import { OF_ENGINE_20 } from "../../../../src/check/stored-searches/upgrade/engine-20.ts";
import type { Evidence } from "../../../../src/check/stored-searches/upgrade/evidence.ts";
import { ParsedModule } from "../../../../src/sanitizer/lint/parsed-module.ts";

function subjects(code: string): string[] {
  const module = new ParsedModule(`\n// spec.ts\n${code}`, [
    { name: "spec.ts", path: "/spec.ts", isOwn: true },
  ]);
  return OF_ENGINE_20.filter(({ affects }) => affects({ module } as Evidence)).map(({ subject }) => subject);
}

test.each([
  ["clocks", "const { Now } = Temporal;"],
  ["clocks", "process.threadCpuUsage();"],
  ["clocks", 'import { randomUUIDv7 } from "node:crypto";'],
  ["locale", "navigator.language;"],
  ["native Sets", "new Set(votes).isSupersetOf(quorum);"],
  ["side effects", "table.getOrInsert(i, table.size);"],
  ["side effects", "const free = [1, 2].values(); nodes.map(() => free.find(isUp));"],
  ["side effects", "const all = [1].values(), free = all.filter(isFree); nodes.map(() => free.find(isUp));"],
])("a search restarts for %s: %s", (subject, code) => {
  expect(subjects(code)).toEqual([expect.stringContaining(subject)]);
});

test.each([
  "Temporal.Duration.from({ seconds: 1 });",
  "const rng = seeded(1), rss = 0;",
  'import { Set } from "immutable"; Set(votes).union(more);',
  "const keys = Object.keys(table); nodes.map(() => keys.length);",
  "const [first] = [1, 2].values(); nodes.map(() => first);",
  "var a = b.map(f), b = a.map(f); nodes.map(() => a);",
  "{ using lock = acquire(); all.values().some(isUp); }",
])("a search continues with %s", (code) => {
  expect(subjects(code)).toEqual([]);
});

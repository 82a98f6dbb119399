/** A thread runs one spec after another, so changing state at a module's top level belongs in base/spec-scope.ts. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SpecScope } from "../../src/base/spec-scope.ts";

const SOURCE = new URL("../../src/", import.meta.url);

/** A variable, an empty collection that is not read-only, or an object that begins with a plain value. */
const STATE = [
  /^(?:export )?let (\w+)/gm,
  /^(?:export )?const (\w+)(?!: readonly|: Readonly)(?:: .*)? = (?:new (?:Map|Set)(?:<.*>)?\(\)|\[\]);/gm,
  /^(?:export )?const ([a-z]\w*)(?:: .*)? = \{ \w+: (?:\d|false|true|null)/gm,
];

/** The state that may outlast a spec, by the reason. */
const LASTING = {
  "it records a patch or hook that stays for all specs": [
    "sanitizer/reuse/built-ins.ts remembered",
    "sanitizer/patches/clocks.ts isWatching",
    "sanitizer/patches/mistaken-keys.ts isWatching",
    "sanitizer/patches/order-reads.ts isWatching",
    "sanitizer/patches/record-fields.ts isWatching",
    "search/begin-spec-thread.ts isPatched",
    "spec/equal-defaults.ts doubts",
    "spec/equal-defaults.ts onEqualDefault",
    "spec/model/implementation.ts declare",
    "spec/patch-hooks.ts provided",
    "spec/source-facts.ts unedit",
  ],
  "a `finally` restores it": [
    "sanitizer/patches/mistaken-keys.ts isLookingUp",
    "base/text/layout.ts wholePaths",
    "tla/values/chance.ts current",
    "tla/values/misses.ts misses",
  ],
  "only its differences count": ["tla/values/chance.ts drawCount", "tla/values/misses.ts missCount"],
  "it caches a pure function": [
    "check/load/content-hash.ts tool",
    "check/load/keyed-hashes.ts computed",
    "check/load/lint-bundle.ts recent",
  ],
  "it describes the thread or process": [
    "check/command-line/unwritten.ts unwritten",
    "check/doubts/doubt-log.ts printed",
    "check/run/process-program.ts directory",
    "check/run/process-program.ts stopping",
    "check/run/process.ts running",
    "check/run/runner.ts staysInThisProcess",
    "check/run/runner.ts warm",
    "base/os/interrupt.ts interruptedAt",
    "engine/loop/loop.ts sharingCount",
    "search/memory/memory-gauge.ts bytesBeside",
    "search/memory/memory-gauge.ts hasWarned",
    "search/memory/reserved.ts collect",
    "search/memory/reserved.ts heldCount",
    "search/threads/bytecode.ts unsaved",
    "search/threads/import-bundle.ts jobCounts",
    "search/threads/late-collection.ts keptCount",
  ],
};

/** These run in a browser, in a process of their own, or in a thread that their entry point retires. */
const NEVER_REUSED = /^(?:viewer\/app\/|spark\/|real-code\/driver\/(?:launcher|process-thread|serve\/))/;

test("all other state of a module is in the spec's scope, unless the module retires its thread", () => {
  const files = readdirSync(SOURCE, { recursive: true, encoding: "utf8" })
    .map((name) => name.replaceAll("\\", "/"))
    .filter((name) => name.endsWith(".ts") && !NEVER_REUSED.test(name));
  const found = files.flatMap((file) => {
    const text = readFileSync(new URL(file, SOURCE), "utf8");
    if (/^specScope\.retireThread\(\);/m.test(text)) return [];
    return STATE.flatMap((pattern) => [...text.matchAll(pattern)].map(([, name]) => `${file} ${name}`));
  });
  expect(found.sort()).toEqual(Object.values(LASTING).flat().sort());
});

test("each disposal restores the declarations, and undoes each deferred change once, the last one first", () => {
  const scope = new SpecScope();
  const count = scope.variable(0);
  const names = scope.collection(new Set<string>());
  const lists = scope.object(() => ({ first: [] as number[] }));
  const undone: string[] = [];
  for (const name of ["inner", "outer"]) scope.defer(() => undone.push(name));
  for (const value of [1, 2]) {
    count.value = value;
    names.add("a");
    lists.first.push(value);
    scope.dispose();
    expect([count.value, names.size, lists.first, undone]).toEqual([0, 0, [], ["outer", "inner"]]);
  }
});

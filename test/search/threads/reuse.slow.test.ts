/** Threads and processes outlive their checks, but nothing of one check reaches the next. */

import { execFileSync } from "node:child_process";
import { afterAll, describe, expect, test } from "vitest";
import { isAddressSpaceLimited } from "../../../src/base/os/address-space.ts";
import { cleanEnvironment, ROOT, Scratch, specText } from "../../cli/binary.ts";
import { bundledText } from "../../support/engine.ts";
import { type Call, inOneProcess, PLACES } from "./in-one-process.ts";
import { compareInOneProcess, mixedChecks, reportsAlone } from "./mixed-checks.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

let specCount = 0;

function spec(before: string, invariant = "true"): string {
  const imports = 'import { List, Record, Set as Votes } from "immutable";';
  const model = `m.invariant("Untouched", (s) => s.get(on) || (${invariant}));`;
  return scratch.write(`spec-${specCount++}.ts`, specText({ before: `${imports}\n${before}`, model }));
}

const PLAIN: Call = [spec("")];

describe.each(Object.entries(PLACES))("in %s", (_, variables) => {
  test("later checks start nothing", () => {
    const called = inOneProcess([PLAIN, ["examples/tla/Lock.tla"], [spec("", "false")], PLAIN], variables);
    expect(called.map(({ report }) => report.verdict)).toEqual(["holds", "violated", "violated", "holds"]);
    // On a busy machine, a thread may take too long to clean up.
    expect(called.at(-1)!.startCount).toBeLessThanOrEqual(2);
  });

  test("after other checks, esbuild and a driver can start", () => {
    const driven: Call = ["examples/drivers/promises/spec.ts", { maxDepth: 1 }];
    const called = inOneProcess([["examples/tla/Lock.tla"], PLAIN, driven], variables);
    const verdicts = called.map(({ report }) => report.verdict ?? report.thrown);
    expect(verdicts).toEqual(["violated", "holds", "stopped"]);
  });

  test("a spec sees the current environment", () => {
    const reading = spec("", 'process.env.QUORUM === "2"');
    const called = inOneProcess([PLAIN, [reading, { environment: { QUORUM: "2" } }]], variables);
    expect(called[1].report.verdict).toBe("holds");
  });

  test("a check with little memory starts anew", () => {
    const called = inOneProcess([PLAIN, [PLAIN[0], { maxMemory: "400MiB" }]], variables);
    expect(called.map(({ report, startCount }) => [report.verdict, startCount])).toEqual([
      ["holds", 1],
      ["holds", 2],
    ]);
  });

  test("a stuck thread does not hold up the next check", { tags: "costly" }, () => {
    const endless = spec("function forever() { for (;;); }", "forever()");
    const [before, stuck, after] = inOneProcess([PLAIN, [endless, { maxSeconds: 0.3 }], PLAIN], variables);
    expect(stuck.report.verdict).toBe("stopped");
    expect(after.report).toEqual(before.report);
  });
});

test("checks leave no address space reserved in the calling process", () => {
  for (const { reservedMiB } of inOneProcess([PLAIN, PLAIN])) expect(reservedMiB).toBeLessThan(2048);
});

test.skipIf(isAddressSpaceLimited())(
  "a thread keeps the garbage of 16 jobs, and none in a large process",
  () => {
    const program = `
    import { collectLate, keepsGarbage } from "./src/search/threads/late-collection.ts";
    const kept = [keepsGarbage()];
    collectLate();
    kept.push(Array.from({ length: 20 }, keepsGarbage).indexOf(false));
    globalThis.large = Buffer.alloc(2 ** 29, 1);
    console.log(JSON.stringify([...kept, keepsGarbage()]));`;
    const output = execFileSync(process.execPath, ["--input-type=module", "-e", program], { cwd: ROOT });
    expect(JSON.parse(String(output))).toEqual([false, 16, false]);
  },
);

/** What a spec does at its top level, and what must hold in the next spec. */
const CHANGES = [
  ["Array.prototype.newest = function () { return this.at(-1); };", '!("newest" in [])'],
  ["List.prototype.newest = function () { return this.last(); };", '!("newest" in List())'],
  ["Math.cbrt = () => 0;", "Math.cbrt(8) === 2"],
  ["Error.stackTraceLimit = 77;", "Error.stackTraceLimit !== 77"],
  ["Object.freeze(Votes());", "!Object.isFrozen(Votes())"],
  ["console.note = 1;", '!("note" in console)'],
  ["globalThis.quorum = 2;", '!("quorum" in globalThis)'],
  ['process.env.QUORUM = "2";', '!("QUORUM" in process.env)'],
  ['import os from "node:os"; os.quorum = 2;', '!("quorum" in require("node:os"))'],
  ['require("node:os").quorum = 2;', '!("quorum" in require("node:os"))'],
  ['Record({ term: 0 }, "Entry");', 'Record({ term: 1 }, "Entry")().term === 1'],
];

test("a change to a shared object does not reach the next spec", { tags: "costly" }, () => {
  const calls = CHANGES.flatMap(([change, holds]): Call[] => [[spec(change)], [spec("", holds)]]);
  const verdicts = inOneProcess(calls).map(({ report }) => report.thrown ?? report.verdict);
  expect(verdicts).toEqual(calls.map(() => "holds"));
});

test.each([
  ["plain objects", "({ description: n })"],
  ["symbols", "Symbol(n)"],
  ["objects that stand for symbols", "((id) => ({ description: n, valueOf: () => id }))(Symbol())"],
])("a large Set of %s has the same order in every check", (_, member) => {
  const model = `for (const { description: n } of Votes(Array.from({ length: 20 }, (_, n) => ${member})))
    m.invariant("Off" + n, (s) => !s.get(on));`;
  const file = scratch.write(
    "order.ts",
    specText({ before: 'import { Set as Votes } from "immutable";', model }),
  );
  const [first, second] = inOneProcess([[file], [file]]);
  expect([first.report.verdict, second.startCount]).toEqual(["violated", 2]);
  expect(second.report).toEqual(first.report);
});

test("a promise that a refused spec has rejected does not fail the next check", () => {
  const refused = spec('async function validate() { throw new Error("invalid"); } validate(); integer();');
  expect(inOneProcess([[refused], PLAIN]).map(({ report }) => report.verdict)).toEqual([undefined, "holds"]);
});

test.each([
  ["under fake timers", '(await import("node:test")).mock.timers.enable();', ""],
  ["after the compiler's process has died", "", 'children[0].kill("SIGKILL");'],
])("checks work %s", (_, before, between) => {
  const program = `import { subscribe } from "node:diagnostics_channel";
    import { check } from "dscheck";
    const children = [];
    subscribe("child_process", (started) => children.push(started.process));
    ${before}
    await check(process.argv[1]);
    ${between}
    console.log((await check(process.argv[1])).verdict);`;
  const env = { ...cleanEnvironment(), ...PLACES["the calling process"] };
  const words = ["--no-warnings", "--input-type=module", "--eval", program, PLAIN[0]];
  expect(execFileSync(process.execPath, words, { cwd: ROOT, env, encoding: "utf8" })).toBe("holds\n");
});

test("a syntax error is reported while an idle thread ends", () => {
  const [, { report }] = inOneProcess([PLAIN, [spec("const;"), { maxMemory: "400MiB" }]]);
  expect(report.thrown).toContain("Expected identifier");
});

test("a thread takes another job after the spec has read a field of a record", () => {
  const model = `const server = m.cell("server", Record({ term: 0 }, "Server")());
    m.action("Tick", (s) => s.get(server).term < 1 && s.update(server, (me) => me.set("term", 1)));
    m.invariant("Low", (s) => s.get(server).term < 2);`;
  const reading = scratch.write(
    "reading.ts",
    specText({ before: 'import { Record } from "immutable";', model }),
  );
  const called = inOneProcess([[reading], [reading], [reading], [reading]]);
  expect(called.map(({ report }) => report.verdict)).toEqual(["holds", "holds", "holds", "holds"]);
  // On a busy machine, a thread may take too long to clean up.
  expect(called.at(-1)!.startCount).toBeLessThanOrEqual(2);
});

test("a spec with a timer is the last of its thread", () => {
  const called = inOneProcess([[spec("setInterval(() => {}, 50).unref();")], PLAIN]);
  expect(called.map(({ startCount }) => startCount)).toEqual([1, 2]);
});

test("a large search in a used thread, which changes to a new loop, counts every state", {
  tags: "costly",
}, () => {
  const model = `for (const name of ["a", "b", "c"]) {
    const digit = m.cell(name, 0);
    m.action("Add" + name, {}, (s) => s.set(digit, (s.get(digit) + 1) % 60));
  }`;
  const [, { report }] = inOneProcess([PLAIN, [scratch.write("large.ts", specText({ model }))]]);
  expect(report.states).toMatchObject({ distinct: 2 * 60 ** 3, generated: 1 + 4 * 2 * 60 ** 3 });
});

test("mixed checks in random order give the same reports as in new processes", { tags: "costly" }, () => {
  compareInOneProcess(reportsAlone(mixedChecks(scratch, 4, 1)), 1, {});
});

// This comes last, because a bare search leaves its address space reserved.
test("each search of one bundle gets new module variables, and the same source locations", {
  tags: "costly",
}, async () => {
  const model = `m.cell("count", ++count); m.invariant("Off", (s) => !s.get(on));`;
  const bundle = await bundledText(specText({ before: "let count = 0;", model }));
  const [first, second] = [await bundle.search(), await bundle.search()];
  bundle.dispose();
  expect(first.violations).toHaveLength(1);
  expect(second.violations).toEqual(first.violations);
});

/** The end of a trace in the terminal: the nodes side by side. */
import { expect, test } from "vitest";
import type { Itf, ReadValue, Violation } from "../../../src/engine/step/trace.ts";
import type { DeclaredModel } from "../../../src/report/run-info.ts";
import { paintFor } from "../../../src/report/text/style.ts";
import { violationLines, whyLines } from "../../../src/report/text/trace-text.ts";
import { run, step, violation } from "../results.ts";

const OPTIONS = { paint: paintFor(false), width: 80, fullStates: false, compact: true };

const namesOf = (count: number): string[] => Array.from({ length: count }, (_, at) => `n${at + 1}`);
const stateOf = (servers: readonly Itf[]) => ({
  server: { "#map": servers.map((server, at) => [`n${at + 1}`, server]) },
});
const read = (what: string, writtenAt: number, side: ReadValue["side"] = "after"): ReadValue => ({
  what,
  side,
  value: 0,
  writtenAt,
});
const logOf = (...terms: readonly number[]): Itf => terms.map((term, at) => ({ command: at, term }));

function runWith(count: number, more: Partial<DeclaredModel> = {}) {
  const idSets = [{ name: "nodes", ordered: false, members: namesOf(count) }];
  return run({ declared: { ...run().declared, idSets, ...more } });
}

/** Returns the lines below the heading. */
function table(servers: readonly Itf[], reads: readonly ReadValue[], more: Partial<Violation> = {}): string {
  const failure = violation({ trace: [step(0, null, stateOf(servers))], reads, ...more });
  return `\n${whyLines(failure, runWith(servers.length), OPTIONS).slice(1).join("\n")}`;
}

test("each node has a column, the logs are aligned, and only the values that were read name a step", () => {
  const servers = [
    { role: "leader", vote: "n1", log: logOf(1, 1) },
    { role: "leader", vote: "n2", log: logOf(2) },
    { role: "follower", vote: "n2", log: [] },
  ];
  const reads = [
    { ...read("server[n1].log", 4), itemsWrittenAt: [2, 4] },
    read("server[n2].role", 9),
    read("server[n2].log", 7),
  ];
  expect(table(servers, [...reads, read("clock", 0)])).toMatchInlineSnapshot(`
    "
      server  n1                        n2                     n3
      role    leader                    leader @9              follower
      log     2 items @4                1 item @7              0 items
        [0]   {command: 0, term: 1} @2  {command: 0, term: 2}
        [1]   {command: 1, term: 1} @4

      clock  0 @0"
  `);
});

test("of seven nodes, equal ones share a column if the table would be too wide", () => {
  const server = (role: string, log: Itf) => ({ role, log });
  const servers = [
    server("leader", logOf(1, 3)),
    ...Array(5).fill(server("follower", logOf(1))),
    server("candidate", []),
  ];
  expect(table(servers, [read("server[n1].role", 12), read("server[n1].log", 14)])).toMatchInlineSnapshot(`
    "
      server               n1           n2..n6    n7
      role                 leader @12   follower  candidate
      log {command, term}  2 items @14  1 item    0 items
        [0]                {0, 1}       {0, 1}
        [1]                {1, 3}"
  `);
});

test("of seven different nodes, those that were read are split into tables if they do not fit", () => {
  const servers = namesOf(7).map((name) => ({ role: `follower-of-${name}` }));
  expect(
    table(
      servers,
      namesOf(7).map((name) => read(`server[${name}].role`, 2)),
    ),
  ).toMatchInlineSnapshot(`
    "
      server  n1                 n2                 n3
      role    follower-of-n1 @2  follower-of-n2 @2  follower-of-n3 @2

      server  n4                 n5                 n6
      role    follower-of-n4 @2  follower-of-n5 @2  follower-of-n6 @2

      server  n7
      role    follower-of-n7 @2"
  `);
});

test("the nodes that were not read are omitted if they do not fit", () => {
  const servers = namesOf(7).map((name, at) => ({ role: `follower-of-${name}`, log: logOf(at) }));
  expect(table(servers, [read("server[n7].role", 2), read("server[n7].log", 3)])).toMatchInlineSnapshot(`
    "
      server               n1              n2              n7
      role                 follower-of-n1  follower-of-n2  follower-of-n7 @2
      log {command, term}  1 item          1 item          1 item @3
        [0]                {0, 0}          {0, 1}          {0, 6}
      --verbose adds n3..n6."
  `);
});

test("of long logs, the rows remain at which the nodes begin or cease to agree", () => {
  const terms = (count: number, term: number): number[] => Array(count).fill(term);
  const servers = [{ log: [...terms(20, 1), ...terms(20, 2)] }, { log: terms(30, 1) }];
  expect(table(servers, [read("server[n1].log", 50), read("server[n2].log", 40)])).toMatchInlineSnapshot(`
    "
      server  n1            n2
      log     40 items @50  30 items @40
        [0]   1             1
        (18 more rows)
        [19]  1             1
        [20]  2             1
        (8 more rows)
        [29]  2             1
        [30]  2
        (8 more rows)
        [39]  2"
  `);
});

test("a step property shows both sides of the last step, each with its writer", () => {
  const trace = [{ term: 2 }, { term: 1 }].map((own, at) => step(at, null, stateOf([own, { term: 5 }])));
  const reads = [read("server[n1].term", 0, "before"), read("server[n1].term", 1)];
  expect(table([{}, {}], reads, { kind: "step", trace })).toMatchInlineSnapshot(`
    "
      server  n1            n2
      term    2 @0 -> 1 @1  5"
  `);
});

test("a long record gets a row for each field, and a huge value is listed below the table", () => {
  const server = {
    snapshot: { index: 4, members: { "#set": ["n1", "n2"] }, term: 2 },
    note: "x ".repeat(70),
  };
  const reads = [read("server[n1].snapshot", 3), { ...read("server[n2].note", 1), value: server.note }];
  expect(table([server, server], reads)).toMatchInlineSnapshot(`
    "
      server      n1        n2
      snapshot    @3
        .index    4         4
        .members  {n1, n2}  {n1, n2}
        .term     2         2

      server[n2].note  "x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x
                       x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x x
                       x x x x x x x x x " @1"
  `);
});

test("TLA+ values keep their notation, and count from 1", () => {
  const variables = [{ name: "log", role: "perNode", owners: ["nodes"] }] as const;
  const tla = runWith(2, { variables, notation: { modelValues: ["n1", "n2"] } });
  const state = {
    log: {
      "#map": [
        ["n1", [{ term: 1, value: "a" }]],
        ["n2", []],
      ],
    },
  };
  const failure = violation({ trace: [step(0, null, state)], reads: [read("log[n1]", 0)] });
  expect(violationLines(failure, tla, OPTIONS).slice(-3)).toEqual([
    "         n1                           n2",
    "  log    1 item @0                    0 items",
    '    [1]  [term |-> 1, value |-> "a"]',
  ]);
});

test("a single node gets no table", () => {
  expect(table([{ term: 0 }], [read("server[n1].term", 0)])).toBe("\n  server[n1].term  0  (initial value)");
});

test("a user's text cannot add a line or a command of CI", () => {
  const text = table([{ "::error::": "a\u2028##[error]\u202eb" }, {}], [read("server[n1]", 0)]);
  expect(text).not.toMatch(/[\u2028\u202e]|##\[|^\s*::/m);
  expect(text).toContain("a\\u2028#\\u0023[error]\\u202eb");
});

test("the step that differs is printed in full, also if it is not among the causes", () => {
  const state = (at: number) => Object.fromEntries([..."abcdefgh"].map((name) => [name, at]));
  const trace = Array.from({ length: 20 }, (_, at) =>
    step(at, at === 0 ? null : "Tick", state(at), { relevant: at > 15 }),
  );
  const comparison = { version: "the repair", step: 3, effects: [] };
  const text = violationLines(violation({ trace, comparison }), run(), OPTIONS).join("\n");
  expect(text).toMatch(/ 2 {2}Tick {2}a=2, .*\n +3 {2}Tick\n +a {2}2 -> 3\n/);
});

/** A user can start from a copy of a spec in specs/plain. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../cli/binary.ts";
import { checked } from "../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

test.for([
  ["paxos", { ballots: "any" }],
  ["zab-star", { election: "free" }],
] as const)(
  "a copy of plain %s passes a strict check with %o",
  { tags: "costly" },
  async ([protocol, values]) => {
    const copy = scratch.write("copy.ts", readFileSync(join(ROOT, `specs/plain/${protocol}.ts`), "utf8"));
    const report = await checked(copy, {
      set: { nodes: 2, ...values },
      reduce: true,
      deadlock: false,
      strict: true,
    });
    expect([report.exitCode, report.notes ?? []]).toEqual([0, []]);
  },
);

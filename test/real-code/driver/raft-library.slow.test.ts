/** The properties of specs/raft/library.ts, on a small Raft with planted bugs. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";
import { smallOrLarge } from "../../support/full.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const from = (file: string): string => JSON.stringify(join(ROOT, file));

test.each<[string, CheckOptions, string]>([
  ["votes-twice", { set: { writes: 0 } }, "violated:ElectionSafety"],
  [
    "overwrites",
    { nodes: 2, set: { writes: 2 }, properties: ["LeaderAppendOnly"] },
    "violated:LeaderAppendOnly",
  ],
  ["overwrites", { nodes: 2, set: { writes: 2 }, properties: ["LogMatching"] }, "violated:LogMatching"],
  ["votes-for-short-log", { nodes: 3 }, "violated:LeaderCompleteness"],
  [
    "votes-for-short-log",
    { set: { writes: 2 }, properties: ["StateMachineSafety"] },
    "violated:StateMachineSafety",
  ],
  ["commits-at-restart", { faults: { restart: 1 } }, "violated:LeaderCompleteness"],
  ["none", { nodes: 2, set: { reads: 1 } }, "violated:Linearizable"],
  ["none", { faults: { restart: 1 } }, "holds"],
])("%s, %j: %s", { tags: "costly" }, async (bug, options, outcome) => {
  const spec = scratch.write(
    "raft.ts",
    `import { defineSpec } from "dscheck";
    import { raftLibrary, raftParameters } from ${from("specs/raft/library.ts")};
    import { smallRaft } from ${from("test/real-code/driver/fixtures/small-raft.mjs")};
    export default defineSpec({ name: "small", parameters: raftParameters, model: (m, p) => raftLibrary(m, p, { driver: smallRaft("${bug}") }) });`,
  );
  const set = { elections: 2, ...options.set };
  // The search of the correct library audits the driver. A fresh driver confirms each violation.
  const audit = smallOrLarge(outcome === "holds", true);
  expect(await checked(spec, { ...options, set, audit, expect: outcome })).toMatchObject({ exitCode: 0 });
});

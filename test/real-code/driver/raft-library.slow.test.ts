/** The properties of specs/raft/library.ts, on a small Raft with planted bugs. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { ROOT, Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";
import { smallOrLarge } from "../../support/full.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const from = (file: string): string => JSON.stringify(join(ROOT, file));

function specWith(bug: string): string {
  return scratch.write(
    "raft.ts",
    `import { defineSpec } from "dscheck";
    import { raftLibrary, raftParameters } from ${from("specs/raft/library.ts")};
    import { smallRaft } from ${from("test/real-code/driver/fixtures/small-raft.mjs")};
    export default defineSpec({ name: "small", parameters: raftParameters, model: (m, p) => raftLibrary(m, p, { driver: smallRaft("${bug}") }) });`,
  );
}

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
  const set = { elections: 2, ...options.set };
  // The search of the correct library audits the driver. A fresh driver confirms each violation.
  const audit = smallOrLarge(outcome === "holds", true);
  expect(await checked(specWith(bug), { ...options, set, audit, expect: outcome })).toMatchObject({
    exitCode: 0,
  });
});

test("a library whose writes never return is in doubt, although a deposed leader may leave one open", {
  tags: "costly",
}, async () => {
  const options = { nodes: 2, set: { elections: 2 }, properties: ["Linearizable"], audit: false };
  expect(await checked(specWith("none"), options)).toMatchObject({
    exitCode: 0,
    hiddenNotes: expect.arrayContaining([expect.objectContaining({ by: "left-open:Linearizable" })]),
  });
  expect(
    await checked(specWith("never-commits"), { ...options, set: { elections: 1, reads: 1 } }),
  ).toMatchObject({
    exitCode: 15,
    notes: [{ id: "unreturned:Linearizable" }],
  });
});

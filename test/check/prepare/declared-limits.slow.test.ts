/** Limits that the search does not see itself: those of `m.limit`, and a budget of 0 that an action reads. */
import { afterAll, expect, test } from "vitest";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A step moves a batch of items, but counts only one. */
const batches = (declaration: string): string =>
  scratch.write(
    "batches.ts",
    `import { defineSpec, integer } from "dscheck";
export default defineSpec({
  name: "batches",
  parameters: { batchMax: integer({ default: 1, min: 1, max: 4, meaning: "items in a batch" }) },
  model(m, p) {
    const [moved, counted] = [m.cell("moved", 0), m.cell("counted", 0)];
    m.action("Move", (s) => s.get(moved) < 4 && s.update(moved, (n) => n + p.batchMax).update(counted, (n) => n + 1));
    m.final("Done", () => true);
    m.invariant("AllCounted", (s) => s.get(moved) === s.get(counted));
    ${declaration}
  },
});`,
  );

const LIMIT = { name: "batchMax", kind: "bound", limit: 1, hit: true, isDeclared: true };

test.each([
  ['m.limit("batchMax", p.batchMax);', "holds-within", [LIMIT]],
  ['m.limit("batchMax", p.batchMax, { mayCutOff: false });', "holds", [{ ...LIMIT, hit: false }]],
  [
    'm.budget("spare", 0); m.limit("spare", 0);',
    "holds-within",
    [{ ...LIMIT, name: "spare", kind: "budget", limit: 0 }],
  ],
  [
    'm.constraint("few", (s) => s.get(moved) <= 2); m.limit("few", 2, { mayCutOff: false });',
    "holds-within",
    [{ ...LIMIT, name: "few", kind: "constraint", limit: 2 }],
  ],
])("%s gives the verdict %s", async (declaration, verdict, bounds) => {
  expect(await checked(batches(declaration))).toMatchObject({ verdict, bounds });
});

test("--vary raises the parameter of a declared limit", async () => {
  const file = batches('m.limit("batchMax", p.batchMax);');
  const { violations } = await checked(file, { simulate: true, vary: true, maxStates: 1000 });
  expect(violations).toMatchObject([{ property: "AllCounted" }]);
});

test.each([
  ['m.limit("a", -1);', "the limit a must be an integer >= 0, got -1"],
  ['m.limit("a", 1); m.limit("a", 2);', "m.limit() declares a as 1 and as 2"],
  ['m.limit("a", 1, { mayCutOff: 1 });', "mayCutOff of m.limit() must be true or false"],
  ["m.simplifies({ a: true });", "or an object with a sentence for each name"],
  ['m.explains(["a"]);', "m.explains() takes a sentence for each shortcut"],
])("%s is refused", async (declaration, message) => {
  await expect(checked(batches(declaration))).rejects.toThrow(message);
});

test("with any number of rounds, a budget of 0 is a bound although its action reads it", () => {
  const words =
    "examples/paper/raft.ts --nodes 2 --set maxTerm=any --set requests=0 --no-strict --no-deadlock --workers 1";
  const text = dscheck(words.split(" ")).stdout.replaceAll(/\s+/g, " ");
  expect(text).toContain("Bounds nodes=2, requests=0 ");
  expect(text).toContain("ClientRequest is never enabled: the budget that it spends is 0 (requests=0)");
  expect(text).toContain("HOLDS WITHIN BOUNDS");
});

test("Raft lists entriesMax if a log can be longer, and a higher value shows a bug in batches", async () => {
  const reached = async (requests: number) => {
    const { conclusion } = await checked("specs/raft.ts", { nodes: 2, parameters: { requests } });
    return conclusion!.bounds!.map(({ name }) => name);
  };
  expect(await reached(1)).toEqual(["elections", "requests"]);
  expect(await reached(2)).toEqual(["elections", "requests", "entriesMax"]);

  const firstOnly = scratch.write(
    "first-only.ts",
    `import { defineRaft } from "dscheck/specs/raft/define.ts";
export default defineRaft({
  name: "first-only",
  defaults: { nodes: 2, maxElections: 1, requests: 2 },
  change: { rules: (old) => ({ appended: (log, index, entries) => old.appended(log, index, entries.take(1)) }) },
});`,
  );
  const { violations } = await checked(firstOnly, {
    simulate: true,
    vary: ["entriesMax"],
    maxStates: 100_000,
  });
  expect(violations).toMatchObject([{ property: "MatchSound" }]);
});

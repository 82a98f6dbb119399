/** A repair is REPAIRED only if the plain command passes on it. The command that its row prints gives the same result. */
import { afterAll, expect, test } from "vitest";
import type { RepairReport } from "../../../../src/changes/diff/repair/repair-report.ts";
import { dscheck, Scratch } from "../../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** A store refuses the writes of an old epoch. The repair compares epochs modulo `period`, so it fails after that many failovers. */
const STORE = `import { defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "store",
  parameters: {
    nodes: integer({ default: 1, min: 1, max: 2, meaning: "writers" }),
    failovers: integer({ default: 1, max: 3, meaning: "changes of the leader" }),
    fixed: flag({ default: false, meaning: "the store compares epochs" }),
    isFast: flag({ default: false, meaning: "the store has a fast path" }),
  },
  model(m, p) {
    const nodes = m.scalarset("node", p.nodes);
    const period = 9;
    const [epoch, isStale] = [m.cell("epoch", 0), m.cell("isStale", false)];
    const pending = m.perNode("pending", nodes, null as number | null);
    const failovers = m.budget("failovers", p.failovers);
    m.action("Begin", { i: nodes }, (s, { i }) => s.get(pending, i) === null && s.set(pending, i, s.get(epoch)));
    m.action("Failover", (s) => s.spend(failovers).update(epoch, (e) => e + 1));
    m.action("Write", { i: nodes }, (s, { i }) => {
      const mine = s.get(pending, i);
      if (mine === null) return;
      const done = s.set(pending, i, null);
      return p.fixed && mine % period !== s.get(epoch) % period ? done : done.set(isStale, mine < s.get(epoch));
    });
    m.invariant("NoStaleWrite", (s) => !s.get(isStale));
  },
});`;

const WRAPS = STORE.replace("period = 9", "period = 2");
const WITH_DEADLOCK = WRAPS.replace(/m\.invariant.*/, 'm.reachable("Moved", (s) => s.get(epoch) > 0);')
  .replace("&& s.set(pending, i, s.get(epoch))", "&& !s.get(isStale) $&")
  .replace("s.spend(failovers)", "!s.get(isStale) && $&");

function run(words: readonly string[], environment = {}) {
  return dscheck(words, scratch.directory, { DSCHECK_ONE_MODEL: "", ...environment });
}

/** Returns the verdict, and the exit code of the last row's command. */
function outcomeOf(words: readonly string[], environment = {}): [boolean | null, number | null] {
  const { repaired, rows }: RepairReport = JSON.parse(
    run([...words, "--format", "json"], environment).stdout,
  );
  return [repaired, run(rows.at(-1)!.repair!.command!.split(" ").slice(2), environment).code];
}

const BY_SIZE = "diff store.ts --set new:fixed=true --max-nodes 1".split(" ");

test("a repair that fails with a higher bound is not repaired", () => {
  scratch.write("store.ts", WRAPS);
  expect(outcomeOf(BY_SIZE)).toEqual([false, 12]);
});

test.for<[string, string, [boolean | null, number]]>([
  ["is correct", STORE, [true, 0]],
  [
    "fails only above the raised bound",
    STORE.replace("period = 9", "period = 3").replace("mine < s.get(epoch)", "$& - 1"),
    [null, 12],
  ],
  [
    "deadlocks with a higher bound in an entry of checks",
    WITH_DEADLOCK.replace("  model(", "  checks: [{ parameters: { failovers: 2 } }],\n$&"),
    [false, 11],
  ],
  [
    "fails with a flag in an entry of checks",
    STORE.replace("p.fixed &&", "$& !p.isFast &&").replace(
      "  model(",
      "  checks: [{ parameters: { isFast: true } }],\n$&",
    ),
    [false, 12],
  ],
])("a repair that %s", { tags: "costly" }, ([, text, outcome]) => {
  scratch.write("store.ts", text);
  expect(outcomeOf(BY_SIZE)).toEqual(outcome);
});

test.for([
  ["a higher bound", WRAPS],
  ["more nodes", STORE.replace("p.fixed &&", "$& p.nodes === 1 &&")],
])("after a known trace, a repair that fails with %s is not repaired", { tags: "costly" }, ([, text]) => {
  scratch.write("store.ts", text);
  run(["store.ts", "--report", "scenario=store.yaml"]);
  expect(outcomeOf(["diff", "store.yaml", "--set", "new:fixed=true"])).toEqual([false, 12]);
});

test("a repair with a type error is undecided", { tags: "costly" }, () => {
  scratch.write("store.ts", STORE.replace("const period", "$&: string"));
  expect(outcomeOf(BY_SIZE, { DSCHECK_TYPES: "" })).toEqual([null, 150]);
});

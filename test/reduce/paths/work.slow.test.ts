/** The work of the cases decides where a turn ends. So it must not depend on the evaluations that a worker's audit has chosen. */
import { expect, test } from "vitest";
import type { SolvedCase } from "../../../src/reduce/paths/cases/case.ts";
import { objectionOfAttempt } from "../../../src/search/attempt/outcome.ts";
import { planFor } from "../../../src/search/plan/plan.ts";
import { specText } from "../../cli/binary.ts";
import { bundledText, type TestOptions } from "../../support/engine.ts";

// `Look` has more evaluations than get the full audit. Its renamings read `flag`, and it reads one key of `acked`.
const model = `const nodes = m.scalarset("node", 3);
  const tries = m.budget("tries", 8);
  const [tried, time, flag] = ["tried", "time", "flag"].map((name) => m.perNode(name, nodes, 0));
  const acked = m.perNode("acked", nodes, nodes.toMap(() => 0));
  m.action("Try", { i: nodes }, (s, { i }) => s.spend(tries).update(tried, i, (n) => n + 1));
  m.action("Tick", { i: nodes }, (s, { i }) => s.get(time, i) < 40 && s.update(time, i, (n) => n + 1));
  m.action("Ack", { i: nodes, j: nodes }, (s, { i, j }) => s.update(acked, i, (all) => all.set(j, 1)));
  m.action("Look", { i: nodes }, (s, { i }) =>
    s.get(tried, i) + s.get(time, i) + s.get(acked, i).get(i) >= 0 &&
    nodes.some((j) => j === i || s.get(flag, i) > 0) && s);`;

test("the work of each case depends neither on the workers nor on the audit's samples", async () => {
  const first = planFor("paths", { symmetry: true, skipsIdle: false });
  const plan = { ...first, paths: { ...first.paths, workMax: 6_000_000 } };
  const spec = await bundledText(specText({ model }));
  const workWith = async (options: TestOptions): Promise<number[]> => {
    const objection = objectionOfAttempt(await spec.searchOnce({ plan, deadlock: false, ...options }));
    if (objection?.reason !== "long-paths") throw new Error(`the turn has ended with ${objection?.because}`);
    return (objection.progress!.solved as readonly SolvedCase[]).map(({ work }) => work);
  };
  try {
    const usual = await workWith({});
    expect(usual.length).toBeGreaterThan(5);
    expect(await workWith({ audit: "full" })).toEqual(usual);
    expect(await workWith({ workers: 3 })).toEqual(usual);
  } finally {
    spec.dispose();
  }
});

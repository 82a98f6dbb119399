/** The advice for a search that is too large. test/nightly/paper-examples.test.ts tests it on running searches. */
import { afterAll, expect, test } from "vitest";
import { withWalksAdvice } from "../../src/check/advice/walks.ts";
import { checkOptions } from "../../src/check/options/options.ts";
import type { Progress } from "../../src/search/result.ts";
import { dscheck, Scratch, specText } from "../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

function reportAt(states: number, file: string): string {
  const { stdout } = dscheck([file, "--workers", "1", "--verbose", "--max-states", String(states)]);
  expect(stdout).toContain("STOPPED at --max-states");
  return stdout.replaceAll(/\s+/g, " ");
}

test("a spec whose rounds need a bound gets --reduce, and m.ignore if that saves states", {
  tags: "costly",
}, () => {
  const text = reportAt(120_000, "examples/paper/vr.ts");
  expect(text).toContain("often far smaller: npx dscheck examples/paper/vr.ts --reduce ");
  expect(text).toContain("Add m.ignore(net)");
});

test("a spec without rounds gets no --reduce, and no m.ignore if every message can have an effect later", {
  tags: "costly",
}, () => {
  const model = `
    const nodes = m.orderedIds("node", 3);
    const level = m.perNode("level", nodes, 0);
    const net = m.network("net", nodes, { kind: "set" });
    m.action("Send", { to: nodes, at: [0, 1, 2, 3] }, (s, { to, at }) => s.send(net, { type: "Raise", to, at }));
    m.receive("OnRaise", net, "Raise", (s, { to, at }) => s.get(level, to) === at ? s.set(level, to, (at + 1) % 4) : s);`;
  const text = reportAt(120_000, scratch.write("cycle.ts", specText({ model })));
  expect(text).toContain("To shrink the model");
  expect(text).not.toMatch(/m\.ignore|--reduce/);
});

test("without a trial, a FIFO network gets no m.ignore", () => {
  expect(reportAt(1, "examples/paper/zab.ts")).not.toContain("m.ignore");
});

test.for<[string, Partial<Progress>, unknown]>([
  ["advises a simulation", {}, expect.stringMatching(/: npx dscheck huge\.ts --simulate$/)],
  ["keeps other advice", { advice: "other" }, "other"],
  ["gives no advice if its levels shrink", { levels: [1, 3, 2] }, undefined],
  ["gives no advice in its first minute", { seconds: 59 }, undefined],
])("a huge running search %s", ([, change, expected]) => {
  const shown: unknown[] = [];
  const options = { ...checkOptions({}, "command"), printsText: true };
  const hooks = withWalksAdvice({ onProgress: ({ advice }) => void shown.push(advice) }, options);
  hooks.onLoaded!({ file: "huge.ts", declared: {} });
  const counts = { distinct: 6e6, generated: 9e6, queued: 1e6, depth: 2, levels: [1, 2, 3] };
  hooks.onProgress!({ ...counts, seconds: 60, memoryBytes: 0, growing: "", ...change });
  expect(shown).toEqual([expected]);
});

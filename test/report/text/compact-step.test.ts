import { expect, test } from "vitest";
import { hang, keepingWhole } from "../../../src/base/text/layout.ts";
import { broadcasts, namesText } from "../../../src/report/broadcasts.ts";
import { foldedChanges, stepSummary } from "../../../src/report/text/compact-step.ts";
import { step } from "../results.ts";

test.each([
  [["n2", "n3", "n4", "n5"], "n2..n5"],
  [["n1", "n3", "n4", "n5"], "n1, n3..n5"],
  [["n1", "n2"], "n1, n2"],
  [["n1", "n2", "n4"], "n1, n2, n4"],
  [["a1", "b2", "c3"], "a1, b2, c3"],
  [["n9", "n10", "n11"], "n9..n11"],
  [["0.1", "0.2", "0.3"], "0.1, 0.2, 0.3"],
  [["k01", "k2", "k3"], "k01, k2, k3"],
  [["1", "2", "3"], "1, 2, 3"],
])("the names %j are written as %s", (names, text) => {
  expect(namesText(names)).toBe(text);
});

const vote = (to: string, term: number) => ({
  network: "net",
  from: "n1",
  to,
  message: { type: "Vote", from: "n1", to, term },
});

test("only messages with equal contents form a broadcast", () => {
  const groups = broadcasts([vote("n2", 1), vote("n3", 2), vote("n4", 1)]);
  expect(groups.map((group) => group.map(({ to }) => to))).toEqual([["n2", "n4"], ["n3"]]);
});

test("only equal changes are folded", () => {
  const change = (path: string, before: number, after: number) => ({ path, before, after });
  const changes = [change("next[n2]", 0, 1), change("next[n3]", 0, 1), change("next[n4]", 2, 1)];
  expect(foldedChanges([...changes, change("match[n2]", 0, 1)])).toEqual([
    change("next[n2, n3]", 0, 1),
    change("next[n4]", 2, 1),
    change("match[n2]", 0, 1),
  ]);
});

const owned = (fields: Record<string, number>) => ({ "#map": [["n1", fields]] });
const raised = (...paths: string[]) => paths.map((path) => ({ path, before: 0, after: 1 }));

test("a summary keeps the path of another node, and says if it omits an effect", () => {
  const sent = [vote("n2", 1), vote("n3", 1)];
  const timeout = step(1, "Timeout(n1)", { server: owned({ term: 1 }) }, { arguments: { i: "n1" }, sent });
  const changes = raised("server[n1].term", "server[n2].term");
  expect(stepSummary(timeout, changes, 80)).toBe("term=1, server[n2].term=1, sent Vote to n2, n3");
  expect(stepSummary(timeout, changes, 20)).toBe("term=1, ...");
});

test("a summary shortens a path only at its start, and only if the field's name is unique", () => {
  const state = { server: owned({ term: 1, peers: 0, round: 0 }), disk: owned({ term: 1 }), round: 0 };
  const flush = step(1, "Flush(n1)", state, { arguments: { i: "n1" } });
  expect(
    stepSummary(flush, raised("server[n1].peers[n1].match", "disk[n1].term", "server[n1].round"), 80),
  ).toBe("peers[n1].match=1, disk[n1].term=1, server[n1].round=1");
});

test.each([
  "npx dscheck reproduce cr-372 --all",
  "npx dscheck specs/raft.ts --nodes 5 --set bug=none",
  "npx dscheck resume 'my saved search'",
  "npx dscheck reproduce failover",
  "dscheck init DIRECTORY --pattern ID",
  "--report json=FILE",
  "my specs/raft.ts",
])("no width breaks %s", (whole) => {
  for (let width = 24; width < 80; width++) {
    const text = `To see more of this, use ${whole} and then read what it prints.`;
    const lines = keepingWhole(["my specs/raft.ts"], () => hang("", text, width));
    expect(lines.filter((line) => line.includes(whole))).toHaveLength(1);
    expect(lines.join(" ")).toBe(text);
    expect(lines.length).toBeGreaterThan(text.length > width ? 1 : 0);
  }
});

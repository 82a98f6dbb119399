/** A report is true of the whole run: of all its attempts, and of the limits that it has not reached yet. */
import { expect, test } from "vitest";
import { textReport } from "../../../src/report/text/text.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { PLAIN, result, run, violation } from "../results.ts";

const STOPPED = {
  verdict: "stopped",
  stopped: { by: "seconds", message: "", growing: "" },
  states: { generated: 30, distinct: 20, queued: 5, boundTerminal: 0, depth: 2 },
} as const;

function textOf(changes: Partial<SearchResult>, info = run()): string {
  return textReport(info, result(changes), null, { ...PLAIN, compact: true }).replace(/\s+/g, " ");
}

test("a search that began again reports its furthest attempt, and the actions that it took", () => {
  const never = { enabled: 0, generated: 0 };
  const text = textOf({
    ...STOPPED,
    coverage: { actions: { Commit: never, Compact: never } },
    effort: { states: 1210, sets: 0, actions: ["Commit"] },
  });
  expect(text).toContain("the search began again; its furthest attempt stored 1,210 states");
  expect(text).toContain("actions never enabled so far: Compact ");
});

test("only a full search omits the budgets that have cut nothing off", () => {
  const bounds = [
    { name: "terms", kind: "bound", limit: 2, hit: true },
    { name: "snapshots", kind: "budget", limit: 1, hit: false },
    { name: "restart", kind: "fault", limit: 0, hit: false },
  ] as const;
  expect(textOf({ ...STOPPED, bounds })).toMatch(/terms=2, snapshots=1 Faults/);
  expect(textOf({ verdict: "holds-within", bounds })).toMatch(/terms=2 Faults/);
});

test("a trace does not rest on an assumption, but a property that holds beside it does", () => {
  const properties = [{ name: "Other", kind: "invariant", verdict: "holds" }] as const;
  const text = textOf(
    { verdict: "violated", violations: [violation()], properties },
    run({ assumed: ["x"] }),
  );
  expect(text).toContain("The trace is real; only the properties that hold rest on the assumptions above.");
});

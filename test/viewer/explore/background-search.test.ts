/** How the page's Stop reaches the search, and what the search claims. server.slow.test.ts has a real search with a slow trace. */
import { expect, test, vi } from "vitest";
import dieHard from "../../../specs/classic/die-hard.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { searchInThreads } from "../../../src/search/search.ts";
import { backgroundSearch } from "../../../src/viewer/explore/background-search.ts";
import { ExploreSession } from "../../../src/viewer/explore/session.ts";
import { result, run } from "../../report/results.ts";
import { DEFAULTS } from "../../support/engine.ts";

vi.mock("../../../src/search/search.ts", () => ({ searchInThreads: vi.fn() }));

test("Stop ends the search as a time limit does, because an interrupt would not wait for traces", async () => {
  vi.mocked(searchInThreads).mockRejectedValue(new Error("ended"));
  const session = new ExploreSession(dieHard.instantiate({}), {
    placeOf: () => null,
    rewrite: (text) => text,
  });
  const background = backgroundSearch(session, { moduleUrl: "", parameters: {} }, DEFAULTS, run());
  background.start();
  const { isTimeUp, signal } = vi.mocked(searchInThreads).mock.calls[0]![2]!;
  expect(isTimeUp!()).toBe(false);
  await background.stop();
  expect([isTimeUp!(), signal!.aborted]).toEqual([true, false]);
});

/** Returns the status after a search with these facts. The user presses Stop at once. */
async function statusAfter(facts: Partial<SearchResult>, info: Partial<RunInfo> = {}): Promise<string> {
  const { verdict: _, ...found } = result(facts);
  vi.mocked(searchInThreads).mockResolvedValue({ ...found, isAtEnd: found.stopped === null });
  const session = new ExploreSession(dieHard.instantiate({}), {
    placeOf: () => null,
    rewrite: (text) => text,
  });
  const background = backgroundSearch(session, { moduleUrl: "", parameters: {} }, DEFAULTS, run(info));
  background.start();
  await background.stop();
  return JSON.stringify(background.status());
}

test("a pass has the limits that a check would print, and names the untested shortcuts", async () => {
  const properties = [{ name: "TwoLeaders", kind: "reachable", verdict: "not-checked" }] as const;
  expect(await statusAfter({ properties }, { shortcutsOn: ["steps"] })).toMatch(
    /"Holds: 89,012 distinct states, in .*not checked.*TwoLeaders.*shortcut ..steps.*No faults were injected/,
  );
});

test("a search that the user has stopped names no limit", async () => {
  const status = await statusAfter({ stopped: { by: "seconds", message: "stopped", growing: "" } });
  expect(status).toContain("INTERRUPTED: no verdict.");
});

test('a search with "any" claims no proof', async () => {
  const status = await statusAfter({}, { unlimitedFaults: ["restart"] });
  expect(status).toContain("STOPPED without a verdict");
  expect(status).not.toMatch(/holds/i);
});

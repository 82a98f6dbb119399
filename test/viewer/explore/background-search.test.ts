/** How the page's Stop reaches the search, and what the search claims. server.slow.test.ts has a real search with a slow trace. */
import { expect, test, vi } from "vitest";
import dieHard from "../../../specs/classic/die-hard.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { searchInThreads } from "../../../src/search/search.ts";
import { backgroundSearch } from "../../../src/viewer/explore/background-search.ts";
import { ExploreSession } from "../../../src/viewer/explore/session.ts";
import { result, run, violation } from "../../report/results.ts";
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

test("a pass says that only one size was searched, and names the command of a check", async () => {
  expect(await statusAfter({}, { command: "npx dscheck election.ts" })).toMatch(
    /"Holds: [^"]*; only this size was searched".*other sizes and faults too: npx dscheck election\.ts"/,
  );
});

test.each([
  [
    "temporal",
    { ending: { loopTo: 0, fair: [] } },
    "Temporal property Ends is violated: steps 1 and 2 can repeat forever",
  ],
  ["no-progress", {}, "No progress towards Ends after 2 steps"],
] as const)(
  "the path of a %s failure has that failure, and no other path has",
  async (kind, facts, title) => {
    const session = new ExploreSession(dieHard.instantiate({}), {
      placeOf: () => null,
      rewrite: (text) => text,
    });
    // FillSmall, EmptySmall
    const path = [0, 0, 2];
    const failed = violation({
      kind,
      property: "Ends",
      reads: [],
      trace: session.describe(path).steps,
      ...facts,
    });
    vi.mocked(searchInThreads).mockResolvedValue({ ...result({ violations: [failed] }), isAtEnd: true });
    const background = backgroundSearch(session, { moduleUrl: "", parameters: {} }, DEFAULTS, run());
    background.start();
    await background.stop();
    expect(background.status()).toMatchObject({ found: [{ path, title }] });
    expect(session.describe(path)).toMatchObject({ title, failures: [{ kind, ...facts }] });
    expect(
      [
        [0, 0],
        [0, 0, 2, 0],
      ].flatMap((other) => session.describe(other).failures),
    ).toEqual([]);
  },
);

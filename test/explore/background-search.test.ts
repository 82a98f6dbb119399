/** How the page's Stop reaches the search. server.slow.test.ts has a real search with a slow trace. */
import { expect, test, vi } from "vitest";
import dieHard from "../../specs/classic/die-hard.ts";
import { backgroundSearch } from "../../src/explore/background-search.ts";
import { Session } from "../../src/explore/session.ts";
import { searchInThreads } from "../../src/search/search.ts";
import { DEFAULTS } from "../support/engine.ts";

vi.mock("../../src/search/search.ts", () => ({ searchInThreads: vi.fn() }));

test("Stop ends the search as a time limit does, because an interrupt would not wait for traces", async () => {
  vi.mocked(searchInThreads).mockRejectedValue(new Error("ended"));
  const session = new Session(dieHard.instantiate({}), { placeOf: () => null, rewrite: (text) => text });
  const background = backgroundSearch(session, { moduleUrl: "", parameters: {} }, DEFAULTS);
  background.start();
  const { isTimeUp, signal } = vi.mocked(searchInThreads).mock.calls[0]![2]!;
  expect(isTimeUp!()).toBe(false);
  await background.stop();
  expect([isTimeUp!(), signal!.aborted]).toEqual([true, false]);
});

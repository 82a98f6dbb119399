/** A search with split variables that fails is repeated with whole values. No spec causes a bug, so the search is a mock. */
import { afterEach, expect, test, vi } from "vitest";
import { splitSearch } from "../../src/check/restart/split-search.ts";
import { SplitWanted } from "../../src/engine/split/split-wanted.ts";
import { speedAdvice } from "../../src/report/text/speed-advice.ts";
import { failureOf } from "../../src/search/failure-of.ts";
import type { SearchOptions, SearchResult, UnloadedSpec } from "../../src/search/result.ts";
import { search } from "../../src/search/search.ts";
import { SpecError } from "../../src/spec/errors.ts";

vi.mock("../../src/search/search.ts", () => ({ search: vi.fn() }));
afterEach(() => vi.restoreAllMocks());

async function recoverFrom(error: Error): Promise<{ advice: string; stderr: string }> {
  const write = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  vi.mocked(search)
    .mockRejectedValueOnce(new SplitWanted({}))
    .mockResolvedValueOnce({ failure: failureOf(error, null) } as SearchResult)
    .mockResolvedValueOnce({ verdict: "holds", failure: null } as SearchResult);
  const result = await splitSearch({} as UnloadedSpec, { kind: { name: "levels" } } as SearchOptions, {});
  expect(result).toMatchObject({ verdict: "holds", failure: null });
  return { advice: speedAdvice(result).join(), stderr: write.mock.calls.join() };
}

test("an internal error is reported with its stack, although the search recovers", async () => {
  const { advice, stderr } = await recoverFrom(new TypeError("no bucket"));
  expect(stderr).toMatch(/^dscheck: internal error; please report.*\nTypeError: no bucket\n +at /);
  expect(advice).toContain("This is a bug in dscheck");
});

test("a spec that cannot be split gets only advice", async () => {
  const { advice, stderr } = await recoverFrom(new SpecError("iterates"));
  expect(stderr).toBe("");
  expect(advice).toMatch(/but got this error: iterates$/);
});

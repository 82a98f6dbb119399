/** Formulas that read or change the run: the level, statistics, registers, Print, POSTCONDITION, _POSSIBLE and ALIAS. */
import { expect, test, vi } from "vitest";
import { exitCodeOf } from "../../src/check/exit-code.ts";
import type { SearchOptions } from "../../src/search/result.ts";
import { resultOf } from "../../src/search/summary.ts";
import { DEFAULTS, explore } from "../support/engine.ts";
import type { TlaCase } from "./models.ts";
import { RUNS, ring, summaryOf } from "./runs.ts";
import { modelOf, recorded } from "./support.ts";

const { raw } = String;

function checked(one: TlaCase, options: Partial<SearchOptions> = {}) {
  const lines: string[] = [];
  const log = vi.spyOn(console, "log").mockImplementation((_, line) => void lines.push(line));
  try {
    const { violations, ...outcomes } = explore(modelOf(one), options);
    const ended = { control: new Int32Array(0), memory: null, actions: [], failure: null, givenUp: null };
    const result = resultOf(
      { ...ended, outcomes, violations },
      { ...DEFAULTS, ...options },
      { seconds: 0, peakBytes: 0 },
    );
    return { ...result, lines, code: exitCodeOf(result) };
  } finally {
    log.mockRestore();
  }
}

const TLC = recorded("runs");

test.each(Object.keys(RUNS))("as in TLC: %s", (name) => {
  const { code, states, lines } = checked(RUNS[name]!);
  expect(summaryOf(code, `${states.generated} generated, ${states.distinct} distinct`, lines)).toBe(
    TLC[name],
  );
});

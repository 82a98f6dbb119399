/** The comparison with other checkers, with a stand-in for them; the real ones are `npm run bench -- --peers --quick`. */
import { afterEach, expect, test, vi } from "vitest";
import { repeated } from "../../bench/peers/checkers.js";
import { compareWithPeers } from "../../bench/peers/peers.js";
import { ROOT } from "../cli/binary.ts";
import { NO_SHELL_SCRIPTS } from "../support/platform.ts";

afterEach(() => vi.restoreAllMocks());

const counting = (name: string, count: number, isInstalled = true) => ({
  name,
  needs: "its program",
  isInstalled: () => isInstalled,
  hasSymmetry: false,
  jobFor: () => ({ files: { count: `${count} states` }, build: [], run: ["cat", "count"] }),
  distinct: /(\d+) states/,
});

test.skipIf(NO_SHELL_SCRIPTS)(
  "a checker that is missing is named, and one that counts other states ends the comparison",
  async () => {
    const log = vi.spyOn(console, "log").mockImplementation(() => {});
    const checkers = [counting("Missing", 0, false), counting("Right", 1568), counting("Wrong", 1567)];
    await expect(
      compareWithPeers(
        ROOT,
        { runs: 1, only: "two-phase", quick: true },
        new AbortController().signal,
        checkers,
      ),
    ).rejects.toThrow("two-phase commit: Wrong counts 1567 distinct states, and dscheck 1568");
    expect(log.mock.calls.join("\n")).toMatch(
      /^Missing is left out: it needs its program\n.*Right +1,568 states in both/s,
    );
  },
);

test("a line of Promela is repeated for all numbers in its ranges", () => {
  expect(repeated("do\n  @each(i<N-1, p<2) ping(i, p)\nod", { N: 3 })).toBe(
    "do\nping(0, 0)\nping(0, 1)\nping(1, 0)\nping(1, 1)\nod",
  );
});

/** The fair runs of the progress test, without the search that would refute a false stall afterwards. */
import { expect, test } from "vitest";
import { defineSpec, type Model } from "../../../src/index.ts";
import { ModelSystem } from "../../../src/walks/model-system.ts";
import { isTested } from "../../../src/walks/progress/answers.ts";
import { ProgressTest, RUN_STEPS } from "../../../src/walks/progress/progress-test.ts";
import { PATIENT } from "../../../src/walks/progress/stalls.ts";
import { Random } from "../../../src/walks/random.ts";
import { reusedMemory } from "../../support/engine.ts";

const START = { start: 0, steps: [], failure: null };

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);

/** The time limit falls after `stepsMax` fair steps. */
function testOf(declare: (m: Model) => void, stepsMax = Number.POSITIVE_INFINITY): ProgressTest {
  const model = defineSpec({ name: "fair", parameters: {}, model: declare }).instantiate({});
  const system = new ModelSystem(model, reusedMemory(model), {
    properties: null,
    deadlock: false,
    known: [],
  });
  const meter = { steps: 0, mustStop: (): boolean => meter.steps >= stepsMax };
  return ProgressTest.of(system, { known: [], meter })!;
}

const CORRECT: Record<string, (m: Model) => void> = {
  "the goal is that two budgets are spent": (m) => {
    const [writes, reads] = [m.budget("writes", 1), m.budget("reads", 150)];
    m.action("Write", (s) => s.spend(writes));
    m.action("Read", (s) => s.spend(reads));
    m.fair("weak", ["Write", "Read"]);
    m.eventually("Done", (s) => s.left(writes) === 0 && s.left(reads) === 0);
  },
  "each slot of a rotation needs a step beyond a budget": (m) => {
    const slot = m.cell<number>("slot", 0);
    const proposedBits = m.cell<number>("proposedBits", 0);
    const proposals = m.budget("proposals", 1);
    m.action("NextSlot", (s) => s.update(slot, (k) => (k + 1) % 4));
    m.action("Propose", { k: upTo(4) }, (s, { k }) => {
      if (s.get(slot) !== k || s.get(proposedBits) & (1 << k)) return;
      return s.spend(proposals).update(proposedBits, (bits) => bits | (1 << k));
    });
    m.fair("strong", ["NextSlot", "Propose"]);
    m.eventually("Done", (s) => s.get(proposedBits) === 0b1111);
  },
  "a strongly fair timeout restarts a transfer": (m) => {
    const got = m.cell<number>("got", 0);
    m.action("Chunk", { k: upTo(30) }, (s, { k }) => s.get(got) === k && s.set(got, k + 1));
    m.action("Timeout", (s) => s.get(got) < 30 && s.set(got, 0));
    m.fair("strong", ["Chunk", "Timeout"]);
    m.eventually("Done", (s) => s.get(got) === 30);
  },
};

test.each(Object.entries(CORRECT))("there is no stall if %s", (_, declare) => {
  expect(testOf(declare).atEndOf(START, PATIENT)?.kind).toBeUndefined();
});

/** Each of `width` processes counts forever. */
const endless = (width: number) => (m: Model) => {
  const count = m.cell<number>("count", 0);
  m.action("Count", { k: upTo(width) }, (s) => s.update(count, (n) => n + 1));
  m.fair("weak", "Count");
  m.eventually("Done", (s) => s.get(count) < 0);
};

test.each([
  ["its first run", 10, []],
  ["its long runs", RUN_STEPS + 10, ["Done"]],
])("a test that the time limit ends in %s is no evidence", (_, stepsMax, suspected) => {
  const tested = testOf(endless(1), stepsMax).afterWalk(START, new Random(1, 0), RUN_STEPS);
  expect(tested).toMatchObject({ finding: null, suspected });
  expect(isTested(tested.answers, "Done")).toBe(false);
});

test("a run that has too many steps for its rounds is no evidence", () => {
  const afterWalk = (width: number) => testOf(endless(width)).afterWalk(START, new Random(1, 0), RUN_STEPS);
  expect(afterWalk(1).finding?.kind).toBe("stall");
  expect(afterWalk(250).answers).toEqual(new Map([["Done", new Map([["large", 1]])]]));
});

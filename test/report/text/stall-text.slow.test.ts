/** A failure of progress names the steps that run without effect, their values, and the steps that are not fair. */
import { expect, test } from "vitest";
import type { Violation } from "../../../src/engine/step/trace.ts";
import { idleLines, stallLines } from "../../../src/report/text/stall-text.ts";
import { bundledText } from "../../support/engine.ts";
import { PLAIN } from "../results.ts";

/** Retry fails forever once Collect has raised the version. */
async function failureWith(more: string): Promise<Violation> {
  const spec = await bundledText(`
    import { defineSpec } from "dscheck";
    export default defineSpec({
      name: "retry",
      model(m) {
        const version = m.cell<number>("version", 0);
        const done = m.cell<boolean>("done", false);
        m.action("Collect", (s) => s.get(version) === 0 && s.set(version, 1));
        m.action("Retry", (s) => (s.get(version) === 0 ? s.set(done, true) : s));
        ${more}
      },
    });`);
  try {
    return (await spec.search({ workers: 1 })).violations[0];
  } finally {
    spec.dispose();
  }
}

const DONE = `m.fair("weak", ["Collect", "Retry"]); m.eventually("Done", (s) => s.get(done));`;
const FINAL = `m.final("Collected", (s) => s.get(version) === 1);`;
const RETRY = "Retry runs, but changes nothing. It read version=1 (step 1).";
const GOAL = "In the last state, Done read done=false (initial).";

function lines(violation: Violation, compact = true): string[] {
  return stallLines(violation, () => ["STATE"], { ...PLAIN, compact });
}

test("a spinning retry is named with its value, and only the verbose form has the state", async () => {
  const found = await failureWith(DONE + FINAL);
  expect(found.idleSteps).toEqual([
    { action: "Retry", reads: [{ what: "version", side: "before", value: 1, writtenAt: 1 }] },
  ]);
  expect(lines(found)).toEqual([RETRY, GOAL]);
  expect(lines(found, false)).toEqual(["The system may stop in this state:", "STATE", "", RETRY, GOAL]);
});

test("a step that lacks fairness is named, unless a budget blocks it or the cause names it", async () => {
  const found = await failureWith(`${DONE} ${FINAL}
    const [none, seen] = [m.budget("none", 0), m.cell<boolean>("seen", false)];
    m.action("Blocked", (s) => s.spend(none));
    m.action("Look", (s) => s.set(seen, true));
    m.action("Finish", (s) => s.set(done, true));`);
  expect(found).toMatchObject({ unfairSteps: ["Look", "Finish"], missingFairness: ["Finish"] });
  expect(lines(found)).toEqual([RETRY, GOAL, "Also enabled, but not fair: Look."]);
});

test("in a loop, a step is idle only if it has no effect in any of its states", async () => {
  const found = await failureWith(`${DONE}
    const light = m.cell<boolean>("light", false);
    m.action("On", (s) => s.set(light, true));
    m.action("Off", (s) => s.set(light, false));
    m.fair("weak", ["On", "Off"]);`);
  expect(lines(found)).toEqual([RETRY, GOAL, "Fair, but disabled throughout the loop: Collect."]);
  expect(lines(found, false)).toContain("Why this behaviour is fair:");
});

test("each value of a computed parameter has only its own reads", async () => {
  const found = await failureWith(`${DONE} ${FINAL}
    const cells = [m.cell("a", 0), m.cell("b", 0)];
    m.action("Poll", {}, { at: () => [0, 1] }, (s, { at }) => s.get(cells[at]) === 0 && s);
    m.fair("weak", "Poll");`);
  const reads = found.idleSteps!.map(({ action, reads }) => [action, ...reads.map(({ what }) => what)]);
  expect(reads).toEqual([
    ["Retry", "version"],
    ["Poll(0)", "a"],
    ["Poll(1)", "b"],
  ]);
  expect(lines(found)[1]).toBe("Poll(0) and 1 other run, but change nothing. The first read a=0 (initial).");
});

test("a deadlock has the values of the steps that its message names", async () => {
  const found = await failureWith("");
  expect(found).toMatchObject({ kind: "deadlock", message: "Retry changes nothing" });
  expect(idleLines(found, PLAIN)).toEqual(["Retry read version=1 (step 1)."]);
});

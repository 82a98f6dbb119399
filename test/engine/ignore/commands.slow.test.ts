/** The commands, on a spec with `m.ignore(network)` without a test. */
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { resultOfAttempt } from "../../../src/search/attempt/outcome.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { bundled, bundledText, DEFAULTS } from "../../support/engine.ts";
import { keeping } from "../../support/resumption.ts";
import { withAndWithoutLearning, writtenSpec } from "../../support/written/written-spec.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

const check = (form: string, ...words: string[]) =>
  dscheck(["test/fixtures/learned-ignore.ts", "--set", `form=${form}`, ...words]);
const inOneLine = (text: string): string => text.replaceAll(/\s+/g, " ");

test("the text report says how many attempts were needed, and the graph says that it keeps the messages", {
  tags: "costly",
}, () => {
  const { stdout, stderr } = check("chain", "--dump-graph", join(scratch.directory, "graph.dot"));
  expect(inOneLine(stdout)).toContain("learned m.ignore on net, in 4 attempts; it never drops A on net");
  expect(stderr).toContain("keeps the messages that m.ignore(net) drops");
});

test.each(["longer", "idle head", "drain"])("%s: the trace replays without the learned test", (form) => {
  const { stdout } = check(form, "--format=json", "--workers", "2");
  expect(JSON.parse(stdout).ignoreLearned).toMatchObject({ networks: ["net"] });
  const replayed = dscheck(["replay", scratch.write("report.json", stdout)]);
  // A replay exits with 0 only if every step has the recorded values, and the violation occurs again.
  expect([replayed.code, replayed.stderr]).toEqual([0, ""]);
});

test("an error in a state that only a wrong drop reaches is not reported", () => {
  const { verdict, ignoreOff } = JSON.parse(check("fails after a wrong drop", "--format=json").stdout);
  expect([verdict, ignoreOff[0].because]).toEqual(["holds", expect.stringContaining("the spec failed")]);
});

test("an attempt that a wrong drop makes endless is refuted before its end", () => {
  const { verdict, states } = JSON.parse(
    check("endless after a wrong drop", "--format=json", "--no-strict").stdout,
  );
  // The initial state, the state after sending, and one after each of the three deliveries.
  expect([verdict, states.distinct]).toEqual(["holds", 5]);
});

test("a checkpoint of a later attempt resumes in that attempt", { tags: "costly" }, () => {
  const directory = join(scratch.directory, "checkpoint");
  const stopped = JSON.parse(
    check("chain", "--format=json", "--checkpoint", directory, "--max-states", "20").stdout,
  );
  expect(stopped).toMatchObject({ verdict: "stopped", ignoreLearned: { rounds: 4 } });
  const { stdout, stderr } = dscheck(["resume", directory, "--format=json"]);
  expect(stderr).not.toContain("restarts");
  const { verdict, states, ignoreLearned } = JSON.parse(check("chain", "--format=json").stdout);
  expect(JSON.parse(stdout)).toMatchObject({ verdict, states, ignoreLearned });
});

// These tests are last, because a process may be unable to start another once it has reserved memory for a search.
test("three workers learn the same as one", { tags: "costly" }, async () => {
  const spec = await bundledText(withAndWithoutLearning(writtenSpec(14), 14).learning);
  const properties = ["Inv0", "Inv1", "Reach0"];
  const search = async (workers: number) => {
    const options = { ...DEFAULTS, keepGoing: true, properties, workers };
    const { ignoreLearned, levels, violations } = await spec.search(options);
    return { ignoreLearned, levels, violations };
  };
  try {
    const alone = await search(1);
    expect(alone.ignoreLearned?.rounds).toBe(2);
    expect(await search(3)).toEqual(alone);
  } finally {
    spec.dispose();
  }
});

test("an endless attempt is also refuted when its states are on disk", { tags: "costly" }, async () => {
  const spec = await bundled("learned-ignore");
  const checkpoint = { ...keeping(20_000), directory: mkdtempSync(join(scratch.directory, "disk-")) };
  try {
    const options = { deadlock: false, checkpoint, statesMax: 200_000 };
    const outcome = await spec.searchOnce(options, {
      form: "endless after a wrong drop",
      learn: true,
    });
    expect(outcome).toMatchObject({
      objection: { reason: "wrong-drop", learned: { rounds: 2, earlyRounds: 1 } },
    });
    expect(resultOfAttempt(outcome).states.distinct).toBeLessThan(100_000);
  } finally {
    spec.dispose();
  }
});

/** The disk of dqlite: which cause fails which assertion of a truncation. Both belong to one action, so the message is compared. */
import { describe, expect, test } from "vitest";
import dqlite from "../../specs/dqlite.ts";
import { runScenario, type ScenarioRun, type ScenarioStep } from "../../src/engine/step/scenario.ts";
import { Stepper } from "../../src/engine/step/stepper.ts";
import type { Values } from "../nightly/comparison.ts";
import { explore } from "../support/engine.ts";

const NO_SEGMENT = "a log truncation must start in a closed segment (a finished log file)";
const NOT_WRITTEN = "a log truncation must start at an entry that is on disk";

type Steps = readonly (string | ScenarioStep)[];

const elected = (i: string, ...voters: string[]): string[] => [
  `Timeout(${i})`,
  ...voters.flatMap((j) => [`HandleRequestVote(${i}->${j})`, `HandleRequestVoteResponse(${j}->${i})`]),
];
const round = (i: string, j: string): string[] => [
  `HandleAppendEntries(${i}->${j})`,
  `HandleAppendEntriesResponse(${j}->${i})`,
];
const failedWrite = (i: string, j: string) => ({ action: `HandleAppendEntries(${i}->${j})`, choice: 2 });

function replayed(set: Values, given: Steps): ScenarioRun {
  const steps = given.map((step) => (typeof step === "string" ? { action: step } : step));
  return runScenario(new Stepper(dqlite.instantiate(dqlite.resolve(set))), { initial: null, steps });
}

/** Returns the messages of the assertions that fail after these steps. */
const assertions = (set: Values, steps: Steps): string[] =>
  replayed(set, steps)
    .findings.filter(({ name }) => name === "HandleAppendEntries")
    .map(({ message }) => message);

/** Returns a variable of server i after these steps, as a trace has it. */
function valueAfter(set: Values, steps: Steps, variable: string, i: string): unknown {
  const byNode = replayed(set, steps).trace.at(-1)!.state[variable] as { "#map": [string, unknown][] };
  return new Map(byNode["#map"]).get(i);
}

describe("a follower whose write failed, and that must then truncate", () => {
  const steps = [
    ...elected("n1", "n2", "n3"),
    "ClientRequest(n1)",
    failedWrite("n1", "n2"),
    ...elected("n3", "n4", "n5"),
    "ClientRequest(n3)",
  ];

  test("fails only the assertion that a truncation starts at an entry on disk", () => {
    const set = { nodes: 5, writeError: 1, defect: "failed-write-kept" };
    expect(assertions(set, steps)).toEqual([NOT_WRITTEN]);
  });

  test("fails none after the repair", () => {
    expect(assertions({ nodes: 5, writeError: 1 }, steps)).toEqual([]);
  });
});

describe("a follower that keeps an entry whose write failed", () => {
  const set = { writeError: 1, defect: "failed-write-kept" };
  const kept = [...elected("n1", "n2"), "ClientRequest(n1)", failedWrite("n1", "n2")];

  test("does not acknowledge it when it is sent again", () => {
    const steps = [...kept, "HandleAppendEntriesResponse(n2->n1)", "HandleAppendEntries(n1->n2)"];
    expect(replayed(set, steps).trace.at(-1)!.sent).toMatchObject([{ message: { matchIndex: 0 } }]);
  });

  test("writes the next entry at the index of the failed one", () => {
    const steps = [...kept, ...elected("n2", "n3"), "ClientRequest(n2)"];
    expect(valueAfter(set, steps, "disk", "n2")).toMatchObject({
      segments: [{ first: 1, log: [{ put: 2, term: 2 }] }],
    });
  });
});

describe("a deleted open segment", () => {
  test.each(["none", "no-barrier", "truncation-lost", "failed-write-kept"])(
    "fails MALLORY's assertion in the published scenario, with defect=%s",
    (defect) => {
      const set = {
        nodes: 5,
        requests: 3,
        start: "partition",
        partition: 1,
        crash: 1,
        lostSegment: 1,
        defect,
      };
      const steps = [
        "LoseSegment(n2)",
        ...elected("n3", "n4", "n5"),
        "ClientRequest(n3)",
        "Heal",
        ...round("n3", "n2"),
      ];
      expect(assertions(set, steps)).toEqual([NO_SEGMENT]);
    },
  );

  const set = { requests: 3, lostSegment: 1 };
  const committed = [...elected("n1", "n2"), "ClientRequest(n1)", ...round("n1", "n2"), "LoseSegment(n1)"];
  const replaced = [...elected("n2", "n3"), "ClientRequest(n2)", ...round("n2", "n1")];

  test("also loses the entries that are written to it later", () => {
    expect(assertions(set, [...committed, "ClientRequest(n1)", ...replaced])).toEqual([NO_SEGMENT]);
  });

  test("does not affect a truncation in a later segment", () => {
    const steps = [...committed, "TakeSnapshot(n1)", "SnapshotDone(n1)", "ClientRequest(n1)", ...replaced];
    expect(assertions(set, [...steps, "HandleAppendEntries(n2->n1)"])).toEqual([]);
  });

  test("is not read by a restart", () => {
    expect(valueAfter(set, [...committed, "Restart(n1)"], "server", "n1")).toMatchObject({ log: [] });
  });
});

// A follower must not acknowledge an entry that it has only in memory. Two requests still give a counterexample.
test("with one request, a failed write loses no committed entry", { tags: "costly" }, () => {
  const set = { requests: 1, snapshots: 0, writeError: 1, defect: "failed-write-kept" };
  const options = { properties: ["LeaderCompleteness"], audit: false, crossCheck: false };
  expect(explore(dqlite.instantiate(dqlite.resolve(set)), options)).toMatchObject({
    violations: [],
    distinct: 4612,
  });
});

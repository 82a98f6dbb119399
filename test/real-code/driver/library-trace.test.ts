/** The text of a trace on a real library. */
import { expect, test } from "vitest";
import { fullRaftParameters, raftLibrary } from "../../../specs/raft/library.ts";
import { declaredBy } from "../../../src/check/prepare/model-info.ts";
import { runScenario } from "../../../src/engine/step/scenario.ts";
import { Stepper } from "../../../src/engine/step/stepper.ts";
import type { Violation } from "../../../src/engine/step/trace.ts";
import { type DriverFunction, defineSpec } from "../../../src/index.ts";
import { changesByPosition } from "../../../src/report/changes.ts";
import { scenarioFile } from "../../../src/report/formats/scenario.ts";
import { inNotation } from "../../../src/report/notation.ts";
import type { RunInfo } from "../../../src/report/run-info.ts";
import { paintFor } from "../../../src/report/text/style.ts";
import { violationLines } from "../../../src/report/text/trace-text.ts";

const { fullRaft } = (await import(new URL("./fixtures/full-raft.mjs", import.meta.url).href)) as {
  fullRaft: (bug: string, hello: object) => DriverFunction;
};

const EXCHANGE = ["Deliver(n1->n2)", "Deliver(n2->n1)"];
const STEPS = [
  ...["Deliver(n1->n2)", "Timeout(n1)", ...EXCHANGE, ...EXCHANGE, ...EXCHANGE],
  ...["Write(n1)", "CrashAfter(n2, 1)", "Deliver(n1->n2)"],
];

/** The library's first entry has the index 5. */
const driver = fullRaft("rewrites-log", { links: "ordered", firstIndex: 5 });
const spec = defineSpec({
  name: "traced",
  parameters: fullRaftParameters,
  model: (m, p) => raftLibrary(m, p, { driver, full: true, warnings: true }),
});
const model = spec.instantiate(spec.resolve({ nodes: 2, crashAfter: 1 }));
const { trace, findings } = runScenario(new Stepper(model), {
  initial: null,
  steps: STEPS.map((action) => ({ action })),
});
const { name, ...found } = findings.find(({ name }) => name === "CommittedOnMajority")!;
const violation: Violation = { ...found, property: name, trace, location: null };
const traced = {
  networks: ["net"],
  budgets: ["elections", "writes", "crashAfter"],
  meanings: {},
  declared: declaredBy(model),
};

test("a trace names each message, puts the node first, and counts as the library does", async () => {
  const options = { paint: paintFor(false), width: 100, fullStates: false, compact: true };
  const text = violationLines(violation, traced, options).join("\n");
  await expect(`${text}\n`).toMatchFileSnapshot("fixtures/library-trace.txt");
});

test("a scenario selects a delivery by its type, and shows its main fields", () => {
  const run = { ...traced, parameters: {}, command: "" } as unknown as RunInfo;
  expect(scenarioFile(run, violation, "spec.ts")).toContain(
    "  - action: Deliver(n2->n1)\n    message: { type: Stored } # {length: 1, term: 1}\n",
  );
});

test("the changes of stored formats count lists from 0", () => {
  const changes = inNotation(traced, () => changesByPosition(trace[8].state, trace[9].state, ["net"]));
  expect(changes.map(({ path }) => path)).toContain("server[n1].log[1]");
});

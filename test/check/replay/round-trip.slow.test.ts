/**
 * Every counterexample that the manifest records (the seeded bugs of raft, the classic models that are violated), and
 * other kinds of failure: from a check to a file in each form that is replayed, and back to the same trace.
 */

import { createRequire } from "node:module";
import { join, relative } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import manifest from "../../../specs/manifest.ts";
import type { ReportedViolation } from "../../../src/report/formats/json.ts";
import type { ReportedStep } from "../../../src/report/formats/json-step.ts";
import { ROOT, Scratch } from "../../cli/binary.ts";
import { sweepOf } from "../../support/full.ts";

// The built package, past the test runner's own module loader: specs are the built package's.
const require = createRequire(import.meta.url);
const { runCheck } =
  require("../../../dist/check/run/check.js") as typeof import("../../../src/check/run/check.ts");
const { runReplay } =
  require("../../../dist/check/replay/run-replay.js") as typeof import("../../../src/check/replay/run-replay.ts");
const { readTrace } =
  require("../../../dist/check/trace-files/trace-file.js") as typeof import("../../../src/check/trace-files/trace-file.ts");
const { readScenario } =
  require("../../../dist/check/trace-files/scenario-file.js") as typeof import("../../../src/check/trace-files/scenario-file.ts");
const { REPORT_KINDS } =
  require("../../../dist/report/formats/kinds.js") as typeof import("../../../src/report/formats/kinds.ts");

const scratch = new Scratch();
afterAll(() => scratch.remove());

interface Case {
  readonly spec: string;
  readonly parameters: Readonly<Record<string, number | boolean | string>>;
  readonly properties: readonly string[] | null;
  readonly symmetry: boolean;
}

const recorded: Case[] = manifest
  .filter(({ expect: outcome, small = true }) => small && outcome?.startsWith("violated"))
  .map(({ spec, parameters = {}, properties = null, symmetry = true }) => ({
    spec: join("specs", spec),
    parameters,
    properties,
    symmetry,
  }));

const others: Case[] = [
  ...["invariant", "step", "deadlock", "assertion", "action-throws", "property-throws"].map((bug) => ({
    spec: "test/fixtures/counters.ts",
    parameters: { bug },
    properties: null,
    symmetry: true,
  })),
  { spec: "test/fixtures/ping.ts", parameters: { loss: 1 }, properties: null, symmetry: true },
];

/** What must be the same: everything but the marks, which are of causes where a search has looked for them. */
function toldOf({ kind, property, instance, message, trace, reads }: ReportedViolation): object {
  const steps = trace.map(({ relevant, state, ...told }: ReportedStep) => told);
  return {
    kind,
    property,
    instance,
    message,
    steps,
    reads,
    first: trace[0]?.state,
    last: trace.at(-1)?.state,
  };
}

const cases = [...sweepOf(6, recorded), ...others];

describe.each(cases)(
  "$spec $parameters",
  { tags: "costly" },
  ({ spec, parameters, properties, symmetry }) => {
    test("gives the same trace from JSON, from ITF and from a scenario", async () => {
      const checked = await runCheck(
        join(ROOT, spec),
        {
          set: parameters,
          workers: 1,
          // The audit would take most of the time, and only the trace matters here.
          audit: false,
          ...(properties === null ? {} : { properties }),
          ...(symmetry ? {} : { symmetry }),
        },
        "program",
      );
      const { report, result, run } = checked;
      expect(report.violations.length).toBeGreaterThan(0);
      const violation = result.violations[0]!;
      const path = `./${relative(scratch.directory, join(ROOT, spec))}`;
      const written = async (kind: string): Promise<string> => {
        const known = REPORT_KINDS[kind]!;
        if (known.of !== "trace") throw new Error(`${kind} is no kind of trace`);
        return known.write(checked, violation, path);
      };
      expect(run.file).toBe(spec);
      const requests = [
        readTrace("report.json", JSON.parse(JSON.stringify(report)), null),
        readTrace("trace.itf.json", JSON.parse(await written("itf")), null),
        readScenario(join(scratch.directory, "trace.yaml"), await written("scenario")),
      ];
      for (const request of requests) {
        const again = await runReplay({ ...request, fullStates: false }, {}, "command");
        // The steps of a run that goes on for ever show no failure.
        if (violation.kind === "temporal") expect(again.report.expected).toBeNull();
        else expect(again.report.expected).toMatchObject({ met: true, why: null });
        const told = toldOf(report.violations[0]!);
        expect(toldOf(again.input.report.violations[0]!)).toEqual(
          violation.kind === "temporal" ? { ...told, kind: "scenario", property: "", instance: "" } : told,
        );
      }
    });
  },
);

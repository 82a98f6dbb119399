/**
 * A trace as a vitest test that replays the steps, and asserts the effect of each step and the final violation. The
 * test passes while the spec has the bug, and fails at the first difference.
 */
import { meaningOf, type TraceStep, type Violation } from "../../engine/step/trace.ts";
import { claimOf } from "../claim.ts";
import { inNotation } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { isAbsolute, uriOf } from "../source-root.ts";
import { headline } from "../text/headline.ts";
import { choiceFields, comment, key, literal, text } from "./literals.ts";
import { effectLines } from "./replay-json.ts";

/** The text `import.meta.url`, built from pieces because scripts/build/pack.js would replace it if it were written whole. */
const OWN_URL = ["import", "meta", "url"].join(".");

export function vitestFile(run: RunInfo, violation: Violation, specPath: string): string {
  const { kind, property, instance, location, trace, ending } = violation;
  const meaning = meaningOf(violation, run.meanings);
  const claim = claimOf(kind, property);
  const initial = trace[0]?.choice?.place ?? null;
  const title = inNotation(run, () => headline({ ...violation, location: null }));
  const parameters = Object.entries(run.parameters).map(
    ([name, value]) => `      ${key(name)}: ${literal(value)},`,
  );
  const failing =
    kind === "scenario" || kind === "no-progress" || ending !== undefined
      ? []
      : [
          "",
          comment(
            "  //",
            kind === "deadlock" ? "The last state is a deadlock." : `${property}${instance} fails here.`,
          ),
          `  expect(run.failed).toContain(${text(property)});`,
        ];
  const lines = [
    comment("//", `${title}${location === null ? "" : ` (${location.file}:${location.line})`}.`),
    ...(meaning ? [comment("//", meaning)] : []),
    comment("//", `Written by dscheck ${run.version}: ${run.command}`),
    purposeOf(violation),
    'import { replay } from "dscheck";',
    'import { expect, test } from "vitest";',
    "",
    `test(${text(`${run.spec}: ${title}`)}, async () => {`,
    `  const run = await replay(new URL(${text(relativeUrl(specPath))}, ${OWN_URL}), {`,
    ...Object.entries(run.files ?? {}).map(([name, paths]) => `    ${name}: ${literal(paths)},`),
    ...(parameters.length === 0 ? [] : ["    set: {", ...parameters, "    },"]),
    ...(initial === null ? [] : [`    initial: ${initial},`]),
    ...(trace.length === 1
      ? ["    steps: [],"]
      : ["    steps: [", ...trace.slice(1).map((step) => `      ${stepLiteral(step)},`), "    ],"]),
    ...(claim === null ? [] : [`    expect: ${text(claim)},`]),
    "  });",
    ...trace.slice(1).flatMap((step, at) => stepLines(step, trace[at], run)),
    ...failing,
    ...(claim === null
      ? []
      : [`  expect(run.expected).toEqual({ outcome: ${text(claim)}, met: true, why: null });`]),
    "});",
  ];
  return `${lines.join("\n")}\n`;
}

function purposeOf({ kind, ending }: Violation): string {
  const ofSteps = "// This test passes while these steps are enabled and have these effects.";
  if (ending !== undefined) return `${ofSteps} It does not check the temporal property.`;
  return kind === "scenario"
    ? ofSteps
    : "// This test passes while the spec has the bug. After a fix, a step below is disabled or has a different effect.";
}

/** Converts a path with slashes to a relative URL, and encodes the characters that are special in URLs. */
function relativeUrl(path: string): string {
  // The path is absolute if the spec is on another drive.
  if (isAbsolute(path)) return uriOf(path);
  return path.replaceAll(/[%?#"\\\s]/g, encodeURIComponent);
}

function stepLines(step: TraceStep, before: TraceStep, run: RunInfo): string[] {
  const effects = inNotation(run, () => effectLines(step, before, run.networks));
  const list =
    effects.length === 0 ? "[]" : `[\n${effects.map((line) => `    ${text(line)},\n`).join("")}  ]`;
  return [
    "",
    comment("  //", `${step.step}. ${step.action ?? ""}${step.fault ? " (a fault)" : ""}`),
    `  expect(run.trace[${step.step}]?.told).toEqual(${list});`,
  ];
}

function stepLiteral({ action, choice }: TraceStep): string {
  return choice === null ? text(action ?? "") : literal({ action, ...choiceFields(choice) });
}

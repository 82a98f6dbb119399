/** The starter spec that `dscheck init` writes, with its checks. It is the lock service, or the chosen `--pattern`. */

import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { wrongOption } from "../../base/errors.ts";
import { SPECS } from "../../base/os/packaged.ts";
import type { CheckConfig } from "../../changes/gate/config.ts";
import { asOneModel } from "../../changes/gate/recorded-check.ts";
import { optionWords, parameterWords } from "../../check/options/option-words.ts";
import type { Itf } from "../../engine/step/trace.ts";
import { literal } from "../../report/formats/literals.ts";
import { type Pattern, type PatternRun, readPatterns } from "../bugs/patterns.ts";
import { withProgress } from "./paper-progress.ts";
import { PAPER_PROTOCOLS, type Protocol } from "./paper-protocols.ts";
import { LARGER_SIZES, SIMULATION_COMMENT, type SimulationStart, simulationOf } from "./simulations.ts";

export interface Starter {
  /** The path of the spec in the project. */
  readonly spec: string;
  /** The spec and the files that it imports. */
  readonly files: readonly { readonly path: string; readonly text: string; readonly what: string }[];
  /** The text of dscheck.config.ts. */
  readonly config: string;
  /** The name and purpose of each generated check, for the project's README. */
  readonly purposes: readonly { readonly name: string; readonly purpose: string }[];
  /** The arguments of the check to run first. */
  readonly firstCheck: readonly string[];
  /** Set if that check holds. Otherwise it prints a counterexample. */
  readonly isCorrect?: boolean;
}

const SPEC = "specs/lock-service.ts";

const packaged = (file: string): string => readFileSync(new URL(file, SPECS), "utf8");

export async function startOf(patternId: string | undefined): Promise<Starter> {
  if (patternId !== undefined) {
    const example = await findExample(patternId);
    return "runs" in example ? fromPattern(example) : fromProtocol(example);
  }
  const file = {
    path: SPEC,
    text: packaged("first/lock-service.ts"),
    what: "an example spec: a lock that expires",
  };
  return { spec: SPEC, files: [file], config: CONFIG, purposes: PURPOSES, firstCheck: [SPEC] };
}

async function findExample(id: string): Promise<Pattern | Protocol> {
  const examples = [...PAPER_PROTOCOLS, ...(await readPatterns())];
  const found = examples.find((example) => example.id === id.toLowerCase());
  if (found !== undefined) return found;
  const ids = examples.map((example) => example.id).join(", ");
  throw wrongOption(`--pattern ${id}: unknown pattern; choose one of ${ids}`);
}

function fromProtocol(protocol: Protocol): Starter {
  const spec = posix.join("specs", posix.basename(protocol.spec));
  const file = {
    path: spec,
    text: copiedText(protocol),
    what: `an example spec: ${protocol.name}`,
  };
  const config = configText(
    "The field `only` selects properties by class, so a new invariant or temporal property needs no edit here.",
    protocol.checks.map(({ comment, name, ...check }) => checkText(comment, { name, spec, ...check })),
  );
  const purposes = protocol.checks.map(({ name, comment }) => ({ name, purpose: comment[0] }));
  const firstCheck = [spec, ...protocol.firstOptions];
  return { spec, files: [file], config, purposes, firstCheck, isCorrect: true };
}

function copiedText({ spec, progress }: Protocol): string {
  const text = packaged(spec).replaceAll(/(?<=npx dscheck )examples\/paper\//g, "specs/");
  return progress === undefined ? text : withProgress(text, progress);
}

function fromPattern(pattern: Pattern): Starter {
  const pathOf = (file: string): string =>
    posix.join("specs", posix.relative(posix.dirname(pattern.spec), file));
  const spec = pathOf(pattern.spec);
  const files = withImports(pattern.spec).map((file) => ({
    path: pathOf(file),
    text: packaged(file),
    what: file === pattern.spec ? `an example spec: ${pattern.name}` : "imported by the spec",
  }));
  const config = configText(
    "A check that expects a violation fails if dscheck no longer finds that violation.",
    [
      ...pattern.runs.map((run) => runText(runName(run, pattern), spec, run)),
      simulationText(spec, simulatedIn(pattern)),
    ],
  );
  const { parameters, properties, steps } = pattern.runs[0];
  const firstCheck = [
    spec,
    ...parameterWords(Object.entries(parameters).map(([name, value]) => ({ name, value, by: "set" }))),
    ...(properties === undefined ? [] : optionWords({ properties })),
  ];
  const purposes = [
    ...pattern.runs.map((run) => ({ name: runName(run, pattern), purpose: run.shows })),
    WALKS,
  ];
  return { spec, files, config, purposes, firstCheck, isCorrect: steps === null };
}

function configText(comment: string, checks: readonly string[]): string {
  return `import { defineConfig } from "dscheck";

// The checks that \`npx dscheck ci\` runs. By default, a check passes if all properties hold.
// ${comment}
export default defineConfig({
  checks: [
${checks.join("")}  ],
});
`;
}

/** A pattern is simulated with the values of its last run, the repaired one, and with its larger sizes. */
function simulatedIn({ id, runs }: Pattern): SimulationStart {
  const { parameters, properties } = runs.at(-1)!;
  return { parameters: { ...parameters, ...LARGER_SIZES[id] }, ...(properties && { properties }) };
}

/** Returns a packaged file and all files that it imports by relative path, transitively. */
function withImports(first: string): string[] {
  const files = new Set([first]);
  for (const file of files)
    for (const [, path] of packaged(file).matchAll(/ from "(\.[^"]+)";/g))
      files.add(posix.join(posix.dirname(file), path));
  return [...files];
}

/** Names a run "bug" or "correct", with a number if the pattern has several such runs. */
function runName(run: PatternRun, { runs }: Pattern): string {
  const kindOf = ({ expect }: PatternRun): string => (expect?.startsWith("holds") ? "correct" : "bug");
  const alike = runs.filter((other) => kindOf(other) === kindOf(run));
  return alike.length === 1 ? kindOf(run) : `${kindOf(run)}-${alike.indexOf(run) + 1}`;
}

/** Formats a pattern's run as an entry of dscheck.config.ts. Omits the counts, as any edit would invalidate them. */
function runText(
  name: string,
  spec: string,
  { shows, steps: _steps, counts: _counts, ...check }: PatternRun,
): string {
  return checkText([shows], asOneModel({ name, spec, ...check }));
}

function simulationText(spec: string, simulated: SimulationStart): string {
  return checkText(SIMULATION_COMMENT, simulationOf(spec, simulated));
}

function checkText(comment: readonly string[], check: CheckConfig): string {
  const fields = Object.entries(check).map(([name, value]) => `  ${name}: ${literal(value as Itf)},`);
  const lines = [...comment.map((line) => `// ${line}`), "{", ...fields, "},"];
  return lines.map((line) => `    ${line}\n`).join("");
}

const WALKS = { name: "walks", purpose: SIMULATION_COMMENT[0] };

const PURPOSES = [
  { name: "no-fencing", purpose: "Without fencing, dscheck must find a stale write." },
  { name: "fencing", purpose: "With fencing, all properties hold in several sizes." },
  { name: "three-clients", purpose: "They also hold within larger bounds." },
  WALKS,
];

const CONFIG = `import { defineConfig } from "dscheck";

// The checks that \`npx dscheck ci\` runs. Each check names a spec, its parameter values and the expected result.
// By default, a check passes if all properties hold (not just vacuously) and every action is enabled in some state.
// To accept an action that is never enabled, add this to the check: allow: { neverEnabled: ["Expire"] }
export default defineConfig({
  checks: [
    // Without fencing, the lock is not safe. This check passes only if dscheck finds a violation of NoStaleWrite.
    { name: "no-fencing", spec: "${SPEC}", expect: "violated:NoStaleWrite" },
    // With fencing, all properties hold. This check gives no number, so it searches several sizes.
    { name: "fencing", spec: "${SPEC}", parameters: { fencing: true } },
    // They also hold in this larger size. maxSeconds limits the time of this search.
    {
      name: "three-clients",
      spec: "${SPEC}",
      parameters: { fencing: true, clients: 3, grants: 4, expiries: 2 },
      maxSeconds: 60,
    },
${simulationText(SPEC, { parameters: { fencing: true, clients: 3 }, faults: { expiries: 2, duplication: 1 } })}  ],
});
`;

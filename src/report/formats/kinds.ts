/**
 * The formats of `--report kind=FILE`, each loaded on demand. Trace formats write a file for each counterexample.
 * docs/commands/REPORTS.md describes them.
 */

import type { Violation } from "../../engine/step/trace.ts";
import { inNotation } from "../notation.ts";
import { tracesOf } from "../text/findings.ts";
import type { TextOptions } from "../text/trace-text.ts";
import { withSuffix } from "./file-suffix.ts";
import type { ReportInput } from "./report-input.ts";

interface RunKind {
  readonly of: "run";
  readonly write: (input: ReportInput) => Promise<string>;
}

interface TraceKind {
  readonly of: "trace";
  /** `specPath` is relative to the report's directory if possible. It uses forward slashes and starts with . or /. */
  readonly write: (input: ReportInput, violation: Violation, specPath: string) => Promise<string>;
}

export type ReportKind = RunKind | TraceKind;

const ofRun = (write: RunKind["write"]): RunKind => ({ of: "run", write });
const ofTrace = (write: TraceKind["write"]): TraceKind => ({ of: "trace", write });

const KINDS = {
  text: ofRun(textOfRun),
  json: ofRun(async ({ report }) => `${JSON.stringify(report, null, 2)}\n`),
  html: ofRun(async (input) => (await import("./html.ts")).htmlReport(input)),
  itf: ofTrace(async ({ run }, violation) => (await import("./itf-trace.ts")).itfTrace(run, violation)),
  tlc: ofTrace(async ({ run }, violation) => (await import("./tlc-trace.ts")).tlcTrace(run, violation)),
  shiviz: ofTrace(async ({ run }, violation) => {
    const { shivizLog } = await import("./shiviz.ts");
    return inNotation(run, () => shivizLog(run, violation));
  }),
  junit: ofRun(async (input) => (await import("./junit.ts")).junitReport(input)),
  sarif: ofRun(async (input) => (await import("./sarif.ts")).sarifReport(input)),
  github: ofRun(async (input) => (await import("./github.ts")).githubReport(input)),
  markdown: ofRun(async (input) => (await import("./markdown.ts")).markdownReport(input)),
  mermaid: ofTrace(async ({ run }, violation) => {
    const { mermaidDiagram } = await import("./mermaid.ts");
    return inNotation(run, () => mermaidDiagram(run, violation));
  }),
  scenario: ofTrace(async ({ run }, violation, specPath) =>
    (await import("./scenario.ts")).scenarioFile(run, violation, specPath),
  ),
  vitest: ofTrace(async ({ run }, violation, specPath) =>
    (await import("./vitest.ts")).vitestFile(run, violation, specPath),
  ),
  script: ofTrace(async ({ run }, violation) => (await import("./script.ts")).scriptFile(run, violation)),
};

export type ReportKindName = keyof typeof KINDS;

export const REPORT_KINDS: Readonly<Record<string, ReportKind>> = KINDS;

/** Returns the text report. By default it has no colours and 80 columns. */
export async function textOfRun(input: ReportInput, style: Partial<TextOptions> = {}): Promise<string> {
  const { run, result, expected, fullStates, coverage = false, verbose } = input;
  const { textReport } = await import("../text/text.ts");
  const { paintFor } = await import("../text/style.ts");
  const options = { paint: paintFor(false), width: 80, fullStates, coverage };
  return textReport(run, result, expected, { ...options, compact: verbose !== true, ...style });
}

/** A file to write. `text` is null if the format needs a counterexample and there is none. */
export interface ReportFile {
  readonly file: string;
  readonly text: string | null;
}

/**
 * Returns the files of a report. The second and later counterexamples go to `FILE-2.ext`, `FILE-3.ext`, ... `earlier`
 * counts the counterexamples that other searches of the same command have written.
 */
export async function reportFiles(
  kind: ReportKind,
  file: string,
  input: ReportInput,
  specFrom: (file: string) => string = () => input.run.file,
  earlier = 0,
): Promise<ReportFile[]> {
  if (kind.of === "run") return [{ file, text: await kind.write(input) }];
  const violations = tracesOf(input.result);
  if (violations.length === 0) return [{ file, text: null }];
  const files: ReportFile[] = [];
  for (const [at, violation] of violations.entries()) {
    const name = earlier + at === 0 ? file : withSuffix(file, String(earlier + at + 1));
    files.push({ file: name, text: await kind.write(input, violation, specFrom(name)) });
  }
  return files;
}

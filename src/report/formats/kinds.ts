/** The formats of `--report kind=FILE`, each loaded on demand. Trace formats write a file for each counterexample. */
import type { SearchResult } from "../../search/result.ts";
import type { Violation } from "../../walk/trace.ts";
import type { Expected, RunInfo } from "../run-info.ts";
import type { SourceRoot } from "../source-root.ts";
import type { AllowedWarnings } from "../warnings.ts";
import type { CheckReport } from "./json.ts";

export interface ReportInput {
  readonly run: RunInfo;
  readonly result: SearchResult;
  readonly expected: Expected | null;
  /** Whether to include the full state at every step. */
  readonly fullStates: boolean;
  /** Whether to include the counts for each action, in formats that omit them by default. */
  readonly coverage?: boolean;
  /** Whether the text report has its verbose form. */
  readonly verbose?: boolean;
  /** The environment variables that the search read, with hashes of their values. */
  readonly variablesRead?: readonly (readonly [name: string, hash: string])[];
  readonly report: CheckReport;
  /** Set in CI, where warnings that are not allowed count as errors. */
  readonly allowed?: AllowedWarnings;
  /** Set in CI, to make paths relative to the repository's root. */
  readonly sourceRoot?: SourceRoot | undefined;
  /** The user's category for GitHub code scanning. By default it is derived from the spec and its parameters. */
  readonly category?: string | undefined;
}

interface RunKind {
  readonly of: "run";
  /** The description in the help. */
  readonly summary: string;
  readonly write: (input: ReportInput) => Promise<string>;
}

interface TraceKind {
  readonly of: "trace";
  readonly summary: string;
  /** `specPath` is relative to the report's directory if possible. It uses forward slashes and starts with . or /. */
  readonly write: (input: ReportInput, violation: Violation, specPath: string) => Promise<string>;
}

export type ReportKind = RunKind | TraceKind;

export const REPORT_KINDS: Readonly<Record<string, ReportKind>> = {
  text: {
    of: "run",
    summary: "the same text that the command prints",
    write: async ({ run, result, expected, fullStates, coverage = false, verbose }) => {
      const { textReport } = await import("../text/text.ts");
      const { paintFor } = await import("../text/style.ts");
      return textReport(run, result, expected, {
        paint: paintFor(false),
        width: 80,
        fullStates,
        quiet: false,
        coverage,
        compact: verbose !== true,
      });
    },
  },
  json: {
    of: "run",
    summary: "the full result as JSON",
    write: async ({ report }) => `${JSON.stringify(report, null, 2)}\n`,
  },
  html: {
    of: "run",
    summary: "the trace viewer: one self-contained page with all counterexamples",
    write: async (input) => (await import("./html.ts")).htmlReport(input),
  },
  itf: {
    of: "trace",
    summary: "each counterexample in the trace format of Apalache and Quint (.itf.json)",
    write: async ({ run }, violation) => (await import("./itf-trace.ts")).itfTrace(run, violation),
  },
  tlc: {
    of: "trace",
    summary: "each counterexample in the format of TLC's -dumpTrace json",
    write: async ({ run }, violation) => (await import("./tlc-trace.ts")).tlcTrace(run, violation),
  },
  shiviz: {
    of: "trace",
    summary: "each counterexample as a log for ShiViz, with vector clocks",
    write: async ({ run }, violation) => (await import("./shiviz.ts")).shivizLog(run, violation),
  },
  junit: {
    of: "run",
    summary: "JUnit XML, for test reporters of CI systems",
    write: async (input) => (await import("./junit.ts")).junitReport(input),
  },
  sarif: {
    of: "run",
    summary: "SARIF 2.1.0, for code scanning",
    write: async (input) => (await import("./sarif.ts")).sarifReport(input),
  },
  github: {
    of: "run",
    summary: "annotations for GitHub Actions; use github=- because GitHub reads them from standard output",
    write: async (input) => (await import("./github.ts")).githubReport(input),
  },
  markdown: {
    of: "run",
    summary: "a summary for $GITHUB_STEP_SUMMARY or a comment",
    write: async (input) => (await import("./markdown.ts")).markdownReport(input),
  },
  mermaid: {
    of: "trace",
    summary: "the trace as a Mermaid sequence diagram (.mmd)",
    write: async ({ run }, violation) => (await import("./mermaid.ts")).mermaidDiagram(run, violation),
  },
  scenario: {
    of: "trace",
    summary: "each counterexample as a scenario for dscheck replay (.yaml)",
    write: async ({ run }, violation, specPath) =>
      (await import("./scenario.ts")).scenarioFile(run, violation, specPath),
  },
  vitest: {
    of: "trace",
    summary: "each counterexample as a vitest test (.test.ts)",
    write: async ({ run }, violation, specPath) =>
      (await import("./vitest.ts")).vitestFile(run, violation, specPath),
  },
  script: {
    of: "trace",
    summary: "each counterexample as JSON lines, for driving a real system (.jsonl)",
    write: async ({ run }, violation) => (await import("./script.ts")).scriptFile(run, violation),
  },
};

/** A file to write. `text` is null if the format needs a counterexample and there is none. */
export interface ReportFile {
  readonly file: string;
  readonly text: string | null;
}

/** Returns the files of a report. The second and later counterexamples go to `FILE-2.ext`, `FILE-3.ext`, ... */
export async function reportFiles(
  kind: ReportKind,
  file: string,
  input: ReportInput,
  specFrom: (file: string) => string = () => input.run.file,
): Promise<ReportFile[]> {
  if (kind.of === "run") return [{ file, text: await kind.write(input) }];
  const { violations } = input.result;
  if (violations.length === 0) return [{ file, text: null }];
  const files: ReportFile[] = [];
  for (const [at, violation] of violations.entries()) {
    const name = at === 0 ? file : numbered(file, at + 1);
    files.push({ file: name, text: await kind.write(input, violation, specFrom(name)) });
  }
  return files;
}

/** `out/trace.itf.json` becomes `out/trace-2.itf.json`. */
function numbered(file: string, number: number): string {
  const name = file.slice(file.search(/[^/\\]*$/));
  const dot = name.indexOf(".", 1);
  const at = file.length - name.length + (dot < 0 ? name.length : dot);
  return `${file.slice(0, at)}-${number}${file.slice(at)}`;
}

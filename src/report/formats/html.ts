/**
 * The trace viewer as one HTML file that needs no server or network. Its content security policy blocks the network,
 * and allows only the embedded script and style, by their hashes. The data is never executed.
 */

import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { duration, plural } from "../../base/text/layout.ts";
import { countFacts } from "../counts.ts";
import { inNotation } from "../notation.ts";
import { leadOf, outcomeWords } from "../outcome.ts";
import { differingStep, storyOf } from "../story.ts";
import { tracesOf } from "../text/findings.ts";
import { headline } from "../text/headline.ts";
import { resizedInWords } from "../text/simulation-text.ts";
import { outcomeOf, summaryOf } from "../text/summary.ts";
import { packSnapshot } from "./packed-page-data.ts";
import type { PageHeader, ShownTrace, Snapshot } from "./page-data.ts";
import type { ReportInput } from "./report-input.ts";

/** Returns a page with all counterexamples of a run, or with the verdict if there are none. */
export function htmlReport(input: ReportInput): string {
  return snapshotPage(`${input.run.spec}: ${outcomeWords(outcomeOf(input))}`, snapshotOf(input));
}

export function snapshotPage(title: string, snapshot: Snapshot): string {
  // A long trace is repetitive, and compresses to about a tenth. The page decompresses it.
  const packed = deflateRawSync(JSON.stringify(packSnapshot(snapshot)), { level: 9 });
  const data = packed.toString("base64url");
  return viewerPage({ title, script: "viewer", data });
}

export interface Page {
  readonly title: string;
  /** The name of the page's script in dist/viewer. The script "viewer" displays the embedded `data`. */
  readonly script: string;
  readonly data: unknown;
  /** Whether the script may connect to the server that served the page. */
  readonly connects?: boolean;
}

export function viewerPage({ title, script, data, connects = false }: Page): string {
  const code = asset(`${script}.js`).replaceAll("</script", "<\\/script");
  const style = asset("viewer.css").replaceAll("</style", "<\\/style");
  const policy = [
    "default-src 'none'",
    `script-src '${hash(code)}'`,
    `style-src '${hash(style)}'`,
    "img-src data:",
    ...(connects ? ["connect-src 'self'"] : []),
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
  // Concatenate rather than fill in a template with replace(): a trace may contain any text, including `$&`.
  return [
    "<!doctype html>",
    '<html lang="en">',
    "<head>",
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    '<meta name="viewport" content="width=device-width, initial-scale=1">',
    '<meta name="referrer" content="no-referrer">',
    `<title>${escaped(title)}</title>`,
    `<link rel="icon" href="${ICON}">`,
    `<style>${style}</style>`,
    "</head>",
    "<body>",
    '<div id="app"><noscript>This page requires JavaScript to show the trace. Enable JavaScript in your browser.</noscript></div>',
    `<script type="application/json" id="data">${embedded(data)}</script>`,
    `<script>${code}</script>`,
    "</body>",
    "</html>",
    "",
  ].join("\n");
}

const ICON =
  "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Cpath d='M3 1v14M13 1v14M3 4l10 5' stroke='%230a52c4' stroke-width='2' fill='none'/%3E%3C/svg%3E";

function snapshotOf(input: ReportInput): Snapshot {
  const { run, result } = input;
  const traces = tracesOf(result).map((violation, at): ShownTrace => {
    if (violation.kind === "scenario")
      return { title: inNotation(run, () => headline(violation)), steps: violation.trace, failure: null };
    const finding = result.findings?.at(at);
    const { kind, property, instance, reads, location, ending, causes } = violation;
    const message = violation.explanation ?? violation.message;
    const differsAt = differingStep(violation);
    return {
      title:
        (finding ? `${finding.name} (${finding.status}): ` : "") + inNotation(run, () => headline(violation)),
      steps: violation.trace,
      failure: {
        ...{ kind, property, instance, message, reads, location },
        story: [...storyOf(violation, run), ...resizedInWords(run, result)],
        ...(ending && { ending }),
        ...(violation.idleSteps && { idleSteps: violation.idleSteps }),
        ...(violation.unfairSteps && { unfairSteps: violation.unfairSteps }),
        ...(differsAt && { differsAt }),
        ...(causes && { causes: causes.map(({ step, what, by }) => ({ step, what, by })) }),
      },
    };
  });
  const summary = summaryOf(input);
  const { version, spec, file, parameters, command, declared, networks, budgets, meanings } = run;
  return {
    subject: {
      ...{ version, spec, file, parameters, command, declared, networks, budgets, meanings },
      ...(run.atDefault && { atDefault: run.atDefault }),
      verdict: outcomeOf(input),
      summary,
      ...(run.sizes && { sizeRows: run.sizes.rows }),
      // An error before the search has no statistics.
      facts: input.replay === undefined && result.workers > 0 ? factsOfSearch(input) : [],
    },
    traces: traces.length > 0 ? traces : [{ title: leadOf(summary), steps: [], failure: null }],
  };
}

function factsOfSearch({ result }: ReportInput): PageHeader["facts"] {
  return [
    ...countFacts(result),
    { label: "symmetry", value: result.symmetry.length === 0 ? "none" : result.symmetry.join(", ") },
    { label: "time", value: `${duration(result.seconds)} with ${plural(result.workers, "worker")}` },
  ];
}

function asset(name: string): string {
  return readFileSync(new URL(`../../../dist/viewer/${name}`, import.meta.url), "utf8").trim();
}

function hash(text: string): string {
  return `sha256-${createHash("sha256").update(text).digest("base64")}`;
}

/** Returns JSON that is safe inside a script element. */
function embedded(data: unknown): string {
  return JSON.stringify(data)
    .replaceAll("<", "\\u003c")
    .replaceAll("\u2028", "\\u2028")
    .replaceAll("\u2029", "\\u2029");
}

function escaped(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
}

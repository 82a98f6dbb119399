/**
 * JUnit XML of a run. One suite stands for the spec and its parameters. It has a test case for each property, for the
 * deadlock check, and for each failed assertion or error in an action. This is the only importer of xmlbuilder2.
 *
 * A case passes only if it was checked and held. It fails if its property is violated or unreached, and is an error if
 * the spec threw. It is skipped, with the reason, if it is undecided, vacuous, or needs larger parameters. Each doubt
 * has a case of its own. If the run has the outcome that `--expect` names, the cases that would
 * fail are reported as passed, and still include their traces.
 */

import { plural } from "../../base/text/layout.ts";
import { printable } from "../../base/text/printable.ts";
import { isOfAction, isOfProperty, type Place, type Violation } from "../../engine/step/trace.ts";
import type { LibraryFinding } from "../../search/methods/simulation-result.ts";
import type { PropertyResult } from "../../search/result.ts";
import { conclusionOf, judgementOf } from "../conclusion.ts";
import { doubtsWithFailure, type ReportedDoubt } from "../doubts.ts";
import { placeOf, type RunInfo, unsoundShortcut, whyNotChecked } from "../run-info.ts";
import { repositoryPath } from "../source-root.ts";
import { paintFor } from "../text/style.ts";
import { outcomeOf, summaryText } from "../text/summary.ts";
import { textReport } from "../text/text.ts";
import { originOf } from "../text/trace-origin.ts";
import { violationLines } from "../text/trace-text.ts";
import { isError, verdictInWords } from "../text/verdict-text.ts";
import { lastPlace, shortTitle } from "./remarks.ts";
import type { ReportInput } from "./report-input.ts";

type XMLBuilder = ReturnType<typeof import("xmlbuilder2").create>;

interface Case {
  readonly name: string;
  readonly place: Place | null;
  readonly outcome: "passed" | "failure" | "error" | "skipped";
  readonly message: string;
  /** The kind of test case, such as `invariant` or `deadlock`. */
  readonly type: string;
  /** The trace, or other details. */
  readonly text: string;
}

export function junitReport(input: ReportInput): Promise<string> {
  return junitDocument([input], []);
}

/** A check that was not run, with the reason in `message`, or a scenario that has passed. */
export interface WithoutSearch {
  readonly hasPassed?: boolean;
  readonly name: string;
  readonly message: string;
}

/** Returns one document for several runs. Each of `others` becomes a suite with one case. */
export async function junitDocument(
  inputs: readonly ReportInput[],
  others: readonly WithoutSearch[],
): Promise<string> {
  const { create } = await import("xmlbuilder2");
  const suites = inputs.map((input) => ({ input, cases: casesOf(input) }));
  const single = others.map(({ name, message, hasPassed }): [string, Case] => [
    name,
    hasPassed
      ? runCase("scenario", "scenario", "passed", "", message)
      : runCase("check", "not-run", "skipped", message),
  ]);
  const all = [...suites.flatMap(({ cases }) => cases), ...single.map(([, one]) => one)];
  const seconds = inputs.reduce((sum, { result }) => sum + result.seconds, 0);
  const root = create({ version: "1.0", encoding: "UTF-8" }).ele("testsuites", {
    name: "dscheck",
    ...totalsOf(all, seconds),
  });
  const written = new Map<string, number>();
  for (const { input, cases } of suites) {
    const name = input.run.spec + parametersText(input.run);
    const before = written.get(name) ?? 0;
    written.set(name, before + 1);
    writeSuite(root, input, cases, before);
  }
  for (const [name, one] of single) {
    const suite = root.ele("testsuite", { name: xmlText(name), ...totalsOf([one], 0) });
    writeCase(suite, one, { name: one.name, classname: "dscheck.ci", time: "0" });
  }
  return `${root.end({ prettyPrint: true })}\n`;
}

/** Returns a case that is about the whole run, and so has no place in the spec. */
function runCase(name: string, type: string, outcome: Case["outcome"], message: string, text = ""): Case {
  return { name, place: null, outcome, message, type, text };
}

function totalsOf(cases: readonly Case[], seconds: number): Record<string, string> {
  const count = (outcome: Case["outcome"]): string =>
    String(cases.filter((one) => one.outcome === outcome).length);
  return {
    tests: String(cases.length),
    failures: count("failure"),
    errors: count("error"),
    skipped: count("skipped"),
    time: seconds.toFixed(3),
  };
}

/** Returns the parameters as a suffix for the spec's name. */
function parametersText({ parameters }: RunInfo): string {
  const given = Object.entries(parameters).map(([name, value]) => `${name}=${value}`);
  return given.length === 0 ? "" : ` (${given.join(", ")})`;
}

/**
 * Returns a JUnit class name. It includes the parameters, because some tools identify a case by class and name alone.
 * Dots in the parameters are replaced, because tools read dots as package separators.
 * `before` is the number of earlier suites with the same name.
 */
function className(run: RunInfo, before: number): string {
  const parameters = parametersText(run).replaceAll(".", "_");
  return `dscheck.${run.spec}${parameters}${before === 0 ? "" : ` #${before + 1}`}`;
}

function writeSuite(root: XMLBuilder, input: ReportInput, cases: readonly Case[], before: number): void {
  const { run, result, report } = input;
  const suite = root.ele("testsuite", {
    name: xmlText(input.name ?? run.spec + parametersText(run)),
    ...totalsOf(cases, result.seconds),
    file: xmlText(repositoryPath(run.file, input.sourceRoot)),
  });
  const properties = suite.ele("properties");
  const { distinct, depth } = result.states;
  const counts = result.reduce?.sets ? { sets: result.reduce.sets.stored } : { distinct, depth };
  const verdict = input.replay ? outcomeOf(input) : conclusionOf(run, result).label;
  const outcome = { verdict, exitCode: report.exitCode, ...counts };
  for (const [name, value] of Object.entries({ dscheck: run.version, command: run.command, ...outcome }))
    properties.ele("property", { name, value: xmlText(String(value)) });
  for (const one of cases)
    writeCase(suite, one, {
      name: xmlText(one.name),
      classname: xmlText(className(run, before)),
      time: "0",
      file: xmlText(repositoryPath(one.place?.file ?? run.file, input.sourceRoot)),
      ...(one.place && { line: String(one.place.line) }),
    });
  const text = input.replay
    ? summaryText(input)
    : textReport(run, result, input.expected, { ...PLAIN, quiet: true, compact: true, hasCommands: true });
  suite.ele("system-out").txt(xmlText(text));
}

function writeCase(suite: XMLBuilder, one: Case, attributes: Record<string, string>): void {
  const element = suite.ele("testcase", attributes);
  const { outcome, message, type, text } = one;
  if (outcome === "passed") {
    if (text !== "") element.ele("system-out").txt(xmlText(text));
  } else if (outcome === "skipped") element.ele("skipped", { message: xmlText(message) });
  else element.ele(outcome, { message: xmlText(message), type: xmlText(type) }).txt(xmlText(text));
}

/** xmlbuilder2 escapes the other special characters, but leaves each `&` that looks like the start of an entity. */
function xmlText(text: string): string {
  return printable(text).replaceAll("&", "&amp;");
}

const PLAIN = { paint: paintFor(false), width: 100, fullStates: false };

function casesOf(input: ReportInput): Case[] {
  const { run, result, expected } = input;
  const { failure } = result;
  const verdict = verdictInWords(run, result);
  const cases = result.properties.map((property) => propertyCase(property, input));
  const deadlock = result.violations.find(({ kind }) => kind === "deadlock");
  if (deadlock !== undefined) cases.push(violationCase("deadlock", deadlock, input));
  else if (run.deadlockChecked) {
    const decided = judgementOf(result).sawAll && !result.mayBeStuck;
    cases.push(
      runCase("deadlock", "deadlock", decided ? "passed" : "skipped", decided ? "" : undecided(input)),
    );
  } else if (result.skipIdle !== undefined || result.reduce !== undefined)
    cases.push(runCase("deadlock", "deadlock", "skipped", verdict));
  for (const violation of result.violations)
    if (isOfAction(violation)) cases.push(violationCase(`action ${violation.property}`, violation, input));
  cases.push(...(result.findings ?? []).map((finding) => findingCase(finding, input)));
  if (failure !== null) cases.push(runCase("check", failure.kind, "error", failure.message, verdict));
  if (expected !== null && !expected.met)
    cases.push(
      runCase(
        `expected ${expected.outcome}`,
        "expected",
        "failure",
        "not the expected outcome",
        summaryText(input),
      ),
    );
  return [...cases, ...(run.doubts?.notes ?? []).map(doubtCase)];
}

/** A finding that does not fail the check is a skipped case. */
function findingCase({ name, status, violation }: LibraryFinding, input: ReportInput): Case {
  const made = violationCase(`finding ${name}`, violation, input);
  return status === "new" ? made : { ...made, outcome: "skipped", message: `${status}: ${made.message}` };
}

/** A doubt that does not fail the check is a skipped case, which fails no build. */
function doubtCase(doubt: ReportedDoubt): Case {
  const text = doubtsWithFailure({ notes: [doubt] }).map((line) => line.text);
  const made = runCase(`doubt ${doubt.id}`, doubt.kind, doubt.fails ? "failure" : "skipped", doubt.message);
  return { ...made, text: text.join("\n"), place: doubt.location };
}

function propertyCase(property: PropertyResult, input: ReportInput): Case {
  const made = caseByVerdict(property, input);
  return property.isInitial ? { ...made, name: `${made.name} (initial states only)` } : made;
}

function caseByVerdict({ name, kind, verdict, why }: PropertyResult, input: ReportInput): Case {
  const { run, result, expected } = input;
  const violation = result.violations.find((one) => isOfProperty(one, name));
  if (violation !== undefined) return violationCase(name, violation, input);
  const place = placeOf(name, run.declared.properties);
  const { sawAll, isComplete } = judgementOf(result);
  const meaning = run.meanings[name] ?? "";
  const of = (outcome: Case["outcome"], message: string, text = ""): Case => ({
    name,
    place,
    outcome: outcome === "failure" && expected?.met === true ? "passed" : outcome,
    message,
    type: kind,
    text: outcome === "failure" ? [message, meaning].filter((line) => line !== "").join("\n") : text,
  });
  switch (verdict) {
    case "violated":
      return of("failure", `${name} is violated; use --continue to print its trace`);
    case "reached": {
      const steps = result.reached.find(({ property }) => property === name)?.steps ?? null;
      return of("passed", "", steps === null ? "" : `reached in ${plural(steps, "step")}`);
    }
    case "unreached":
      return isComplete
        ? of("failure", `${name} is not true in any reachable state`)
        : of("skipped", `not reached so far: ${undecided(input)}`);
    case "vacuous":
      return of("skipped", `vacuous${sawAll ? `: ${why ?? "its premise was never true"}` : " so far"}`);
    case "not-checked":
      return of("skipped", `not checked: ${whyNotChecked({ name, kind, verdict, ...(why && { why }) })}`);
    case "undecided":
      return of("skipped", undecided(input));
    case "holds":
      return sawAll ? of("passed", "") : of("skipped", `holds so far: ${undecided(input)}`);
  }
}

function violationCase(
  name: string,
  violation: Violation,
  { run, result, expected, gateCommand }: ReportInput,
): Case {
  return {
    name,
    place: violation.location ?? lastPlace(violation),
    outcome: isError(violation) ? "error" : expected?.met === true ? "passed" : "failure",
    message:
      violation.message === ""
        ? shortTitle(violation, run)
        : `${shortTitle(violation, run)}: ${violation.message}`,
    type: violation.kind,
    text: [
      ...violationLines(violation, run, PLAIN, originOf(result)),
      "",
      "To run this again:",
      gateCommand ?? run.command,
    ].join("\n"),
  };
}

function undecided({ run, result }: ReportInput): string {
  const why = unsoundShortcut(run, result);
  if (why !== null) return `undecided: ${why}`;
  return result.violations.length > 0 && result.stopped === null && !judgementOf(result).sawAll
    ? "undecided: the search ended at the first violation; use --continue to check the remaining properties"
    : `undecided: ${verdictInWords(run, result)}`;
}

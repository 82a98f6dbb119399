/**
 * Reads a recorded trace as a scenario: from the JSON report of a check or replay, or from a file of `--report itf`.
 * Unless the request sets `mayDiffer`, each step must have exactly the recorded arguments and effects.
 */

import { UserError, wrongOption } from "../../base/errors.ts";
import { FORMATS, READABLE_REPORTS } from "../../base/formats.ts";
import { packageVersion } from "../../base/os/version.ts";
import { plural } from "../../base/text/layout.ts";
import { isFields, matches } from "../../engine/step/pattern.ts";
import type { ScenarioStep } from "../../engine/step/scenario.ts";
import type { Itf, ItfState, ValueDifference } from "../../engine/step/trace.ts";
import { claimOf } from "../../report/claim.ts";
import { toStandard } from "../../report/formats/itf-trace.ts";
import { changedByPath, type ReportedChange } from "../../report/formats/json-step.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";
import { faultOfMessageFields } from "../../spec/front-end/guesses.ts";
import { show } from "../../spec/values/show.ts";
import { FILE_FIELDS } from "../options/tla-files.ts";
import { CLAIM_FORMS, type FileRequest, parseClaim } from "../replay/run-replay.ts";
import { argumentDifferences, changeDifferences, fromStandard, stateDifferences } from "./recorded-values.ts";

type Fields = Readonly<Record<string, unknown>>;
type Trace = Omit<FileRequest, "source" | "placeOf">;

/** Whether a JSON document is a recorded trace and not a scenario. */
export function isTrace(document: unknown): document is Fields {
  return isFields(document) && ("schemaVersion" in document || "#meta" in document);
}

/**
 * Reads a trace from a document. `violation` selects the violation by number (from 1) or by property name; null selects
 * the first. The spec's path in the document is resolved against the working directory, not the document's directory.
 */
export function readTrace(file: string, document: Fields, violation: string | null): FileRequest {
  try {
    const trace = "#meta" in document ? fromItf(document, violation) : fromReport(document, violation);
    return { ...trace, mayDiffer: false, source: file, placeOf: () => `${file}: ` };
  } catch (error) {
    throw error instanceof UserError ? wrongOption(`${file}: ${error.message}`) : error;
  }
}

function fromReport(document: Fields, wanted: string | null): Trace {
  if (!READABLE_REPORTS.includes(document.schemaVersion))
    throw wrongOption(
      `schemaVersion ${JSON.stringify(document.schemaVersion)} is not supported; this version of dscheck reads schemaVersion ${READABLE_REPORTS.join(" or ")}`,
    );
  const { trace: replayed, expected } = document;
  if (replayed !== undefined && wanted !== null)
    throw wrongOption(
      "--violation has no effect on the JSON report of a replay, which holds only one trace; remove the option",
    );
  if (replayed !== undefined) {
    const outcome = isFields(expected) ? expected.outcome : null;
    if (outcome !== null && (typeof outcome !== "string" || parseClaim(outcome) === null))
      throw wrongOption(`expected.outcome: invalid value ${show(outcome)}; write ${CLAIM_FORMS}`);
    return traceIn(document, "trace", replayed, outcome);
  }
  const traces = reportedTraces(document);
  const violations = traces.map(([, violation]) => violation);
  const [where, chosen] = traces[violationIndex(violations, wanted)];
  if (!isFields(chosen)) throw wrongOption(`${where} must be an object`);
  const { kind, property } = chosen;
  if (typeof kind !== "string" || typeof property !== "string")
    throw wrongOption(`${where} must have "kind" and "property"`);
  return traceIn(document, `${where}.trace`, chosen.trace, claimOf(kind, property));
}

/** Returns each violation of a report with its place: first those that fail the run, then warnings and known findings. */
function reportedTraces(report: Readonly<Record<string, unknown>>): [where: string, violation: unknown][] {
  const entriesOf = (field: string, list: unknown): [string, unknown][] =>
    listIn(list, field).map((one, at) => [`${field}[${at}]`, one]);
  const findings = entriesOf("findings", report.findings ?? []).flatMap(
    ([where, one]): [string, unknown][] =>
      isFields(one) && one.status !== "new" ? [[`${where}.violation`, one.violation]] : [],
  );
  return [
    ...entriesOf("violations", report.violations),
    ...entriesOf("ruleWarnings", report.ruleWarnings ?? []),
    ...findings,
  ];
}

/**
 * Reads an ITF trace. ITF encodes values differently from dscheck's JSON reports, and records only the name of each
 * action. So the recorded states are used to determine which step was taken.
 */
function fromItf(document: Fields, wanted: string | null): Trace {
  if (wanted !== null)
    throw wrongOption("--violation has no effect on an ITF file, which has one trace; remove the option");
  const meta = document["#meta"];
  if (!isFields(meta)) throw wrongOption("#meta must be an object");
  const { source, parameters, kind, property, "dscheck-format": format = `${FORMATS.trace}` } = meta;
  if (format !== `${FORMATS.trace}`)
    throw wrongOption(
      `#meta.dscheck-format ${JSON.stringify(format)} is not supported; this version of dscheck reads format ${FORMATS.trace}`,
    );
  if (typeof source !== "string" || typeof parameters !== "string")
    throw wrongOption('#meta lacks "source" or "parameters"; replay needs an ITF file from dscheck');
  const states = listIn(document.states, "states").map((state, at) => {
    if (isFields(state)) return state;
    throw wrongOption(`states[${at}] must be an object`);
  });
  // Ignore the variables that the spec lacks, such as the trace's own two `mbt::` variables.
  const differencesFrom =
    (recorded: Fields) =>
    (state: ItfState, networks: readonly string[]): ValueDifference[] => {
      const known = Object.entries(recorded).filter(([name]) => Object.hasOwn(state, name));
      const now = Object.entries(state).map(([name, value]) => [name, toStandard(value)]);
      const [was, is] = [known, now].map((all) => fromStandard(Object.fromEntries(all)) as ItfState);
      return stateDifferences(was, is, networks);
    };
  const steps = states.slice(1).map((state, at): ScenarioStep => {
    const action = state["mbt::actionTaken"];
    if (typeof action !== "string") throw wrongOption(`states[${at + 1}] has no mbt::actionTaken`);
    const differences = differencesFrom(state);
    return {
      action,
      nameOnly: true,
      operations: (state["#meta"] as Fields | undefined)?.operations,
      argumentDifferences: (given) => argumentDifferences(pickedIn(state), given),
      differences: (_, after, networks) => differences(after, networks),
    };
  });
  const failed = typeof kind === "string" && typeof property === "string";
  // Earlier releases wrote no `name`. Derive it from `property`, which has the form `Name(arguments)`.
  const name = typeof meta.name === "string" ? meta.name : String(property).replace(/\(.*$/s, "");
  const claim = failed ? claimOf(kind, name) : null;
  return {
    ...specIn({
      dscheck: meta.dscheck,
      file: source,
      ...Object.fromEntries(FILE_FIELDS.map((name) => [name, meta[name]])),
      library: typeof meta.library === "string" ? meta.library.split("\n") : undefined,
      messageFields: meta.messageFields,
      parameters: parametersOf(parameters),
    }),
    scenario: { initial: differencesFrom(states[0] ?? {}), steps, endsStuck: claim === "deadlock" },
    claim: claim === null ? null : parseClaim(claim),
  };
}

function traceIn(document: Fields, where: string, given: unknown, claim: string | null): Trace {
  const trace = listIn(given, where);
  const [first] = trace;
  if (!isFields(first) || !isFields(first.state)) throw wrongOption(`${where}[0] has no state`);
  const recorded = first.state as ItfState;
  return {
    ...specIn(document),
    scenario: {
      // A variable that was added to the spec after the recording may have any value.
      initial: (state, networks) => {
        const known = Object.entries(state).filter(([name]) => Object.hasOwn(recorded, name));
        return matches(recorded, state)
          ? []
          : stateDifferences(recorded, Object.fromEntries(known), networks);
      },
      steps: trace.slice(1).map((step, at) => stepIn(step, `${where}[${at + 1}]`)),
      endsStuck: claim === "deadlock",
    },
    claim: claim === null ? null : parseClaim(claim),
  };
}

function specIn(document: Fields): Omit<Trace, "scenario" | "claim"> {
  const { file, parameters, library, messageFields } = document;
  if (typeof file !== "string") throw wrongOption('the field "file" (the path of the spec) is missing');
  if (!isFields(parameters)) throw wrongOption('the field "parameters" is missing');
  for (const [name, value] of Object.entries(parameters))
    if (!["number", "boolean", "string"].includes(typeof value))
      throw wrongOption(`parameters.${name}: expected a number, boolean or string, got ${show(value)}`);
  const named = FILE_FIELDS.filter((name) => document[name] !== undefined);
  for (const name of named)
    if (typeof document[name] !== "string") throw wrongOption(`${name} must be a path`);
  const fault = messageFields === undefined ? null : faultOfMessageFields(messageFields);
  if (fault !== null) throw wrongOption(`messageFields: ${show(messageFields)} ${fault}`);
  const files = {
    ...Object.fromEntries(named.map((name) => [name, document[name]])),
    ...(library === undefined ? {} : { library: listIn(library, "library").map(String) }),
    ...(typeof messageFields === "string" && { messageFields }),
  };
  const isOfOtherVersion = document.dscheck !== packageVersion();
  return { spec: file, files, parameters: parameters as Trace["parameters"], isOfOtherVersion };
}

function stepIn(step: unknown, where: string): ScenarioStep {
  if (!isFields(step)) throw wrongOption(`${where} must be an object`);
  const { action, arguments: given, changed } = step;
  if (typeof action !== "string") throw wrongOption(`${where}.action must be a string`);
  if (!isFields(given)) throw wrongOption(`${where}.arguments is missing`);
  if (!isFields(changed)) throw wrongOption(`${where}.changed is missing`);
  const recorded = changed as Record<string, ReportedChange>;
  const wrong = Object.keys(recorded).find((path) => !isChange(recorded[path]));
  if (wrong !== undefined) throw wrongOption(`${where}.changed: the entry for ${wrong} is malformed`);
  return {
    action,
    arguments: given as ItfState,
    operations: JSON.stringify(step.operations),
    argumentDifferences: (now) => argumentDifferences(given as ItfState, now),
    differences: (before, after, networks) =>
      changeDifferences(recorded, changedByPath(before, after, networks)),
  };
}

function violationIndex(violations: readonly unknown[], wanted: string | null): number {
  if (violations.length === 0) throw wrongOption("the report has no violation to replay");
  if (wanted === null) return 0;
  const names = violations.map((one) => (isFields(one) ? String(one.property) : ""));
  if (/^\d+$/.test(wanted)) {
    const number = Number(wanted);
    if (number >= 1 && number <= violations.length) return number - 1;
    throw wrongOption(
      `--violation ${wanted} is out of range: the report has ${plural(violations.length, "violation")}, numbered from 1`,
    );
  }
  const at = names.indexOf(wanted);
  if (at < 0) throw wrongOption(`--violation: no violation of ${wanted}${didYouMean(wanted, names)}`);
  return at;
}

function listIn(value: unknown, where: string): readonly unknown[] {
  if (!Array.isArray(value)) throw wrongOption(`${where} must be a list`);
  return value;
}

/** Parses the parameters of an ITF trace, such as `nodes=3 bug=none`. A value may contain spaces. */
function parametersOf(text: string): Record<string, string> {
  const parts = text.split(/ (?=\w[\w.-]*=)/).filter((part) => part !== "");
  return Object.fromEntries(
    parts.map((part) => [part.slice(0, part.indexOf("=")), part.slice(part.indexOf("=") + 1)]),
  );
}

/** Returns the arguments of the step that led to a state of an ITF trace. */
function pickedIn(state: Fields): Record<string, Itf> {
  const picks = state["mbt::nondetPicks"];
  return Object.fromEntries(
    Object.entries(isFields(picks) ? picks : {}).flatMap(([name, pick]) =>
      isFields(pick) && pick.tag === "Some" ? [[name, fromStandard(pick.value as Itf)]] : [],
    ),
  );
}

function isChange(change: unknown): boolean {
  if (!isFields(change)) return false;
  return !("added" in change) || (Array.isArray(change.added) && Array.isArray(change.removed));
}

/**
 * SARIF 2.1.0 (OASIS Standard, 2020): a rule for each property, a result for each failure or warning, and a code flow
 * for each trace. A test validates the document against the standard's schema.
 *
 * The document does not depend on the number of workers. Fingerprints do not change when lines move, so GitHub code
 * scanning recognizes a finding again. Every result has a location, because GitHub hides a result without one.
 * A field whose value is undefined is not written.
 *
 * A property's rule is `SPEC/PROPERTY`, and dscheck's own rules have the prefix `dscheck/`. A property that holds has no
 * result, because code scanning shows every result as a problem. A fingerprint identifies the spec, the property and its
 * arguments. Outside `dscheck ci`, changing a parameter also creates a new alert.
 */

import { truncated } from "../../base/text/layout.ts";
import type { Place, TraceStep, Violation } from "../../engine/step/trace.ts";
import { failingDoubts } from "../doubts.ts";
import { afterLast, isTemporal } from "../lasso.ts";
import { stepName } from "../notation.ts";
import type { RunInfo } from "../run-info.ts";
import { isAbsolute, repositoryPath, uriOf } from "../source-root.ts";
import { changeSummaries, messageSummaries } from "../text/step-summary.ts";
import { outcomeOf, summaryText } from "../text/summary.ts";
import { type Remark, type RemarkKind, remarksOf } from "./remarks.ts";
import type { ReportInput } from "./report-input.ts";

export const SARIF_SCHEMA =
  "https://docs.oasis-open.org/sarif/sarif/v2.1.0/errata01/os/schemas/sarif-schema-2.1.0.json";

/** GitHub code scanning rejects a file whose code flow has more steps. */
const FLOW_STEPS_MAX = 10_000;
/** GitHub truncates longer messages. */
const MESSAGE_MAX = 1_000;
/** The SARIF id of the last step's "related location". GitHub shows it only if the message links to this id. */
const LAST_STEP = 1;

type Rule = ReturnType<typeof rule>;

/** dscheck's own rules, for findings that are not about a property of the spec. */
const OWN_RULES: Readonly<Record<Exclude<RemarkKind, "violated" | "unreached" | "vacuous">, Rule>> = {
  deadlock: rule(
    "dscheck/deadlock",
    "Deadlock",
    "A state has no successor, and is not declared final.",
    "error",
  ),
  assertion: rule("dscheck/assertion", "Assertion failed", "An assertion in an action failed.", "error"),
  error: rule(
    "dscheck/spec-error",
    "Spec failed",
    "A function of the spec threw an error, or violated one of dscheck's rules for specs.",
    "error",
  ),
  "never-enabled": rule(
    "dscheck/never-enabled",
    "Action never enabled",
    "An action is not enabled in any reachable state.",
    "warning",
  ),
  configuration: rule(
    "dscheck/configuration",
    "TLA+ configuration",
    "A setting in the TLA+ configuration is not applied, or may hide a violation.",
    "warning",
  ),
  slip: rule(
    "dscheck/slip",
    "Possible typo or omission",
    "A field or message type is spelled in two ways, is missing, or is never used.",
    "warning",
  ),
  note: rule(
    "dscheck/note",
    "Doubt",
    "The spec has a construct that is often a mistake, and can then hide a violation. A correct spec can have it too.",
    "warning",
  ),
  types: rule(
    "dscheck/types",
    "Type error",
    "The TypeScript compiler found a likely mistake in the spec, or could not check it. Such a mistake can hide a violation.",
    "warning",
  ),
  "not-checked": rule(
    "dscheck/not-checked",
    "Not checked",
    "A property is not checked, because the model's parameters are too small for it, or because of --reduce.",
    "note",
  ),
  assumed: rule("dscheck/assumed", "Assumed", "The verdict rests on a claim that is not checked.", "note"),
  stopped: rule(
    "dscheck/no-verdict",
    "No verdict",
    "The search reached a limit or was interrupted, or a temporal property cannot be decided within the model's bounds.",
    "warning",
  ),
  unexpected: rule(
    "dscheck/unexpected",
    "Unexpected outcome",
    "The outcome is not the one that --expect asked for.",
    "error",
  ),
};

function rule(id: string, short: string, full: string, level: "note" | "warning" | "error") {
  return {
    id,
    name: short,
    shortDescription: { text: short },
    fullDescription: { text: full },
    help: { text: full },
    defaultConfiguration: { level },
  };
}

export function sarifReport(input: ReportInput): string {
  return `${JSON.stringify(sarifDocument(input, "parameters"), null, 2)}\n`;
}

/**
 * `identity` decides which findings GitHub treats as the same alert. With "parameters", each set of parameter values
 * has its own alert. With "spec", all checks of a spec share an alert, so it stays open if one check is removed.
 */
export function sarifDocument(input: ReportInput, identity: "parameters" | "spec") {
  const { run, result, report } = input;
  const { generated, distinct, depth } = result.states;
  const remarks = remarksOf(input);
  // SARIF viewers show every result as a problem, so undecided outcomes become notifications instead.
  const isResult = ({ kind }: Remark): boolean => !["stopped", "not-checked", "assumed"].includes(kind);
  const results = remarks.filter(isResult);
  const rules = [...propertyRules(input), ...ownRules(results)];
  const failsOnlyByDoubt =
    failingDoubts(run.doubts).length > 0 && !remarks.some(({ kind }) => kind === "error");
  const notified = remarks.filter((remark) => remark.kind === "error" || !isResult(remark));
  return {
    $schema: SARIF_SCHEMA,
    version: "2.1.0",
    runs: [
      {
        tool: {
          driver: {
            name: "dscheck",
            version: run.version,
            semanticVersion: run.version,
            rules,
            notifications: ownRules(notified),
          },
        },
        // Uploads with the same id replace each other, so the id includes the spec and its parameters.
        automationDetails: { id: categoryId(input.category || `dscheck/${configuration(run).join("/")}`) },
        invocations: [
          {
            commandLine: run.command,
            // GitHub may reject an unsuccessful run, so a stop at a limit counts as successful and gets a notification.
            executionSuccessful: report.error === null || failsOnlyByDoubt,
            exitCode: report.exitCode,
            exitCodeDescription: summaryText(input),
            toolExecutionNotifications: notified.map((remark) => notification(remark, input)),
          },
        ],
        originalUriBaseIds: { "%SRCROOT%": { description: { text: "The root of the repository." } } },
        columnKind: "utf16CodeUnits",
        results: results.map((remark) => resultObject(remark, rules, input, identity)),
        properties: {
          spec: run.spec,
          parameters: run.parameters,
          verdict: report.verdict,
          conclusion: outcomeOf(input),
          ...(result.reduce?.sets
            ? { sets: result.reduce.sets }
            : { states: { generated, distinct, depth } }),
        },
      },
    ],
  };
}

/** Appends a slash: GitHub reads the text before the last slash as the category, and the rest as a run's name. */
export function categoryId(category: string): string {
  return category.endsWith("/") ? category : `${category}/`;
}

function propertyRules({ run, result }: ReportInput): Rule[] {
  const checked = new Set(result.properties.map(({ name }) => name));
  const initial = new Set(result.properties.filter(({ isInitial }) => isInitial).map(({ name }) => name));
  return run.declared.properties
    .filter(({ name }) => checked.has(name))
    .map(({ name, kind, meaning }) => {
      const what = kind === "step" ? "step property" : isTemporal(kind) ? "temporal property" : kind;
      const described = meaning === "" ? `${initial.has(name) ? "property" : what} ${name}` : meaning;
      const full = initial.has(name) ? `${described} (initial states only)` : described;
      return rule(propertyRule(run.spec, name), name, full, "error");
    });
}

function ownRules(remarks: readonly Remark[]): Rule[] {
  const kinds = new Set<string>(remarks.map(({ kind }) => kind));
  return Object.entries(OWN_RULES)
    .filter(([kind]) => kinds.has(kind))
    .map(([, own]) => own);
}

function propertyRule(spec: string, property: string): string {
  return `${spec}/${property}`;
}

function ruleOf({ kind, name }: Remark, spec: string): string {
  const isOfProperty = kind === "violated" || kind === "unreached" || kind === "vacuous";
  return isOfProperty ? propertyRule(spec, name ?? "") : OWN_RULES[kind].id;
}

function resultObject(remark: Remark, rules: readonly Rule[], input: ReportInput, of: "parameters" | "spec") {
  const { run } = input;
  const { message, place, violation, expected } = remark;
  const ruleId = ruleOf(remark, run.spec);
  const index = rules.findIndex(({ id }) => id === ruleId);
  const last = violation?.trace.at(-1)?.location ?? null;
  const identity = fingerprint(remark, of === "spec" ? [run.spec] : configuration(run));
  const link = last === null ? "" : `\nSee [the last step of the trace](${LAST_STEP}).`;
  const justification = `expected: --expect ${input.expected?.outcome ?? ""}`;
  return {
    ruleId,
    ruleIndex: index < 0 ? undefined : index,
    kind: "fail",
    level: remark.level === "notice" ? "note" : remark.level,
    message: { text: `${plainText(message, MESSAGE_MAX - link.length)}${link}` },
    locations: [location(place, input, remark.name)],
    relatedLocations:
      last === null
        ? undefined
        : [
            {
              id: LAST_STEP,
              ...location(last, input, null),
              message: { text: "the last step of the trace" },
            },
          ],
    codeFlows: violation === null || violation.trace.length === 0 ? undefined : [codeFlow(violation, input)],
    // GitHub code scanning reads only `primaryLocationLineHash`.
    partialFingerprints: { "dscheck/v1": identity, primaryLocationLineHash: identity },
    suppressions: expected ? [{ kind: "external", status: "accepted", justification }] : undefined,
  };
}

/** Identifies a finding across runs. It omits locations and the trace, which unrelated edits would change. */
function fingerprint({ kind, name, violation, instance }: Remark, spec: readonly string[]): string {
  return hashed([...spec, kind, name ?? "", instance ?? violation?.instance ?? ""].join("\u0000"));
}

/** Returns the spec's name and its sorted parameters. */
function configuration({ spec, parameters }: RunInfo): string[] {
  const given = Object.entries(parameters).map(([name, value]) => `${name}=${value}`);
  return [spec, given.sort().join(",")].filter((part) => part !== "");
}

/** Returns the 64-bit FNV-1a hash of the UTF-16 units, in hexadecimal. It is not cryptographic. */
function hashed(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (let at = 0; at < text.length; at++)
    hash = BigInt.asUintN(64, (hash ^ BigInt(text.charCodeAt(at))) * 0x100000001b3n);
  return hash.toString(16).padStart(16, "0");
}

function location(place: Place, { sourceRoot }: ReportInput, name: string | null): object {
  const path = repositoryPath(place.file, sourceRoot);
  return {
    physicalLocation: {
      artifactLocation: { uri: uriOf(path), uriBaseId: isAbsolute(path) ? undefined : "%SRCROOT%" },
      region: { startLine: place.line, startColumn: place.column, endLine: place.line },
    },
    logicalLocations: name === null ? undefined : [{ name, kind: "member" }],
  };
}

function notification(remark: Remark, input: ReportInput): object {
  return {
    descriptor: { id: ruleOf(remark, input.run.spec) },
    level: remark.level === "notice" ? "note" : remark.level,
    message: { text: plainText(remark.message, MESSAGE_MAX) },
    locations: [location(remark.place, input, remark.name)],
  };
}

function codeFlow(violation: Violation, input: ReportInput): object {
  const { trace } = violation;
  // Drop the beginning of a trace that is too long, because its end explains the failure.
  const first = Math.max(0, trace.length - FLOW_STEPS_MAX);
  const locations = trace
    .slice(first)
    .map((step, at) => flowStep(step, trace[first + at - 1], violation, input));
  return {
    message: { text: first === 0 ? "The trace" : `The last ${FLOW_STEPS_MAX} steps of the trace` },
    threadFlows: [{ id: "trace", locations }],
  };
}

function flowStep(
  step: TraceStep,
  before: TraceStep | undefined,
  violation: Violation,
  input: ReportInput,
): object {
  const { run } = input;
  const changes = changeSummaries(step, before, run).map(({ path, text }) => [
    path,
    { text: plainText(text, MESSAGE_MAX) },
  ]);
  const messages = messageSummaries(step, run).map((words) => words.join(" "));
  const { trace, ending } = violation;
  const isLast = step === trace.at(-1);
  const end = isLast && ending !== undefined ? [afterLast(ending, trace.length - 1)] : [];
  const text = [`${step.step}: ${stepName(step)}`, ...messages, ...end].join("; ");
  // The initial state has no action, so it uses the location of the violated property.
  const place = step.location ?? violation.location ?? { file: run.file, line: 1, column: 1 };
  return {
    location: { ...location(place, input, null), message: { text: plainText(text, MESSAGE_MAX) } },
    executionOrder: step.step,
    importance: step.relevant || isLast ? "essential" : "important",
    kinds: step.fault ? ["fault"] : ["step"],
    state: changes.length === 0 ? undefined : Object.fromEntries(changes),
  };
}

/**
 * Truncates a text, and breaks up SARIF's placeholders (`{0}`, section 3.11.5) and links (`[text](1)`, 3.11.6) with
 * spaces. The standard's own escapes are not used, because some viewers show them literally.
 */
function plainText(text: string, length: number): string {
  return truncated(text.replaceAll(/\{(\d+)\}/g, "{ $1 }").replaceAll("](", "] ("), length);
}

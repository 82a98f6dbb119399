/** The verdict as a sentence, for all report formats. It never claims more than "holds" within named bounds. */

import { bytes, capital, grouped, listed, plural, unbroken } from "../../base/text/layout.ts";
import { inLine } from "../../base/text/printable.ts";
import { isOfProperty, type Violation } from "../../engine/step/trace.ts";
import type { LibraryFinding } from "../../search/methods/simulation-result.ts";
import type { PropertyResult, SearchResult } from "../../search/result.ts";
import { assumedInWords, switchedOffInWords } from "../assumptions.ts";
import { type ConclusionKind, conclusionOf, lacksTemporal, onlyAssumes } from "../conclusion.ts";
import { failingDoubts } from "../doubts.ts";
import { formerModelInWords } from "../former-model.ts";
import { isTemporal, loopText } from "../lasso.ts";
import { isLeftOut, REFINES, type RunInfo, reduceOption } from "../run-info.ts";
import { oneOfEachGroup } from "../shortcuts.ts";
import { causesInWords } from "./findings.ts";
import { thrower } from "./headline.ts";
import type { Paragraph } from "./labels.ts";
import { findingsInWords, NO_PROOF, stallsInWords, toleratedInWords } from "./simulation-text.ts";
import { passInWords, tabledRows } from "./sizes-text.ts";
import { unlimitedInWords } from "./unlimited-text.ts";

/** Returns the verdict. If it claims that something holds, appends the assumptions behind that claim. */
export function verdictInWords(run: RunInfo, result: SearchResult): string {
  return [claimInWords(run, result), ...assumedInWords(conclusionOf(run, result).assumed)].join(" ");
}

/** Returns the verdict for a report that lists the assumptions itself. A command at its end gets its own line. */
export function verdictParagraphs(run: RunInfo, result: SearchResult): Paragraph[] {
  const text = claimInWords(run, result);
  const colon = text.search(ENDS_IN_COMMAND);
  return colon < 0 ? [text] : [text.slice(0, colon + 1), { code: inLine(text.slice(colon + 2)) }];
}

function claimInWords(run: RunInfo, result: SearchResult): string {
  const { kind, claimsAbsence, notChecked } = conclusionOf(run, result);
  // The table says what each row has checked, and with which faults.
  const isTabled = tabledRows(run, result).length > 0;
  const outcome = [
    outcomeInWords(kind, run, result),
    ...(isTabled ? [] : unlimitedInWords(run, result)),
    ...findingsInWords(result),
    ...causesInWords(result),
    ...toleratedInWords(result),
    ...(isTabled
      ? [...leftOutInWords(run), ...withdrawnInWords(run, result), ...ineffectiveInWords(result)]
      : skippingInWords({ run, result })),
    ...oneOfEachGroup(run.shortcuts?.switchedOff).map(switchedOffInWords),
    ...formerModelInWords(run),
  ].join(" ");
  const isAuditCut =
    run.implementation && run.audited && result.stopped?.by === "seconds" && result.states.queued === 0;
  const cut = isAuditCut && "The audit of the driver's digests did not finish.";
  if (!claimsAbsence) return [outcome, cut].filter(Boolean).join(" ");
  const uncovered =
    notChecked.values.length > 0 && `NOT ALL VALUES were explored: ${notChecked.values.join("; ")}.`;
  const audit = run.audited
    ? "Every step into a digest was followed by every input that the search gave there, and the answers agreed."
    : "They were NOT AUDITED, because of --no-audit.";
  const digests =
    run.implementation &&
    (run.implementation.lacksDigests
      ? `The driver of ${run.implementation.library} gives no digests, so each history of a node counted as a state of its own.`
      : `This verdict on ${run.implementation.library} rests on the driver's digests. ${audit}`);
  return [outcome, digests, uncovered, ...shortAuditInWords(result)].filter(Boolean).join(" ");
}

/** Returns the sentences of a verdict about the checks that the options left out. */
export function skippingInWords({ run, result }: { run: RunInfo; result: SearchResult }): string[] {
  return [...(result.failure === null ? leftOutInWords(run) : []), ...blindSpotsInWords({ run, result })];
}

/** Like `skippingInWords`, without the properties that the user has left out. */
export function blindSpotsInWords({ run, result }: { run: RunInfo; result: SearchResult }): string[] {
  const untested = result.failure === null ? noTemporalInWords(run, result) : [];
  return [
    ...untested,
    ...withdrawnInWords(run, result),
    ...skipIdleInWords(result),
    ...reduceInWords(run, result),
    ...ineffectiveInWords(result),
  ];
}

function leftOutInWords({ selected }: RunInfo): string[] {
  const { filter, leftOut = [] } = selected ?? {};
  if (filter === undefined || leftOut.length === 0) return [];
  const flags = [
    ...(filter.only === null ? [] : [`--only ${filter.only}`]),
    ...(filter.skipped.length === 0 ? [] : ["--skip-property"]),
  ];
  // A protocol may have dozens of lemmas.
  const isLong = filter.only === "guarantees" && leftOut.length > 1;
  const names = isLong ? `The other ${leftOut.length} properties` : listed(leftOut);
  return [`${names} ${leftOut.length === 1 ? "was" : "were"} NOT CHECKED (${flags.join(", ")}).`];
}

/** In a gate, another check of the spec settles this doubt, so that a check can wait for the first temporal property. */
function noTemporalInWords(run: RunInfo, result: SearchResult): string[] {
  if (!lacksTemporal(run, result)) return [];
  const { requiresProgress, declared } = run;
  const hasTemporal = declared.properties.some(({ kind }) => isTemporal(kind));
  const because = hasTemporal ? "no temporal property is selected" : "the spec has no temporal property";
  return [
    `${requiresProgress ? "--require-progress" : "--only temporal"} TESTED NOTHING, because ${because}.`,
  ];
}

function withdrawnInWords(run: RunInfo, { properties, failure }: SearchResult): string[] {
  const withdrawn = properties.filter((one) => isLeftOut(one) && one.why !== undefined);
  if (withdrawn.length === 0 || failure !== null) return [];
  const names = `${listed(withdrawn.map(({ name }) => name))} ${withdrawn.length === 1 ? "was" : "were"}`;
  const option = run.unlimitedRounds === undefined ? "" : ` (${reduceOption(run)})`;
  return [`${names} NOT CHECKED${option}, because ${withdrawn[0].why}.`];
}

function shortAuditInWords({ shortAudit }: SearchResult): string[] {
  if (shortAudit === undefined) return [];
  const states = plural(shortAudit.states, "state");
  return shortAudit.isComplete
    ? [`A search in memory has audited purity and symmetry in the whole model (${states}).`]
    : [
        `A search in memory has audited purity and symmetry in the first ${states}; the others were NOT AUDITED.`,
      ];
}

function skipIdleInWords({ skipIdle, failure }: SearchResult): string[] {
  return skipIdle === undefined || failure !== null ? [] : ["Deadlocks were NOT CHECKED (--skip-idle)."];
}

/** Says why an option has had no effect. */
function ineffectiveInWords({ skipIdle, reduce, failure }: SearchResult): string[] {
  if (failure !== null) return [];
  return [
    ...(skipIdle?.applied === false ? [`No steps were skipped, because ${skipIdle.because}.`] : []),
    ...(reduce?.applied === false ? [`The ordinary search ran, because ${reduce.because}.`] : []),
  ];
}

function reduceInWords(run: RunInfo, { reduce, failure, properties }: SearchResult): string[] {
  if (reduce === undefined || failure !== null) return [];
  const temporal = properties
    .filter((one) => isLeftOut(one) && one.why === undefined)
    .map(({ name }) => name);
  const others = `the temporal ${temporal.length === 1 ? "property" : "properties"} ${temporal.join(", ")}`;
  const unchecked = `Deadlocks${temporal.length === 0 ? "" : ` and ${others}`} were NOT CHECKED (${reduceOption(run)}).`;
  return [unchecked];
}

const ENDS_IN_COMMAND = /: npx dscheck (?!.*[.;] )/;

/** Returns the outcome in one sentence. A run that stopped at a limit says that it has no verdict. */
function outcomeInWords(kind: ConclusionKind, run: RunInfo, result: SearchResult): string {
  const { failure, stopped, violations } = result;
  if (failure !== null) {
    const where =
      failure.action === null || failure.message.includes(failure.action) ? "" : `action ${failure.action}: `;
    const report = failure.kind === "internal" ? " This is a bug in dscheck; please report it." : "";
    const message = unbroken(failure.message);
    // A user would copy a full stop with the command.
    if (report === "" && ENDS_IN_COMMAND.test(message)) return `FAILED: ${where}${message}`;
    return `FAILED: ${where}${message}.${report}`.replace(/([.!?])\.(?= |$)/, "$1");
  }
  const [first, ...later] = violations;
  if (first?.kind === "scenario")
    return `REPLAYED ${plural(first.trace.length - 1, "step")}: nothing fails in the last state.`;
  switch (kind) {
    case "holds":
    case "holds-within":
      return holdsInWords(kind === "holds-within", run, result);
    case "in-doubt":
      return inDoubtInWords(run, result);
    case "counted":
      return run.limitReaders === undefined
        ? "COUNTED the states only: no property was checked, and the deadlock check was off."
        : `COUNTED the states only: with ${reduceOption(run)}, the search does not cover the bounded models.`;
    case "refines":
    case "refines-within":
      return `REFINES${kind === "refines" ? "" : " WITHIN BOUNDS"}: ${run.meanings[REFINES]}. The abstract spec's fairness is not checked, so its liveness properties do not carry over.`;
    case "does-not-refine": {
      const others = later.length === 0 ? "" : ` ${violationsInWords(later, [])}`;
      return `DOES NOT REFINE after ${plural(first.trace.length - 1, "step")}: ${first.message.split("\n", 1)[0]}${others}`;
    }
    case "vacuous":
      return "VACUOUS: the map gives the same abstract state for all reachable states, so refinement says nothing.";
    case "unreached": {
      const names = result.properties.filter((p) => p.verdict === "unreached").map((p) => p.name);
      const within = result.bounds.some((bound) => bound.hit) ? " within the listed bounds" : "";
      return `UNREACHED: ${names.join(", ")} ${names.length === 1 ? "is" : "are"} not true in any reachable state${within}.`;
    }
    case "undecided":
      return undecidedInWords(result);
    case "nothing-new":
      return "NOTHING NEW was found by simulation: no verdict.";
    case "no-evidence":
      return `NO EVIDENCE: this simulation is no pass, because ${result.noEvidence}.`;
  }
  if (first !== undefined && result.findings) return newFindingsInWords(result.findings, first);
  if (first !== undefined) return violationsInWords(violations, result.properties);
  if (stopped === null) return `${kind.toUpperCase()}.`;
  return [stoppedInWords(run, stopped, result.sampled), ...unshownInWords(stopped)].join(" ");
}

function holdsInWords(isBounded: boolean, run: RunInfo, result: SearchResult): string {
  const rows = tabledRows(run, result);
  if (rows.length > 0) return `HOLDS${isBounded ? " WITHIN BOUNDS" : ""}: ${passInWords(rows)}.`;
  if (isBounded && result.states.queued > 0)
    return `HOLDS WITHIN BOUNDS: ${whatHolds(run, result)} in the states that were explored; TLCSet("exit") ended the search with ${plural(result.states.queued, "state")} still queued.`;
  if (onlyAssumes(run)) return "HOLDS: every assumption is true; the model has no behaviour.";
  const fair = inFairBehaviours(result);
  const initial = result.properties.filter(({ isInitial }) => isInitial).map(({ name }) => name);
  if (initial.length === 0)
    return isBounded
      ? `HOLDS WITHIN BOUNDS: ${whatHolds(run, result)}${fair && ` in every state${fair}`} within the listed bounds.`
      : `HOLDS: ${whatHolds(run, result)} in every reachable state${fair}.`;
  const hasOthers = initial.length < result.properties.length;
  const others = hasOthers ? `. The other properties hold in every reachable state${fair}` : "";
  const said = `${listed(initial)} ${initial.length === 1 ? "holds" : "hold"} in the initial states (later states are not checked)${others}`;
  return isBounded ? `HOLDS WITHIN BOUNDS: ${said}, within the listed bounds.` : `HOLDS: ${said}.`;
}

function inDoubtInWords({ doubts }: RunInfo, { verdict }: SearchResult): string {
  const { length } = failingDoubts(doubts);
  const within = verdict === "holds-within" ? " within the listed bounds" : "";
  return `IN DOUBT: no violation was found${within}, but ${plural(length, "doubt")} ${length === 1 ? "fails" : "fail"} the check.`;
}

function inFairBehaviours({ properties }: SearchResult): string {
  return properties.some((one) => isTemporal(one.kind) && !isLeftOut(one)) ? " and every fair behaviour" : "";
}

function whatHolds(run: RunInfo, result: SearchResult): string {
  const noDeadlock =
    result.excused === undefined && !result.mayBeStuck ? "no deadlock" : "no certain deadlock";
  if (result.properties.length === 0 && run.hasAssertions)
    return run.deadlockChecked ? `${noDeadlock}, and every assertion holds` : "every assertion holds";
  if (result.properties.length === 0) return `${noDeadlock} (no property was checked)`;
  if (result.properties.some(isLeftOut)) return "every checked property holds";
  if (run.selected === null || run.selected.leftOut?.length === 0) return "every property holds";
  return run.selected.checked === 1
    ? "the one checked property holds"
    : `the ${run.selected.checked} checked properties hold`;
}

function newFindingsInWords(findings: readonly LibraryFinding[], first: Violation): string {
  const names = findings.flatMap(({ name, newName = name, status }) =>
    status === "new" ? [`"${unbroken(newName)}"`] : [],
  );
  return `${verdictWord(first)}: ${plural(names.length, "new finding")}: ${listed(names)}.`;
}

function verdictWord(first: Violation): string {
  return first.kind === "deadlock" ? "DEADLOCK" : isError(first) ? "FAILED" : "VIOLATED";
}

function violationsInWords(violations: readonly Violation[], properties: readonly PropertyResult[]): string {
  const [first] = violations as readonly [Violation, ...Violation[]];
  if (first.kind === "no-progress") return `NO PROGRESS: ${stallsInWords(violations)}. ${NO_PROOF}`;
  const parts = violations.map((violation) => {
    const steps = violation.trace.length - 1;
    const { ending } = violation;
    if (ending !== undefined)
      return `${KIND_IN_WORDS[violation.kind](violation)}, because ${loopText(ending, steps)}`;
    const length = steps < 0 ? "" : ` after ${plural(steps, "step")}`;
    const thrown =
      violation.message === "" || violation.kind === "no-progress"
        ? ""
        : `: ${unbroken(violation.message).replace(/\.$/, "")}`;
    return `${KIND_IN_WORDS[violation.kind](violation)}${length}${thrown}`;
  });
  const untraced = properties.filter(
    ({ name, verdict }) => verdict === "violated" && !violations.some((one) => isOfProperty(one, name)),
  );
  const also =
    untraced.length === 0
      ? ""
      : ` Also violated: ${untraced.map(({ name }) => name).join(", ")} (--continue prints every trace).`;
  return `${verdictWord(first)}: ${parts.join("; ")}${parts.at(-1)!.endsWith("?") ? "" : "."}${also}`;
}

export function isError({ kind }: Violation): boolean {
  return kind === "action-error" || kind === "property-error";
}

const KIND_IN_WORDS: Readonly<Record<Violation["kind"], (violation: Violation) => string>> = {
  invariant: ({ property, isInitial }) => `${isInitial === true ? "property" : "invariant"} ${property}`,
  step: ({ property }) => `step property ${property}`,
  temporal: ({ property }) => `temporal property ${property}`,
  "no-progress": ({ property }) => `also, without proof, no progress towards ${property}`,
  deadlock: ({ message }) => (message === "" ? "no action is enabled" : "the protocol is stuck"),
  assertion: ({ property }) => `an assertion in action ${property}`,
  "action-error": ({ property }) => `action ${property} threw`,
  "property-error": (violation) => `${thrower({ ...violation, instance: "" })} threw`,
  scenario: ({ property }) => `a trace to ${property}`,
};

function unshownInWords({ unshown }: NonNullable<SearchResult["stopped"]>): string[] {
  return (unshown ?? []).map((network) => `The soundness test of m.ignore(${network}) did not finish.`);
}

function stoppedInWords(
  { limits }: RunInfo,
  stopped: NonNullable<SearchResult["stopped"]>,
  sampled: SearchResult["sampled"],
): string {
  const { by, message, growing, unended } = stopped;
  const raise = "Raise the limit, or make the model smaller.";
  const sentence = (why: string, advice: string): string => {
    if (unended !== undefined) return `${why.replace(/\.$/, "")}, because ${unended} did not return.`;
    return `${why} ${growing === "" ? advice : `${capital(growing)}.`}`.trimEnd();
  };
  switch (by) {
    case "interrupt":
      return sentence("INTERRUPTED: no verdict.", "");
    case "states":
      return sentence(`STOPPED at --max-states ${grouped(limits.states ?? 0)}: no verdict.`, raise);
    case "depth":
      return sentence(
        `STOPPED at --max-depth ${grouped(limits.depth ?? 0)}: no verdict. Deeper states were not explored.`,
        "Raise the limit, or bound the model instead.",
      );
    case "seconds":
      return sentence(`STOPPED at --max-seconds ${limits.seconds ?? 0}: no verdict.`, raise);
    case "memory":
      return sentence(
        `STOPPED at --max-memory ${bytes(limits.memoryBytes)}: no verdict.`,
        stopped.fewerWorkers === undefined ? raise : `${raise} ${stopped.fewerWorkers}.`,
      );
    case "sample":
      if (sampled === undefined) return `NOTHING FOUND by simulation: no verdict. ${capital(message)}.`;
      if (sampled.walks !== undefined)
        return `NOTHING FOUND by random walks of at most ${plural(sampled.walks.depth, "step")}: no verdict. Only the states, steps and cycles of these walks were checked.`;
      return `NOTHING FOUND by simulation: no verdict. Only some states were explored, chosen at random with seed ${sampled.seed}.`;
    case "bounds":
    case "capacity":
    case "disk":
      return `${message.replace(/^stopped/, "STOPPED")}.`;
  }
}

/** Describes temporal properties whose only counterexamples end at a bound, where the protocol might continue. */
function undecidedInWords({ stopped }: SearchResult): string {
  const undecided = stopped?.undecided ?? [];
  const names = undecided.map(({ property }) => property);
  const bounds = [...new Set(undecided.flatMap((one) => one.bounds))];
  const are = names.length === 1 ? "is" : "are";
  return `UNDECIDED: ${listed(names)} ${are} violated only by behaviours that stop at a bound (${bounds.join(", ")}). The real protocol might succeed beyond the bound, or never. To decide that, remove the bound and keep the model finite in another way, for example by storing each counter as its distance from the lowest counter. If the protocol really stops there, replace the bound with a guard in the action.`;
}

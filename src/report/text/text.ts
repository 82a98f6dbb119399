/**
 * The text report. It shows what was checked, then the counterexamples, then a summary: warnings, verdict and counts.
 * After a failure it adds the command that reproduces the run. It never claims more than "holds" within named bounds.
 */
import type { BoundResult, PropertyResult, SearchResult } from "../../search/result.ts";
import type { Violation } from "../../walk/trace.ts";
import { isTemporal, loopText } from "../lasso.ts";
import { bytes, capital, columns, duration, grouped, hang, listed, plural, unbroken } from "../layout.ts";
import { logLine } from "../printable.ts";
import {
  assumedInWords,
  dependencyText,
  type Expected,
  isComplete,
  type RunInfo,
  sawAll,
  unsoundReduction,
} from "../run-info.ts";
import { storyOf } from "../story.ts";
import { warningsOf, warningText } from "../warnings.ts";
import { faultsInWords } from "./faults-text.ts";
import { speedAdvice } from "./speed-advice.ts";
import { type TextOptions, thrower, violationLines } from "./trace-text.ts";

export type { TextOptions } from "./trace-text.ts";

/** Returns the whole report, ending with a line break. */
export function textReport(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  options: TextOptions,
): string {
  const blocks: string[][] = [];
  if (!options.quiet) {
    blocks.push(titleLines(run, result, options));
    const origin = result.sampled === undefined ? "search" : result.sampled.walks ? "walk" : "simulation";
    for (const violation of result.violations) blocks.push(violationLines(violation, run, options, origin));
    if (result.properties.length > 0 && origin !== "walk") blocks.push(propertyLines(run, result, options));
    if (options.coverage === true) blocks.push(actionLines(result, options));
  }
  blocks.push(lastLines(run, result, expected, options));
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

/** If the traces have more steps than this in total, the causes of the failures are repeated next to the verdict. */
const STEPS_SEEN = 8;
const STORIES_MAX = 3;

/** Returns one sentence for each failure, to repeat its cause next to the verdict. Returns none for short traces. */
function repeatedStories(run: RunInfo, violations: readonly Violation[]): string[] {
  if (violations.reduce((sum, { trace }) => sum + trace.length - 1, 0) <= STEPS_SEEN) return [];
  const stories = violations.flatMap((violation) => {
    const [first = ""] = violation.isCutShort === true ? [] : storyOf(violation, run);
    const named =
      violations.length > 1 ? first.replace(/^It /, `${violation.property}${violation.instance} `) : first;
    return named === "" ? [] : [named];
  });
  return stories.slice(0, STORIES_MAX);
}

function titleLines(run: RunInfo, result: SearchResult, { paint, width }: TextOptions): string[] {
  const settings = [
    ...Object.entries(run.parameters).map(([name, value]) => `${name}=${value}`),
    ...(result.symmetry.length > 0
      ? [`symmetry of ${result.symmetry.join(", ")}`]
      : isComplete(result)
        ? ["no symmetry"]
        : []),
  ];
  return [
    paint.strong(logLine(`${run.spec}  ${run.file}`)),
    ...(settings.length === 0 ? [] : hang("  ", settings.join("  "), width)),
  ];
}

/** Lists the properties with their verdicts. After a violation, undecided properties are only counted. */
function propertyLines(run: RunInfo, result: SearchResult, { paint, width }: TextOptions): string[] {
  const steps = new Map(result.reached.map(({ property, steps }) => [property, steps]));
  const threw = new Set(result.violations.filter(isError).map((violation) => violation.property));
  const shown = result.violations.length === 0 ? result.properties : result.properties.filter(isDecided);
  const rows = shown.map((property) => [
    property.name,
    property.role ??
      (property.isInitial
        ? "initial states only"
        : property.kind === "step"
          ? "step property"
          : property.kind),
    threw.has(property.name)
      ? "THREW"
      : propertyVerdict(property, steps.get(property.name) ?? null, sawAll(result)),
  ]);
  const rest = result.properties.filter(({ verdict }) => verdict === "undecided").length;
  // Suggest --continue only if the search stopped at the violation. It would not help after a stop at a limit.
  const why = unsoundReduction(run, result);
  const hint =
    why !== null
      ? `: ${why}`
      : result.stopped === null
        ? "; with --continue the search goes on until they are"
        : "";
  const more = result.violations.length === 0 || rest === 0 ? [] : [`  ${rest} not decided${hint}`];
  return [paint.strong("Properties"), ...columns(rows, "  ", width), ...more];
}

/** Lists the coverage of each action. Like TLC's coverage, but it counts states rather than expressions. */
function actionLines({ coverage }: SearchResult, { paint, width }: TextOptions): string[] {
  const rows = Object.entries(coverage.actions).map(([name, { enabled, generated }]) => [
    name,
    `enabled in ${plural(enabled, "state")}`,
    `${plural(generated, "step")}`,
  ]);
  return [paint.strong("Actions"), ...columns(rows, "  ", width)];
}

function isDecided({ verdict }: PropertyResult): boolean {
  return verdict !== "undecided" && verdict !== "not-checked";
}

function propertyVerdict({ verdict, why }: PropertyResult, steps: number | null, complete: boolean): string {
  switch (verdict) {
    case "holds":
      return complete ? "holds" : "holds so far";
    case "reached":
      return steps === null ? "reached" : `reached in ${plural(steps, "step")}`;
    case "unreached":
      return complete ? "NOT REACHED" : "not reached so far";
    case "violated":
      return "VIOLATED";
    case "vacuous":
      return complete ? `vacuous: ${why ?? "its premise was never true"}` : "vacuous so far";
    case "not-checked":
      return "not checked: the parameters are too small for it";
    case "undecided":
      return "undecided";
  }
}

function lastLines(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  options: TextOptions,
): string[] {
  const { paint, width } = options;
  const { states } = result;
  const good = result.verdict === "holds" || result.verdict === "holds-within";
  const unsure = result.verdict === "stopped";
  const colour = good ? paint.good : unsure ? paint.unsure : paint.bad;
  // Warnings go right above the verdict, because they qualify it.
  const warnings = warningsOf(run, result).flatMap((one) => hang("Warning   ", warningText(one), width));
  const verdict = hang("Verdict   ", verdictInWords(run, result), width);
  const lines = [...warnings.map(paint.unsure), ...verdict.map(colour)];
  const say = (label: string, texts: readonly string[]): void => {
    texts.forEach((text, at) => {
      lines.push(...hang((at === 0 ? label : "").padEnd(10), text, width));
    });
  };
  say("Why", repeatedStories(run, result.violations));
  if (result.stopped !== null && TOO_LARGE.has(result.stopped.by))
    say("Smaller", [smallerModel(run, options)]);
  if (expected !== null) say("Expected", [`${expected.outcome}: ${expected.met ? "met" : "NOT MET"}`]);
  // A failed or interrupted search may not know its bounds, so omit the line rather than print "none".
  if (result.bounds.length > 0 || isComplete(result)) say("Bounds", [boundsInWords(result)]);
  if (run.faults !== undefined) say("Faults", faultsInWords(run.faults));
  say("Coverage", coverage(run, result));
  const walks = result.sampled?.walks;
  say("States", [
    walks !== undefined
      ? `${grouped(states.generated)} generated in ${plural(walks.count, "random walk")} with seed ${result.sampled!.seed}; none stored`
      : `${grouped(states.generated)} generated, ${grouped(states.distinct)} distinct, ${grouped(states.queued)} ${result.sampled === undefined ? "queued" : "not gone on from"}; stored exactly, not as hashes`,
  ]);
  const levels = states.generated === 0 ? 0 : states.depth + 1;
  say("Depth", [`${plural(states.depth, "step")} (TLC counts states: ${grouped(levels)})`]);
  // In a small model the tables are mostly empty, so bytes per state would mislead.
  const perState =
    states.distinct < 10_000 || result.memory.bytesPerState === 0
      ? ""
      : `, ${Math.round(result.memory.bytesPerState)} bytes a state`;
  const { diskBytes } = result.memory;
  const onDisk = diskBytes === undefined ? "" : `; on disk ${bytes(diskBytes)}`;
  say("Time", [
    `${duration(result.seconds)} with ${plural(result.workers, "worker")}; memory ${bytes(result.memory.peakBytes)}${onDisk}${perState}`,
  ]);
  if (result.inOrder !== undefined && walks === undefined)
    say("Order", [
      `one worker, no cache and no audit, as ${result.inOrder} depends on the order of the search`,
    ]);
  if (result.splitVariables !== undefined)
    say("Split", [`${listed(result.splitVariables)}: read and stored by key`]);
  const faster = speedAdvice(result, options.recipes);
  if (faster.length > 0) say("Faster", faster);
  if (!good || expected?.met === false)
    lines.push(
      "",
      result.violations.length === 0 ? "To run this again:" : "To print this again:",
      run.command,
    );
  return lines;
}

/** The stop reasons which mean that the model is too large for the available space or time. */
const TOO_LARGE: ReadonlySet<string> = new Set(["states", "depth", "seconds", "memory", "capacity", "disk"]);

function smallerModel({ networks, declared }: RunInfo, { recipes = "RECIPES.md" }: TextOptions): string {
  if (declared.notation !== undefined)
    return "Lower constants with --set, or add a CONSTRAINT or SYMMETRY to the configuration.";
  const ignore = "Drop messages that can do nothing any more, with m.ignore, and see";
  return `${networks.length === 0 ? "See" : ignore} "Specs that are fast" in ${recipes}.`;
}

/** Returns the verdict. If it claims that something holds, appends the assumptions behind that claim. */
export function verdictInWords(run: RunInfo, result: SearchResult): string {
  const outcome = outcomeInWords(run, result);
  const isAbsent = isComplete(result) || result.properties.some(({ verdict }) => verdict === "holds");
  if (!isAbsent) return outcome;
  const uncovered = run.uncovered && `NOT ALL VALUES are covered: ${run.uncovered.join("; ")}.`;
  return [outcome, run.assumed && assumedInWords(run.assumed), uncovered].filter(Boolean).join(" ");
}

/** Returns the outcome in one sentence. A run that stopped at a limit says that it has no verdict. */
function outcomeInWords(run: RunInfo, result: SearchResult): string {
  const { failure, stopped, violations } = result;
  if (failure !== null) {
    const where =
      failure.action === null || failure.message.includes(failure.action) ? "" : `action ${failure.action}: `;
    const report = failure.kind === "internal" ? " This is an error in dscheck; please report it." : "";
    return `FAILED: ${where}${unbroken(failure.message)}.${report}`.replace(/([.!?])\.(?= |$)/, "$1");
  }
  if (violations.length > 0) return violationsInWords(violations, result.properties);
  if (isComplete(result) && run.declared.notation !== undefined && run.declared.variables.length === 0)
    return "HOLDS: every assumption is true; the module has no variables.";
  if (isComplete(result) && result.properties.length === 0 && !run.deadlockChecked)
    return "COUNTED, nothing else: no property was checked, and deadlocks were not looked for.";
  if (result.verdict === "holds-within" && result.states.queued > 0)
    return `HOLDS WITHIN BOUNDS: ${whatHolds(run, result)} in the states that were explored; TLCSet("exit") ended the search with ${plural(result.states.queued, "state")} left.`;
  const initial = result.properties.filter(({ isInitial }) => isInitial).map(({ name }) => name);
  if (initial.length > 0 && (result.verdict === "holds" || result.verdict === "holds-within")) {
    const others =
      initial.length === result.properties.length
        ? ""
        : `; the other properties hold in every reachable state${inFairRuns(result)}`;
    const said = `${listed(initial)} ${initial.length === 1 ? "holds" : "hold"} in the initial states, and no later state was checked for that${others}`;
    return result.verdict === "holds"
      ? `HOLDS: ${said}; no bound cut anything off.`
      : `HOLDS WITHIN BOUNDS: ${said}, within the bounds below.`;
  }
  switch (result.verdict) {
    case "holds":
      return `HOLDS: ${whatHolds(run, result)} in every reachable state${inFairRuns(result)}; no bound cut anything off.`;
    case "holds-within":
      return `HOLDS WITHIN BOUNDS: ${whatHolds(run, result)} in every state${inFairRuns(result)} that is reachable within the bounds below.`;
    case "unreached": {
      const names = result.properties.filter((p) => p.verdict === "unreached").map((p) => p.name);
      const within = result.bounds.some((bound) => bound.hit) ? " within the bounds below" : "";
      return `UNREACHED: ${names.join(", ")} ${names.length === 1 ? "is" : "are"} true in no reachable state${within}.`;
    }
    default:
      return stopped === null
        ? `${result.verdict.toUpperCase()}.`
        : stopped.by === "bounds"
          ? undecidedInWords(result)
          : [stoppedInWords(run, stopped, result.sampled), ...unshownInWords(stopped)].join(" ");
  }
}

function inFairRuns({ properties }: SearchResult): string {
  return properties.some(({ kind }) => isTemporal(kind)) ? " and every fair run" : "";
}

function whatHolds(run: RunInfo, result: SearchResult): string {
  if (result.properties.length === 0) return "no deadlock (no property was checked)";
  if (run.selected === null) return "every property holds";
  return run.selected.checked === 1
    ? "the one property checked holds"
    : `the ${run.selected.checked} properties checked hold`;
}

function violationsInWords(violations: readonly Violation[], properties: readonly PropertyResult[]): string {
  const [first] = violations as readonly [Violation, ...Violation[]];
  const word = first.kind === "deadlock" ? "DEADLOCK" : isError(first) ? "FAILED" : "VIOLATED";
  const parts = violations.map((violation) => {
    const steps = violation.trace.length - 1;
    const { ending } = violation;
    if (ending !== undefined)
      return `${KIND_IN_WORDS[violation.kind](violation)}, as ${loopText(ending, steps)}`;
    const length = steps < 0 ? "" : ` after ${plural(steps, "step")}`;
    const thrown = violation.message === "" ? "" : `: ${unbroken(violation.message).replace(/\.$/, "")}`;
    return `${KIND_IN_WORDS[violation.kind](violation)}${length}${thrown}`;
  });
  const untraced = properties.filter(
    ({ name, verdict }) => verdict === "violated" && !violations.some((v) => v.property === name),
  );
  const also =
    untraced.length === 0
      ? ""
      : ` Also violated: ${untraced.map(({ name }) => name).join(", ")} (--continue prints every trace).`;
  return `${word}: ${parts.join("; ")}.${also}`;
}

function isError({ kind }: Violation): boolean {
  return kind === "action-error" || kind === "property-error";
}

const KIND_IN_WORDS: Readonly<Record<Violation["kind"], (violation: Violation) => string>> = {
  invariant: ({ property, isInitial }) => `${isInitial === true ? "property" : "invariant"} ${property}`,
  step: ({ property }) => `step property ${property}`,
  temporal: ({ property }) => `temporal property ${property}`,
  deadlock: () => "no action is enabled",
  assertion: ({ property }) => `an assertion in action ${property}`,
  "action-error": ({ property }) => `action ${property} threw`,
  "property-error": (violation) => `${thrower({ ...violation, instance: "" })} threw`,
  scenario: ({ property }) => `a trace to ${property}`,
};

function unshownInWords({ unshown }: NonNullable<SearchResult["stopped"]>): string[] {
  return (unshown ?? []).map((network) => `m.ignore(${network}) was not shown to be right.`);
}

function stoppedInWords(
  { limits }: RunInfo,
  stopped: NonNullable<SearchResult["stopped"]>,
  sampled: SearchResult["sampled"],
): string {
  const { by, message, growing, unended } = stopped;
  const raise = "Raise it, or make the model smaller.";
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
        `STOPPED at --max-depth ${grouped(limits.depth ?? 0)}: no verdict, deeper states were not explored.`,
        "Raise it, or bound the model instead.",
      );
    case "seconds":
      return sentence(`STOPPED at --max-seconds ${limits.seconds ?? 0}: no verdict.`, raise);
    case "memory":
      return sentence(`STOPPED at --max-memory ${bytes(limits.memoryBytes)}: no verdict.`, raise);
    case "sample":
      if (sampled!.walks !== undefined)
        return `NOTHING FOUND by random walks of at most ${plural(sampled!.walks.depth, "step")}, which prove nothing: no verdict. Only their states, steps and cycles were checked.`;
      return `NOTHING FOUND by simulation, which proves nothing: no verdict. It went on from some ${grouped(sampled!.width)} states of each level, chosen at random with seed ${sampled!.seed}; what only the others lead to was not seen.`;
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
  return `UNDECIDED: ${listed(names)} ${are} broken only by runs that a bound ends (${bounds.join(", ")}). Let them go on, as with terms relative to the least, or let a guard end them.`;
}

function boundsInWords({ bounds, states }: SearchResult): string {
  const hit = bounds.filter((bound) => bound.hit);
  if (hit.length === 0) return bounds.length === 0 ? "none declared" : "none cut anything off";
  const ends =
    states.boundTerminal === 0
      ? ""
      : `; ${plural(states.boundTerminal, "state")} had no successor because of them`;
  return `${hit.map(boundInWords).join(", ")} cut something off${ends}`;
}

function boundInWords({ name, kind, limit }: BoundResult): string {
  const what = kind === "bound" ? "" : kind === "fault" ? " (faults)" : ` (${kind})`;
  return `${name}${limit === null ? "" : `=${grouped(limit)}`}${what}`;
}

/** Returns the "Coverage" lines: the goals reached, and any gaps in the verdict that no warning already reports. */
function coverage(run: RunInfo, result: SearchResult): string[] {
  const named = (verdict: PropertyResult["verdict"]): string[] =>
    result.properties.filter((property) => property.verdict === verdict).map((property) => property.name);
  const never = Object.entries(result.coverage.actions)
    .filter(([, { enabled }]) => enabled === 0)
    .map(([name]) => name);
  const reached = result.reached
    .filter(({ steps }) => steps !== null)
    .map(({ property, steps }) => `${property} in ${plural(steps!, "step")}`);
  const [vacuous, notChecked] = [named("vacuous"), named("not-checked")];
  const texts: string[] = [];
  if (run.startAfter !== undefined)
    texts.push(
      `the search began after ${plural(run.startAfter.length, "given step")}, and saw only what follows: ${run.startAfter.join(", ")}`,
    );
  if (never.length === 0 && Object.keys(result.coverage.actions).length > 0)
    texts.push(`every action was enabled in some state`);
  if (!sawAll(result)) {
    if (never.length > 0) texts.push(`never enabled so far: ${never.join(", ")}`);
    if (vacuous.length > 0) texts.push(`premise never true so far: ${vacuous.join(", ")}`);
  }
  if (notChecked.length > 0)
    texts.push(`not checked, the parameters are too small: ${notChecked.join(", ")}`);
  if (reached.length > 0) texts.push(`reached: ${reached.join(", ")}`);
  if (run.selected !== null)
    texts.push(`only ${run.selected.checked} of ${run.selected.declared} properties checked (--property)`);
  for (const { property, reductions } of run.selected?.added ?? [])
    texts.push(`${property} among them, which was not selected: ${dependencyText(reductions)}`);
  for (const { network, because } of result.ignoreOff ?? [])
    texts.push(`m.ignore(${network}) was off in this check: ${because}`);
  if (!run.deadlockChecked)
    texts.push(
      `deadlocks were not looked for (${run.declared.notation === undefined ? "" : "CHECK_DEADLOCK FALSE or "}--no-deadlock)`,
    );
  // Omit the audit line if a TLA+ spec had nothing to audit: only evaluations that may break symmetry are audited.
  if (result.audit !== undefined && (result.audit.runs > 0 || run.declared.notation === undefined)) {
    const { audited, runs } = result.audit;
    texts.push(
      `symmetry and purity: checked for ${grouped(audited)} of ${grouped(runs)} remembered runs of actions`,
    );
  }
  if (!run.audited)
    texts.push(
      `purity and symmetry were not audited (${run.trustsSymmetry ? "--trust-symmetry" : "--no-audit"})`,
    );
  const crossCheck =
    run.view !== undefined
      ? `states with the same VIEW ${run.view} count as one; no second opinion`
      : run.hasLevel && result.inOrder === undefined
        ? 'no second opinion, as the spec uses TLCGet("level")'
        : crossCheckText(result);
  if (crossCheck !== null && !run.trustsSymmetry) texts.push(crossCheck);
  return texts;
}

function crossCheckText({ secondOpinion: crossCheck, states, inOrder }: SearchResult): string | null {
  if (states.generated === 0) return null;
  if (crossCheck === null)
    return inOrder === undefined ? "no second opinion, as not all states were in memory" : null;
  if (crossCheck === undefined || crossCheck.states === 0) return null;
  if (states.distinct === 1) return "second opinion: the only state agrees (safety only)";
  const looked =
    crossCheck.states === states.distinct
      ? `all ${plural(states.distinct, "state")}`
      : `${grouped(crossCheck.states)} of ${plural(states.distinct, "state")}${states.queued === 0 ? ", at all depths," : ""}`;
  return `second opinion: ${looked} agree (safety only)`;
}

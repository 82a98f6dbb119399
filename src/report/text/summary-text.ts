/** The labelled lines at the end of a text report. Every kind of result has them in one order, with the verdict last. */

import { bytes, duration, grouped, plural } from "../../base/text/layout.ts";
import type { SearchResult } from "../../search/result.ts";
import { conclusionOf } from "../conclusion.ts";
import { setsInWords } from "../counts.ts";
import { doubtsInWords } from "../doubts.ts";
import { type Advice, type Expected, type RunInfo, usersCommand } from "../run-info.ts";
import { adviceInWords, claimParagraphs } from "./claim-text.ts";
import { doubtLines } from "./doubts-text.ts";
import { labelled, type Paragraph, type ReportLabel } from "./labels.ts";
import { bottleneckInWords, sizeInWords } from "./size-text.ts";
import { sizeTableLines, tabledRows } from "./sizes-text.ts";
import { causeLines, type TextOptions } from "./trace-text.ts";

/** Only `--verbose` prints more advice. A search without a verdict has room for a second remedy. */
const ADVICE_MAX = { usual: { entries: 2, commands: 1 }, stopped: { entries: 3, commands: 2 } };

export function summaryLines(
  run: RunInfo,
  result: SearchResult,
  expected: Expected | null,
  options: TextOptions,
): string[] {
  const { paint, width, compact = false, hasCommands = !compact } = options;
  const row = (label: ReportLabel, paragraphs: readonly Paragraph[]) => labelled(label, paragraphs, width);
  const { violations } = result;
  const { verdict, kind, ...judgement } = conclusionOf(run, result);
  const isPass = judgement.isPass && kind !== "in-doubt";
  const colour = isPass ? paint.good : verdict === "stopped" ? paint.unsure : paint.bad;
  const claim = claimParagraphs(run, result, expected, compact);
  const explained =
    result.findings === undefined && (violations.length === 1 || options.quiet) ? violations : [];
  const sizes = compact ? tabledRows(run, result) : (run.sizes?.rows ?? []);
  const all = run.advice ?? [];
  const advice = compact ? firstAdvice(all, ADVICE_MAX[verdict === "stopped" ? "stopped" : "usual"]) : all;
  const isShort = compact && (sizes.length > 0 || violations.length > 0);
  // The same command with --verbose need not find the failure of a simulation again.
  const isByChance =
    violations.length > 0 && (result.simulation ?? result.sampled) !== undefined && run.sizes === undefined;
  const hasCommand = (!isPass || expected?.met === false) && (hasCommands || isByChance);
  const ofMain = sizes.length > 0 && judgement.isPass ? " (main)" : "";
  const counts = countsInWords(result, compact).map((text, at) => (at === 0 ? text + ofMain : text));
  const causes = explained.flatMap((one) =>
    causeLines(one, run, { ...options, omitsWrites: compact && !options.quiet }),
  );
  return [
    ...causes,
    ...(sizes.length === 0 ? [] : sizeTableLines(run, sizes, width)),
    ...row("Checked", claim.checked),
    ...row("Bounds", claim.bounds),
    ...row("Faults", claim.faults),
    ...row("Tried", claim.tried),
    ...row("Left out", claim.leftOut),
    ...row("Assumed", claim.assumed),
    ...row("Search", claim.search),
    ...row(result.reduce?.sets === undefined ? "States" : "Sets", counts),
    ...row("Size", sizeOfRun(run, result)),
    ...row("Time", isShort ? [] : [timeInWords(result, compact)]),
    ...row("Next", adviceInWords(advice)),
    ...row("Command", hasCommand ? [{ code: usersCommand(run) }] : []),
    ...row("Debug", run.debugCommand === undefined || !hasCommands ? [] : [{ code: run.debugCommand }]),
    ...doubtLines(run.doubts ?? {}, options, doubtsInWords(run.doubts, compact)),
    ...row("Verdict", claim.verdict).map(colour),
  ];
}

function firstAdvice(advice: readonly Advice[], { entries, commands }: typeof ADVICE_MAX.usual): Advice[] {
  const shown: Advice[] = [];
  for (const one of advice.slice(0, entries)) {
    const room = commands - shown.flatMap((earlier) => earlier.commands).length;
    if (one.commands.length === 0 || room > 0) shown.push({ ...one, commands: one.commands.slice(0, room) });
  }
  return shown;
}

function sizeOfRun({ declared }: RunInfo, { census, simulation, bottleneck }: SearchResult): string[] {
  if (bottleneck !== undefined) return [bottleneckInWords(bottleneck)];
  if (census === undefined || simulation !== undefined) return [];
  return [
    sizeInWords(census, (action) => declared.actions.find(({ name }) => name === action)?.location ?? null),
  ];
}

function countsInWords({ states, sampled, reduce }: SearchResult, compact: boolean): string[] {
  // Scripts may read this line, so the cases of a search by paths keep its form.
  if (reduce?.sets !== undefined && reduce.paths !== undefined)
    return [`${setsInWords(reduce.sets)}; each is a case`];
  if (reduce?.sets !== undefined)
    return [
      `${setsInWords(reduce.sets)}; ${compact ? "each is a set of states" : "sets of states, stored exactly, not as hashes"}`,
    ];
  const queued = `${grouped(states.queued)} ${sampled === undefined ? "queued" : "not explored"}`;
  const counts =
    sampled?.walks === undefined
      ? `${grouped(states.generated)} generated, ${grouped(states.distinct)} distinct, ${queued}`
      : `${grouped(states.generated)} generated in ${plural(sampled.walks.count, "random walk")} with seed ${sampled.seed}`;
  if (compact) return [`${counts}; depth ${grouped(states.depth)}`];
  const levels = states.generated === 0 ? 0 : states.depth + 1;
  return [
    `${counts}; ${sampled?.walks ? "none stored" : "stored exactly, not as hashes"}`,
    `depth: ${plural(states.depth, "step")} (TLC would report depth ${grouped(levels)})`,
  ];
}

function timeInWords({ seconds, workers, memory, states, reduce }: SearchResult, compact: boolean): string {
  const disk = memory.diskBytes === undefined ? "" : `; on disk ${bytes(memory.diskBytes)}`;
  const time = `${duration(seconds)} with ${plural(workers, "worker")}; memory ${bytes(memory.peakBytes)}${disk}`;
  // In a small model the tables are mostly empty, so bytes per state would mislead.
  const hasSize = !compact && !reduce?.sets && states.distinct >= 10_000 && memory.bytesPerState > 0;
  return hasSize ? `${time}, ${Math.round(memory.bytesPerState)} bytes per state` : time;
}

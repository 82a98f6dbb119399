/** `dscheck ci`: runs the checks of a configuration as a gate for changes. */

import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../base/os/interrupt.ts";
import { displayPath, realPath } from "../../base/os/paths.ts";
import { hang, plural } from "../../base/text/layout.ts";
import { type Base, baseOfEnvironment, readBase } from "../../changes/gate/base-revision.ts";
import { cacheDirectory } from "../../changes/gate/cache-directory.ts";
import {
  branchWarnings,
  type ChangeReport,
  changeLines,
  isRefused,
  judgedLines,
  labelInWords,
  weakerText,
} from "../../changes/gate/change/change-text.ts";
import { gateChangeOf, judgeChange, openingOf, recordingBranches } from "../../changes/gate/change/review.ts";
import { type WeakerRule, weakerRuleOf } from "../../changes/gate/change/weaker-rule.ts";
import { CiCheckpoints } from "../../changes/gate/checkpoints.ts";
import { withDoubtFlags } from "../../changes/gate/doubts.ts";
import { rowWithNextSteps } from "../../changes/gate/failure/next-steps.ts";
import { boundedCheck } from "../../changes/gate/fallback/bounded-check.ts";
import { runGate } from "../../changes/gate/gate-run.ts";
import { type CiRow, ciEnd, ciReport, ciRowLines, overallVerdict } from "../../changes/gate/gate-text.ts";
import { configFile, type LoadedConfig, readConfig } from "../../changes/gate/load-config.ts";
import { footnoteLines } from "../../changes/gate/log/footnotes.ts";
import { progressOf } from "../../changes/gate/log/progress.ts";
import { nameColumnsOf } from "../../changes/gate/log/table.ts";
import type { CiCheck } from "../../changes/gate/recorded-check.ts";
import { clearReports, isOnGithub, reportToGithub, writeReports } from "../../changes/gate/reports.ts";
import { resultCache } from "../../changes/gate/result-cache.ts";
import { type CiOptions, type LookedUp, lookUp } from "../../changes/gate/run-check.ts";
import { walkFlagsOf, withWalkFlags } from "../../changes/gate/simulation.ts";
import { ciTypes } from "../../changes/gate/type-checks.ts";
import { uncoveredIn } from "../../changes/gate/uncovered.ts";
import { repositoryRoot } from "../../changes/revisions/git.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { givenWords, rawOptions, resources } from "../../check/command-line/raw-options.ts";
import { documentText, paint, print, printOn, warn, width } from "../../check/command-line/terminal.ts";
import { withUnwritten } from "../../check/command-line/unwritten.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { checkOptions } from "../../check/options/options.ts";
import { annotation } from "../../report/formats/github.ts";
import type { ProgressLine } from "../../report/progress/progress.ts";
import type { SourceRoot } from "../../report/source-root.ts";
import { paintFor } from "../../report/text/style.ts";
import { didYouMean } from "../../spec/did-you-mean.ts";

export async function ciCommand(given: CommandArguments, json: boolean): Promise<number> {
  try {
    return await ci(given, json);
  } catch (error) {
    if (isOnGithub(process.env) && error instanceof UserError && error.place !== null) {
      const root = rootOf(process.cwd());
      const line = annotation("error", error.place, "dscheck ci cannot run", error.message, root);
      (json ? process.stderr : process.stdout).write(`${line}\n`);
    }
    throw error;
  }
}

async function ci(given: CommandArguments, json: boolean): Promise<number> {
  const { values, flags } = given;
  if (json && flags.has("verbose"))
    throw wrongOption("--verbose has no effect with --format json; remove one");
  // Validate the options now, before any check runs.
  const { search, types, notePolicy } = checkOptions({ ...rawOptions(given), seed: undefined }, "command");
  const config = await readConfig(configFile(values.get("config")?.[0] ?? null), search.secondsMax);
  const isSelected = selectionOf(given.specs, config);
  const walkFlags = walkFlagsOf(given, config.checks);
  const weakerRule = weakerRuleOf(given, process.env);
  const base = await baseFor(given, config, weakerRule);
  clearReports(config);
  const colours = paint();
  const sourceRoot = rootOf(config.directory);
  interruptible();
  const cacheRoot = cacheDirectory(given, config.directory);
  const cache = cacheRoot === null ? null : resultCache(cacheRoot, warn);
  const checkpoints =
    cacheRoot === null || cacheRoot.isReadOnly
      ? null
      : new CiCheckpoints(cacheRoot.directory, config, base, warn);
  const sources = { cache, base, changedOnly: flags.has("changed-only") };
  const typesOf = ciTypes({ flag: types, config: config.types }, interrupted);
  const checks = await lookUp(
    config.checks.map((check) => withWalkFlags(withDoubtFlags(check, notePolicy), walkFlags)),
    sources,
    async (check) => (isSelected(check) ? typesOf(check) : undefined),
  );
  const gate = await gateChangeOf(base, config, checks, weakerRule);
  const opening = [...(gate === null ? [] : changeLines(openingOf(gate), colours, width())), titleOf(config)];
  if (!json) await printOn(`${opening.join("\n")}\n`);
  await refuseWrong(checks.filter(({ check }) => isSelected(check)));
  checkpoints?.removeGone();
  const progress = new Map<number, ProgressLine>();
  const isVerbose = flags.has("verbose");
  const nameColumns = nameColumnsOf([...config.checks, ...config.scenarios]);
  const style = { paint: colours, nameColumns, isVerbose };
  const newProgress = (check: CiCheck): ProgressLine =>
    progressOf(process.stderr, check, { checkCount: checks.length, isVerbose });
  const advised = (row: CiRow): CiRow => rowWithNextSteps(row, config, repeatedWords(given));
  const measured = await recordingBranches(checks, base);
  const endsAt = performance.now() + 1000 * (search.secondsMax ?? Number.POSITIVE_INFINITY);
  const options: CiOptions = {
    isSelected,
    ...sources,
    checkpoints,
    failFast: flags.has("fail-fast"),
    resources: resources(given),
    secondsMax: search.secondsMax,
    signal: interrupted,
    onProgress: (check, now) => progress.getOrInsertComputed(check.index, () => newProgress(check)).show(now),
    onRow: (row) => {
      for (const line of progress.values()) line.clear();
      // The terminal has echoed "^C", which would shift the row.
      const start = interrupted.aborted && process.stdout.isTTY ? "\r" : "";
      if (!json) void printOn(`${start}${ciRowLines(advised(row), style).join("\n")}\n`);
    },
  };
  const found = await runGate(measured, config.scenarios, options);
  const finished = { config, checks: measured, rows: found, options, endsAt, warn };
  const reviewed = gate && (await judgeChange(gate, { ...finished, base: base! }));
  base?.[Symbol.dispose]();
  await stopHandlingInterrupts();
  const rows = found.map(advised).map((row) => ({
    ...row,
    input: row.input && { ...row.input, sourceRoot, ...(row.name !== row.signature && { name: row.name }) },
  }));
  const change = reviewed && { ...reviewed.report, sourceRoot };
  const footnotes = [
    ...(isVerbose ? [] : footnoteLines(rows)),
    ...(change === null ? [] : judgedLines(change, reviewed!.judged, colours, width())),
  ];
  return conclude({ config, base, rows, change, footnotes }, json);
}

interface FinishedGate {
  readonly config: LoadedConfig;
  readonly base: Base | null;
  readonly rows: readonly CiRow[];
  readonly change: ChangeReport | null;
  readonly footnotes: readonly string[];
}

/** Writes the reports, prints the end of the log, and returns the exit code. */
async function conclude(
  { config, base, rows, change, footnotes }: FinishedGate,
  json: boolean,
): Promise<number> {
  const colours = paint();
  const isTooWeak = change !== null && isRefused(change);
  const exitCode = exitCodeOf(rows, isTooWeak);
  const weaker = change === null ? "" : weakerText(change);
  const totals = ciEnd(rows, paintFor(false), interrupted.aborted);
  const verdict = overallVerdict(rows, isTooWeak, interrupted.aborted);
  const overview = { end: weaker === "" ? totals : `${totals}; ${weaker}`, change, verdict };
  const files = await writeReports(config, rows, overview);
  const annotations = reportToGithub(rows, files, config.reportDirectory, overview, process.env);
  for (const { place, name, input } of rows.filter(isWrongConfig))
    warn(`${place}: ${name}: ${input?.report.error?.message}`);
  if (json) {
    const shownBase = base === null ? null : { revision: base.revision, commit: base.commit };
    const changes = change && { changes: change.changes, branches: change.branches, mutants: change.mutants };
    const head = { config: displayPath(config.file), base: shownBase, ...changes };
    const uncovered = uncoveredIn(rows);
    const warnings = uncovered.length > 0 && { uncovered };
    const document = { ...head, verdict, ...ciReport(rows, files), ...warnings, exitCode };
    await print(documentText(withUnwritten(document)));
    // Write annotations to standard error, where GitHub also reads them, to keep standard output pure JSON.
    process.stderr.write(annotations);
  } else {
    const reports = `Reports are in ${displayPath(config.reportDirectory)}\n`;
    const warnings = change === null ? [] : branchWarnings(change);
    const warned = warnings.flatMap((text) => hang("Warning: ", text, width())).map(colours.unsure);
    const colour = isTooWeak ? colours.bad : colours.unsure;
    const separator = overview.end.length > width() ? ";\n" : "; ";
    const label = change === null ? [] : labelInWords(change);
    const lastLines = [
      ...footnotes,
      ciEnd(rows, colours, interrupted.aborted) + (weaker === "" ? "" : separator + colour(weaker)),
      ...label.flatMap((text) => hang("", text, width())).map(colour),
      ...warned,
    ].join("\n");
    await print(`${lastLines}\n${files.length === 0 ? "" : reports}${annotations}`);
  }
  return exitCode;
}

/** Without names, all checks and scenarios are selected. */
function selectionOf(names: readonly string[], { file, checks, scenarios }: LoadedConfig) {
  const known = [...checks, ...scenarios].map(({ name }) => name);
  for (const name of names)
    if (!known.includes(name))
      throw wrongOption(`${displayPath(file)} has no check named ${name}${didYouMean(name, known)}`);
  return ({ name }: Pick<CiCheck, "name">): boolean => names.length === 0 || names.includes(name);
}

function titleOf({ file, checks, scenarios }: LoadedConfig): string {
  const more = scenarios.length === 0 ? "" : ` and ${plural(scenarios.length, "scenario")}`;
  return `${plural(checks.length, "check")}${more} in ${displayPath(file)}`;
}

/** These options do not decide the result of a single check. */
const OF_WHOLE_RUN = [
  "base",
  "changed-only",
  "fail-fast",
  "fail-on-weaker",
  "weaker-label",
  "cache",
  "no-cache",
  "format",
  "verbose",
  "workers",
  "max-seconds",
];

/** Returns the options that a check needs to fail again. */
function repeatedWords(given: CommandArguments): string[] {
  const flags = new Set([...given.flags].filter((flag) => !OF_WHOLE_RUN.includes(flag)));
  return givenWords({ ...given, flags }, OF_WHOLE_RUN);
}

const VALIDATION_SECONDS_MAX = 60;

/**
 * Validates all checks against their specs before any runs, so that a typo is reported at once. Reports every invalid
 * check, and throws if any exists. A spec that throws or never finishes loading is ignored; its check reports that later.
 */
async function refuseWrong(checks: readonly LookedUp[]): Promise<void> {
  const asked = checks.flatMap(({ check, runs }) => [
    ...(runs ? [check] : []),
    ...(check.fallback ? [boundedCheck(check)] : []),
  ]);
  if (asked.length === 0) return;
  const thread = new SpecThread<typeof import("./ci-preflight-thread.ts")>(
    new URL("./ci-preflight-thread.js", import.meta.url),
  );
  const found = await thread
    .callInTime({ secondsMax: VALIDATION_SECONDS_MAX }, "wrongOf", asked)
    .catch(() => []);
  const wrong = found.map(
    ([{ place, at, name }, message]) => new UserError(EXIT.option, `${place}: ${name}: ${message}`, at),
  );
  const last = wrong.pop();
  for (const { message } of wrong) warn(message);
  if (last !== undefined) throw last;
}

function exitCodeOf(rows: readonly CiRow[], isTooWeak: boolean): number {
  if (interrupted.aborted) return EXIT.interrupted;
  if (rows.some(isWrongConfig)) return EXIT.option;
  return isTooWeak || rows.some(({ good }) => good === false) ? EXIT.different : EXIT.ok;
}

/** Whether the check failed because the configuration gave it a wrong option or parameter. */
function isWrongConfig({ input, isScenario }: CiRow): boolean {
  if (isScenario) return false;
  const code = input?.report.error?.code;
  // A false POSTCONDITION shares its exit code with a false assumption, but is not a mistake in the configuration.
  return code === EXIT.option || (code === EXIT.assumption && input?.result.failure?.kind !== "condition");
}

async function baseFor(
  { values, flags }: CommandArguments,
  config: LoadedConfig,
  { label }: WeakerRule,
): Promise<Base | null> {
  const given = values.get("base")?.[0];
  const revision = given ?? baseOfEnvironment(process.env);
  if (revision !== null) return readBase(config, revision, given !== undefined, warn);
  for (const flag of ["changed-only", "fail-on-weaker"])
    if (flags.has(flag)) throw wrongOption(`--${flag} requires a base revision; add --base REVISION`);
  if (label !== null) throw wrongOption("--weaker-label requires a base revision; add --base REVISION");
  return null;
}

/** Returns the root of the repository, because CI systems resolve the paths in reports against it. */
function rootOf(directory: string): SourceRoot | undefined {
  const root = repositoryRoot(directory) ?? process.env.GITHUB_WORKSPACE ?? process.env.CI_PROJECT_DIR;
  return root === undefined || root === "" ? undefined : { root, directory: realPath(process.cwd()) };
}

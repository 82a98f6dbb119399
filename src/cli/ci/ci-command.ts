/** `dscheck ci`: runs the checks of a configuration as a gate for changes. */

import { setTimeout as timeout } from "node:timers/promises";
import { EXIT, UserError, wrongOption } from "../../check/errors.ts";
import { SpecThread } from "../../check/load/spec-thread.ts";
import { checkOptions } from "../../check/options/options.ts";
import { displayPath, realPath } from "../../check/paths.ts";
import { interrupted, interruptible, stopHandlingInterrupts } from "../../check/system/interrupt.ts";
import { annotation } from "../../report/formats/github.ts";
import { hang, plural } from "../../report/layout.ts";
import { type ProgressLine, progressLine } from "../../report/progress/progress.ts";
import type { SourceRoot } from "../../report/source-root.ts";
import { paintFor } from "../../report/text/style.ts";
import { cached } from "../../util/maps.ts";
import type { Arguments } from "../arguments.ts";
import { repositoryRoot } from "../git.ts";
import { rawOptions, resources } from "../raw-options.ts";
import type { CiCheck } from "../recorded-check.ts";
import { documentText, paint, print, printOn, warn, width } from "../terminal.ts";
import { cacheDirectory } from "./cache-directory.ts";
import { type LookedUp, lookUp, runChecks } from "./ci.ts";
import { type Base, baseOfEnvironment, readBase } from "./ci-base.ts";
import { CiCheckpoints } from "./ci-checkpoints.ts";
import { strictWarning, withNoteFlags } from "./ci-notes.ts";
import { clearReports, isOnGithub, reportToGithub, writeReports } from "./ci-reports.ts";
import { type CiRow, ciEnd, ciReport, ciRowLines } from "./ci-text.ts";
import { ciTypes } from "./ci-types.ts";
import { uncoveredIn, uncoveredText } from "./ci-uncovered.ts";
import { configFile, type LoadedConfig, readConfig } from "./load-config.ts";
import { resultCache } from "./result-cache.ts";

export async function ciCommand(given: Arguments, json: boolean): Promise<number> {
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

async function ci(given: Arguments, json: boolean): Promise<number> {
  const { values, flags } = given;
  // Validate the options now, before any check runs.
  const { search, types, notePolicy } = checkOptions(rawOptions(given), "command");
  const config = await readConfig(configFile(values.get("config")?.[0] ?? null));
  const base = await baseFor(given, config);
  clearReports(config);
  const colours = paint();
  const sourceRoot = rootOf(config.directory);
  interruptible();
  if (!json) await printOn(`${plural(config.checks.length, "check")} in ${displayPath(config.file)}\n`);
  const cacheRoot = cacheDirectory(given, config.directory);
  const cache = cacheRoot === null ? null : resultCache(cacheRoot, warn);
  const checkpoints =
    cacheRoot === null || cacheRoot.isReadOnly
      ? null
      : new CiCheckpoints(cacheRoot.directory, config, base, warn);
  const sources = { cache, base, changedOnly: flags.has("changed-only") };
  const typesOf = ciTypes({ flag: types, config: config.types }, interrupted);
  const checks = await lookUp(
    config.checks.map((check) => withNoteFlags(check, notePolicy)),
    sources,
    typesOf,
  );
  await refuseWrong(checks);
  checkpoints?.removeGone();
  const progress = new Map<number, ProgressLine>();
  const found = await runChecks(checks, {
    ...sources,
    checkpoints,
    failFast: flags.has("fail-fast"),
    resources: resources(given),
    secondsMax: search.secondsMax,
    signal: interrupted,
    onProgress: (check, now) =>
      cached(progress, check.index, () => progressOf(check, checks.length)).show(now),
    onRow: (row) => {
      progress.get(row.index)?.clear();
      if (!json) void printOn(`${ciRowLines(row, colours).join("\n")}\n`);
    },
  });
  base?.dispose();
  await stopHandlingInterrupts();
  const rows = found.map((row) => ({
    ...row,
    input: row.input === null ? null : { ...row.input, sourceRoot },
  }));
  const exitCode = exitCodeOf(rows);
  const end = ciEnd(rows, paintFor(false));
  const files = await writeReports(config, rows, end);
  const annotations = reportToGithub(rows, files, config.reportDirectory, end, process.env);
  for (const { place, name, input } of rows)
    if (isWrongConfig(input)) warn(`${place}: ${name}: ${input?.report.error?.message}`);
  const warning = strictWarning(rows);
  const uncovered = uncoveredIn(rows);
  if (json) {
    const shownBase = base === null ? null : { revision: base.revision, commit: base.commit };
    const head = { config: displayPath(config.file), base: shownBase };
    const gaps = uncovered.map(({ row, properties }) => ({ spec: row.file, properties }));
    const warnings = { ...(warning !== null && { warning }), ...(gaps.length > 0 && { uncovered: gaps }) };
    await print(documentText({ ...head, ...ciReport(rows, files), ...warnings, exitCode }));
    // Write annotations to standard error, where GitHub also reads them, to keep standard output pure JSON.
    process.stderr.write(annotations);
  } else {
    const reports = `Reports are in ${displayPath(config.reportDirectory)}\n`;
    const warnings = [...uncovered.map(uncoveredText), ...(warning === null ? [] : [warning])];
    const warned = warnings.flatMap((text) => hang("Warning: ", text, width())).map(colours.unsure);
    const lastLines = [ciEnd(rows, colours), ...warned].join("\n");
    await print(`${lastLines}\n${files.length === 0 ? "" : reports}${annotations}`);
  }
  return exitCode;
}

/** Returns a progress line that names the check. */
function progressOf({ index, name, maxDepth }: CiCheck, count: number): ProgressLine {
  // maxDepth ends the search at a known depth, so an estimate of the remaining levels would be wrong.
  const estimate = maxDepth === undefined;
  return progressLine(process.stderr, { name: `check ${index + 1} of ${count}, ${name}`, estimate });
}

const VALIDATION_MS_MAX = 60_000;

/**
 * Validates all checks against their specs before any runs, so that a typo is reported at once. Reports every invalid
 * check, and throws if any exists. A spec that throws or never finishes loading is ignored; its check reports that later.
 */
async function refuseWrong(checks: readonly LookedUp[]): Promise<void> {
  const asked = checks.filter(({ runs }) => runs).map(({ check }) => check);
  if (asked.length === 0) return;
  const thread = new SpecThread<typeof import("./ci-preflight-thread.ts")>(
    new URL("./ci-preflight-thread.js", import.meta.url),
  );
  const timeUp = timeout(VALIDATION_MS_MAX, [], { ref: false });
  const found = await Promise.race([thread.callOnce("wrongOf", asked).catch(() => []), timeUp]);
  const wrong = found.map(
    ([{ place, at, name }, message]) => new UserError(EXIT.option, `${place}: ${name}: ${message}`, at),
  );
  const last = wrong.pop();
  for (const { message } of wrong) warn(message);
  if (last !== undefined) throw last;
}

function exitCodeOf(rows: readonly CiRow[]): number {
  if (interrupted.aborted) return EXIT.interrupted;
  if (rows.some(({ input }) => isWrongConfig(input))) return EXIT.option;
  return rows.some(({ good }) => good === false) ? EXIT.different : EXIT.ok;
}

/** Whether the check failed because the configuration gave it a wrong option or parameter. */
function isWrongConfig(input: CiRow["input"]): boolean {
  const code = input?.report.error?.code;
  // A false POSTCONDITION shares its exit code with a false assumption, but is not a mistake in the configuration.
  return code === EXIT.option || (code === EXIT.assumption && input?.result.failure?.kind !== "condition");
}

async function baseFor({ values, flags }: Arguments, config: LoadedConfig): Promise<Base | null> {
  const given = values.get("base")?.[0];
  const revision = given ?? baseOfEnvironment(process.env);
  if (revision !== null) return readBase(config, revision, given !== undefined, warn);
  if (flags.has("changed-only"))
    throw wrongOption("--changed-only requires a base revision; add --base REVISION");
  return null;
}

/** Returns the root of the repository, because CI systems resolve the paths in reports against it. */
function rootOf(directory: string): SourceRoot | undefined {
  const root = repositoryRoot(directory) ?? process.env.GITHUB_WORKSPACE ?? process.env.CI_PROJECT_DIR;
  return root === undefined || root === "" ? undefined : { root, directory: realPath(process.cwd()) };
}

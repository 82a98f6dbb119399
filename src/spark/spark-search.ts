/**
 * A search on Spark, with the same arguments and result as a search in threads. The cluster stores the states. The spec
 * is evaluated on the cluster, and in one local coordinator thread.
 *
 * Start here to read `src/spark`, which runs the breadth-first search on a cluster. This folder may not know the gate or the
 * commands.
 */
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { EXIT, UserError } from "../base/errors.ts";
import { writeScratch } from "../base/files/scratch.ts";
import { disposableDirectory } from "../base/os/temporary-directory.ts";
import type { SearchOnce } from "../check/attempts/run-attempts.ts";
import { ObservationLog } from "../check/doubts/observations.ts";
import { locator } from "../check/load/source-map.ts";
import { SpecThread } from "../check/load/spec-thread.ts";
import { isTla } from "../check/options/tla-files.ts";
import type { CheckRequest } from "../check/prepare/prepare.ts";
import { searchedSpec } from "../check/stored-searches/checkpoints/same-spec.ts";
import { presentSpec } from "../check/stored-searches/upgrade/evidence.ts";
import type { RunInfo } from "../report/run-info.ts";
import { outcomeOf, type SearchOutcome } from "../search/attempt/outcome.ts";
import type { SearchHooks, SearchOptions, UnloadedSpec } from "../search/options.ts";
import type { SparkRun } from "../search/result.ts";
import { asInRelease } from "../spec/variants/former-models.ts";
import { type AskCoordinator, type ClusterFound, resultOnCluster, searchOn } from "./cluster-search.ts";
import { type Progressed, progressOf } from "./counts.ts";
import type { FileCopies } from "./data-reads.ts";
import { environmentToSend } from "./environment.ts";
import type { SparkJob } from "./expanding-program.ts";
import type { Notify } from "./setup/executors.ts";
import type { ClusterStorage } from "./setup/partitions.ts";
import { StorageLock } from "./setup/storage-lock.ts";
import { auditFirstStates, withAudit } from "./short-audit.ts";
import { type LocalSearch, openCluster } from "./spark-cluster.ts";
import {
  DIST_URL,
  IMMUTABLE_URL,
  type SentFiles,
  SparkDriver,
  type SparkDriverOptions,
} from "./spark-driver.ts";
import type { Committed } from "./stored-search.ts";

interface SparkHooks extends SearchHooks {
  readonly notify: Notify;
}

/** Returns a search function that starts and stops its own Spark driver. */
export function sparkSearch(
  options: SparkDriverOptions,
  storage: ClusterStorage,
  notify: Notify,
): SearchOnce {
  return async (spec, search, hooks) => {
    const stopped = stoppedBy(hooks, storage);
    let driver: SparkDriver | null = null;
    let isDone = false;
    const begun = async (name: string): Promise<SparkDriver> => {
      driver = new SparkDriver(options);
      await driver.start(name, options.node);
      return driver;
    };
    try {
      const searching = searched(begun, storage, spec, search, { ...hooks, notify });
      const result = await Promise.race([searching, stopped]);
      isDone = true;
      return result;
    } finally {
      await (driver as SparkDriver | null)?.end(isDone);
    }
  };
}

/** Rejects when the search is interrupted. */
function stoppedBy({ signal }: SearchHooks, { url }: ClusterStorage): Promise<never> {
  return new Promise((_, reject) => {
    const stop = (): void =>
      reject(
        new UserError(
          EXIT.interrupted,
          `interrupted; run the same command again to resume from the last complete level in ${url}`,
        ),
      );
    signal?.addEventListener("abort", stop, { once: true });
    if (signal?.aborted === true) stop();
  });
}

/** Runs one search. `begun` returns a started driver, and is called only after the spec has loaded. */
export async function searched(
  begun: (name: string) => Promise<SparkDriver>,
  storage: ClusterStorage,
  spec: UnloadedSpec,
  given: SearchOptions,
  hooks: SparkHooks,
): Promise<SearchOutcome> {
  const { onLoaded, onProgress, onObserved, notify } = hooks;
  const began = performance.now();
  const seconds = (): number => (performance.now() - began) / 1000;
  const ask = (await spec.ask) as CheckRequest;
  using scratch = disposableDirectory("dscheck-spark");
  await using thread = new SpecThread<typeof import("./coordinator-thread.ts")>(
    new URL("./coordinator-thread.js", import.meta.url),
  );
  const { loadInfo, parameters, layout, symmetryOff, copies } = await thread.call("open", ask, given);
  const options = symmetryOff === null ? given : { ...given, plan: { ...given.plan, symmetry: false } };
  // Warn now, and not only in the report: without symmetry, the search may take days longer.
  if (symmetryOff !== null) process.stderr.write(`dscheck: ${symmetryOff.message}\n`);
  onLoaded?.(loadInfo);
  // A TLA+ spec is pure, and its SYMMETRY is now proved, off, or trusted by the user.
  const audited = isTla(ask.file) ? null : await auditFirstStates(spec, options, hooks);
  if (audited !== null && "refusal" in audited) return audited.refusal;
  const { begunIn } = ask.options;
  const about = {
    ...(await searchedSpec(resolve(ask.file), ask.bundle, ask.options)),
    ...(begunIn && { begunIn }),
  };
  const driver = await begun(`dscheck ${ask.file}`);
  const ownStorage = storageFor(storage, ask.options, options);
  const release = await releaseWithOtherModel(driver, ownStorage, loadInfo as RunInfo);
  if (release !== null) {
    // The storage can be read only through the driver, so the spec has been loaded with the wrong model.
    const former = Promise.resolve({ ...ask, options: { ...ask.options, begunIn: release } });
    return await searched(async () => driver, storage, { ...spec, ask: former }, given, hooks);
  }
  const bundle = ask.bundle.file;
  const mentioned = about.environment.map(([name]) => name);
  const environment = environmentToSend(bundle, mentioned);
  const files = filesOf(scratch.path, { parameters, options, bundle, layout, environment }, copies);
  const askCoordinator = ((name, ...given) => thread.call("ask", name, ...given)) as AskCoordinator;
  const now = { ...presentSpec(about, ask.bundle), schema: await askCoordinator("schema") };
  const observationLog = new ObservationLog(about.path);
  const seen = () => thread.call("seenSoFar");
  const local = { now, files, ask: askCoordinator, seen, observationLog, locator: locator(bundle), notify };
  const onLevel = (progressed: Progressed): void =>
    onProgress?.({
      ...progressOf(progressed),
      levels: progressed.levels,
      seconds: seconds(),
      memoryBytes: process.memoryUsage.rss(),
      growing: "",
    });
  const { found, workers, spark } = await new StorageLock(driver, ownStorage.url, notify).during(() =>
    searchLocked(driver, ownStorage, local, onLevel),
  );
  for (const observation of observationLog.observations) onObserved?.(observation);
  const spent = { seconds: seconds(), peakBytes: process.memoryUsage.rss() };
  const counted = { ...resultOnCluster(found, { ...options, workers }, spent), spark };
  const result = audited === null ? counted : withAudit(counted, audited);
  return outcomeOf(symmetryOff === null ? result : { ...result, symmetryOff }, found.failure);
}

async function searchLocked(
  driver: SparkDriver,
  storage: ClusterStorage,
  local: LocalSearch,
  onLevel: (progressed: Progressed) => void,
): Promise<{ readonly found: ClusterFound; readonly workers: number; readonly spark: SparkRun }> {
  const cluster = await openCluster(driver, storage, local);
  const found = await searchOn(cluster, local.ask, onLevel);
  await cluster.addOwnSeen();
  return { found, workers: cluster.executors.tasksPeak, spark: cluster.run };
}

/** Returns the release in which the stored search began, if the spec had another model then (`m.isModelOf`); else null. */
async function releaseWithOtherModel(
  driver: SparkDriver,
  { url }: ClusterStorage,
  { parameters, formerModels }: RunInfo,
): Promise<string | null> {
  if (formerModels === undefined) return null;
  const { head } = await driver.ask<{ committed: Committed | null }>({ do: "last-commit", storage: url });
  if (head.committed === null) return null;
  const { version, begunIn = version } = head.committed.about;
  return asInRelease(parameters, formerModels, begunIn) === parameters ? null : begunIn;
}

/**
 * Returns the storage for a search. A search that turned off a shortcut, `m.ignore` or SYMMETRY has other states than the
 * one that was `asked` for, so it gets its own subdirectory. A resume finds that subdirectory again: it first resumes the
 * original search, which repeats its last level and then restarts in the same way.
 */
function storageFor(
  all: ClusterStorage,
  asked: CheckRequest["options"],
  options: SearchOptions,
): ClusterStorage {
  const { switchedOff, search } = asked;
  const storage = switchedOff ? within(all, `shortcuts-off-${switchedOff.shortcuts.length}`) : all;
  if (options.plan.symmetry !== search.plan.symmetry) return within(storage, "symmetry-off");
  const { length } = options.plan.ignoreOff;
  return length > 0 ? within(storage, `ignore-off-${length}`) : storage;
}

function within(storage: ClusterStorage, name: string): ClusterStorage {
  return { ...storage, url: `${storage.url.replace(/\/+$/, "")}/${name}` };
}

/**
 * Writes job.json, the bundle's modules and the copies of data files for the cluster. The modules' imports are
 * redirected to the cluster's dscheck.
 */
function filesOf(scratch: string, job: Omit<SparkJob, "copies">, contents: FileCopies): SentFiles {
  const directory = dirname(job.bundle);
  const modules = readdirSync(directory)
    .filter((name) => name.endsWith(".mjs"))
    .map((name) => [name, redirected(readFileSync(join(directory, name), "utf8"))] as const);
  const copies = [...contents.keys()].map((name, at) => [name, `data-${at}`] as const);
  const data = copies.map(([name, copy]) => [copy, contents.get(name)!] as const);
  const jobFile = ["job.json", JSON.stringify({ ...job, copies } satisfies SparkJob)] as const;
  return [...modules, ...data, jobFile].map(([name, content]) => {
    writeScratch(join(scratch, name), content);
    return [join(scratch, name), name];
  });
}

function redirected(module: string): string {
  return module
    .replaceAll(`"${DIST_URL.href}`, '"../dscheck-package/dist/')
    .replaceAll(`"${IMMUTABLE_URL}"`, '"../dscheck-package/node_modules/immutable/dist/immutable.es.js"');
}

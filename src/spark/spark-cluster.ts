/** Implements LevelStore for one search, by requests to a Spark driver. */
import { randomUUID } from "node:crypto";
import { EXIT, UserError, wrongOption } from "../base/errors.ts";
import { FORMATS } from "../base/formats.ts";
import type { ObservationLog } from "../check/doubts/observations.ts";
import type { Locator } from "../check/load/source-map.ts";
import { withKeyedHashes } from "../check/stored-searches/checkpoints/same-spec.ts";
import type { SparkRun } from "../search/result.ts";
import type { Doubt } from "../spec/doubts.ts";
import type { PartitionBlock } from "./blocks/exchange.ts";
import type { AskCoordinator, ExpandedLevel, LevelStore } from "./cluster-search.ts";
import type { Progressed } from "./counts.ts";
import { DataCheck, inWords, partlyRepeated, unrecordedData } from "./data-check.ts";
import type { LevelToExpand, Marked } from "./expander.ts";
import type { TaskReport } from "./expanding-program.ts";
import type { SparkFrame } from "./frames.ts";
import { beginsAlike, depthsToRepeat, expandsAlike, type StoredLevels } from "./repetition.ts";
import type { ThreadObservations } from "./seen.ts";
import { ExecutorWatch } from "./setup/executor-watch.ts";
import { Executors, type Notify } from "./setup/executors.ts";
import { addressLimitMessage } from "./setup/failures.ts";
import { type ClusterStorage, choosePartitions } from "./setup/partitions.ts";
import { SETTING_NAMES, type SparkSettings } from "./setup/settings.ts";
import type { SentFiles, SparkDriver } from "./spark-driver.ts";
import {
  type Committed,
  obstacleTo,
  ofOtherBuild,
  type PresentSearch,
  type ResumeObstacle,
  withPresentFinals,
} from "./stored-search.ts";

/** The parts of a search that are on the user's machine. */
export interface LocalSearch {
  readonly now: PresentSearch;
  /** The spec and the job, which the cluster's processes need. */
  readonly files: SentFiles;
  readonly ask: AskCoordinator;
  /** Returns what the coordinator has seen. */
  readonly seen: () => Promise<ThreadObservations>;
  /** Gets the observations of all processes, and of the stored search. */
  readonly observationLog: ObservationLog;
  readonly locator: Locator;
  readonly notify: Notify;
}

interface Opened {
  readonly committed: Committed | null;
  readonly settings: SparkSettings;
  /** `webUi` is null if Spark's web UI is off. */
  readonly application: { readonly id: string; readonly webUi: string | null };
}

interface Setup {
  readonly committed: Committed | null;
  readonly application: string;
  readonly executors: Executors;
  readonly partitions: number;
}

/** Opens the search in `storage`, which must be locked. Throws a UserError if it holds another search, or is not shared. */
export async function openCluster(
  driver: SparkDriver,
  storage: ClusterStorage,
  local: LocalSearch,
): Promise<SparkCluster> {
  const { head } = await driver.ask<Opened>({
    do: "open",
    // Executors keep a spec by this name for the whole Spark session, which may serve several commands.
    search: `dscheck-search-${randomUUID()}`,
    files: local.files,
    settings: SETTING_NAMES,
  });
  const { settings, application } = head;
  const committed = head.committed && withPresentFinals(head.committed, local.now.schema);
  const { id, webUi } = application;
  local.notify(`Spark application ${id}${webUi === null ? "" : `, at ${webUi}`}`);
  const executors = new Executors(driver, settings, local.notify);
  const { count, text } = await choosePartitions(storage, committed?.partitions ?? null, executors);
  const setup = { committed, application: id, executors, partitions: count };
  const cluster = new SparkCluster(driver, storage, local, setup);
  await executors.waitForOne();
  await cluster.watch.begin();
  await cluster.addOwnSeen();
  if (committed !== null) await cluster.resume(committed);
  local.notify(text);
  return cluster;
}

export class SparkCluster implements LevelStore, StoredLevels {
  readonly partitions: number;
  readonly executors: Executors;
  readonly watch: ExecutorWatch;
  readonly #application: string;
  readonly #driver: SparkDriver;
  readonly #storage: ClusterStorage;
  readonly #local: LocalSearch;
  readonly #resumed: Progressed | null;
  readonly #data: DataCheck;

  constructor(driver: SparkDriver, storage: ClusterStorage, local: LocalSearch, setup: Setup) {
    this.partitions = setup.partitions;
    this.executors = setup.executors;
    this.watch = new ExecutorWatch({ ask: (request) => this.#ask(request) }, storage.url, local.notify);
    this.#application = setup.application;
    this.#driver = driver;
    this.#storage = storage;
    this.#local = local;
    this.#resumed = setup.committed?.progressed ?? null;
    this.#data = new DataCheck(local.now);
  }

  get run(): SparkRun {
    return { application: this.#application, lostExecutors: this.watch.lost };
  }

  /** Throws a UserError unless the stored search is the same as this one. */
  async resume(committed: Committed): Promise<void> {
    const { now, observationLog } = this.#local;
    const obstacle = obstacleTo(committed, now);
    if (obstacle !== null) throw this.#refusal(obstacle);
    const changed = this.#data.addOthers(committed.reads ?? []);
    if (changed !== null)
      throw this.#refusal([`was written before ${inWords(changed)} changed`, "undo the change"]);
    observationLog.restore(committed.observations);
    const unrecorded = unrecordedData(committed, now);
    const mayHaveOtherData = unrecorded !== null || this.#data.notes.length > 0;
    if (!mayHaveOtherData && committed.about.tool === now.about.tool) return;
    const depths = depthsToRepeat(committed.depth, mayHaveOtherData);
    await this.#expectRepeatable(committed, depths, mayHaveOtherData);
    if (unrecorded !== null && depths.length < committed.depth)
      this.#addNote(partlyRepeated(committed, unrecorded));
  }

  async #expectRepeatable(
    committed: Committed,
    depths: readonly number[],
    mayHaveOtherData: boolean,
  ): Promise<void> {
    const differs = (depth: number): UserError =>
      this.#refusal(
        mayHaveOtherData
          ? [
              `differs at depth ${depth} from a search with today's data`,
              "restore the files and environment variables that the spec reads",
            ]
          : ofOtherBuild(
              committed,
              `whose level at depth ${depth} differs from the one that this build computes`,
            ),
      );
    if (!(await beginsAlike(this, await this.#local.ask("begin", this.partitions)))) throw differs(0);
    for (const depth of depths)
      if (!(await expandsAlike(this, depth, mayHaveOtherData))) throw differs(depth + 1);
  }

  #refusal([what, remedy]: ResumeObstacle): UserError {
    return wrongOption(`the search in ${this.#storage.url} ${what}; ${remedy}, or use a different --storage`);
  }

  async #ask<Head>(head: object, data?: Uint8Array): Promise<SparkFrame<Head>> {
    try {
      return await this.#driver.ask<Head>(head, data);
    } catch (error) {
      this.#throwIfAddressLimit((error as Error).message);
      throw error;
    }
  }

  /** Runs a Spark job that reads or writes levels. */
  async #job<Head>(head: object, data?: Uint8Array): Promise<SparkFrame<Head>> {
    const answer = await this.#ask<Head>(head, data).catch(async (error) => {
      await this.watch.explainFailure();
      throw error;
    });
    await this.watch.update();
    return answer;
  }

  #throwIfAddressLimit(failure: string): void {
    const message = addressLimitMessage(failure, this.executors.settings);
    if (message !== null) throw new UserError(EXIT.system, message);
  }

  #addNote(note: Doubt): void {
    this.#local.observationLog.add({ type: "note", note });
  }

  /** Compares the data that the coordinator has read, and brings the observations up to date. */
  async addOwnSeen(): Promise<void> {
    const { reads, observations } = await this.#local.seen();
    const changed = this.#data.addOwn(reads);
    if (changed !== null)
      throw this.#refusal([`has read two contents of ${inWords(changed)}`, "undo the change"]);
    for (const observation of observations) this.#local.observationLog.add(observation);
    for (const note of this.#data.notes) this.#addNote(note);
  }

  #addSeenByTask({ reads, observations }: ThreadObservations): void {
    const other = this.#data.addOthers(reads);
    if (other !== null)
      throw wrongOption(
        `${inWords(other)} is not the same on all machines of the search; read it at the top of the spec's file, so that dscheck sends it to the executors`,
      );
    for (const observation of observations) this.#local.observationLog.add(observation);
  }

  async committed(): Promise<Progressed | null> {
    return this.#resumed;
  }

  async progressedAt(depth: number): Promise<Progressed> {
    const { head } = await this.#ask<Committed>({ do: "read-commit", depth });
    return withPresentFinals(head, this.#local.now.schema).progressed;
  }

  async initialBlocks(): Promise<readonly PartitionBlock[]> {
    const { head, data } = await this.#job<{ partitions: number[]; lengths: number[] }>({
      do: "read-initial",
    });
    return partsOf(data, head.lengths).map((block, at) => ({ partition: head.partitions[at], block }));
  }

  async begin(blocks: readonly PartitionBlock[]): Promise<void> {
    const lengths = blocks.map(({ block }) => block.length);
    const head = { do: "begin", partitions: blocks.map(({ partition }) => partition), lengths };
    await this.#job(head, Buffer.concat(blocks.map(({ block }) => block)));
  }

  expand(level: LevelToExpand, widths: readonly number[]): Promise<ExpandedLevel> {
    return this.#expanded(level, widths, true);
  }

  count(level: LevelToExpand, widths: readonly number[]): Promise<ExpandedLevel> {
    return this.#expanded(level, widths, false);
  }

  async #expanded(level: LevelToExpand, widths: readonly number[], stores: boolean): Promise<ExpandedLevel> {
    const { head } = await this.#job<{ counted: TaskReport[]; states: number; known: number }>({
      do: "expand",
      level,
      widths,
      partitions: this.partitions,
      stores,
    });
    const stored = widths.reduce((sum, width) => sum + width, 0);
    if (head.known !== stored)
      throw new UserError(
        EXIT.system,
        `the search in ${this.#storage.url} is damaged: its levels hold ${head.known} states instead of ${stored}; restore its files, or use a different --storage`,
      );
    for (const report of head.counted) {
      if (report.failure !== null) this.#throwIfAddressLimit(report.failure.message);
      this.#addSeenByTask(report);
    }
    // The report's number of workers includes executors that registered during the search.
    await this.executors.poll();
    return { counted: head.counted, stateCount: head.states };
  }

  async commit(progressed: Progressed): Promise<void> {
    await this.addOwnSeen();
    const { now, observationLog, locator } = this.#local;
    const committed: Committed = {
      format: FORMATS.spark,
      schema: now.schema,
      depth: progressed.levels.length - 1,
      partitions: this.partitions,
      about: withKeyedHashes(now.about),
      progressed,
      reads: this.#data.storedReads,
      observations: observationLog.stored(locator),
    };
    await this.#ask({ do: "commit", committed });
  }

  async mark(level: LevelToExpand, target: number, above: readonly Marked[]): Promise<readonly Marked[]> {
    const sent = above.flatMap(({ marks, block }) => [marks, block]);
    const { head, data } = await this.#job<{ readonly lengths: readonly number[] }>(
      { do: "mark", level, target, lengths: sent.map(({ length }) => length) },
      Buffer.concat(sent),
    );
    const parts = partsOf(data, head.lengths);
    return Array.from({ length: parts.length / 2 }, (_, at) => ({
      marks: parts[2 * at],
      block: parts[2 * at + 1],
    }));
  }
}

/** Splits `data` into consecutive pieces of these lengths. */
function partsOf(data: Uint8Array, lengths: readonly number[]): Uint8Array[] {
  let end = 0;
  return lengths.map((length) => {
    end += length;
    return data.subarray(end - length, end);
  });
}

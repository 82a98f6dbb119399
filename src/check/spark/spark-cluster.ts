/** Implements Cluster for one search, by requests to a Spark driver. */
import { randomUUID } from "node:crypto";
import { FORMATS } from "../../formats.ts";
import { EXIT, UserError, wrongOption } from "../errors.ts";
import type { Found } from "./blocks/exchange.ts";
import type { Cluster } from "./cluster-search.ts";
import type { Counted, Progressed } from "./counts.ts";
import type { Level, Marked } from "./expander.ts";
import type { SentFiles, SparkDriver } from "./spark-driver.ts";
import {
  type Committed,
  isRepeated,
  type Obstacle,
  obstacleTo,
  ofOtherBuild,
  type PresentSearch,
} from "./stored-search.ts";

export interface ClusterStorage {
  /** The URL of a directory that all machines of the cluster can write to. */
  readonly url: string;
  /** The number of partitions of the states; null for twice the number of concurrent tasks. */
  readonly partitions: number | null;
}

function refusal(url: string, [what, remedy]: Obstacle): UserError {
  return wrongOption(`the search in ${url} ${what}; ${remedy}, or use a different --storage`);
}

function expectResumable(
  committed: Committed,
  { url, partitions }: ClusterStorage,
  now: PresentSearch,
): void {
  const obstacle = obstacleTo(committed, now);
  if (obstacle !== null) throw refusal(url, obstacle);
  if (partitions !== null && partitions !== committed.partitions)
    throw wrongOption(
      `the search in ${url} was started with --partitions ${committed.partitions}; use the same value, or omit --partitions`,
    );
}

/**
 * Opens the search in `storage`. `files` are the spec and the job, which the cluster's processes need. `parallelism` is
 * the number of tasks that Spark runs at a time. Throws a UserError if `storage` holds another search.
 */
export async function openCluster(
  driver: SparkDriver,
  storage: ClusterStorage,
  now: PresentSearch,
  files: SentFiles,
): Promise<Cluster & { readonly parallelism: number }> {
  const opened = await driver.ask<{ readonly commits: readonly Committed[]; readonly parallelism: number }>({
    do: "open",
    // Executors keep a spec by this name for the whole Spark session, which may serve several commands.
    search: `dscheck-search-${randomUUID()}`,
    storage: storage.url,
    files,
  });
  const { about, schema } = now;
  const { commits, parallelism } = opened.head;
  const committed = commits.at(-1) ?? null;
  if (committed !== null) expectResumable(committed, storage, now);
  const partitions = committed?.partitions ?? storage.partitions ?? 2 * parallelism;
  const progressed = committed?.progressed ?? null;
  if (committed !== null && committed.about.tool !== about.tool) await expectRepeatable(committed);
  return { partitions, parallelism, committed: async () => progressed, begin, expand, commit, mark };

  async function expectRepeatable(last: Committed): Promise<void> {
    const before = commits.at(-2);
    if (before === undefined)
      throw refusal(storage.url, ofOtherBuild(last, "and has only its initial states"));
    const again = await expand(
      { depth: before.depth, notes: before.progressed.notes },
      last.progressed.levels,
    );
    if (!isRepeated(before.progressed, last.progressed, again))
      throw refusal(
        storage.url,
        ofOtherBuild(last, "whose last level differs from the one that this build computes"),
      );
  }

  async function begin(blocks: readonly Found[]): Promise<void> {
    const lengths = blocks.map(({ block }) => block.length);
    const head = { do: "begin", partitions: blocks.map(({ partition }) => partition), lengths };
    await driver.ask(head, Buffer.concat(blocks.map(({ block }) => block)));
  }

  async function expand(level: Level, widths: readonly number[]): ReturnType<Cluster["expand"]> {
    const { head } = await driver.ask<{ counted: Counted[]; states: number; known: number }>({
      do: "expand",
      level,
      widths,
      partitions,
    });
    const stored = widths.reduce((sum, width) => sum + width, 0);
    if (head.known !== stored)
      throw new UserError(
        EXIT.system,
        `the search in ${storage.url} is damaged: its levels hold ${head.known} states instead of ${stored}; restore its files, or use a different --storage`,
      );
    return { counted: head.counted, stateCount: head.states };
  }

  async function commit(progressed: Progressed): Promise<void> {
    const depth = progressed.levels.length - 1;
    await driver.ask({
      do: "commit",
      committed: { format: FORMATS.spark, schema, depth, partitions, about, progressed } satisfies Committed,
    });
  }

  async function mark(level: Level, target: number, above: readonly Marked[]): Promise<readonly Marked[]> {
    const parts = above.flatMap(({ marks, block }) => [marks, block]);
    const { head, data } = await driver.ask<{ readonly lengths: readonly number[] }>(
      { do: "mark", level, target, lengths: parts.map(({ length }) => length) },
      Buffer.concat(parts),
    );
    const marked: Marked[] = [];
    let at = 0;
    for (let n = 0; n < head.lengths.length; n += 2) {
      const end = at + head.lengths[n];
      const next = end + head.lengths[n + 1];
      marked.push({ marks: data.subarray(at, end), block: data.subarray(end, next) });
      at = next;
    }
    return marked;
  }
}

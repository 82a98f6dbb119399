/** Implements Cluster for one search, by requests to a Spark driver. */
import { differenceFrom, type SearchedSpec } from "../checkpoints/same-spec.ts";
import { wrongOption } from "../errors.ts";
import { toolHash } from "../load/content-hash.ts";
import type { Cluster } from "./cluster-search.ts";
import type { Counted, Progressed } from "./counts.ts";
import type { Level, Marked } from "./expander.ts";
import type { Found } from "./level-tables.ts";
import type { SentFiles, SparkDriver } from "./spark-driver.ts";

export interface ClusterStorage {
  /** The URL of a directory that all machines of the cluster can write to. */
  readonly url: string;
  /** The number of partitions of the states; null for twice the number of concurrent tasks. */
  readonly partitions: number | null;
}

/** The commit that the Spark driver stores when a level is complete. */
interface Committed {
  readonly depth: number;
  readonly partitions: number;
  readonly about: SearchedSpec;
  readonly progressed: Progressed;
}

/** Returns an error text if another build of dscheck wrote the stored search. Any build may change the file format. */
function buildDifference({ tool, version }: SearchedSpec): readonly [what: string, remedy: string] | null {
  return tool === toolHash()
    ? null
    : [
        `was written by a different build of dscheck (${version}) or with a different version of Immutable.js`,
        "resume with the original installation",
      ];
}

function expectResumable(
  committed: Committed,
  { url, partitions }: ClusterStorage,
  about: SearchedSpec,
): void {
  const difference = differenceFrom(committed.about, about) ?? buildDifference(committed.about);
  if (difference !== null)
    throw wrongOption(
      `the search in ${url} ${difference[0]}; ${difference[1]}, or use a different --storage`,
    );
  if (partitions !== null && partitions !== committed.partitions)
    throw wrongOption(
      `the search in ${url} was started with --partitions ${committed.partitions}; use the same value, or omit --partitions`,
    );
}

/** Counts the searches of this process, to give each a unique name on the cluster. */
let count = 0;

/**
 * Opens the search in `storage`. `files` are the spec and the job, which the cluster's processes need. `parallelism` is
 * the number of tasks that Spark runs at a time. Throws a UserError if `storage` holds another search.
 */
export async function openCluster(
  driver: SparkDriver,
  storage: ClusterStorage,
  about: SearchedSpec,
  files: SentFiles,
): Promise<Cluster & { readonly parallelism: number }> {
  const opened = await driver.ask<{ readonly committed: Committed | null; readonly parallelism: number }>({
    do: "open",
    search: `dscheck-search-${++count}`,
    storage: storage.url,
    scratch: driver.scratch,
    files,
  });
  const { committed, parallelism } = opened.head;
  if (committed !== null) expectResumable(committed, storage, about);
  const partitions = committed?.partitions ?? storage.partitions ?? 2 * parallelism;
  const progressed = committed?.progressed ?? null;
  return { partitions, parallelism, committed: async () => progressed, begin, expand, commit, mark };

  async function begin(blocks: readonly Found[]): Promise<void> {
    const lengths = blocks.map(({ block }) => block.length);
    const head = { do: "begin", partitions: blocks.map(({ partition }) => partition), lengths };
    await driver.ask(head, Buffer.concat(blocks.map(({ block }) => block)));
  }

  async function expand(level: Level): ReturnType<Cluster["expand"]> {
    const { head } = await driver.ask<{ counted: Counted[]; states: number }>({
      do: "expand",
      level,
      partitions,
    });
    return { counted: head.counted, stateCount: head.states };
  }

  async function commit(progressed: Progressed): Promise<void> {
    const depth = progressed.levels.length - 1;
    await driver.ask({
      do: "commit",
      committed: { depth, partitions, about, progressed } satisfies Committed,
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

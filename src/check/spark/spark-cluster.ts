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

/** Counts the searches of this process, to give each a unique name on the cluster. */
let count = 0;

export class SparkCluster implements Cluster {
  partitions = 0;
  /** The number of tasks that Spark runs at a time. */
  parallelism = 0;
  readonly #driver: SparkDriver;
  readonly #storage: ClusterStorage;
  readonly #about: SearchedSpec;
  readonly #files: SentFiles;

  /** `files` are the spec and the job, which the cluster's processes need. */
  constructor(driver: SparkDriver, storage: ClusterStorage, about: SearchedSpec, files: SentFiles) {
    this.#driver = driver;
    this.#storage = storage;
    this.#about = about;
    this.#files = files;
  }

  async committed(): Promise<Progressed | null> {
    const { url, partitions } = this.#storage;
    const { head } = await this.#driver.ask<{
      readonly committed: Committed | null;
      readonly parallelism: number;
    }>({
      do: "open",
      search: `dscheck-search-${++count}`,
      storage: url,
      scratch: this.#driver.scratch,
      files: this.#files,
    });
    const { committed, parallelism } = head;
    this.parallelism = parallelism;
    this.partitions = committed?.partitions ?? partitions ?? 2 * parallelism;
    if (committed === null) return null;
    const difference = differenceFrom(committed.about, this.#about) ?? buildDifference(committed.about);
    if (difference !== null)
      throw wrongOption(
        `the search in ${url} ${difference[0]}; ${difference[1]}, or use a different --storage`,
      );
    if (partitions !== null && partitions !== committed.partitions)
      throw wrongOption(
        `the search in ${url} was started with --partitions ${committed.partitions}; use the same value, or omit --partitions`,
      );
    return committed.progressed;
  }

  async begin(blocks: readonly Found[]): Promise<void> {
    const partitions = blocks.map(({ partition }) => partition);
    const lengths = blocks.map(({ block }) => block.length);
    await this.#driver.ask(
      { do: "begin", partitions, lengths },
      Buffer.concat(blocks.map(({ block }) => block)),
    );
  }

  async expand(level: Level): Promise<{ readonly counted: readonly Counted[]; readonly stateCount: number }> {
    const { head } = await this.#driver.ask<{
      readonly counted: readonly Counted[];
      readonly states: number;
    }>({ do: "expand", level, partitions: this.partitions });
    return { counted: head.counted, stateCount: head.states };
  }

  async commit(progressed: Progressed): Promise<void> {
    const committed: Committed = {
      depth: progressed.levels.length - 1,
      partitions: this.partitions,
      about: this.#about,
      progressed,
    };
    await this.#driver.ask({ do: "commit", committed });
  }

  async mark(level: Level, target: number, above: readonly Marked[]): Promise<readonly Marked[]> {
    const parts = above.flatMap(({ marks, block }) => [marks, block]);
    const { head, data } = await this.#driver.ask<{ readonly lengths: readonly number[] }>(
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

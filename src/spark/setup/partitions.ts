/**
 * Chooses the number of partitions. It limits how many tasks merge a level, and it cannot change during a search, because
 * stored states stay in their partitions. So the default must fit the whole cluster, not only its first executors.
 */

import { wrongOption } from "../../base/errors.ts";
import { plural } from "../../base/text/layout.ts";
import { DEMANDED_TASKS_MAX, type Executors } from "./executors.ts";
import { configuredPartitions, configuredTasks, isDynamic } from "./settings.ts";

export interface ClusterStorage {
  /** The URL of a directory that all machines of the cluster can write to. */
  readonly url: string;
  /** The number of partitions of the states; null for a number that suits the cluster. */
  readonly partitions: number | null;
}

export interface Partitions {
  readonly count: number;
  /** The line that reports the count and its reason to the user. */
  readonly text: string;
}

/** `stored` is the number of partitions of the search in `storage`, or null if the search is new. */
export async function choosePartitions(
  { url, partitions }: ClusterStorage,
  stored: number | null,
  executors: Executors,
): Promise<Partitions> {
  if (stored === null)
    return partitions === null ? defaultPartitions(executors) : chosen(partitions, "as set by --partitions");
  if (partitions !== null && partitions !== stored)
    throw wrongOption(
      `the search in ${url} was started with --partitions ${stored}; use the same value, or omit --partitions`,
    );
  return chosen(stored, "as in the stored search");
}

async function defaultPartitions(executors: Executors): Promise<Partitions> {
  const partitions = configuredPartitions(executors.settings);
  if (partitions !== null) return chosen(partitions, "as set by spark.default.parallelism");
  const configured = configuredTasks(executors.settings);
  if (configured !== null) return forTasks(configured.tasks, `from ${configured.setting}`);
  const tasks = await executors.waitForAll();
  const mayBeMore = isDynamic(executors.settings) && tasks >= DEMANDED_TASKS_MAX;
  return forTasks(
    tasks,
    mayBeMore ? "counting stopped there; for a larger cluster, set --partitions" : "counted on the executors",
  );
}

function forTasks(tasks: number, source: string): Partitions {
  return chosen(2 * tasks, `for ${plural(tasks, "concurrent task")} (${source})`);
}

function chosen(count: number, reason: string): Partitions {
  return { count, text: `using ${plural(count, "partition")}, ${reason}` };
}

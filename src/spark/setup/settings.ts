/** The settings of Spark that dscheck reads, whether they come from --conf, spark-defaults.conf or a session. */

/** The driver reports only these settings, because others may hold credentials. */
export const SETTING_NAMES = [
  "spark.master",
  "spark.cores.max",
  "spark.default.parallelism",
  "spark.dynamicAllocation.enabled",
  "spark.dynamicAllocation.maxExecutors",
  "spark.executor.cores",
  "spark.executor.instances",
  "spark.executor.pyspark.memory",
  "spark.task.cpus",
] as const;

type SettingName = (typeof SETTING_NAMES)[number];

export type SparkSettings = Readonly<Partial<Record<SettingName, string>>>;

/** A number of concurrent tasks, and the setting that gives it. */
export interface ConfiguredTasks {
  readonly tasks: number;
  readonly setting: SettingName;
}

/** Sites write a huge maximum to mean "no limit". A maximum of more tasks than this is not taken as the cluster's size. */
const PLAUSIBLE_TASKS_MAX = 4096;

/** Returns whether tasks run in the driver's own process. Spark then ignores the settings of executors. */
export function isLocal(settings: SparkSettings): boolean {
  return /^local(?:\[|$)/.test(settings["spark.master"] ?? "");
}

/** Returns whether Spark starts executors only when tasks wait for them. */
export function isDynamic(settings: SparkSettings): boolean {
  return settings["spark.dynamicAllocation.enabled"]?.trim().toLowerCase() === "true";
}

/** Returns the number of partitions that the site gives to all jobs, or null. */
export function configuredPartitions(settings: SparkSettings): number | null {
  return countOf(settings, "spark.default.parallelism");
}

/** Returns how many tasks run at a time once all executors have started, or null if the settings leave that open. */
export function configuredTasks(settings: SparkSettings): ConfiguredTasks | null {
  if (isLocal(settings)) return null;
  if (hasContainers(settings) && !isDynamic(settings))
    return tasksOfExecutors(settings, "spark.executor.instances");
  const maxima = [
    isDynamic(settings) ? tasksOfExecutors(settings, "spark.dynamicAllocation.maxExecutors") : null,
    hasContainers(settings) ? null : tasksOfCores(settings),
  ];
  const [lowest] = maxima.filter((maximum) => maximum !== null).sort((a, b) => a.tasks - b.tasks);
  return lowest !== undefined && lowest.tasks <= PLAUSIBLE_TASKS_MAX ? lowest : null;
}

/** YARN and Kubernetes ignore spark.cores.max. Spark standalone ignores spark.executor.instances. */
function hasContainers(settings: SparkSettings): boolean {
  return /^(?:yarn|k8s)/.test(settings["spark.master"] ?? "");
}

function tasksOfExecutors(settings: SparkSettings, setting: SettingName): ConfiguredTasks | null {
  const executors = countOf(settings, setting);
  // By default a container has one core, and a standalone executor has all cores of its machine.
  const cores = countOf(settings, "spark.executor.cores") ?? (hasContainers(settings) ? 1 : null);
  if (executors === null || cores === null) return null;
  return { tasks: executors * tasksOn(cores, settings), setting };
}

function tasksOfCores(settings: SparkSettings): ConfiguredTasks | null {
  const cores = countOf(settings, "spark.cores.max");
  return cores === null ? null : { tasks: tasksOn(cores, settings), setting: "spark.cores.max" };
}

function tasksOn(cores: number, settings: SparkSettings): number {
  return Math.max(1, Math.floor(cores / (countOf(settings, "spark.task.cpus") ?? 1)));
}

function countOf(settings: SparkSettings, name: SettingName): number | null {
  const count = Number(settings[name]);
  return Number.isInteger(count) && count > 0 ? count : null;
}

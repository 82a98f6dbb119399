/** `dscheck spark`: the same check as `dscheck check`, on a cluster. */

import { EXIT, UserError, wrongOption } from "../../base/errors.ts";
import { statOfInput } from "../../base/os/stat.ts";
import type { CommandArguments } from "../../check/command-line/arguments.ts";
import { rawOptions } from "../../check/command-line/raw-options.ts";
import { reportTargets } from "../../check/command-line/report-files.ts";
import { concluded, policyFor } from "../../check/doubts/conclude.ts";
import { specPath } from "../../check/load/spec-path.ts";
import { type CheckedOptions, checkOptions } from "../../check/options/options.ts";
import { checkHere } from "../../check/run/in-this-process.ts";
import { RunningTypeCheck } from "../../check/types/beside-search.ts";
import { typeRequest } from "../../check/types/type-request.ts";
import type { ClusterStorage } from "../../spark/setup/partitions.ts";
import type { SparkDriverOptions } from "../../spark/spark-driver.ts";
import { sparkSearch } from "../../spark/spark-search.ts";
import { runAndReport } from "../check/check-command.ts";
import { continuedOnSpark } from "./next-command.ts";

/** The default of --max-memory for each process that expands states. Spark runs one process per concurrent task. */
const PROCESS_BYTES = 2 ** 30;

export async function sparkCommand(given: CommandArguments, json: boolean): Promise<number> {
  // Windows cannot work: the driver needs a Unix socket, and by default the cluster runs this machine's Node.js.
  if (process.platform === "win32")
    throw new UserError(
      EXIT.system,
      "dscheck spark does not run on Windows; start it in WSL or on a machine of the cluster",
    );
  const targets = await reportTargets(given);
  const { report } = await runAndReport(given, { json, targets, estimate: false }, async (hooks, notify) => {
    const { spark, storage } = sparkOptions(given);
    const checked = checkOptions(rawOptions(given), "command");
    const memoryBytesMax = given.values.has("max-memory") ? checked.search.memoryBytesMax : PROCESS_BYTES;
    // A cluster cannot audit. A short search in memory does that first (spark/short-audit.ts).
    const options: CheckedOptions = {
      ...checked,
      search: { ...checked.search, memoryBytesMax, audit: false, auditsIgnore: false },
      isOnCluster: true,
      advisesRepair: true,
    };
    const path = specPath(given.spec!);
    const search = sparkSearch(spark, storage, notify);
    const types = new RunningTypeCheck(typeRequest(path, options), hooks.signal);
    const finished = await types.addTo(checkHere(path, options, hooks, search));
    return concluded(continuedOnSpark(finished, given), policyFor(path, options.notePolicy));
  });
  return report.exitCode;
}

function sparkOptions({ values }: CommandArguments): { spark: SparkDriverOptions; storage: ClusterStorage } {
  const needed = (name: string, example: string): string => {
    const [value] = values.get(name) ?? [];
    if (value === undefined) throw wrongOption(`dscheck spark needs --${name}, such as --${name} ${example}`);
    return value;
  };
  const master = needed("master", "spark://HOST:7077");
  const url = needed("storage", "hdfs:///dscheck/raft");
  if (!/^[a-z][a-z0-9+.-]*:\//i.test(url))
    throw wrongOption(
      `--storage ${url}: expected a URL that every machine can access, such as hdfs:///dscheck, s3a://bucket/dscheck or file:/shared/dscheck`,
    );
  if (/[[{\\]/.test(url.replace(/^[^/]*\/\/[^/]*/, "")))
    throw wrongOption(
      `--storage ${url}: Spark takes [, { and \\ as part of a pattern; use a path without them`,
    );
  const [partitions = null] = values.get("partitions") ?? [];
  if (partitions !== null && !/^[1-9]\d{0,5}$/.test(partitions))
    throw wrongOption(`--partitions: expected a whole number from 1 to 999999, got ${partitions}`);
  const settings = values.get("conf") ?? [];
  const wrong = settings.find((setting) => !/^[^=]+=/.test(setting));
  if (wrong !== undefined) throw wrongOption(`--conf ${wrong}: expected NAME=VALUE`);
  const deployMode = settings.findLast((setting) => setting.startsWith("spark.submit.deployMode="));
  if (deployMode !== undefined && !deployMode.endsWith("=client"))
    throw wrongOption(
      `--conf ${deployMode}: the Spark driver must run on the same machine as dscheck; remove this setting, and run the command on a machine that the executors can reach`,
    );
  if (settings.length > 0 && master.startsWith("session:"))
    throw wrongOption("--conf has no effect on an existing Spark session; remove --conf");
  const [node = process.execPath] = values.get("node") ?? [];
  if (statOfInput(node)?.isFile() !== true) throw wrongOption(`--node ${node}: there is no such file`);
  return {
    spark: { master, settings, node },
    storage: { url, partitions: partitions === null ? null : Number(partitions) },
  };
}

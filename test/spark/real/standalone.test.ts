/** The command on Spark standalone: a master and two workers on the loopback address. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Host, hasEnded, LOOPBACK, until } from "./hosts.ts";

const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

const PROCESSES = 6;
const TOP = 12;
/** The worker dies while the cluster computes this level. */
const LEVEL = "000005";

const binomial = (n: number, k: number): number => (k === 0 ? 1 : (binomial(n - 1, k - 1) * n) / k);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

const scratch = mkdtempSync(join(tmpdir(), "dscheck-hosts-"));
const hosts = ["master", "survivor", "victim"].map((name) => new Host(name, scratch));
const [master, survivor, victim] = hosts;
let url: string;

beforeAll(async () => {
  const address = ["--host", LOOPBACK, "--port", "0", "--webui-port", "0"];
  master.start("master", ["spark-class", "org.apache.spark.deploy.master.Master", ...address]);
  await until(() => master.read("master").includes("New state: ALIVE"));
  [url] = /spark:\/\/\S+/.exec(master.read("master"))!;
  for (const worker of [survivor, victim])
    worker.start("worker", [
      ...["spark-class", "org.apache.spark.deploy.worker.Worker", ...address],
      ...["--cores", "1", "--memory", "1g", "--work-dir", join(worker.directory, "work"), url],
    ]);
  await until(() => master.read("master").split("Registering worker").length === 3);
});

afterAll(() => {
  for (const host of hosts) host.signal("SIGKILL");
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

const SETTINGS = [
  "spark.cores.max=2",
  "spark.scheduler.minRegisteredResourcesRatio=1",
  "spark.scheduler.maxRegisteredResourcesWaitingTime=600s",
  // Otherwise each fetch from the dead host is tried for 15 seconds.
  "spark.shuffle.io.maxRetries=0",
];

function search(storage: string) {
  const words = [
    ...[path("specs/Pick.tla"), "--property", "TypeOK", "--master", url, "--storage", storage],
    ...["--partitions", "4", "--report", "json=report.json"],
    ...SETTINGS.flatMap((setting) => ["--conf", setting]),
  ];
  return master.dscheck("dscheck", words, { PICK_TOP: String(TOP) });
}

/** Counts the tasks that a worker has begun and finished for an application. */
function tasksOf(worker: Host, application: string): { begun: number; finished: number } {
  const work = join(worker.directory, "work", application);
  const file = readdirSync(work, { recursive: true, encoding: "utf8" }).find((name) =>
    name.endsWith("stderr"),
  );
  const log = readFileSync(join(work, file!), "utf8");
  return { begun: log.split("Running task").length - 1, finished: log.split("Finished task").length - 1 };
}

// Each process has its own working directory, so this path acts like one on the disk of each machine.
test.runIf(process.platform === "linux")(
  "storage that is not shared is named before the search",
  async () => {
    const command = search("file:///proc/self/cwd/own");
    await until(() => hasEnded(command));
    expect(master.read("dscheck")).toMatch(
      /--storage \S+own is not shared: an executor on \S+ cannot read a file that the driver has written there \(No such file/,
    );
    expect(command.exitCode).toBe(153);
    expect(readdirSync(join(master.directory, "own"), { recursive: true })).toEqual(["locks"]);
  },
);

test("the counts are exact although a worker is killed during a level, and the report names the loss", async () => {
  const storage = join(scratch, "storage");
  const command = search(pathToFileURL(storage).href);
  await until(() => hasEnded(command) || existsSync(join(storage, "levels", LEVEL)));
  expect(hasEnded(command), master.read("dscheck")).toBe(false);
  const [, application] = /^dscheck: Spark application (app-\S+)$/m.exec(master.read("dscheck"))!;

  // Kill the host in a task, after it has finished another task of this level, whose output is then lost too.
  const before = tasksOf(victim, application).finished;
  await until(() => {
    victim.signal("SIGSTOP");
    const { begun, finished } = tasksOf(victim, application);
    const isDue = finished > before && begun > finished;
    victim.signal(isDue ? "SIGKILL" : "SIGCONT");
    return isDue || hasEnded(command);
  });
  expect(existsSync(join(storage, "committed", LEVEL))).toBe(false);
  const [id] = readdirSync(join(victim.directory, "work", application));
  rmSync(victim.directory, { recursive: true, maxRetries: 5 });

  await until(() => hasEnded(command));
  expect(command.exitCode, master.read("dscheck")).toBe(0);
  expect(master.read("master")).toContain("Removing worker");
  expect(master.read("dscheck")).toContain(`Spark application ${application} lost 1 executor`);
  // Up to symmetry, a state at depth d is a multiset of d numbers. Each other process has TOP steps from it.
  const levels = Array.from({ length: PROCESSES + 1 }, (_, depth) => binomial(TOP + depth - 1, depth));
  const generated = 1 + sum(levels.map((width, depth) => width * (PROCESSES - depth) * TOP));
  expect(JSON.parse(master.read("report.json"))).toMatchObject({
    verdict: "holds",
    workers: 2,
    levels,
    states: { distinct: 18_564, generated, queued: 0 },
    spark: { application, lostExecutors: [{ id, host: LOOPBACK }] },
  });
});

/** The command on Spark standalone: a master and two workers on three test hosts. It runs only as root on Linux. */
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { afterAll, expect, test, vi } from "vitest";
import { Host } from "./hosts.ts";

const path = (file: string): string => fileURLToPath(new URL(file, import.meta.url));

const PROCESSES = 6;
const TOP = 12;
/** The worker dies while the cluster computes this level. */
const LEVEL = "000005";

const binomial = (n: number, k: number): number => (k === 0 ? 1 : (binomial(n - 1, k - 1) * n) / k);
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

const scratch = mkdtempSync(join(tmpdir(), "dscheck-hosts-"));
const hosts: Host[] = [];
afterAll(() => {
  for (const host of hosts) host.remove();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 5 });
});

const until = (isSo: () => boolean): Promise<unknown> =>
  vi.waitUntil(isSo, { timeout: 600_000, interval: 50 });

/** Counts the tasks that the executor of a worker has begun and finished. */
function tasksOf(worker: Host): { begun: number; finished: number } {
  const work = join(worker.directory, "work");
  const file = readdirSync(work, { recursive: true, encoding: "utf8" }).find((name) =>
    name.endsWith("stderr"),
  );
  const log = readFileSync(join(work, file!), "utf8");
  return { begun: log.split("Running task").length - 1, finished: log.split("Finished task").length - 1 };
}

test.runIf(process.platform === "linux" && process.getuid!() === 0)(
  "the counts are exact although a worker is killed during a level",
  async () => {
    for (const number of [1, 2, 3]) hosts.push(new Host(number, scratch));
    const [master, survivor, victim] = hosts as [Host, Host, Host];
    for (const host of hosts) host.connect(master);
    const url = `spark://${master.address}:7077`;
    master.start("master", [
      "spark-class",
      "org.apache.spark.deploy.master.Master",
      "--host",
      master.address,
    ]);
    await until(() => master.read("master").includes("New state: ALIVE"));
    for (const worker of [survivor, victim])
      worker.start("worker", [
        ...["spark-class", "org.apache.spark.deploy.worker.Worker", "--host", worker.address],
        ...["--cores", "1", "--memory", "1g", "--work-dir", join(worker.directory, "work"), url],
      ]);
    await until(() => master.read("master").split("Registering worker").length === 3);

    const storage = join(scratch, "storage");
    const settings = [
      "spark.cores.max=2",
      "spark.scheduler.minRegisteredResourcesRatio=1",
      "spark.scheduler.maxRegisteredResourcesWaitingTime=600s",
      "spark.ui.enabled=false",
      // Otherwise each fetch from the dead host is tried for 15 seconds.
      "spark.shuffle.io.maxRetries=0",
    ];
    const command = master.start(
      "dscheck",
      [
        ...[process.execPath, path("../../../bin/dscheck.js"), "spark", path("specs/Pick.tla")],
        ...["--property", "TypeOK", "--master", url, "--storage", pathToFileURL(storage).href],
        ...["--partitions", "4", "--format", "json", "--quiet"],
        ...settings.flatMap((setting) => ["--conf", setting]),
      ],
      { PICK_TOP: String(TOP) },
    );
    const hasEnded = (): boolean => command.exitCode !== null || command.signalCode !== null;

    await until(() => hasEnded() || existsSync(join(storage, "levels", LEVEL)));
    expect(hasEnded(), master.read("dscheck")).toBe(false);
    // Kill the host in a task, after it has finished another task of this level, whose output is then lost too.
    const before = tasksOf(victim).finished;
    await until(() => {
      victim.signal("SIGSTOP");
      const { begun, finished } = tasksOf(victim);
      const isDue = finished > before && begun > finished;
      victim.signal(isDue ? "SIGKILL" : "SIGCONT");
      return isDue || hasEnded();
    });
    expect(existsSync(join(storage, "committed", LEVEL))).toBe(false);

    await until(hasEnded);
    expect(command.exitCode, master.read("dscheck")).toBe(0);
    expect(master.read("master")).toMatch(new RegExp(`Removing worker \\S+ on ${victim.address}`));
    // Up to symmetry, a state at depth d is a multiset of d numbers. Each other process has TOP steps from it.
    const levels = Array.from({ length: PROCESSES + 1 }, (_, depth) => binomial(TOP + depth - 1, depth));
    const generated = 1 + sum(levels.map((width, depth) => width * (PROCESSES - depth) * TOP));
    expect(JSON.parse(master.read("dscheck"))).toMatchObject({
      verdict: "holds",
      workers: 2,
      levels,
      states: { distinct: 18_564, generated, queued: 0 },
    });
  },
);

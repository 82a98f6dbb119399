/** The steps of a server's threads, and the requests of clients. */
import type { Model } from "dscheck";
import { spending } from "../../library/index.ts";
import type { System } from "./system.ts";
import { isPaused } from "./view.ts";

const THREAD_STEPS = [
  ["Main", "main", "the main thread flushes the log, writes its epoch, or acknowledges"],
  ["Log", "log", "the log thread writes one transaction"],
  ["Apply", "apply", "the commit thread makes one transaction visible to clients"],
] as const;

export function declareInputs(m: Model, system: System): void {
  const { nodes, cluster } = system;
  for (const [name, thread, meaning] of THREAD_STEPS)
    m.action(
      name,
      { i: nodes },
      (s, { i }) => isPaused(cluster.view(s, i), thread) && cluster.input(s, i, "run", thread),
      { meaning },
    );
  declareWrites(m, system);
  declareSnapshots(m, system);
}

function declareWrites(m: Model, { settings, nodes, cluster }: System): void {
  if (settings.writes === 0) return;
  const budget = m.budget("writes", settings.writes);
  m.action(
    "Write",
    { i: nodes },
    (s, { i }) => {
      const { role, serves } = cluster.view(s, i);
      if (role !== "leading" || !serves) return;
      return spending(s, budget, (next) =>
        cluster.input(next, i, "propose", settings.writes - s.left(budget) + 1),
      );
    },
    { meaning: "a client of the leader creates a new znode" },
  );
}

function declareSnapshots(m: Model, { settings, nodes, cluster }: System): void {
  if (settings.snapshots === 0) return;
  const budget = m.budget("snapshots", settings.snapshots);
  m.action(
    "Snapshot",
    { i: nodes },
    (s, { i }) =>
      cluster.view(s, i).serves && spending(s, budget, (next) => cluster.input(next, i, "snapshot")),
    { meaning: "the server starts a new log file, and writes a snapshot" },
  );
}

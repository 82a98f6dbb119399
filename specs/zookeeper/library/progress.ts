/** Tests that a write reaches every server once faults stop. */
import type { Model, Trial } from "dscheck";
import { declareProgress, settle } from "../../library/index.ts";
import type { System } from "./system.ts";
import { beats, isPaused, type Node, THREADS, type View } from "./view.ts";

/** A round may end an old leader, elect a new one, or let the remaining servers join. */
const ROUNDS = 8;
/** A transaction needs about six steps for each server, so this limit stops only a cluster that never comes to rest. */
const STEPS_PER_SERVER_AND_WRITE = 30;

interface Recovery {
  readonly trial: Trial<Node, View>;
  readonly nodes: readonly Node[];
  /** The name of the new znode. It is greater than the number of earlier writes. */
  readonly name: number;
}

export function declareRecovery(m: Model, system: System): void {
  const { settings, nodes, cluster } = system;
  declareProgress(m, system, {
    budget: settings.progress,
    // The test is slow, and the first states of every walk are the same.
    when: (s) => nodes.some((i) => cluster.view(s, i).currentEpoch > 0),
    recover(trial) {
      const symptom = failureOf({ trial, nodes: [...nodes], name: settings.writes + 1 });
      return symptom === null ? null : { symptom };
    },
    meaning: "once faults stop, every server serves a new write",
    schedule: "on a copy of the cluster, all packets arrive, all threads run, and a client writes",
  });
}

/** Returns null if every server comes to serve the new znode. Otherwise describes where the servers are stuck. */
function failureOf(recovery: Recovery): string | null {
  const { trial, nodes, name } = recovery;
  let isAtRest = comesToRest(recovery);
  for (let round = 0; isAtRest && round < ROUNDS && !isUnited(recovery); round++) {
    takeTurn(recovery);
    isAtRest = comesToRest(recovery);
  }
  for (const i of nodes) if (trial.view(i).role === "leading") trial.input(i, "propose", name);
  if (!isAtRest || !comesToRest(recovery)) return "the servers never come to rest";
  const stuck = nodes.flatMap((i) => {
    const { role, serves, acceptedEpoch, data } = trial.view(i);
    if (serves && data.some((znode) => znode.endsWith(`=${name}`))) return [];
    return `server ${i.number} is ${role} with accepted epoch ${acceptedEpoch}, and does not serve the write`;
  });
  return stuck.length === 0 ? null : stuck.join("; ");
}

/** An old leader serves until its timeout, so it is not enough that all servers serve. */
function isUnited({ trial, nodes }: Recovery): boolean {
  const { leader } = trial.view(nodes[0]!);
  return nodes.every((i) => trial.view(i).serves && trial.view(i).leader === leader);
}

/** Runs all threads, and delivers all packets. Returns false if that does not end, or if a server crashes. */
function comesToRest(recovery: Recovery): boolean {
  const { trial, nodes, name } = recovery;
  return settle(trial, STEPS_PER_SERVER_AND_WRITE * nodes.length * (name + 1), () => runOneThread(recovery));
}

function runOneThread({ trial, nodes }: Recovery): boolean {
  for (const i of nodes) {
    const thread = THREADS.find((one) => isPaused(trial.view(i), one));
    if (thread === undefined) continue;
    trial.input(i, "run", thread);
    return true;
  }
  return false;
}

/** Leaders without a quorum time out. If there are none, the looking servers join the leader, or elect one. */
function takeTurn({ trial, nodes }: Recovery): void {
  const isQuorum = (count: number): boolean => count > nodes.length / 2;
  const leaders = nodes.filter((i) => trial.view(i).role === "leading");
  const failing = leaders.filter((i) => !trial.view(i).serves || !isQuorum(trial.view(i).links.size + 1));
  for (const i of failing) trial.input(i, "timeout");
  const looking = nodes.filter((i) => trial.view(i).role === "looking");
  if (failing.length > 0 || (leaders.length === 0 && !isQuorum(looking.length))) return;
  const viewOf = (i: Node): View => trial.view(i);
  const winner = leaders[0] ?? looking.reduce((best, i) => (beats(viewOf, i, best) ? i : best));
  for (const i of looking) trial.input(i, "vote", winner.number);
}

/** ZooKeeper: tells the report what the model omits. The headers of ../zookeeper.ts and files.ts name the defects that this hides. */
import type { Model } from "dscheck";
import type { FileSwitches } from "./files.ts";

const ALWAYS = {
  connections: "Both ends of a connection notice its loss in one step.",
  crashes: "A crashed server is a server that has restarted and takes no step.",
  "three servers": "There are exactly three servers, and no observers.",
  election: "Election and discovery are one step, without faults.",
  "own vote": "A leader writes a transaction in the step that proposes it, and is in every quorum.",
  "durable writes": "A write is atomic and durable, so a crash is never a power loss.",
  "no maintenance": "There are no periodic snapshots, purges, sessions or reconfigurations.",
};

const WITH_FILES = {
  "log in memory": "A leader sends proposals only from its log in memory, which has no size limit.",
  "whole sync": "A follower receives SNAP or TRUNC together with the commits that precede NEWLEADER.",
  "lenient TRUNC": "A follower continues if its log file has no entry at or after the zxid of a TRUNC.",
  loading: "Only a restart can fail to load the files.",
};

const WITHOUT_FILES = {
  "simple sync": "The choice between DIFF, TRUNC and SNAP is simpler than ZooKeeper's.",
};

/** The shortcut that each switch removes. */
const WITHOUT_SWITCH: Record<keyof FileSwitches, Record<string, string>> = {
  truncKeepsFirst: { "exact TRUNC": "TRUNC removes every later log entry." },
  truncKeepsSnapshot: { "clean snapshots": "No snapshot keeps a truncated transaction." },
  truncKeepsMemory: {
    "late TRUNC": "A server that loses its leader before NEWLEADER keeps no truncated transaction in memory.",
  },
  leaderAppliesLate: { applying: "A leader applies a transaction in the step that commits it." },
  restartCanFail: { restarts: "A restart always succeeds." },
};

export function declareOmissions(m: Model, p: FileSwitches & { readonly files: boolean }): void {
  m.simplifies(ALWAYS);
  m.simplifies(p.files ? WITH_FILES : WITHOUT_FILES);
  for (const [name, shortcut] of Object.entries(WITHOUT_SWITCH))
    if (!Reflect.get(p, name)) m.simplifies(shortcut);
}

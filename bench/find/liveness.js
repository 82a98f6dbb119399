// @ts-check
/**
 * The liveness bugs that `bench/find.js --liveness` looks for: two models in specs/ beside this file, and every published
 * bug that violates a temporal property. No row has given steps. The rows marked as held out were not used for tuning.
 */

const OWN = "../bench/find/specs";
const RAFT = "maxElections=3 requests=4 maxSnapshots=4 loss=4";
const ZAB = "calm=true election=coarse requests=2 disconnect=4";

/** @type {[name: string, spec: string, property: string, common: string, defect: string, repair: string][]} */
const ROWS = [
  ["ibft-305", `${OWN}/ibft-305`, "Decides", "", "fixed=false", "fixed=true"],
  ["scylla-9552", `${OWN}/scylla-9552`, "FollowerCatchesUp", RAFT, "fixed=false", "fixed=true"],
  ["redislabs-49", `${OWN}/redislabs-49`, "FollowerCatchesUp", RAFT, "changed=true", "changed=false"],
  // With an early retry, an exhaustive search refutes this repair too; see specs/bugs/camunda-10180.ts.
  [
    "camunda-10180",
    "raft/reports/camunda-10180",
    "FollowerCatchesUp",
    RAFT,
    "fixed=false",
    "fixed=true retry=0",
  ],
  ["zk-2162", "zab", "AllTakePart", ZAB, "yields=false", "yields=true"],
  ["zab-wedge", "zab", "AllDelivered", `${ZAB} yields=true`, "bug=commit-by-one-acknowledgement", "bug=none"],
  // The first search of a simulation covers these small models, so they need no walk.
  ["dq-323", "dqlite-demotion", "LeaderFound", "", "stepsDown=false", "stepsDown=true"],
  ["et-5468", "etcd-check-quorum", "TakesPart", "", "answers=false", "answers=true"],
  ["et-8243", "etcd-pre-vote", "LeaderElected", "", "refuses=false answers=own-term", "refuses=false"],
  ["raft-disruption", "raft-disruption", "Committed", "", "preVote=false", "preVote=true"],
  ["zk-2247", "zookeeper-disk-error", "RequestsServed", "pings=true", "watches=false", "watches=true"],
];

/** The specs of these rows allow seven nodes. */
const SCALABLE = 6;

/** @type {import("./bugs.js").Bug[]} */
export const LIVENESS_BUGS = ROWS.map(([name, spec, property, common, defect, repair], at) => ({
  name,
  spec,
  property,
  settings: `${common} ${defect}`.trim(),
  repair: `${common} ${repair}`.trim(),
  isHeldOut: at >= 2,
  varies: name === "ibft-305",
}));

/** The same rows with seven nodes. `--repaired` adds them, because long runs could be mistaken for a stall. */
export const LARGE_LIVENESS_BUGS = LIVENESS_BUGS.slice(0, SCALABLE).map((bug) => ({
  ...bug,
  name: `${bug.name}, 7 nodes`,
  repair: `${bug.repair} nodes=7`,
  varies: false,
}));

// @ts-check
/** etcd's Raft library. examples/drivers/etcd/README.md explains the flags, which avoid the bugs of the current version. */
import { buildDriver } from "../../dist/cli/bugs/driver-build.js";

/** @type {(version: string, flags?: string) => () => string} */
const driver =
  (version, flags = "") =>
  () =>
    `${buildDriver("etcd", version).command} ${flags}`;
const TWO_NODES = ["--nodes", "2", "--set", "spares=0"];

/** @type {import("./rows.js").Row[]} */
export const ROWS = [
  { name: "et-7331", driver: driver("v3.1.1"), fails: ["Linearizable"] },
  { name: "et-7331-repaired", driver: driver("v3.1.2"), fails: [] },
  { name: "etcd-removed-leader", driver: driver("v3.7.0"), words: TWO_NODES, fails: ["Linearizable"] },
  {
    name: "etcd-removed-leader-control",
    driver: driver("v3.7.0", "-step-down"),
    words: TWO_NODES,
    fails: [],
  },
  { name: "etcd-current", driver: driver("v3.7.0", "-step-down -atomic-writes -hold-votes"), fails: [] },
  {
    name: "etcd-current-five-nodes",
    driver: driver("v3.7.0", "-step-down -atomic-writes -hold-votes -pre-vote -check-quorum"),
    words: ["--nodes", "5"],
    fails: [],
  },
];

// @ts-check
/** hashicorp/raft. No release repairs its bugs, so the control avoids them with a flag. examples/drivers/hashicorp/README.md explains each row. */
import { buildDriver } from "../../dist/cli/bugs/driver-build.js";

/** @param {string} flags */
const driver = (flags) => () => `${buildDriver("hashicorp", "v1.8.0").command} ${flags}`;
const ONLY_READ_BUGS = ["--set", "without=add,addLearner,remove,transfer,snapshot,crashAfter,stall"];

/** @type {import("./rows.js").Row[]} */
export const ROWS = [
  { name: "hashicorp-earlier-answer", driver: driver(""), words: ONLY_READ_BUGS, fails: ["Linearizable"] },
  {
    name: "hashicorp-nonvoter",
    driver: driver("--fresh-reads"),
    words: [...ONLY_READ_BUGS, "--nodes", "4", "--set", "learners=1", "--set", "spares=0"],
    fails: ["Linearizable"],
  },
  { name: "hashicorp-reads-control", driver: driver("--fresh-reads"), words: ONLY_READ_BUGS, fails: [] },
  {
    name: "hashicorp-current",
    // With the library's default, nodes take snapshots and restart from them, but a leader sends none.
    driver: driver("--trailing-logs 10240"),
    words: ["--set", "without=read,crashAfter,stall"],
    fails: [],
  },
];

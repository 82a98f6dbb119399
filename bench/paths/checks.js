// @ts-check
/**
 * The checks that only the search by paths ends soon. bench/reduce.js measures them, and the part `paths` of .ci/full tests
 * their verdicts. The specs in this folder are published bugs of Raft with their repairs, and Raft with a witness.
 */

const THESIS = "examples/paper/raft-thesis.ts";
const SNAPSHOTS = `${THESIS} --set changes=0`;
const CHANGES = `${THESIS} --nodes 4 --set maxTerm=3 --set requests=1 --set snapshots=0`;
const RAFT = "examples/paper/raft.ts";
const WITNESS = "bench/paths/witness.ts --nodes 5 --set maxTerm=3 --set requests=2";

/**
 * `words` are the arguments of dscheck, without `--reduce`.
 * @type {readonly { name: string, words: string, verdict: "holds-within" | "violated" }[]}
 */
export const CHECKS_BY_PATHS = [
  { name: "thesis, snapshots", words: SNAPSHOTS, verdict: "holds-within" },
  { name: "thesis, changes", words: CHANGES, verdict: "holds-within" },
  { name: "thesis, drop-log", words: `${SNAPSHOTS} --set bug=drop-log`, verdict: "violated" },
  { name: "thesis, early-change", words: `${CHANGES} --set bug=early-change`, verdict: "violated" },
  { name: "thesis, defaults", words: THESIS, verdict: "holds-within" },
  {
    name: "raft, 5 servers, any restarts",
    words: `${RAFT} --nodes 5 --set maxTerm=3 --faults restart=any`,
    verdict: "holds-within",
  },
  { name: "raft, 7 servers", words: `${RAFT} --nodes 7`, verdict: "holds-within" },
  { name: "raft, 4 terms", words: `${RAFT} --set maxTerm=4 --set requests=3`, verdict: "holds-within" },
  {
    name: "tarantool-7253",
    words: "bench/paths/tarantool-7253.ts --set fixed=true",
    verdict: "holds-within",
  },
  {
    name: "nats-5975",
    words: "bench/paths/nats-5975.ts --set maxTerm=4 --set fixed=true",
    verdict: "holds-within",
  },
  {
    name: "etcd-7280",
    words: "bench/paths/etcd-7280.ts --set snapshots=0 --set fixed=true",
    verdict: "holds-within",
  },
  { name: "witness", words: WITNESS, verdict: "holds-within" },
  { name: "witness, bug", words: `${WITNESS} --set bug=true`, verdict: "violated" },
];

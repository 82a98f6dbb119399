// @ts-check
/** The fourteen models on which dscheck is compared with everystate. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { BenchError } from "../../measured-run.js";

/** @typedef {{ repository: string, commit: string, directory: string }} Source */

const EXAMPLES = { repository: "tlaplus/Examples", commit: "edebd2a", directory: "specifications" };
const SPEC = "antithesis-fm/spec";
const ETCD = { repository: "antithesishq/etcd-raft-formalized", commit: "b3c7c16", directory: SPEC };
const HASHICORP = {
  repository: "antithesishq/hashicorp-raft-formalized",
  commit: "abcc6e4",
  directory: SPEC,
};

/** The configuration has the module's name, unless one is given. @type {[name: string, source: Source, module: string, config?: string][]} */
const MODELS = [
  ["TwoPhase", EXAMPLES, "transaction_commit/TwoPhase"],
  ["nbacg_guer01", EXAMPLES, "nbacg_guer01/nbacg_guer01"],
  ["ACP_SB_TLC", EXAMPLES, "acp/ACP_SB_TLC"],
  ["MCbtree", EXAMPLES, "btree/MCbtree"],
  ["bcastByz", EXAMPLES, "bcastByz/bcastByz"],
  ["MCBakery", EXAMPLES, "Bakery-Boulangerie/MCBakery"],
  ["FastPaxos", EXAMPLES, "SimplifiedFastPaxos/FastPaxos"],
  ["MCLamportMutex", EXAMPLES, "lamport_mutex/MCLamportMutex"],
  ["MultiPaxos_MC_small", EXAMPLES, "MultiPaxos-SMR/MultiPaxos_MC", "MultiPaxos-SMR/MultiPaxos_MC_small"],
  ["PaxosCommit", EXAMPLES, "transaction_commit/PaxosCommit"],
  ["etcd, MCCount2", ETCD, "MCEtcd", "MCCount2"],
  ["etcd, MCMemCount2", ETCD, "MCEtcd", "MCMemCount2"],
  ["hashicorp, MCCount3", HASHICORP, "MCRaft", "MCCount3"],
  ["hashicorp, MCTiny5", HASHICORP, "MCRaft", "MCTiny5"],
];

/**
 * Returns the models whose names match `pattern`.
 * @param {string} checkouts a directory that holds each repository as OWNER/NAME
 * @param {RegExp} pattern
 * @returns {import("../../tla-models.js").TlaModel[]}
 */
export function modelsIn(checkouts, pattern) {
  const chosen = MODELS.filter(([name]) => pattern.test(name));
  if (chosen.length === 0)
    throw new BenchError(`no model matches; the models are: ${MODELS.map(([name]) => name).join("; ")}`);
  return chosen.map(([name, { repository, commit, directory }, module, config = module]) => {
    const path = resolve(checkouts, repository, directory);
    if (!existsSync(path))
      throw new BenchError(`check out commit ${commit} of ${repository} in ${join(checkouts, repository)}`);
    return { name, module: join(path, `${module}.tla`), config: join(path, `${config}.cfg`) };
  });
}

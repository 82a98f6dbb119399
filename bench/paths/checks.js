// @ts-check
/**
 * The checks that only the search by paths ends soon. bench/reduce.js measures them, and the part `paths` of .ci/full tests
 * their verdicts.
 */
import { ETCD, NATS, TARANTOOL, WITNESS, writeVariant } from "./variants.js";

const THESIS = "examples/paper/raft-thesis.ts";
const SNAPSHOTS = `${THESIS} --set changes=0`;
const CHANGES = `${THESIS} --nodes 4 --set maxTerm=3 --set requests=1 --set snapshots=0`;
const RAFT = "examples/paper/raft.ts";
const README = `${RAFT} --nodes 5 --set maxTerm=4 --one-model`;
const FIVE_SERVERS = "--nodes 5 --set maxTerm=3 --set requests=2";

/**
 * @typedef {object} Check
 * @property {string} name
 * @property {string} words The arguments of dscheck, without `--reduce`. They name the spec, unless it is a variant.
 * @property {import("./variants.js").Variant} [variant]
 * @property {"holds-within" | "violated"} verdict
 */

/** @type {readonly Check[]} */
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
  { name: "readme", words: `${README} --faults restart=any`, verdict: "holds-within" },
  {
    name: "readme, with duplicates",
    words: `${README} --faults restart=any,duplication=any`,
    verdict: "holds-within",
  },
  { name: "raft, 7 servers", words: `${RAFT} --nodes 7`, verdict: "holds-within" },
  { name: "raft, 4 terms", words: `${RAFT} --set maxTerm=4 --set requests=3`, verdict: "holds-within" },
  { name: "tarantool-7253", variant: TARANTOOL, words: "--set fixed=true", verdict: "holds-within" },
  { name: "nats-5975", variant: NATS, words: "--set maxTerm=4 --set fixed=true", verdict: "holds-within" },
  { name: "etcd-7280", variant: ETCD, words: "--set snapshots=0 --set fixed=true", verdict: "holds-within" },
  { name: "witness", variant: WITNESS, words: FIVE_SERVERS, verdict: "holds-within" },
  { name: "witness, bug", variant: WITNESS, words: `${FIVE_SERVERS} --set bug=true`, verdict: "violated" },
];

/**
 * Returns the arguments of dscheck for a check. Writes the spec of a variant into `directory`.
 * @type {(check: Pick<Check, "words" | "variant">, directory: string) => string[]}
 */
export function argumentsOf({ words, variant }, directory) {
  return [...(variant === undefined ? [] : [writeVariant(variant, directory)]), ...words.split(" ")];
}

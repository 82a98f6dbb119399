// @ts-check
/** The models that dscheck and other checkers are compared on. Each is written once for each checker, in the folders here. */

/**
 * @typedef {Readonly<Record<string, number>>} Constants N nodes, V values, B ballots, E elections, R restarts
 * @typedef {object} PeerModel
 * @property {string} name
 * @property {"commit" | "paxos" | "raft"} file
 * @property {boolean} symmetry
 * @property {Constants} constants
 * @property {Constants} [large] these instead for the checkers that are about as fast as dscheck; each needs 20 seconds or more
 * @property {Constants} quick these instead with --quick
 */

/** @type {readonly PeerModel[]} */
export const MODELS = [
  {
    name: "two-phase commit",
    file: "commit",
    symmetry: false,
    constants: { N: 9 },
    large: { N: 10 },
    quick: { N: 4 },
  },
  {
    name: "Paxos",
    file: "paxos",
    symmetry: false,
    constants: { N: 4, V: 2, B: 3 },
    large: { N: 4, V: 5, B: 3 },
    quick: { N: 3, V: 2, B: 2 },
  },
  {
    name: "raft-standard",
    file: "raft",
    symmetry: false,
    constants: { N: 3, E: 1, R: 6 },
    large: { N: 3, E: 2, R: 0 },
    quick: { N: 2, E: 2, R: 0 },
  },
  {
    name: "symmetric Paxos",
    file: "paxos",
    symmetry: true,
    constants: { N: 4, V: 2, B: 3 },
    quick: { N: 3, V: 2, B: 2 },
  },
];

const SPECS = { commit: "two-phase-commit", paxos: "simplified-paxos", raft: "raft-standard" };

/** @type {Readonly<Record<string, string>>} */
const PARAMETERS = { N: "nodes", V: "values", B: "maxBallot", E: "maxElections", R: "maxRestarts" };

/**
 * Returns the arguments with which dscheck checks a model.
 * @param {PeerModel} model
 */
export function ownWords({ file, symmetry, constants }) {
  return [
    `specs/classic/${SPECS[file]}.ts`,
    ...Object.entries(constants).flatMap(([name, value]) => ["--set", `${PARAMETERS[name]}=${value}`]),
    ...(symmetry ? [] : ["--no-symmetry"]),
  ];
}

// @ts-check
/** Protocols with one Map of nodes and one Set of messages, in turns with the same protocols on variables of each node. */
import { BenchError, measuredRun } from "../measured-run.js";

const PAXOS = "bench/collections/paxos.ts --no-deadlock --set form=";

/** `size`, and `quick` in its place, are words for both forms. */
const PAIRS = [
  {
    name: "raft-standard",
    forms: ["specs/classic/raft-standard.ts", "bench/collections/raft-standard.ts"],
    size: "--set maxElections=2",
    quick: "--set maxElections=1",
  },
  {
    name: "Paxos",
    forms: [`${PAXOS}network`, `${PAXOS}collections`],
    size: "--set ballots=3 --no-symmetry",
    quick: "--set ballots=2",
  },
  {
    name: "Paxos in one record",
    forms: [`${PAXOS}network`, `${PAXOS}nested`],
    size: "--set ballots=3 --no-symmetry",
    quick: "--set ballots=2",
  },
  {
    name: "two-phase commit",
    forms: ["specs/classic/two-phase-commit.ts", "bench/collections/two-phase-commit.ts"],
    size: "--nodes 9 --no-symmetry",
    quick: "--nodes 5 --no-symmetry",
  },
];

/**
 * Prints a row for each pair, with the mean processor seconds of its forms. Throws if they count differently.
 * @param {string} root
 * @param {{ runs: number, only: string, workers: readonly number[], quick: boolean }} options
 * @param {AbortSignal} signal
 */
export async function compareForms(root, { runs, only, workers, quick }, signal) {
  const pairs = PAIRS.filter(({ name }) => name.startsWith(only));
  if (pairs.length === 0)
    throw new BenchError(`nothing to run; the pairs are ${PAIRS.map(({ name }) => `"${name}"`).join(", ")}`);
  console.log(
    "| model | workers | distinct | generated | by node | Map and Set | ratio |\n|---|--:|--:|--:|--:|--:|--:|",
  );
  for (const pair of pairs)
    for (const count of workers) {
      const seconds = [0, 0];
      const counted = new Set();
      for (let turn = 0; turn < 2 * runs; turn++) {
        const words = `bin/dscheck.js ${pair.forms[turn % 2]} ${quick ? pair.quick : pair.size} --workers ${count} --quiet --format json`;
        const run = await measuredRun([process.execPath, ...words.split(" ")], { cwd: root, signal });
        if (run.code !== 0) throw new BenchError(`${words} ended with code ${run.code}`);
        const { distinct, generated } = JSON.parse(run.output).states;
        counted.add(`${distinct.toLocaleString("en")} | ${generated.toLocaleString("en")}`);
        seconds[turn % 2] += run.cpuSeconds / runs;
      }
      if (counted.size > 1)
        throw new BenchError(`the forms of ${pair.name} count ${[...counted].join(" and ")}`);
      const cells = [
        pair.name,
        count,
        ...counted,
        ...seconds.map((one) => one.toFixed(1)),
        (seconds[1] / seconds[0]).toFixed(2),
      ];
      console.log(`| ${cells.join(" | ")} |`);
    }
}

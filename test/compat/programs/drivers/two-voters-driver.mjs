/** A library that needs two voters. The argument says how its driver refuses fewer. */
import { createInterface } from "node:readline";

const REFUSALS = {
  exit: () => process.exit(1),
  error: () => ({ error: "needs two voters" }),
  crashed: () => ({ crashed: "needs two voters" }),
  nonsense: () => ({}),
};
let view;

function answer({ do: verb, voters = [1, 2, 3], learners = [] }) {
  if (verb === "hello") return { protocol: 1, library: "idle", inputs: ["timeout", "propose", "remove"], members: true };
  if (voters.length < 2) return REFUSALS[process.argv[2]]();
  if (verb === "reset") view = { role: "follower", term: 0, commit: 0, log: [], voters, learners };
  return { view, digest: JSON.stringify(view) };
}

createInterface({ input: process.stdin }).on("line", (line) => console.log(JSON.stringify(answer(JSON.parse(line)))));

/**
 * A driver for a JavaScript library with promises and timers. For your library, rewrite this file, and keep
 * protocol.mjs and clock.mjs. There is no digest, because it could not include the suspended async functions.
 */
import { parseArgs } from "node:util";
import { installClock } from "./clock.mjs";
import { Election } from "./election.mjs";
import { serve } from "./protocol.mjs";

const { race } = parseArgs({ options: { race: { type: "boolean" } } }).values;

function create({ node, nodes, send }) {
  const clock = installClock();
  // A remote call becomes two messages. Its number is the position of the function that resolves its promise.
  const calls = [];
  const callRemote = (to) =>
    new Promise((resolve) => {
      send({ to, type: "Request", call: calls.length });
      calls.push(resolve);
    });
  const election = new Election({
    voters: Array.from({ length: nodes }, (_, at) => at + 1),
    askVote: (voter) => (voter === node ? election.vote(node) : callRemote(voter)),
    hasRace: race,
  });
  return {
    clock,
    election,
    async deliver({ type, call, granted }, from) {
      if (type === "Response") calls[call](granted);
      else send({ to: from, type: "Response", call, granted: await election.vote(from) });
    },
    view: () => ({ isLeader: election.isLeader, votedFor: election.votedFor, timers: clock.timerCount() }),
  };
}

await serve({
  library: "election example",
  inputs: { campaign: ({ election }) => election.campaign(), timer: ({ clock }) => clock.fireNext() },
  create,
});

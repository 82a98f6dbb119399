/**
 * A driver for a JavaScript library with promises and timers. It is a program, because it takes an option. There is no
 * digest, because it could not include the suspended async functions.
 */
import { parseArgs } from "node:util";
import { installClock, serveDriver } from "dscheck";
import { Election } from "./election.mjs";

const { race } = parseArgs({ options: { race: { type: "boolean" } } }).values;

serveDriver(({ node, nodes, send }) => {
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
    hello: { library: "election example" },
    inputs: { campaign: () => election.campaign(), timer: () => clock.fireNext() },
    async deliver({ type, call, granted }, from) {
      if (type === "Response") calls[call](granted);
      else send({ to: from, type: "Response", call, granted: await election.vote(from) });
    },
    view: () => ({ isLeader: election.isLeader, votedFor: election.votedFor, timers: clock.timerCount() }),
  };
});

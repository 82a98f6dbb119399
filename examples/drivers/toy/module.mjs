import { Raft } from "./raft.mjs";

export function driver({ node, nodes, send }) {
  const raft = new Raft(node, nodes, send);
  return {
    inputs: {
      timeout: () => raft.campaign(),
      heartbeat: () => raft.replicate(),
      propose: (value) => raft.propose(value),
    },
    deliver: (message, from) => raft.receive(from, message),
    view: () => ({ term: raft.term, role: raft.role, log: raft.log, commit: raft.commit }),
    digest: () => JSON.stringify(raft),
  };
}

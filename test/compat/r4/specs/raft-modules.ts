/**
 * Raft with the features of real systems, each behind a switch: `--set snapshots=true --set preVote=true`.
 *
 * The protocol, the network and the reductions are those of raft.ts, and with all switches off so are the states. Each module is a
 * file in raft/modules, whose header says what it abstracts. docs/RAFT.md lists modules, bounds and properties.
 */
import { defineRaft } from "./raft/define.ts";

export default defineRaft({
  name: "raft-modules",
  summary: "Raft with snapshots, reads, leases, membership changes and more, each behind a switch",
  source: "Ongaro: Consensus: bridging theory and practice, 2014",
});

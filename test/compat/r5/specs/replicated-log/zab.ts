/**
 * Maps Zab to the replicated log. The log is the history of committed transactions, so the map needs `ghosts`. A server
 * has learned the transactions that it has delivered. A transaction is represented by its epoch, which identifies it at
 * its position as long as each epoch has one leader.
 */
import { defineRefinement } from "dscheck";
import { List } from "immutable";
import type replicatedLog from "../replicated-log.ts";
import { epochOf, type Txn, zxidOf } from "../zab/server.ts";
import type { Histories, Variables } from "../zab/variables.ts";
import type zab from "../zab.ts";

/** A missing transaction becomes 0, which the abstract log never has. So a server cannot hide the loss of one. */
const entries = (size: number, txnAt: (at: number) => Txn | undefined): List<number> =>
  List(Array.from({ length: size }, (_, at) => epochOf(zxidOf(txnAt(at) ?? 0))));

export default defineRefinement<typeof zab, typeof replicatedLog, Pick<Variables, "server"> & Histories>({
  parameters: (p) => ({ nodes: p.nodes, values: p.maxEpoch, length: p.requests }),
  state: (s, { server, committed }) => ({
    log: entries(s.get(committed).size, (at) => s.get(committed).get(at + 1)?.txn),
    learned: (i) => entries(s.get(server, i).delivered, (at) => s.get(server, i).history.get(at)),
  }),
});

/** Checks a library that is no Raft, with the parts of specs/library. With `--set resends=false`, `Progress` fails. */
import { defineSpec, flag, type LibraryMessage, type OrderedId } from "dscheck";
import {
  declareDisconnect,
  declareLibrary,
  declareProgress,
  declareRestart,
  settle,
  spending,
} from "../../../specs/library/index.ts";
import { backup } from "./driver.ts";

type Node = OrderedId<"node">;

export default defineSpec({
  name: "counter",
  parameters: { resends: flag({ default: true, meaning: "a new connection gets a copy" }) },
  model(m, p) {
    const nodes = m.orderedIds("node", 2);
    const [first, second] = nodes;
    const network = m.network<LibraryMessage<Node>>("net", nodes, { kind: "fifo" });
    const options = { driver: backup(p.resends), network, routine: ["Write", "Connect", "StopFaults"] };
    const library = declareLibrary<Node, { count: number }>(m, "replica", nodes, options);
    const writes = m.budget("writes", 2);

    m.action("Write", (s) => spending(s, writes, (next) => library.cluster.input(next, first, "write")));
    declareRestart(m, library, { budget: 1 });
    declareDisconnect(m, library, { budget: 1 });
    declareProgress(m, library, {
      budget: 1,
      meaning: "once faults stop, the backup catches up",
      recover(trial) {
        if (!settle(trial, 100)) return { symptom: "the messages never end" };
        return trial.view(first).count === trial.view(second).count
          ? null
          : { symptom: "the backup is behind" };
      },
    });
    m.final("Quiet", () => true);
  },
});

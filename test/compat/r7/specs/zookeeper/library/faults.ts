/** Closed connections and restarts. Both ends of a connection notice its loss at once. */
import type { Model } from "dscheck";
import { declareDisconnect, declareRestart } from "../../library/index.ts";
import { mayBeKilled } from "./avoid.ts";
import type { System } from "./system.ts";
import { isPaused } from "./view.ts";

export function declareFaults(m: Model, system: System): void {
  const { settings, cluster } = system;
  declareDisconnect(m, system, {
    budget: settings.disconnect,
    when(s, i, j) {
      const { leader, links } = cluster.view(s, i);
      return leader === j.number && links.includes(j.number);
    },
    meaning: "the connection of follower i to j closes, and its packets are lost",
  });
  declareRestart(m, system, {
    budget: settings.restart,
    when: (s, i) => mayBeKilled(settings.avoided, cluster.view(s, i)),
    meaning: "the server's process is killed, and starts again from its files",
    moments: [
      {
        name: "RestartBeforeEpoch",
        when: (s, i) => isPaused(cluster.view(s, i), "main:epoch"),
        meaning: "a restart of a server that is about to write its current epoch",
      },
    ],
  });
}

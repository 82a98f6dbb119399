/** Takes a trace of relay.ts on relay-driver.js. */
import { defineDriveMap } from "dscheck";

export default defineDriveMap<{ seen: number }>({
  actions: { Start: "start", Pass: (cluster) => cluster.deliver(cluster.inFlight[0]) },
  properties: {
    NotArrived: (cluster, isEnd) =>
      isEnd
        ? `the token took ${Math.max(...cluster.nodes.map((node) => cluster.view(node).seen))} steps`
        : null,
  },
});

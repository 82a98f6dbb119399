/** ZooKeeper: a follower crashes after it has saved its leader's history, but before it has written the epoch. */
import type { PublishedBug } from "dscheck";

const bounds = { files: true, disconnect: 0 };

export default {
  id: "zk-2354",
  system: "ZooKeeper",
  kind: "protocol",
  symptom: "A server refuses to start, because its current epoch is older than its last zxid",
  cause:
    "A follower saves its leader's history before it writes that leader's epoch, and a starting server rejects a history that is newer than its epoch.",
  repair: "A server must be able to start after a crash between writing the history and writing the epoch.",
  happened:
    "A server that was terminated after it had taken a snapshot, but before it had updated its current epoch, did not start again. The proposed repair creates a marker file during these two writes, so that the next start can recognize this case.",
  inference:
    "The model's repair differs from the proposed one: the server starts with its old epoch. The run without a snapshot comes from the model, and not from the ticket. Unmodified servers of ZooKeeper 3.9.6 show the failure with a snapshot without dscheck. The other failure has shown only under a driver.",
  whyNoRepair:
    "The repaired model has no check at startup that could fail, so it has no property Restarts; --all checks its other properties.",
  sources: ["https://github.com/apache/zookeeper/pull/1109"],
  runs: [
    {
      shows:
        "a follower saves the leader's snapshot, crashes before it writes the epoch, and refuses to start",
      spec: "zookeeper.ts",
      parameters: { ...bounds, restartCanFail: true },
      properties: ["Restarts"],
      expect: "violated:Restarts",
      steps: 10,
      seconds: 2,
      isSymptom: true,
    },
    {
      shows:
        "without a snapshot: a follower logs the transactions of a DIFF, and crashes before it writes the epoch",
      spec: "zookeeper.ts",
      parameters: { files: true, commonHistory: true, restartCanFail: true },
      properties: ["Restarts"],
      expect: "violated:Restarts",
      steps: 11,
      seconds: 3,
    },
    {
      shows: "repaired: the server starts with its old epoch, and catches up again",
      spec: "zookeeper.ts",
      parameters: bounds,
      expect: "holds",
      steps: null,
      seconds: 4,
    },
  ],
} satisfies PublishedBug;

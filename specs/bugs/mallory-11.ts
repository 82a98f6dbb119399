/** dqlite: a log truncation fails, as found by MALLORY. ../raft/features/dqlite-disk.ts describes the disk. */
import type { PublishedBug } from "dscheck";

export default {
  id: "mallory-11",
  system: "dqlite",
  symptom: "A server aborts when it must truncate its log after a snapshot (the snapshot-truncation bug)",
  cause:
    "The cause is unknown; the model tries two candidates: a snapshot that makes a truncation fail (defect #372), and a missing log segment file.",
  repair: "No repair is known for the abort; to see the repair of defect #372, run dscheck reproduce cr-372.",
  happened:
    'The fuzzer MALLORY isolated two of five servers. These two had an entry that the other three lacked. One of the two was the leader, and MALLORY crashed it. After the partition healed, the second server had to remove that entry, and failed. The paper attributes the failure to a snapshot. The matching report, issue #291, shows that the assertion "i < n_segments" failed: the log is stored in segment files, and no closed segment contained the index at which the log had to be truncated. A maintainer found that the server\'s open segment file was missing, but did not find out why. The report was closed after a change to the test harness; the library still has the assertion.',
  inference:
    "The cause of the failure in MALLORY's test is unknown, so every cause shown here is inferred. Runs 1 and 2 show defect #372, in which a snapshot makes a truncation fail. This defect fits the paper's account, but no known source links #372 to MALLORY. In the model, #372 does not trigger the assertion. Run 3 triggers the assertion by deleting the open segment file; we assume this fault because of the maintainer's finding. We claim no repair for the assertion failure. For the repair of #372, see dscheck reproduce cr-372.",
  sources: [
    "Meng, Pirlea, Roychoudhury, Sergey: Greybox fuzzing of distributed systems, CCS 2023, bug 11",
    "https://github.com/canonical/raft/issues/291",
    "https://github.com/canonical/dqlite/issues/591",
    "https://github.com/canonical/raft/issues/372",
  ],
  runs: [
    {
      shows:
        "defect #372, from the initial state: a snapshot makes a truncation fail, so the old entry stays on disk",
      spec: "dqlite.ts",
      parameters: { requests: 3, restart: 0, defect: "truncation-lost" },
      expect: "violated:DiskIsMemory",
      steps: 16,
      seconds: 3,
    },
    {
      shows:
        "the published scenario, with defect #372 as the assumed cause: a partition isolates n1 and n2 from the other three servers",
      spec: "dqlite.ts",
      parameters: {
        nodes: 5,
        requests: 3,
        start: "partition",
        partition: 1,
        crash: 1,
        restart: 0,
        defect: "truncation-lost",
      },
      expect: "violated:DiskIsMemory",
      steps: 12,
      seconds: 5,
    },
    {
      shows:
        'the published assertion "i < n_segments" fails, with a deleted segment file as the assumed cause (defects #372 and #450 are repaired in this run)',
      spec: "dqlite.ts",
      parameters: { snapshots: 0, restart: 0, lostSegment: 1 },
      properties: [],
      expect: "violated:HandleAppendEntries",
      steps: 9,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

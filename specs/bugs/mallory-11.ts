/** dqlite: a log truncation fails, as found by MALLORY. ../raft/features/dqlite-disk.ts describes the disk. */
import type { PublishedBug } from "dscheck";

export default {
  id: "mallory-11",
  system: "dqlite",
  symptom: "A server aborts when it must truncate its log after a snapshot (the snapshot-truncation bug)",
  happened:
    "The fuzzer MALLORY cut two of five servers off, with an entry that the others lacked, and crashed their leader. After the partition healed, the second server had to remove that entry and failed. The paper attributes this to a snapshot. The matching report, #291, is the assertion i < n_segments: no closed segment contains the index of the truncation. A maintainer found that the server's open segment file was missing, but did not find out why. The report was closed with a change to the test harness; the library still has the assertion.",
  inference:
    "The cause in MALLORY's run is unknown, so every cause shown here is inferred. Runs 1 and 2 show defect #372, in which a snapshot makes a truncation fail. It fits the paper's account, but we know of no source that links it to MALLORY, and here it does not reach the assertion. Run 3 reaches the assertion by deleting the open segment file, a fault that we assume from the maintainer's finding. No repair of that assertion is claimed. For the repair of #372, see dscheck reproduce cr-372.",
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
        "the published scenario, with defect #372 as the inferred cause: five servers, and a partition that cuts off n1 and n2",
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
        "the published assertion, i < n_segments, with a deleted open segment as the inferred cause; #372 and #450 are repaired here",
      spec: "dqlite.ts",
      parameters: { snapshots: 0, restart: 0, lostSegment: 1 },
      properties: [],
      expect: "violated:HandleAppendEntries",
      steps: 9,
      seconds: 1,
    },
  ],
} satisfies PublishedBug;

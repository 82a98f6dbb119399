/** openraft: a server keeps using a configuration that an installed snapshot has replaced. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-1808",
  system: "openraft",
  kind: "protocol",
  symptom:
    "After installing a snapshot, a server uses an outdated configuration, and committed entries can be lost",
  cause:
    "After a snapshot replaces an uncommitted configuration entry, a server keeps using the replaced configuration, because that entry has a higher index than the snapshot's configuration.",
  repair:
    "When a snapshot replaces a server's configuration entry, the server must switch to the snapshot's configuration.",
  happened:
    "A server installed a snapshot that replaced its uncommitted configuration entry. The server kept using the replaced configuration, because the snapshot's configuration had a lower index. The server could then win an election with a quorum of the wrong members.",
  inference:
    "The model changes one rule of Raft: a follower keeps its configuration if that has a higher index than the configuration in the snapshot.",
  whyNoSymptom:
    "The trace ends before an election with a quorum of the wrong members, because the search stops when a server uses an outdated configuration.",
  whyNoRepair:
    "The repaired model takes the configuration from the log by definition, so it has no property ConfigurationIsLatest; --all checks its other properties.",
  sources: [
    "https://github.com/databendlabs/openraft/issues/1808",
    "https://github.com/databendlabs/openraft/pull/1809",
  ],
  runs: [
    {
      shows: "a server keeps using a configuration that a snapshot has replaced",
      spec: "raft/reports/or-1808.ts",
      parameters: {},
      expect: "violated:ConfigurationIsLatest",
      steps: 18,
      seconds: 4,
    },
    {
      shows: "repaired: a server switches to the configuration in the snapshot",
      spec: "raft/reports/or-1808.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;

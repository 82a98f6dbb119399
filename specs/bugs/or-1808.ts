/** openraft: a server keeps using a configuration that an installed snapshot has replaced. */
import type { PublishedBug } from "dscheck";

export default {
  id: "or-1808",
  system: "openraft",
  symptom: "After a snapshot a server uses a replaced configuration, and committed entries can be lost",
  happened:
    "A server installed a snapshot that replaced its uncommitted configuration entry. It kept that configuration, because the snapshot's configuration had a lower index. It could then win an election with a quorum of the wrong members.",
  inference: "The trace ends at the stale configuration, before a second quorum forms.",
  sources: [
    "https://github.com/databendlabs/openraft/issues/1808",
    "https://github.com/databendlabs/openraft/pull/1809",
  ],
  runs: [
    {
      shows: "a replaced configuration outlives a snapshot",
      spec: "raft/reports/or-1808.ts",
      parameters: {},
      expect: "violated:ConfigurationIsLatest",
      steps: 18,
      seconds: 4,
    },
    {
      shows: "repaired: a snapshot resets a configuration that it covers",
      spec: "raft/reports/or-1808.ts",
      parameters: { changed: false },
      expect: "holds",
      steps: null,
      seconds: 7,
    },
  ],
} satisfies PublishedBug;

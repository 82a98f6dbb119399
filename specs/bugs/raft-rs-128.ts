/** raft-rs: the library does not ask the application to sync new entries. */
import type { PublishedBug } from "dscheck";

const INSTALL = ["cargo", "install", "--quiet", "--locked", "--force", "--no-track", "--root", "."];

export default {
  id: "raft-rs-128",
  system: "raft-rs",
  kind: "protocol",
  symptom: "New entries need not be synced, so a power loss can lose a committed entry",
  cause:
    "The library's flag must_sync asks for a sync only when the term or the vote changes, so a server that follows the flag acknowledges entries that are not on its disk.",
  repair: "The library must also set must_sync whenever it gives the application new entries to write.",
  happened:
    "A maintainer noticed that raft-rs, unlike etcd, ignored new entries when it computed must_sync. Pull request #372 set the flag for new entries if the hard state had changed too, and #403 set it for all new entries. Version 0.6.0 was the first release with these changes.",
  inference:
    "No loss of data was reported. The loss needs an application that syncs only when must_sync is set, as the library's documentation allowed.",
  sources: [
    "https://github.com/tikv/raft-rs/issues/128",
    "https://github.com/tikv/raft-rs/pull/372",
    "https://github.com/tikv/raft-rs/pull/403",
  ],
  runs: [
    {
      shows:
        "a follower acknowledges an entry without a sync, loses power, and becomes leader without the entry",
      spec: "raft.ts",
      parameters: { bug: "entries-not-synced", requests: 1, powerLoss: 1 },
      properties: ["LeaderCompleteness"],
      expect: "violated:LeaderCompleteness",
      steps: 10,
      seconds: 1,
      isSymptom: true,
    },
    {
      shows: "repaired: a server syncs each entry before it acknowledges the entry",
      spec: "raft.ts",
      parameters: { requests: 1, powerLoss: 1 },
      expect: "holds",
      steps: null,
      seconds: 1,
      isMainRepair: true,
    },
  ],
  real: {
    directory: "raft-rs",
    map: "raft-map.ts",
    needs: "Rust and cargo",
    program: "bin/driver",
    versions: ["v0.4.3", "v0.6.0"].map((version) => ({
      build: [...INSTALL, "--path", version],
      isRepaired: version === "v0.6.0",
    })),
  },
} satisfies PublishedBug;

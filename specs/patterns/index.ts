/** The patterns of fault tolerance by symptom, in the order in which `dscheck bugs` lists them. */
import type { Pattern } from "dscheck";

const patterns: readonly Pattern[] = [
  {
    id: "failover",
    name: "active-passive failover",
    spec: "patterns/failover.ts",
    symptom: "There are two primaries after a network glitch, and confirmed writes are lost.",
    cause:
      "The standby cannot tell a partition from a crash, and takes over while the old primary still writes.",
    remedy: "The new primary makes the store refuse older epochs before it reads anything (fencing).",
    words:
      "split brain, splitbrain, dual masters, both leaders, both nodes or servers active, database switchover, hot spare, network blip or outage, data overwritten or missing",
    runs: [
      { shows: "split brain: both servers write", parameters: {}, expect: "violated:NoLostOrder", steps: 4 },
      {
        shows: "not enough: the store learns the new epoch from the first write",
        parameters: { fencing: "at-first-write" },
        expect: "violated:NoLostOrder",
        steps: 4,
      },
      {
        shows: "repaired: the new primary fences before it reads",
        parameters: { fencing: "at-takeover" },
        expect: "holds",
        steps: null,
        counts: { distinct: 676 },
      },
    ],
  },
  {
    id: "lease",
    name: "leases and clocks",
    spec: "patterns/lease.ts",
    symptom: "Two clients hold the same lock, and the earlier holder overwrites newer data.",
    cause: "The holder paused after it checked its lease, or its clock jumped back.",
    remedy: "Each lease has a growing token, and the store refuses writes with an older one.",
    words:
      "distributed lock or mutex expired, TTL, GC, garbage collection, frozen process, VM, NTP, time went backwards, clock skew or drift, out of sync, stale write, fencing, both owners at once",
    runs: [
      {
        shows: "a holder pauses between check and write",
        parameters: {},
        expect: "violated:NoStaleWrite",
        steps: 9,
      },
      {
        shows: "a holder's clock jumps back",
        parameters: { pause: 0, clockJump: 1 },
        expect: "violated:NoStaleWrite",
        steps: 8,
      },
      {
        shows: "without faults the lease alone is safe",
        parameters: { pause: 0 },
        expect: "holds",
        steps: null,
        counts: { distinct: 185 },
      },
      {
        shows: "repaired: tokens, with both faults",
        parameters: { fencing: true, clockJump: 1 },
        expect: "holds",
        steps: null,
        counts: { distinct: 17255 },
      },
    ],
  },
  {
    id: "retry",
    name: "a request whose answer was lost",
    spec: "patterns/retry.ts",
    symptom: "A customer is charged twice for one request.",
    cause: "The answer was lost, and the server executed the retry as a new request.",
    remedy:
      "The server stores a key of each request in one transaction with its effect, and skips known keys.",
    words:
      "double payment or order, duplicate message delivered, API call timed out, timeout, response, reply, acknowledgement, idempotency key, deduplication, exactly once, at least once",
    runs: [
      {
        shows: "the answer is lost, and the retry is charged",
        parameters: {},
        expect: "violated:ChargedOnce",
        steps: 5,
      },
      {
        shows: "not enough: a restart forgets keys in memory",
        parameters: { deduplication: "in-memory" },
        expect: "violated:ChargedOnce",
        steps: 6,
      },
      {
        shows: "repaired: keys on disk, also with a timeout that comes early",
        parameters: { deduplication: "on-disk", earlyTimeout: 1 },
        // The server has no volatile state here, and a restart that changes nothing does not count as a step.
        allow: { neverEnabled: ["Restart"] },
        expect: "holds",
        steps: null,
        counts: { distinct: 109 },
      },
    ],
  },
  {
    id: "checkpoint",
    name: "checkpointing",
    spec: "patterns/checkpoint.ts",
    symptom: "After a restart a job does part of its work twice, or skips a part.",
    cause: "The effect and the checkpoint are two steps, and the worker crashed between them.",
    remedy: "The effect comes first and is idempotent, so that repeating it does no harm.",
    words:
      "batch ran again, duplicate payment or email sent, queue consumer offset, messages or events processed, reprocessed, replayed, lost or missing, reboot, idempotence, exactly once",
    runs: [
      {
        shows: "a restart between payment and checkpoint",
        parameters: {},
        expect: "violated:NonePaidTwice",
        steps: 5,
      },
      {
        shows: "not enough: the checkpoint first",
        parameters: { first: "checkpoint" },
        expect: "violated:NoneSkipped",
        steps: 3,
      },
      {
        shows: "repaired: the payment is idempotent",
        parameters: { idempotent: true },
        expect: "holds",
        steps: null,
        counts: { distinct: 51 },
      },
    ],
  },
  {
    id: "gossip",
    name: "recovery by gossip",
    spec: "patterns/gossip.ts",
    symptom: "A deleted item came back.",
    cause: "A replica took the item from another that had missed the deletion.",
    remedy: "A deletion leaves a tombstone, which is kept until no replica and no message has the item.",
    words:
      "zombie or ghost data, removed rows, users, keys, files or records reappear, resurrected from the dead, anti-entropy, repair, sync, grace period, eventual consistency",
    runs: [
      {
        shows: "without tombstones gossip undoes the deletion",
        parameters: {},
        expect: "violated:StaysDeleted",
        steps: 3,
      },
      {
        shows: "not enough: a partition outlasts the grace period",
        parameters: { tombstones: "for-a-grace-period" },
        expect: "violated:StaysDeleted",
        steps: 6,
      },
      {
        shows: "not enough: all have deleted, but an old message is under way",
        parameters: { tombstones: "until-all-have-deleted" },
        expect: "violated:StaysDeleted",
        steps: 8,
      },
      {
        shows: "repaired: the tombstone outlives every copy",
        parameters: { tombstones: "until-no-copy-is-left" },
        expect: "holds",
        steps: null,
        counts: { distinct: 2211 },
      },
    ],
  },
  {
    id: "heartbeat",
    name: "failure detection by heartbeats",
    spec: "patterns/heartbeat.ts",
    symptom: "A job ran twice, on two workers.",
    cause: "A slow worker missed its heartbeats and was declared dead, and then it went on.",
    remedy: "Only the present owner of the job can commit its result.",
    words:
      "duplicate task, cron fired, same work done or executed again, healthy node marked down but alive, zombie, false positive, health check, timeout, GC pause, scheduler",
    runs: [
      {
        shows: "a paused worker is declared dead",
        parameters: {},
        expect: "violated:CommittedOnce",
        steps: 9,
      },
      {
        shows: "not enough: a longer timeout",
        parameters: { timeout: 4 },
        expect: "violated:CommittedOnce",
        steps: 11,
      },
      {
        shows: "repaired: only the owner commits",
        parameters: { checkOwner: true },
        expect: "holds",
        steps: null,
        counts: { distinct: 420 },
      },
    ],
  },
  {
    id: "active-active",
    name: "active-active replication",
    spec: "patterns/active-active.ts",
    symptom: "An update is lost after two sites accepted writes at the same time.",
    cause: "The last write wins, although it has not seen the other one.",
    remedy: "Version vectors keep both concurrent versions, or a CRDT merges them.",
    words:
      "multi-master, multi-leader, regions, data centers, replicas conflict, edit or change overwritten, item missing or disappeared from the cart, vector clocks, LWW, partition, lag",
    runs: [
      {
        shows: "the last write wins after a partition",
        parameters: {},
        expect: "violated:NoLostUpdate",
        steps: 6,
      },
      {
        shows: "repaired: version vectors, also with slow replication",
        parameters: { merge: "version-vectors", lag: true },
        expect: "holds",
        steps: null,
        counts: { distinct: 195 },
      },
      {
        shows: "repaired: a CRDT, also with slow replication",
        parameters: { merge: "crdt", lag: true },
        expect: "holds",
        steps: null,
        counts: { distinct: 189 },
      },
    ],
  },
  {
    id: "snapshot",
    name: "snapshots of a running system",
    spec: "patterns/snapshot.ts",
    symptom: "A backup shows a state that never existed: something is counted twice, or is missing.",
    cause: "The nodes recorded at different moments, while messages were under way.",
    remedy:
      "Markers on ordered links tell each node when to record, and which messages belong to the snapshot.",
    words:
      "inconsistent cut, not consistent, restore, totals or balances wrong, do not add up, money, in flight, shards, Chandy Lamport",
    runs: [
      {
        shows: "a cut that is not consistent",
        parameters: {},
        properties: ["NoCoinTwice"],
        expect: "violated:NoCoinTwice",
        steps: 4,
      },
      {
        shows: "not enough: markers on links that reorder",
        parameters: { markers: true, ordered: false },
        expect: "violated:NoCoinTwice",
        steps: 4,
      },
      {
        shows: "repaired: markers on ordered links",
        parameters: { markers: true },
        expect: "holds",
        steps: null,
        counts: { distinct: 6047 },
      },
    ],
  },
  {
    id: "degradation",
    name: "graceful degradation",
    spec: "patterns/degradation.ts",
    symptom: "The whole site is down because one minor service is.",
    cause: "A request treats the error of every service that it calls as fatal.",
    remedy: "Requests go on without optional services, and fail only for essential ones.",
    words:
      "cascading failure, outage, dependency or component unavailable took everything down, fallback, fail open, what still works",
    runs: [
      {
        shows: "a request fails for an optional service",
        parameters: {},
        expect: "violated:FailsOnlyIfItMust",
        steps: 3,
      },
      {
        shows: "the same as reachability: no purchase is possible",
        parameters: {},
        properties: ["BuyWithoutRecommendations"],
        expect: "unreached:BuyWithoutRecommendations",
        steps: null,
        counts: { distinct: 271 },
      },
      {
        shows: "too much: every error is ignored",
        parameters: { ignoreErrors: "of-all-services" },
        expect: "violated:NothingEssentialSkipped",
        steps: 5,
      },
      {
        shows: "repaired: only optional services are skipped",
        parameters: { ignoreErrors: "of-optional-services" },
        expect: "holds",
        steps: null,
        counts: { distinct: 315 },
      },
    ],
  },
  {
    id: "consensus",
    name: "recovery by consensus",
    spec: "raft.ts",
    symptom: "A cluster elects two leaders in one term after a server restarted.",
    cause: "The server had not stored its vote, and voted again.",
    remedy:
      "A server stores its vote before it answers; Raft has no remedy for a disk that loses it unnoticed.",
    words:
      "Raft, quorum, election, split brain, voted twice, crash, reboot, fsync, corrupt disk, corruption, restored from a backup",
    runs: [
      {
        shows: "a vote that is not stored",
        parameters: { requests: 0, bug: "vote-not-persisted", restart: 1 },
        properties: ["ElectionSafety"],
        expect: "violated:ElectionSafety",
        steps: 7,
      },
      {
        shows: "Raft has no repair for this: the vote is stored, and the disk goes back unnoticed",
        parameters: { requests: 0, corruption: 1 },
        properties: ["ElectionSafety"],
        expect: "violated:ElectionSafety",
        steps: 8,
      },
      {
        shows: "repaired: a stored vote survives the restart; damage that is detected does no harm",
        parameters: { requests: 0, restart: 1, detectedCorruption: 1 },
        properties: ["ElectionSafety"],
        allow: {
          neverEnabled: [
            "ClientRequest",
            "HandleAppendEntries",
            "HandleAppendEntriesResponse",
            "HandleHeartbeat",
          ],
        },
        expect: "holds",
        steps: null,
      },
    ],
  },
];
export default patterns;

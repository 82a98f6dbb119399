/** The patterns of fault tolerance by symptom, in the order in which `dscheck bugs` lists them. */
import type { Pattern } from "dscheck";

const patterns: readonly Pattern[] = [
  {
    id: "failover",
    name: "active-passive failover",
    spec: "patterns/failover.ts",
    symptom: "There are two primaries after a network glitch, and confirmed writes are lost.",
    cause:
      "The standby mistakes a partition for a crash, and takes over while the old primary is still writing.",
    remedy:
      "Before the new primary reads any data, it makes the store refuse writes from older primaries (fencing by epoch).",
    words:
      "split brain, splitbrain, dual masters, both leaders, both nodes or servers active, database switchover, hot spare, network blip or outage, data overwritten or missing",
    runs: [
      { shows: "split brain: both servers write", parameters: {}, expect: "violated:NoLostOrder", steps: 4 },
      {
        shows:
          "incomplete repair: the store keeps accepting writes from the old primary until the new primary first writes",
        parameters: { fencing: "at-first-write" },
        expect: "violated:NoLostOrder",
        steps: 4,
      },
      {
        shows:
          "repaired: before the new primary reads any data, it makes the store refuse writes from the old primary",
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
    cause: "The lock holder paused after it checked its lease, or its clock jumped back.",
    remedy: "Each new lease has a higher token number, and the store refuses writes with an older token.",
    words:
      "distributed lock or mutex expired, TTL, GC, garbage collection, frozen process, VM, NTP, time went backwards, clock skew or drift, out of sync, stale write, fencing, both owners at once",
    runs: [
      {
        shows: "a lock holder checks its lease, pauses, and writes after the lease has expired",
        parameters: {},
        expect: "violated:NoStaleWrite",
        steps: 9,
      },
      {
        shows: "a lock holder's clock jumps back, so it writes after its lease has expired",
        parameters: { pause: 0, clockJump: 1 },
        expect: "violated:NoStaleWrite",
        steps: 8,
      },
      {
        shows: "without pauses or clock jumps, a lease is safe even without fencing tokens",
        parameters: { pause: 0 },
        expect: "holds",
        steps: null,
        counts: { distinct: 185 },
      },
      {
        shows: "repaired: fencing tokens prevent stale writes, even with a pause and a clock jump",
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
      "The server stores each request's unique key in the transaction that executes the request, and skips requests with a known key.",
    words:
      "double payment or order, duplicate message delivered, API call timed out, timeout, response, reply, acknowledgement, idempotency key, deduplication, exactly once, at least once",
    runs: [
      {
        shows: "the answer is lost, the client retries, and the server charges the card again",
        parameters: {},
        expect: "violated:ChargedOnce",
        steps: 5,
      },
      {
        shows:
          "incomplete repair: the server records the keys of executed requests only in memory, so after a restart it executes a retry again",
        parameters: { deduplication: "in-memory" },
        expect: "violated:ChargedOnce",
        steps: 6,
      },
      {
        shows:
          "repaired: the server stores the request keys on disk, so no card is charged twice, even if a client retries too early",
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
    symptom: "After a restart, a job does part of its work twice, or skips a part.",
    cause:
      "Doing the work and saving the checkpoint are two separate steps, and the worker crashed between them.",
    remedy:
      "The worker saves the checkpoint after the work, and the work is idempotent, so repeating it has no further effect.",
    words:
      "batch ran again, duplicate payment or email sent, queue consumer offset, messages or events processed, reprocessed, replayed, lost or missing, reboot, idempotence, exactly once",
    runs: [
      {
        shows: "the worker restarts between the payment and the checkpoint, and pays the invoice twice",
        parameters: {},
        expect: "violated:NonePaidTwice",
        steps: 5,
      },
      {
        shows:
          "wrong repair: the worker saves the checkpoint before it pays, so a restart between these two steps leaves the invoice unpaid",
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
    cause: "A replica copied the item back from another replica that had missed the deletion.",
    remedy:
      "A deletion leaves a marker (a tombstone), which is kept until no replica and no message contains the item.",
    words:
      "zombie or ghost data, removed rows, users, keys, files or records reappear, resurrected from the dead, anti-entropy, repair, sync, grace period, eventual consistency",
    runs: [
      {
        shows: "without tombstones, gossip restores the deleted item",
        parameters: {},
        expect: "violated:StaysDeleted",
        steps: 3,
      },
      {
        shows:
          "incomplete repair: replicas keep a deletion marker (a tombstone) for a fixed grace period, but a partition lasts longer, and the deleted item comes back",
        parameters: { tombstones: "for-a-grace-period" },
        expect: "violated:StaysDeleted",
        steps: 6,
      },
      {
        shows:
          "incomplete repair: replicas keep a deletion marker (a tombstone) until all replicas have deleted the item, but an old message that is still in flight brings the item back",
        parameters: { tombstones: "until-all-have-deleted" },
        expect: "violated:StaysDeleted",
        steps: 8,
      },
      {
        shows: "repaired: tombstones are kept until no copy of the item is left",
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
    cause: "A slow worker missed its heartbeats and was declared dead, but then it continued the job.",
    remedy: "Only the current owner of the job can commit its result.",
    words:
      "duplicate task, cron fired, same work done or executed again, healthy node marked down but alive, zombie, false positive, health check, timeout, GC pause, scheduler",
    runs: [
      {
        shows: "a paused worker is declared dead, and two workers commit the same job",
        parameters: {},
        expect: "violated:CommittedOnce",
        steps: 9,
      },
      {
        shows:
          "incomplete repair: the heartbeat timeout is longer, but a worker can still pause for longer than the timeout",
        parameters: { timeout: 4 },
        expect: "violated:CommittedOnce",
        steps: 11,
      },
      {
        shows: "repaired: only the job's current owner can commit the result",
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
    cause: "The last write wins, and overwrites a concurrent update from the other site.",
    remedy: "Version vectors keep both concurrent versions, or a CRDT merges them.",
    words:
      "multi-master, multi-leader, regions, data centers, replicas conflict, edit or change overwritten, item missing or disappeared from the cart, vector clocks, LWW, partition, lag",
    runs: [
      {
        shows: "both sites write during a partition, and the last write overwrites the other write",
        parameters: {},
        expect: "violated:NoLostUpdate",
        steps: 6,
      },
      {
        shows: "repaired: version vectors keep both updates, even with slow replication",
        parameters: { merge: "version-vectors", lag: true },
        expect: "holds",
        steps: null,
        counts: { distinct: 195 },
      },
      {
        shows: "repaired: a CRDT merges both updates, even with slow replication",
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
    cause: "The nodes recorded their states at different moments, while messages were in flight.",
    remedy:
      "Marker messages on ordered links tell each node when to record its state, and which messages belong to the snapshot.",
    words:
      "inconsistent cut, not consistent, restore, totals or balances wrong, do not add up, money, in flight, shards, Chandy Lamport",
    runs: [
      {
        shows: "two nodes record their states at different times, and the snapshot has the same coin twice",
        parameters: {},
        properties: ["NoCoinTwice"],
        expect: "violated:NoCoinTwice",
        steps: 4,
      },
      {
        shows:
          "incomplete repair: the nodes send marker messages to coordinate the snapshot, but the links reorder messages, so a coin is still counted twice",
        parameters: { markers: true, ordered: false },
        expect: "violated:NoCoinTwice",
        steps: 4,
      },
      {
        shows: "repaired: the nodes send markers on links that keep messages in order",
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
    symptom: "The whole site is down because one minor service is down.",
    cause: "A request treats an error from any service that it calls as fatal.",
    remedy: "Requests continue without optional services, and fail only if an essential service is down.",
    words:
      "cascading failure, outage, dependency or component unavailable took everything down, fallback, fail open, what still works",
    runs: [
      {
        shows: "a request fails because an optional service is down",
        parameters: {},
        expect: "violated:FailsOnlyIfItMust",
        steps: 3,
      },
      {
        shows:
          "no purchase succeeds while the optional recommendations service is down, so the goal BuyWithoutRecommendations is never reached",
        parameters: {},
        properties: ["BuyWithoutRecommendations"],
        expect: "unreached:BuyWithoutRecommendations",
        steps: null,
        counts: { distinct: 271 },
      },
      {
        shows:
          "wrong repair: the shop ignores every error, so it serves a request even if an essential service is down",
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
    cause: "The server had not stored its vote on disk, so it voted again after the restart.",
    remedy:
      "A server stores its vote on disk before it answers the candidate, which helps only if the disk does not silently lose the vote.",
    words:
      "Raft, quorum, election, split brain, voted twice, crash, reboot, fsync, corrupt disk, corruption, restored from a backup",
    runs: [
      {
        shows: "a server does not store its vote, restarts, and votes again in the same term",
        parameters: { requests: 0, bug: "vote-not-persisted", restart: 1 },
        properties: ["ElectionSafety"],
        expect: "violated:ElectionSafety",
        steps: 7,
      },
      {
        shows:
          "the server stores its vote, but the disk silently reverts to older data; Raft has no repair for this fault",
        parameters: { requests: 0, corruption: 1 },
        properties: ["ElectionSafety"],
        expect: "violated:ElectionSafety",
        steps: 8,
      },
      {
        shows:
          "repaired: a stored vote survives a restart, and disk corruption is harmless if the server detects it",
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
  {
    id: "byzantine",
    name: "Byzantine fault tolerance",
    spec: "tendermint.ts",
    symptom: "Honest nodes decide different values, because other nodes lie.",
    cause:
      "A third or more of the nodes are faulty and vote for both values, so two quorums share no honest node.",
    remedy:
      "Use at least 3f + 1 nodes to tolerate f faulty ones, with quorums of more than two thirds of the nodes.",
    words:
      "Tendermint, BFT, PBFT, blockchain fork, validator, malicious or compromised, equivocation, forged vote, agreement",
    runs: [
      {
        shows: "two of Tendermint's four nodes are faulty, and the two honest nodes decide different values",
        parameters: { faulty: 2 },
        // The two honest nodes form no quorum by themselves, so only safety can be checked.
        deadlock: false,
        expect: "violated:Agreement",
        steps: 6,
      },
      {
        shows: "repaired: only one of the four nodes is faulty",
        parameters: {},
        expect: "holds",
        steps: null,
        counts: { distinct: 12938 },
      },
    ],
  },
];
export default patterns;

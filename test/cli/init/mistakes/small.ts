/** Mistakes in the lock service, and in the patterns of fault tolerance. */
import { disablesAction, type Edit, hidesBug, type Mistakes, missesGoal, unsafe } from "./mistake.ts";

const adding = (code: string): Edit => ["    m.simplifies({", `    ${code}\n    m.simplifies({`];

export const LOCK_MISTAKES: Mistakes = {
  "no-fencing": hidesBug("the store always fences", ["p.fencing && ", ""]),
  fencing: missesGoal("the tokens start at 3", ['("lastToken", 0)', '("lastToken", 2)']),
  "three-clients": missesGoal("the tokens end at 3", [
    "s.get(lastToken) + 1",
    "Math.min(s.get(lastToken) + 1, 3)",
  ]),
  walks: unsafe("the store compares tokens modulo 5", [
    "mine < s.get(stored)",
    "mine % 5 < s.get(stored) % 5",
  ]),
};

const AT_TAKEOVER = 'p.fencing === "at-takeover"';

const FAILOVER: Mistakes = {
  "bug-1": hidesBug("the store fences without the option", [AT_TAKEOVER, 'p.fencing !== "at-first-write"']),
  "bug-2": hidesBug("the store never waits for the first write", [AT_TAKEOVER, 'p.fencing !== "none"']),
  correct: missesGoal("the fence stops the new primary too", [
    "s.set(fence, epoch)",
    "s.set(fence, epoch + 1)",
  ]),
  walks: unsafe("the fence ends at 2", ["s.set(fence, epoch)", "s.set(fence, Math.min(epoch, 2))"]),
};

const IS_OLD_TOKEN = "token < s.get(storedToken)";

const LEASE: Mistakes = {
  "bug-1": hidesBug("no client pauses", ["pause: p.pause", "pause: 0"]),
  "bug-2": hidesBug(
    "a client checks its lease with the exact clock",
    ["clock.now(s, c) < mine.endsAt", "clock.time(s) < mine.endsAt"],
    ["endsAt: clock.now(s, c)", "endsAt: clock.time(s)"],
  ),
  "correct-1": unsafe("a client uses its lease one tick too long", ["< mine.endsAt", "<= mine.endsAt"]),
  "correct-2": missesGoal("the store refuses every new token", [
    IS_OLD_TOKEN,
    "token !== s.get(storedToken)",
  ]),
  walks: unsafe("the store compares tokens modulo 5", [IS_OLD_TOKEN, "token % 5 < s.get(storedToken) % 5"]),
};

const ON_DISK = 'persistent: p.deduplication === "on-disk"';

const RETRY: Mistakes = {
  "bug-1": hidesBug(
    "the server stores its keys without the option",
    ['p.deduplication === "none" ? charged : ', ""],
    [ON_DISK, 'persistent: p.deduplication !== "in-memory"'],
  ),
  "bug-2": hidesBug("the keys in memory survive a restart", [
    ON_DISK,
    'persistent: p.deduplication !== "none"',
  ]),
  correct: disablesAction(
    "a refund waits for a negative number of charges",
    adding(
      'm.action("Refund", { c: clients }, (s, { c }) => s.get(charges, c) < 0 && s.set(charges, c, 0));',
    ),
  ),
  walks: unsafe("the server stores only two keys", ["all.add(c)", "(all.size < 2 ? all.add(c) : all)"]),
};

const CHECKPOINT: Mistakes = {
  "bug-1": hidesBug("the bank is always idempotent", ["p.idempotent && ", ""]),
  "bug-2": hidesBug(
    "a checkpoint that comes first names the previous invoice",
    ["s.set(checkpoint, w, invoice)", "s.set(checkpoint, w, isPaid ? invoice : invoice - 1)"],
    ["if (p.idempotent && ", 'if ((p.idempotent || p.first === "checkpoint") && '],
    [
      "return s.set(task, w, Task());",
      "return s.set(checkpoint, w, s.get(task, w).invoice!).set(task, w, Task());",
    ],
  ),
  correct: disablesAction(
    "a refund waits for the invoice 0",
    adding('m.action("Refund", (s) => s.get(payments).includes(0) && s.set(payments, List()));'),
  ),
  walks: unsafe("the bank remembers only three payments", [
    "s.get(payments).includes(invoice)",
    "s.get(payments).take(3).includes(invoice)",
  ]),
};

const NO_COPY_IS_LEFT = "replicas.every((j) => !hasOrGetsItem(s, j))";

const GOSSIP: Mistakes = {
  "bug-1": hidesBug(
    "a replica keeps tombstones without the option",
    ['p.tombstones === "none" ? "nothing" : ', ""],
    ['p.tombstones === "until-no-copy-is-left"', 'p.tombstones !== "for-a-grace-period"'],
  ),
  "bug-2": hidesBug("the grace period never ends", ["isAway(j) || ", ""]),
  "bug-3": hidesBug("a replica sees the messages in flight", ["!hasItem(s, j))", "!hasOrGetsItem(s, j))"]),
  correct: missesGoal("a replica purges only while all have a tombstone", [
    NO_COPY_IS_LEFT,
    'replicas.every((j) => !hasOrGetsItem(s, j) && s.get(stored, j) === "tombstone")',
  ]),
  walks: unsafe("a replica asks only three replicas", [
    NO_COPY_IS_LEFT,
    "replicas.count((j) => !hasOrGetsItem(s, j)) >= 3",
  ]),
};

const HEARTBEAT: Mistakes = {
  "bug-1": hidesBug("the owner is always checked in the first four ticks", [
    "p.checkOwner && ",
    "(p.checkOwner || clock.time(s) <= 4) && ",
  ]),
  "bug-2": hidesBug("the owner is always checked from the fourth tick on", [
    "p.checkOwner && ",
    "(p.checkOwner || clock.time(s) >= 4) && ",
  ]),
  correct: missesGoal("the scheduler counts only one attempt", [
    ".update(attempts, (n) => n + 1)",
    ".set(attempts, 1)",
  ]),
  walks: unsafe("the owner is checked only in the first two attempts", [
    "p.checkOwner && ",
    "p.checkOwner && s.get(attempts) <= 2 && ",
  ]),
};

const ACTIVE_ACTIVE: Mistakes = {
  bug: hidesBug("the last write keeps all others", [
    "all.filter((a) => all.every((b) => b.timestamp <= a.timestamp))",
    "all",
  ]),
  "correct-1": unsafe("one entry of a vector decides", ["b.vector.every(", "b.vector.some("]),
  "correct-2": disablesAction(
    "a CRDT is compacted only if it has three versions",
    adding(`if (p.merge === "crdt")
      m.action("Compact", { i: sites }, (s, { i }) =>
        s.get(cart, i).size > 2 && s.update(cart, i, MERGE.crdt));`),
  ),
  walks: unsafe("a merge keeps only the first three items", [
    "items: itemsOf(all)",
    "items: itemsOf(all).filter((item) => item <= 3)",
  ]),
};

const SNAPSHOT: Mistakes = {
  "bug-1": hidesBug(
    "the nodes always send markers",
    ["if (!p.markers) return s.set(part, i, mine);", ""],
    ["if (p.markers)\n", "\n"],
  ),
  "bug-2": hidesBug("all links keep the order", ['p.ordered ? "fifo" : "bag"', '"fifo"']),
  correct: missesGoal("a node awaits its own marker", ["nodes.others(i).toSet()", "nodes.toSet()"]),
  walks: unsafe("a node records only two coins that are under way", [
    "mine.underWay.push(coin)",
    "mine.underWay.push(coin).take(2)",
  ]),
};

const DEGRADATION: Mistakes = {
  // The shop of this check also misses two goals. They show once the expected violation is gone.
  "bug-1": missesGoal("any error excuses a failure", [
    "|| !s.get(request).errors.isSubset(OPTIONAL)",
    "|| !s.get(request).errors.isEmpty()",
  ]),
  "bug-2": hidesBug("a goal needs no outage", [".isSuperset(without)", ".isSubset(without)"]),
  "bug-3": hidesBug("a request may skip any service", [
    "|| s.get(request).errors.isSubset(OPTIONAL)",
    "|| s.get(request).errors.isSubset(SERVICES)",
  ]),
  correct: missesGoal("a request does not note the outages", [".set(downAtBegin, s.get(down))", ""]),
  walks: unsafe("a request ignores all errors during three outages", [
    "hasFailed && !isIgnored(service)",
    "hasFailed && !isIgnored(service) && s.get(down).size < 3",
  ]),
};

const CONSENSUS: Mistakes = {
  "bug-1": {
    ...hidesBug("the seeded bug keeps the vote", ['restarted(me).set("votedFor", null)', "restarted(me)"]),
    file: "specs/raft/bugs.ts",
  },
  "bug-2": {
    ...hidesBug("a corrupt disk excuses two leaders", [
      "if (i === j) return histories === null || s.get(histories.wins)",
      `if (m.variables.some(({ name, limit }) => name === "corruption" && limit > 0)) return true;
      if (i === j) return histories === null || s.get(histories.wins)`,
    ]),
    file: "specs/raft/properties.ts",
  },
  correct: disablesAction("a server resets only a negative term", [
    "    declareRounds(m, cluster);",
    `    m.action("Reset", { i: nodes }, (s, { i }) =>
      s.get(server, i).currentTerm < 0 && s.set(server, i, paper.restarted(s.get(server, i))));
    declareRounds(m, cluster);`,
  ]),
  walks: {
    ...unsafe("two servers are a quorum in any cluster", [
      "nodes.count(test) >= nodes.majority",
      "nodes.count(test) >= 2",
    ]),
    file: "specs/raft/protocol.ts",
  },
};

const BYZANTINE: Mistakes = {
  bug: hidesBug("too many faulty nodes excuse a disagreement", [
    "=> !differ(s.get(node, i).decision, ",
    "=> 3 * p.faulty >= p.nodes || !differ(s.get(node, i).decision, ",
  ]),
  correct: missesGoal("a node decides only in the first round", [
    "if (s.get(node, i).decision !== null || ",
    "if (round > 0 || s.get(node, i).decision !== null || ",
  ]),
  walks: unsafe("three nodes are a quorum in any cluster", ["Math.floor((2 * p.nodes) / 3)", "2"]),
};

export const PATTERN_MISTAKES = {
  failover: FAILOVER,
  lease: LEASE,
  retry: RETRY,
  checkpoint: CHECKPOINT,
  gossip: GOSSIP,
  heartbeat: HEARTBEAT,
  "active-active": ACTIVE_ACTIVE,
  snapshot: SNAPSHOT,
  degradation: DEGRADATION,
  consensus: CONSENSUS,
  byzantine: BYZANTINE,
};

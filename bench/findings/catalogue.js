// @ts-check
/**
 * How to recognize 26 findings of docs/real-code/FINDINGS.md in a report. They are those in the current versions of five
 * Raft libraries, except hashicorp-old-voters, microraft-kept-conflict and microraft-prevote-term. A second list has ZooKeeper,
 * dragonboat and old versions.
 *
 * A report is matched by the name of a warning if it has one, and else by its property and the actions of its trace. That
 * is an estimate, so the benchmark prints every report with its match.
 */

/**
 * @typedef {object} Report
 * @property {string} name the name of the finding; the property, in a revision that names none
 * @property {string} property
 * @property {string} message
 * @property {string[]} actions the name of the action of each step
 * @property {number | null} harmSeconds the time to the first harm; null for a warning, and in a revision that gives none
 *
 * @typedef {[id: string, matches: (report: Report) => boolean]} Matcher
 * @typedef {object} Library
 * @property {string} name the name of the driver
 * @property {string} version
 * @property {string[]} [words] the spec and its options, if they are not `raft-library`
 * @property {Matcher[]} matchers the first matcher that fits counts
 */

/** @type {(pattern: RegExp) => Matcher[1]} */
const named = (pattern) => (report) => pattern.test(report.name);

/** Each further pattern must match an action of the trace. @type {(name: RegExp, ...needs: RegExp[]) => Matcher[1]} */
const harm =
  (name, ...needs) =>
  (report) =>
    name.test(report.name) && needs.every((need) => report.actions.some((action) => need.test(action)));

const LOSS =
  /^(Linearizable|ElectionSafety|LeaderCompleteness|StateMachineSafety|CommittedOnMajority|Reports)/;
const CHANGE = /^(Add|Remove)$/;
const STALE = /^Linearizable/;

/** @type {Library[]} */
export const LIBRARIES = [
  {
    name: "pysyncobj",
    version: "0.3.17",
    matchers: [
      ["pysyncobj-chunk", named(/^CommitsSendersEntry/)],
      ["pysyncobj-second-snapshot", named(/^KeepsEntries \(snapshot/)],
      ["pysyncobj-crash-in-append", named(/^KeepsEntries \(crash in append_entries/)],
      ["pysyncobj-crash-in-compaction", harm(/^KeepsEntries/, /Snapshot/, /CrashAfter/)],
      ["pysyncobj-old-answer", named(/^MatchFromOwnTerm/)],
      ["pysyncobj-restart-after-removals", named(/^VotersFollowLog \(after a restart/)],
      ["pysyncobj-repeated-addition", named(/^VotersFollowLog \(while running/)],
      ["pysyncobj-two-removals", named(/^OneChange/)],
      ["pysyncobj-crash-in-compaction", harm(LOSS, /Snapshot/, /CrashAfter/)],
      ["pysyncobj-restart-after-removals", harm(LOSS, CHANGE, /Restart|CrashAfter/)],
      ["pysyncobj-crash-in-append", harm(LOSS, /CrashAfter/)],
      ["pysyncobj-chunk", harm(LOSS, /Snapshot/)],
      ["pysyncobj-two-removals", harm(LOSS, CHANGE)],
    ],
  },
  {
    name: "raft-rs",
    version: "v0.7.0",
    matchers: [
      ["raft-rs-removed-panic", harm(/^(NoCrash|Progress)/, /Remove/)],
      ["raft-rs-removed-read", harm(/^(ReadHasQuorum|Linearizable)/, /Remove/)],
      ["raft-rs-late-rejection", named(/^NextAboveMatch/)],
    ],
  },
  {
    name: "etcd",
    version: "v3.7.0",
    matchers: [
      ["etcd-removed-leader", harm(/^(ReadHasQuorum|Linearizable)/, /Remove/, /Read/)],
      ["etcd-early-vote", named(/^KeepsCandidacy/)],
      ["etcd-two-leaders", named(/^VotersAreRecent/)],
      ["etcd-two-leaders", harm(LOSS, CHANGE, /CrashAfter/)],
    ],
  },
  {
    name: "hashicorp",
    version: "v1.8.0",
    matchers: [
      ["hashicorp-earlier-answer", named(/^ReadHasQuorum \(answer from before/)],
      ["hashicorp-nonvoter", named(/^ReadHasQuorum \(answer of a non-voter/)],
      ["hashicorp-removed-leader", named(/^ReadHasQuorum \(leader is no voter/)],
      ["hashicorp-661", named(/^VotesOnRequest/)],
      ["hashicorp-733", harm(/^(CommitsSendersEntry|StateMachineSafety|CommittedOnMajority)/, /Stall/)],
      [
        "hashicorp-older-snapshot",
        harm(/^(KeepsEntries|CommitGrows|NoCrash|Deliver \(the commit index)/, /Snapshot/),
      ],
      ["hashicorp-repeated-snapshot", harm(/^(LogMatching|Progress)/, /Snapshot/)],
      ["hashicorp-replicated-conflict", harm(/^StateMachineSafety/, /Snapshot/)],
      ["hashicorp-661", harm(/^(LeaderCompleteness|ElectedByMajority)/, /CrashAfter/)],
      ["hashicorp-removed-leader", harm(STALE, /Remove/)],
      ["hashicorp-nonvoter", harm(STALE, /AddLearner/)],
      ["hashicorp-earlier-answer", harm(STALE, /Read/)],
    ],
  },
  {
    name: "microraft",
    version: "0.9",
    matchers: [
      ["microraft-removed-leader", harm(/^(ElectedByMajority|ElectionSafety)/, /Remove/)],
      ["microraft-removed-target", harm(/^(NoCrash|Progress)/, /Transfer/, /Remove/)],
      [
        "microraft-promoted-restart",
        (report) => harm(/^NoCrash/, /CrashAfter/)(report) && /store/i.test(report.message),
      ],
      [
        "microraft-null-leader",
        (report) => harm(/^NoCrash/, /Snapshot/)(report) && /null/i.test(report.message),
      ],
    ],
  },
];

const ZOOKEEPER = { name: "zookeeper", words: ["zookeeper-library", "--max-depth", "400"] };

/** @type {Matcher[]} */
const ZOOKEEPER_FINDINGS = [
  ["zookeeper-first-entry", named(/^DiscardsAll \(log/)],
  ["zookeeper-dirty-snapshot", named(/^DiscardsAll \(snapshot/)],
  ["zookeeper-refuses-to-start", named(/^NoCrash.*older than the last zxid/)],
  ["zookeeper-committed-trunc", named(/^KeepsProposals/)],
];

/** These are measured like LIBRARIES, but do not count towards their targets. @type {Library[]} */
export const FURTHER_LIBRARIES = [
  {
    ...ZOOKEEPER,
    version: "3.9.6",
    matchers: [
      ...ZOOKEEPER_FINDINGS,
      ["zookeeper-interrupted-trunc", named(/^(StoresClaims|NoCrash.*cached out of order)/)],
      ["zookeeper-failed-trunc", named(/^NoCrash.*Not able to truncate/)],
      ["zookeeper-failed-trunc", harm(/^Progress/, /Write/)],
      ["zookeeper-higher-epoch", named(/^Progress/)],
      ["zookeeper-log-gap", named(/^(ServesInitialHistory|LeaderCompleteness)/)],
    ],
  },
  {
    ...ZOOKEEPER,
    version: "3.9.1",
    matchers: [
      ...ZOOKEEPER_FINDINGS,
      ["zk-4394", named(/^NoException at (COMMIT|Main)/)],
      ["zk-4685", named(/^ExpectedAcks/)],
      ["zk-3023", named(/^ServesInitialHistory/)],
    ],
  },
  {
    name: "dragonboat",
    version: "v3.3.8",
    matchers: [
      ["dragonboat-late-rejection", named(/^NextAboveMatch/)],
      ["dragonboat-missed-promotion", harm(/^Progress/, /^Add$/)],
      ["dragonboat-lost-write", harm(LOSS, /CrashAfter/)],
    ],
  },
  {
    name: "microraft",
    version: "0.7",
    matchers: [["microraft-joined-read", named(/^ReadHasQuorum \(answer from before/)]],
  },
  {
    name: "raft-rs",
    version: "v0.4.3",
    matchers: [["raft-rs-learner-read", named(/^ReadHasQuorum \(answer of a non-voter/)]],
  },
];

/** @param {Library} library */
export const titleOf = ({ name, version }) => `${name} ${version}`;

/** @param {Library} library */
export function idsOf({ matchers }) {
  return [...new Set(matchers.map(([id]) => id))];
}

/** Returns null for a report that resembles no listed finding. @type {(library: Library, report: Report) => string | null} */
export function idOf({ matchers }, report) {
  return matchers.find(([, matches]) => matches(report))?.[0] ?? null;
}

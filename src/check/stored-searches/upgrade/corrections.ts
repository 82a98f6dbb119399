/**
 * Lists the bug fixes ("corrections") of each engine version (src/base/formats.ts). Each correction has a function `affects`
 * that says whether the bug may have affected a checkpoint.
 *
 * A resumed search never re-evaluates the spec on expanded states. So `affects` may return false only if it is certain
 * that the corrected engine gives the same results in all those states. A new lint rule or warning changes no result of
 * a correct spec, so it needs no entry; it then covers only the remaining states.
 *
 * Decide a new correction by the mere presence of a construct, and do not analyze how the spec uses it. A needless
 * restart costs only time, but a gap in an analysis gives a false verdict.
 */

import { ENGINE } from "../../../base/formats.ts";
import { OF_ENGINE_14 } from "./engine-14.ts";
import { hasDefault, imports, names, OF_ENGINE_15, OF_SEEN_STUTTERING } from "./engine-15.ts";
import { OF_ENGINE_20 } from "./engine-20.ts";
import type { Correction, Evidence } from "./evidence.ts";

const always = (): boolean => true;

const OF_SYMMETRY_TEST: Correction = {
  subject: "the test of SYMMETRY",
  affects: ({ search, words, tla }) =>
    tla !== null && isSymmetric(search) && !words.includes("--trust-symmetry"),
};

/** The corrections that each engine version made. A version that is not listed is assumed to affect every search. */
export const CORRECTIONS: Readonly<Record<number, readonly Correction[]>> = {
  2: [{ subject: "symmetry, m.ignore and faults (see the changelog of 0.2.0)", affects: always }],
  3: [{ subject: "the layout of stored states", affects: always }],
  4: [{ subject: "the choice of representative states under symmetry", affects: always }],
  5: [{ subject: "symmetry with m.ignore, update(), or Sets and Maps stored by key", affects: always }],
  6: [
    // Only evaluating a TypeScript spec would show whether it compares by identity or reads a clock. TLA+ does neither.
    { subject: "comparisons by object identity and reads of the clock", affects: ({ tla }) => tla === null },
    {
      subject: "the audit",
      // Engine 5 audited only a sample of the evaluations. A TLA+ spec is pure, so it is audited only under symmetry.
      affects: ({ search, words, tla }) =>
        !words.includes("--no-audit") &&
        !hasOption(words, "--audit", "full") &&
        (tla === null || isSymmetric(search)),
    },
    { subject: "ranges that use filter", affects: ({ search }) => search.model.plans !== undefined },
    { subject: "m.ignore", affects: ({ search }) => "ignoring reads fields" in search.tables },
    {
      subject: "ENABLED, fairness and \\cdot in instances",
      affects: ({ tla }) =>
        tla !== null && (/\\cdot|⋅/.test(tla) || (/INSTANCE/.test(tla) && /ENABLED|[WS]F_/.test(tla))),
    },
    {
      subject: "warnings about EXCEPT and UNCHANGED",
      // Warnings change no verdict, but with this option they decide the exit code.
      affects: ({ words, tla }) => tla !== null && hasOption(words, "--expect", "holds-without-warnings"),
    },
  ],
  7: [{ subject: "the detection of mistakes in TypeScript specs", affects: ({ tla }) => tla === null }],
  8: [{ subject: "the detection of discarded state changes", affects: ({ tla }) => tla === null }],
  9: [{ subject: "m.ignore on queues, and states that && drops", affects: ({ tla }) => tla === null }],
  10: [
    { subject: "the detection of clocks and random numbers", affects: ({ tla }) => tla === null },
    OF_SYMMETRY_TEST,
  ],
  11: [
    { subject: "m.ignore", affects: ({ search }) => "ignoring reads fields" in search.tables },
    {
      subject: "the storage of variables that a VIEW omits",
      affects: ({ tla }) => tla !== null && /\bVIEW\b/.test(tla) && /\bSYMMETRY\b/.test(tla),
    },
  ],
  12: [{ subject: "the detection of effects in prints of a clock", affects: ({ tla }) => tla === null }],
  13: [OF_SYMMETRY_TEST, { subject: "prints of a clock", affects: ({ tla }) => tla === null }],
  14: OF_ENGINE_14,
  15: OF_ENGINE_15,
  16: [
    OF_SEEN_STUTTERING,
    {
      subject: "Raft's won and refused pre-votes",
      affects: ({ module, search }) =>
        imports(module, "specs/raft/modules/pre-vote.ts") && search.model.actions.includes("StartElection"),
    },
  ],
  17: [
    {
      subject: "the default arguments of Zab's quorum rules",
      affects: ({ module }) =>
        imports(module, "specs/zab/change.ts") &&
        names(module, ["isQuorum", "mayCommit"]) &&
        hasDefault(module),
    },
    {
      subject: "the promises of zab-star.ts in a free election",
      affects: ({ module, words }) =>
        imports(module, "specs/plain/zab-star.ts") && words.some((word) => /^election=\s*free\b/.test(word)),
    },
    { subject: "the properties of Raft's modules", affects: lacksModuleProperties },
    {
      subject: "Raft's shortcuts with added invariants",
      affects: ({ module, keepsModel = false }) =>
        !keepsModel &&
        imports(module, "specs/raft/feature.ts") &&
        names(module, ["declare"]) &&
        names(module, ["invariant", "reachable"]),
    },
  ],
  18: [
    {
      subject: "a variant's action with the name of a fault",
      affects: ({ module, search }) =>
        names(module, ["declare"]) &&
        (imports(module, "specs/raft/define.ts") || imports(module, "specs/zab/define.ts")) &&
        search.model.actions.some((name) => ["Restart fault", "LosePower fault", "Corrupt"].includes(name)),
    },
  ],
  19: [
    { subject: "duplication on set and fifo-no-repeat networks", affects: duplicatesAmongNetworks },
    {
      // A checkpoint needs no restart, because search/checkpoint/earlier-deadlocks.ts judges its states again.
      subject: "the definition of a deadlock",
      affects: ({ tla, mayHaveStuckStates = false }) => tla === null && mayHaveStuckStates,
    },
  ],
  20: OF_ENGINE_20,
};

/** Whether a search has the module for membership, sessions, reads or compaction, and selects that module's properties. */
function lacksModuleProperties({ module, search: { model }, words }: Evidence): boolean {
  const hasModule =
    model.actions.some((name) => ["Retire", "Submit", "AnswerRead"].includes(name)) ||
    words.some((word) => /^compaction\b/.test(word)) ||
    names(module, ["compaction"]);
  const isSelected = words.includes("--property") || hasOption(words, "--only", "guarantees");
  // With `catchUp`, the answer to a read is a fair action.
  const hasFairness = model.checks.some(([, name]) => name === "FollowerCatchesUp");
  return imports(module, "specs/raft/define.ts") && hasModule && (!isSelected || hasFairness);
}

/** Whether a search has duplicates and several networks. With one network, the fault applied to it or was refused. */
function duplicatesAmongNetworks({ search: { model }, tla }: Evidence): boolean {
  const networks = model.variables.filter(([, role]) => role === "mailbox" || role === "channel");
  return tla === null && networks.length > 1 && model.actions.some((name) => name.startsWith("Duplicate"));
}

function isSymmetric({ model }: Evidence["search"]): boolean {
  return model.sets.some(([, , isRenamed]) => isRenamed);
}

function hasOption(words: readonly string[], name: string, value: string): boolean {
  return words.some((word, at) => word === name && words[at + 1] === value);
}

/**
 * Returns the subjects of the corrections that may affect a search written by `engine`. It goes through the later
 * engines in order, and stops at the first engine that has such corrections. If `evidence` is null, every correction is
 * assumed to affect the search.
 */
export function correctionsSince(engine: number, evidence: Evidence | null): string[] {
  for (let later = engine + 1; later <= ENGINE; later++) {
    const made = CORRECTIONS[later] ?? [{ subject: `engine ${later}`, affects: always }];
    const affecting = made.filter(({ affects }) => evidence === null || affects(evidence));
    if (affecting.length > 0) return affecting.map(({ subject }) => subject);
  }
  return [];
}

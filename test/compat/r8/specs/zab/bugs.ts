/** Zab: seeded bugs. Each bug replaces rules of the protocol; manifest/zab-bugs.ts lists the bounds that show it. */
import type { Rules } from "./protocol.ts";
import { lastZxid } from "./server.ts";

const BUGS = {
  none: () => ({}),
  "own-history": () => ({ isMoreRecent: () => false }),
  "history-by-epoch-alone": () => ({ isMoreRecent: (one, other) => one.epoch > other.epoch }),
  "history-by-zxid-alone": () => ({
    isMoreRecent: (one, other) => lastZxid(one.history) > lastZxid(other.history),
  }),
  "longest-history": () => ({ isMoreRecent: (one, other) => one.history.size > other.history.size }),
  "proposals-to-synced": () => ({ getsProposals: (stage) => stage === "synced" }),
  "commit-as-acknowledged": () => ({ committedFor: (_, acked) => acked }),
  "repetition-refused": () => ({ knowsRepetitions: false }),
  "answer-before-write": () => ({ writes: [["answer"], ["history", "epoch"]] }),
  "epoch-before-history": () => ({ writes: [["epoch"], ["history", "answer"]] }),
  "accepted-epoch-not-persisted": ({ restarted }) => ({
    restarted: (me) => restarted(me).set("acceptedEpoch", me.currentEpoch),
  }),
  "current-epoch-not-persisted": ({ restarted }) => ({
    restarted: (me) => restarted(me).set("currentEpoch", 0),
  }),
  "last-transaction-not-persisted": ({ restarted }) => ({
    restarted: (me) => restarted(me).update("history", (history) => history.butLast()),
  }),
  "epoch-not-later": () => ({ newEpoch: (heard) => Math.max(1, heard) }),
  "promise-not-kept": () => ({ promised: (me) => me }),
  "commit-without-quorum": ({ isQuorum }) => ({ mayCommit: (count) => isQuorum(count + 1) }),
  "commit-by-one-acknowledgement": () => ({ commitsAll: false }),
} satisfies { readonly [name: string]: (rules: Rules) => Partial<Rules> };

export type Bug = keyof typeof BUGS;
export const BUG_NAMES = Object.keys(BUGS) as Bug[];

interface Circumstances {
  /** Whether the servers elect the leader themselves, by comparing their histories. */
  readonly isElected: boolean;
  readonly split: boolean;
}

/** The settings that some seeded bugs need in order to do harm. The spec rejects such a bug with other settings. */
export const NEEDS: readonly {
  readonly bugs: readonly Bug[];
  readonly isMet: (p: Circumstances) => boolean;
  readonly meaning: string;
}[] = [
  {
    // These bugs pick the wrong history, which is harmless if the leader was elected for having the most recent one.
    bugs: ["own-history", "history-by-epoch-alone"],
    isMet: ({ isElected }) => !isElected,
    meaning:
      "the selected bug has no effect with election=coarse or election=fast, because these elections pick a leader that already has every committed transaction; set election=oracle, or choose another bug",
  },
  {
    bugs: ["repetition-refused"],
    isMet: ({ split }) => split,
    meaning:
      "bug=repetition-refused requires split=true, because otherwise no proposal is ever repeated; set split=true, or choose another bug",
  },
];

export function withBug(rules: Rules, bug: Bug): Rules {
  return { ...rules, ...BUGS[bug](rules) };
}

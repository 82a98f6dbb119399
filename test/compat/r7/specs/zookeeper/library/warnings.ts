/**
 * Rules of synchronization that fail at the faulty step, often long before a client can see any harm. A broken rule is
 * a warning, and the report lists each later harm under it. The words before a colon become part of a finding's name.
 */
import type { LibraryMessage, WatchedStep } from "dscheck";
import type { System } from "./system.ts";
import { epochOfZxid, type Node, type Output, type Packet, type View, zxidOf } from "./view.ts";

type Step = WatchedStep<Node, View, Output>;

const MEANINGS = {
  DiscardsAll: "a follower keeps no later log entry after TRUNC, and no later snapshot after TRUNC or SNAP",
  KeepsProposals: "TRUNC removes no transaction of the leader's own epoch from a follower's log",
  StoresClaims: "a server that begins an election has all its znodes in its files",
} as const;

/** Each rule returns the text of a warning, or null. */
const RULES: Readonly<Record<keyof typeof MEANINGS, (step: Step) => string | null>> = {
  DiscardsAll: keptTransaction,
  KeepsProposals: removedProposal,
  StoresClaims: unstoredZnode,
};

export function declareWarnings({ cluster }: System): void {
  cluster.watch({
    rules: MEANINGS,
    memory: null,
    step(memory: null, step: Step, warn) {
      for (const name of Object.keys(RULES) as (keyof typeof RULES)[]) {
        const text = RULES[name](step);
        if (text !== null) warn(name, text);
      }
      return memory;
    },
  });
}

/** Returns the zxid of the packet that the server has read from its leader; null if the step has no packet of this type. */
function zxidRead({ before, received }: Step, type: string): number | null {
  if (received?.type !== type || !before.links.includes(received.from.number)) return null;
  return (received as LibraryMessage<Node, Packet>).zxid ?? 0;
}

function keptTransaction(step: Step): string | null {
  const { node, after, received } = step;
  const last = zxidRead(step, "TRUNC") ?? zxidRead(step, "SNAP");
  if (last === null) return null;
  const packet = `${received!.type} ${last}`;
  if (after.snapshot > last)
    return `snapshot: ${node.name} keeps its snapshot ${after.snapshot} after ${packet}`;
  const kept = after.log.find((zxid) => zxid > last);
  if (kept === undefined || received!.type === "SNAP") return null;
  return `log: ${node.name} keeps transaction ${kept} after ${packet}`;
}

/** The follower may have acknowledged such a transaction, and the leader still counts that ACK. */
function removedProposal(step: Step): string | null {
  const { node, before, after } = step;
  if (zxidRead(step, "TRUNC") === null) return null;
  const removed = before.log.find(
    (zxid) => epochOfZxid(zxid) === after.acceptedEpoch && !after.log.includes(zxid),
  );
  return removed === undefined
    ? null
    : `${node.name} removes transaction ${removed}, which its leader has proposed`;
}

/** The next leader believes that the server has stored what it claims, and does not send that again. */
function unstoredZnode({ node, before, after }: Step): string | null {
  if (before.role === "looking" || after.role !== "looking") return null;
  const unstored = after.data.map(zxidOf).find((zxid) => zxid > after.snapshot && !after.log.includes(zxid));
  return unstored === undefined
    ? null
    : `only in memory: ${node.name} has transaction ${unstored}, but its files do not`;
}

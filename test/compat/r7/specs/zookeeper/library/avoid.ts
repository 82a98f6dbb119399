/** Leaves out the steps that trigger the findings of docs/real-code/FINDINGS.md, so that a simulation can look for others. */
import type { LibraryMessage } from "dscheck";
import { epochOfZxid, type Node, type Packet, type View } from "./view.ts";

/** The names of the findings, without their prefix "zookeeper-". */
export const FINDINGS: readonly string[] = ["first-entry", "dirty-snapshot", "refuses-to-start"];

export function findingsIn(text: string): string[] {
  return text
    .split(",")
    .map((name) => name.trim())
    .filter((name) => name !== "");
}

/** Whether a packet must stay in flight. It is lost when its connection closes. */
export function isHeld(
  avoided: readonly string[],
  { type, zxid = 0 }: LibraryMessage<Node, Packet>,
  receiver: View,
): boolean {
  // TRUNC names a transaction that is not in the receiver's log.
  if (avoided.includes("first-entry") && type === "TRUNC" && !receiver.log.includes(zxid)) return true;
  // The receiver has a snapshot that is ahead of the leader's history.
  return (
    avoided.includes("dirty-snapshot") && (type === "TRUNC" || type === "SNAP") && receiver.snapshot > zxid
  );
}

/** refuses-to-start needs a kill after a follower has stored transactions of an epoch, and before it stores that epoch. */
export function mayBeKilled(avoided: readonly string[], server: View): boolean {
  const lastZxid = Math.max(server.snapshot, server.log.last(0));
  const isAhead = epochOfZxid(lastZxid) > server.currentEpoch;
  return !(avoided.includes("refuses-to-start") && isAhead);
}

/** Keeps the copies of the packaged Raft of 0.4.0 to 0.6.0 passing the test of their shortcuts. */
import type { Model } from "../../spec/model/model.ts";

/**
 * Without these two shortcuts, a correct leader may send a heartbeat twice, so today's Raft omits the lemma SaidOnce. The old
 * copies omit it only with `unreduced=all`, which was their only way to switch both off.
 */
export function isRetiredLemma(property: string, { shortcutsOff }: Model): boolean {
  return property === "SaidOnce" && shortcutsOff.has("sending") && shortcutsOff.has("heartbeats");
}

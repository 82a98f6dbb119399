/** Folds the receivers of a broadcast, and other lists of nodes, for the terminal and the viewer. */

import { groups } from "../base/maps.ts";
import type { TraceMessage } from "../engine/step/trace.ts";
import { endText, formatMessage } from "./itf.ts";
import { namesNetworks } from "./notation.ts";

/** Lists names, and writes three or more consecutive ones as a range: `n1, n3..n5`. */
export function namesText(names: readonly string[]): string {
  const next = (name: string): string => name.replace(/\d+$/, (number) => String(Number(number) + 1));
  const runs: string[][] = [];
  for (const name of names) {
    const run = runs.at(-1);
    if (run !== undefined && /^[A-Za-z]+[1-9]\d*$/.test(run.at(-1)!) && next(run.at(-1)!) === name)
      run.push(name);
    else runs.push([name]);
  }
  return runs.flatMap((run) => (run.length < 3 ? run : `${run[0]}..${run.at(-1)}`)).join(", ");
}

/** Groups the messages of a broadcast: those that differ only in their receivers. */
export function broadcasts(messages: readonly TraceMessage[]): TraceMessage[][] {
  return groups(messages, ({ network, from, to, message }) =>
    JSON.stringify([network, from, formatMessage(message, from, to)]),
  );
}

/** Formats messages that differ only in their receivers: `n1->n2, n3  Vote {term: 1}`. */
export function broadcastText(
  all: readonly TraceMessage[],
  networks: readonly string[],
  gap = "  ",
  arrow = "->",
): string {
  const [{ network, from, to, message }] = all;
  const where = namesNetworks(networks) ? `${network} ` : "";
  const receivers = namesText(all.map((one) => endText(one.to)));
  return `${where}${from === null ? "" : endText(from)}${arrow}${receivers}${gap}${formatMessage(message, from, to)}`;
}

/** Steps made by hand for tests of the diagram: three nodes and a network whose content is given. */

import type { Itf, TraceMessage, TraceStep } from "../../src/engine/step/trace.ts";
import type { PageHeader, ShownFailure } from "../../src/report/formats/page-data.ts";
import { type Diagram, diagramOf } from "../../src/viewer/app/diagram/diagram.ts";
import * as results from "../report/results.ts";
import { declared, nodeNames } from "./synthetic.ts";

export const NODES = nodeNames(3);

export const SUBJECT: PageHeader = {
  ...results.run({ declared: declared(NODES), networks: ["net"], budgets: ["faults"] }),
  verdict: "violated",
  facts: [],
};

export const FAILURE: ShownFailure = {
  kind: "invariant",
  property: "ElectionSafety",
  instance: "",
  message: "",
  reads: [],
  location: null,
};

export const diagram = (
  steps: readonly TraceStep[],
  failure: ShownFailure | null = null,
  subject = SUBJECT,
): Diagram => diagramOf({ steps, failure }, subject);

export const message = (
  type: string,
  from: string,
  to: string,
  more: Readonly<Record<string, Itf>> = {},
): TraceMessage => ({ network: "net", from, to, message: { type, from, to, ...more } });

/** A state in which these messages are on their way. */
export function holding(
  messages: readonly TraceMessage[],
  more: Readonly<Record<string, Itf>> = {},
): TraceStep["state"] {
  const boxes = NODES.map((node): Itf => {
    const counts = new Map<string, number>();
    for (const { to, message } of messages)
      if (to === node) counts.set(JSON.stringify(message), (counts.get(JSON.stringify(message)) ?? 0) + 1);
    return [node, { "#map": [...counts].map(([key, count]): Itf => [JSON.parse(key) as Itf, count]) }];
  });
  return { net: { "#map": boxes }, faults: 0, ...more };
}

export const START = results.step(0, null, holding([]));

/** Step 1, in which n1 sends. */
export const sending = (what: readonly TraceMessage[], flying = what): TraceStep =>
  results.step(1, "Send(n1)", holding(flying), { sent: what, arguments: { i: "n1" } });

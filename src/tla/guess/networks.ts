/**
 * Chooses the networks among the variables that hold messages, and lists all guesses for `dscheck describe`.
 *
 * A message is a record in a set, a bag or a queue, with fields for its sender and receiver (names.ts). In `inbox[to]` the
 * sender's field suffices, and queues `channel[i][j]` need no field. The fields show which index is the sender. Without
 * them, the direction follows from the node that changes when a queue grows or shrinks.
 */

import type { Guesses } from "../../spec/front-end/guesses.ts";
import type { PlainCall } from "../../spec/front-end/plain-steps.ts";
import { profileOf } from "../model/sampling-profile.ts";
import type { Program } from "../program.ts";
import { termsIn } from "../terms/term.ts";
import { branchesOf } from "../walks/alternatives.ts";
import { type Carrier, carriersOf } from "./carriers.ts";
import { indexesOf } from "./links.ts";
import { guessedNodes, nameOfNode } from "./nodes.ts";

const known = new WeakMap<Program, readonly Carrier[]>();

/** Other carriers are mostly histories, or a node's copies of the messages that it has received. */
export function networksOf(program: Program): readonly Carrier[] {
  return known.getOrInsertComputed(program, () => {
    const carriers = carriersOf(program);
    if (carriers.length === 0) return [];
    const branches = profileOf(program).actions.flatMap((action) => branchesOf(program, action));
    const drawn = carriers.filter((one) => branches.some(({ source }) => source?.carrier === one));
    const hasTail = termsIn(program.next!).some((one) => one.kind === "native" && one.native.name === "Tail");
    const byLikelihood = [
      drawn.filter(({ depth }) => depth === 0),
      carriers.filter(({ form }) => form === "queue" && hasTail),
      drawn,
      carriers.filter(({ form, depth }) => form !== "queue" && depth === 0),
    ];
    return byLikelihood.find(({ length }) => length > 0) ?? [];
  });
}

export function guessesOf(program: Program, calls: readonly PlainCall[]): Guesses {
  const namesOf = (some: readonly PlainCall[]): string[] => [
    ...new Set(some.map(({ alternative }) => alternative.name)),
  ];
  return {
    nodes: guessedNodes(program).map(nameOfNode),
    networks: networksOf(program).map((network) => ({
      name: network.variable.name,
      form: network.form,
      from: network.from === null ? null : nameOfNode(network.from),
      to: network.to === null ? null : nameOfNode(network.to),
      indexes: indexesOf(program, network),
    })),
    faults: namesOf(calls.filter(({ alternative }) => alternative.isFault)),
    budgeted: namesOf(calls.filter(({ alternative }) => alternative.isBudgeted && !alternative.isFault)),
  };
}

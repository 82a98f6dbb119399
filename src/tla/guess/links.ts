/** Finds the sender and the receiver of a message from its fields, and from the indexes of its collection. */
import { predecessorOf, type VariableValues } from "../model/sample.ts";
import { profileOf } from "../model/sampling-profile.ts";
import type { Program } from "../program.ts";
import { areSame, same } from "../values/order.ts";
import { keysOf, Mapping, type TlaValue } from "../values/value.ts";
import { type Carrier, carriersOf, endsOf } from "./carriers.ts";
import { guessedNodes } from "./nodes.ts";
import { type Copy, entriesOf, trafficOf } from "./traffic.ts";

export type LinkEnd = "from" | "to";

export interface MessageEnds {
  readonly from: TlaValue | null;
  readonly to: TlaValue;
}

const known = new WeakMap<Carrier, { readonly indexes: readonly LinkEnd[] | null }>();

/** Returns the end that each index of a carrier gives; null if the sampled states do not show it. */
export function indexesOf(program: Program, carrier: Carrier): readonly LinkEnd[] | null {
  if (carrier.depth === 0) return [];
  const guess = carrier.from !== null || carrier.to !== null ? indexesByFields : indexesByActors;
  return known.getOrInsertComputed(carrier, () => ({ indexes: guess(program, carrier) })).indexes;
}

/** Returns null if the receiver is unknown, or if a field contradicts the collection that holds the message. */
export function linkOf(program: Program, carrier: Carrier, { message, owners }: Copy): MessageEnds | null {
  const indexes = indexesOf(program, carrier);
  if (indexes === null) return null;
  const ends = { ...endsOf(carrier, message) };
  for (const [at, end] of indexes.entries()) {
    ends[end] ??= owners[at];
    if (ends[end] !== owners[at]) return null;
  }
  return ends.to === null ? null : { from: ends.from, to: ends.to };
}

/** Returns the nodes whose entries differ between two states. The entries of carriers do not count. */
export function changedNodes(program: Program, before: VariableValues, after: VariableValues): TlaValue[] {
  const nodes = guessedNodes(program);
  const isByNode = (value: TlaValue): value is Mapping =>
    value instanceof Mapping && areSame(keysOf(value), nodes);
  const variables = program.variables.filter((one) =>
    carriersOf(program).every(({ variable }) => variable !== one),
  );
  return nodes.filter((_, at) =>
    variables.some(({ index }) => {
      const [old, now] = [before[index], after[index]];
      return isByNode(old) && isByNode(now) && !same(old.values[at], now.values[at]);
    }),
  );
}

/** Chooses the order of indexes that agrees with the fields of more sampled messages. */
function indexesByFields(program: Program, carrier: Carrier): readonly LinkEnd[] | null {
  const entries = profileOf(program).sample.flatMap((state) =>
    entriesOf(carrier, state[carrier.variable.index]),
  );
  const agreeing = (at: number, end: LinkEnd): number =>
    entries.filter(({ message, owners }) => endsOf(carrier, message)[end] === owners[at]).length;
  if (carrier.depth === 1) {
    const isOutbox =
      carrier.to === null ? agreeing(0, "from") === entries.length : agreeing(0, "from") > agreeing(0, "to");
    return [isOutbox ? "from" : "to"];
  }
  const lead = agreeing(0, "from") + agreeing(1, "to") - agreeing(0, "to") - agreeing(1, "from");
  return lead === 0 ? null : withSenderAt(lead > 0 ? 0 : 1);
}

/**
 * Looks at the sampled steps that change one node: a sender appends, and a receiver removes. All appends must agree.
 * Only most removals must, because a crash may also clear the queues that its node has filled.
 */
function indexesByActors(program: Program, carrier: Carrier): readonly LinkEnd[] | null {
  const [appends, removals] = [0, 0].map(() => [0, 0]);
  const { index } = carrier.variable;
  for (const after of profileOf(program).sample) {
    const before = predecessorOf(after);
    if (before === undefined) continue;
    const actors = changedNodes(program, before, after);
    const traffic = actors.length === 1 ? trafficOf(carrier, before[index], after[index]) : null;
    const count = (copies: readonly Copy[], counts: number[]): void => {
      for (const { owners } of copies)
        if (owners[0] !== owners[1] && owners.includes(actors[0])) counts[owners.indexOf(actors[0])]++;
    };
    count(traffic?.added ?? [], appends);
    count(traffic?.removed ?? [], removals);
  }
  const senders = [0, 1].filter((at) => appends[1 - at] === 0 && removals[1 - at] >= removals[at]);
  return senders.length === 1 ? withSenderAt(senders[0]) : null;
}

function withSenderAt(index: number): readonly LinkEnd[] {
  return index === 0 ? ["from", "to"] : ["to", "from"];
}

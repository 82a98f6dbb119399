/**
 * Finds the messages that a step of a trace sent and received, from the guessed networks. A guess must not make a trace
 * false. So a network gets no messages unless they explain its whole change; the trace then shows the variable.
 * That happens in these cases:
 * - The direction of the network is unknown, or a value in it is no message.
 * - A message's field contradicts its place, such as a message for `c` in `inbox[b]`.
 * - The step reorders a queue, or moves a message from one network to another.
 * - A key with the count 0 enters or leaves a bag, or a key leaves a bag that otherwise keeps such keys.
 * - A fault removes or duplicates messages and has other effects, such as a crash that also clears an inbox.
 *
 * A message is lost or duplicated only if the action has the name of a fault, and otherwise changes only fault counters.
 */
import type { GuessedMessage, GuessedMessages } from "../../spec/front-end/guesses.ts";
import type { Carrier } from "../guess/carriers.ts";
import { changedNodes, linkOf } from "../guess/links.ts";
import { namesFaultCounter, namesType } from "../guess/names.ts";
import { networksOf } from "../guess/networks.ts";
import { guessedNodes, nameOfNode } from "../guess/nodes.ts";
import {
  type Copy,
  entriesOf,
  hasCopy,
  hasSpentKey,
  type NetworkDelta,
  trafficOf,
} from "../guess/traffic.ts";
import { profileOf } from "../model/sampling-profile.ts";
import type { TlaAction } from "../model/split.ts";
import { shownValue } from "../notation.ts";
import type { Program } from "../program.ts";
import { areSame, same } from "../values/order.ts";
import { members } from "../values/sets.ts";
import { isString, Mapping, type TlaValue } from "../values/value.ts";
import { type ActionBranch, branchesOf, isFaultBranch } from "../walks/alternatives.ts";
import { isRepeatable, type Valuation } from "./valuation.ts";

export interface ExplainedStep {
  readonly action: TlaAction;
  readonly row: readonly TlaValue[];
  readonly before: readonly TlaValue[];
  readonly after: readonly TlaValue[];
  /** Evaluates formulas in the step. */
  readonly valuation: Valuation;
}

/** An alternative that allows the step, with its arguments and its message. */
interface Match {
  readonly branch: ActionBranch;
  readonly row: readonly TlaValue[];
  readonly message: TlaValue | null;
}

interface NetworkChange extends NetworkDelta {
  readonly network: Carrier;
  /** The value of the network before the step. */
  readonly before: TlaValue;
}

export function messagesOfStep(program: Program, step: ExplainedStep): GuessedMessages {
  const all: GuessedMessages = { sent: [], received: [], discarded: [], lost: [], doubled: [] };
  const matches = isRepeatable(step.action.term) ? matchesOf(program, step) : [];
  const changes = networksOf(program).map((network) => changeOf(program, network, step));
  for (const change of changes) {
    if (change === null || changes.some((other) => other !== null && movesBetween(change, other))) continue;
    const { network } = change;
    const copies = classified(program, change, step, matches);
    const words = Object.keys(all) as (keyof GuessedMessages)[];
    const lists = words.map((word) => (copies?.[word] ?? []).map((copy) => shown(program, network, copy)));
    // If a value has no certain receiver, the trace shows the change of the variable instead.
    if (lists.flat().includes(null)) continue;
    for (const [at, word] of words.entries()) all[word].push(...(lists[at] as GuessedMessage[]));
  }
  return all;
}

function matchesOf(program: Program, { action, row: given, valuation }: ExplainedStep): Match[] {
  return branchesOf(program, action).flatMap((branch) =>
    branch.rows
      .filter((row) => areSame(row.slice(0, given.length), given))
      .flatMap((row): Match[] => {
        const { source, term, locals } = branch;
        const bound = valuation.with(locals, row);
        if (source === null) return bound.value(term) === true ? [{ branch, row, message: null }] : [];
        const set = bound.value(source.bound.set!);
        return (set === null ? [] : members(set))
          .filter((message) => bound.with(source.bound.locals, [message]).value(term) === true)
          .map((message) => ({ branch, row, message }));
      }),
  );
}

type Copies = Partial<Record<keyof GuessedMessages, readonly (Copy & Pick<GuessedMessage, "stays">)[]>>;

function changeOf(program: Program, network: Carrier, step: ExplainedStep): NetworkChange | null {
  const { index } = network.variable;
  const [before, after] = [step.before[index], step.after[index]];
  const traffic = trafficOf(network, before, after);
  if (traffic === null) return null;
  // If a bag elsewhere keeps the key of a delivered message, a delivery does not tell that the key has gone.
  const entries = entriesOf(network, after);
  const dropsKey = traffic.removed.some((copy) => !entries.some((entry) => isSameCopy(entry, copy)));
  if (dropsKey && profileOf(program).sample.some((state) => hasSpentKey(network, state[index]))) return null;
  return { ...traffic, network, before };
}

function isSameCopy(one: Copy, other: Copy): boolean {
  return areSame(one.owners, other.owners) && same(one.message, other.message);
}

/** Whether a message goes from one network to the other. No node has then received or sent it. */
function movesBetween(one: NetworkChange, other: NetworkChange): boolean {
  const moves = ({ removed }: NetworkDelta, { added }: NetworkDelta): boolean =>
    removed.some((gone) => added.some(({ message }) => same(message, gone.message)));
  return one !== other && (moves(one, other) || moves(other, one));
}

function classified(
  program: Program,
  change: NetworkChange,
  step: ExplainedStep,
  matches: Match[],
): Copies | null {
  // A handler that discards a message takes the same step as its loss. Like the step's name, follow the first alternative.
  if (matches.length > 0 && isFaultBranch(step.action, matches[0].branch))
    return asFault(program, change, step, matches);
  const ordinary = matches.filter(({ branch }) => !isFaultBranch(step.action, branch));
  return asOrdinary(program, change, step, ordinary);
}

/** Classifies a step whose name suggests a fault. A handler such as `StepDown(m)` has such a name too. */
function asFault(
  program: Program,
  change: NetworkChange,
  step: ExplainedStep,
  matches: Match[],
): Copies | null {
  const { network, before, added, removed } = change;
  const doubled = added.filter((copy) => hasCopy(network, before, copy));
  const isOnlyFault = program.variables.every(
    ({ name, index }) =>
      index === network.variable.index || onlyCountsFaults(name, step.before[index], step.after[index]),
  );
  if (isOnlyFault && added.length === 0) return { lost: removed };
  if (isOnlyFault && removed.length === 0 && doubled.length === added.length) return { doubled };
  if (matches[0].branch.source?.carrier !== network)
    return removed.length + doubled.length === 0 ? { sent: added } : null;
  const copies = asOrdinary(program, change, step, matches);
  const [taken] = copies?.received ?? [];
  const receiver = taken && linkOf(program, network, taken)?.to;
  if (receiver === undefined || doubled.some((copy) => isSameCopy(copy, taken))) return null;
  const replies = added.some((copy) => linkOf(program, network, copy)?.from === receiver);
  return replies || changedNodes(program, step.before, step.after).includes(receiver) ? copies : null;
}

/** Whether a variable is unchanged, apart from counters of faults. A record may have such counters as fields. */
function onlyCountsFaults(name: string, before: TlaValue, after: TlaValue): boolean {
  if (same(before, after) || namesFaultCounter(name)) return true;
  if (!(before instanceof Mapping && after instanceof Mapping) || !areSame(before.keys, after.keys))
    return false;
  return (
    before.keys?.every((key, at) =>
      onlyCountsFaults(isString(key) ? key.text : "", before.values[at], after.values[at]),
    ) ?? false
  );
}

function asOrdinary(
  program: Program,
  change: NetworkChange,
  step: ExplainedStep,
  matches: Match[],
): Copies | null {
  const { network, before, added, removed } = change;
  const read = matches.filter(({ branch }) => branch.source?.carrier === network);
  const nodes = (matches[0]?.row ?? step.row).filter((one) => guessedNodes(program).includes(one));
  const isForActor = (copy: Copy): boolean =>
    nodes.length === 0 || nodes.some((node) => node === linkOf(program, network, copy)?.to);
  const isRead = (copy: Copy): boolean => read.some(({ message }) => same(message!, copy.message));
  const taken =
    removed.find(isRead) ??
    (read.length === 0 && removed.length === 1 ? removed.find(isForActor) : undefined);
  const discarded = removed.filter((one) => one !== taken);
  if (taken !== undefined || read.length === 0)
    return { sent: added, received: taken ? [taken] : [], discarded };
  // Of several messages that allow the step, prefer one that is in flight.
  const entries = entriesOf(network, before).filter(isRead);
  const pending = entries.filter((copy) => hasCopy(network, before, copy));
  const candidates = pending.length > 0 ? pending : entries;
  // Several inboxes may hold the message. The step's arguments must then tell which one it read.
  const copies = candidates.filter(({ message }) => same(message, candidates[0].message));
  const [copy, other] = copies.length > 1 ? copies.filter(isForActor) : copies;
  if (copy === undefined || other !== undefined) return null;
  return { sent: added, received: [pending.length > 0 ? { ...copy, stays: true } : copy], discarded };
}

function shown(
  program: Program,
  network: Carrier,
  { message, owners, stays }: Copy & Pick<GuessedMessage, "stays">,
): GuessedMessage | null {
  const link = linkOf(program, network, { message, owners });
  if (link === null || !(message instanceof Mapping) || !message.keys?.every(isString)) return null;
  const { from, to } = link;
  const names = message.keys.map(({ text }) => text);
  const typeAt = names.includes("type") ? names.indexOf("type") : names.findIndex(namesType);
  const isEnd = (key: TlaValue, value: TlaValue): boolean =>
    (key === network.from && value === from) || (key === network.to && value === to);
  const fields = message.values.flatMap((value, at) =>
    isEnd(message.keys![at], value)
      ? []
      : [[at === typeAt ? "type" : names[at], shownValue(value, program.names.modelValues)] as const],
  );
  return {
    network: network.variable.name,
    from: from === null ? null : nameOfNode(from),
    to: nameOfNode(to),
    message: Object.fromEntries(fields),
    ...(stays && { stays }),
  };
}

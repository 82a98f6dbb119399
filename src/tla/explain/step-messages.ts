/** Finds the messages that a step of a trace sent and received, from the guessed networks. */
import type { GuessedMessage, GuessedMessages } from "../../spec/front-end/guesses.ts";
import { type Carrier, endsOf } from "../guess/carriers.ts";
import { namesType } from "../guess/names.ts";
import { networksOf } from "../guess/networks.ts";
import { guessedNodes, nameOfNode } from "../guess/nodes.ts";
import { type Copy, hasCopy, trafficOf } from "../guess/traffic.ts";
import type { TlaAction } from "../model/split.ts";
import { shownValue } from "../notation.ts";
import type { Program } from "../program.ts";
import { areSame, same } from "../values/order.ts";
import { members } from "../values/sets.ts";
import { isString, Mapping, type Value } from "../values/value.ts";
import { type Branch, branchesOf, isFaultBranch } from "../walks/alternatives.ts";
import { isRepeatable, type Probe } from "./probe.ts";

export interface TakenStep {
  readonly action: TlaAction;
  readonly row: readonly Value[];
  readonly before: readonly Value[];
  readonly after: readonly Value[];
  /** Evaluates formulas in the step. */
  readonly probe: Probe;
}

/** An alternative that allows the step, with its arguments and its message. */
interface Match {
  readonly branch: Branch;
  readonly row: readonly Value[];
  readonly message: Value | null;
}

export function messagesOfStep(program: Program, step: TakenStep): GuessedMessages {
  const all: GuessedMessages = { sent: [], received: [], discarded: [], lost: [], doubled: [] };
  const matches = isRepeatable(step.action.term) ? matchesOf(program, step) : [];
  for (const network of networksOf(program)) {
    const copies = classified(program, network, step, matches);
    const words = Object.keys(all) as (keyof GuessedMessages)[];
    const lists = words.map((word) => (copies?.[word] ?? []).map((copy) => shown(program, network, copy)));
    // If a value has no receiver, the trace shows the change of the variable instead.
    if (lists.flat().includes(null)) continue;
    for (const [at, word] of words.entries()) all[word].push(...(lists[at] as GuessedMessage[]));
  }
  return all;
}

function matchesOf(program: Program, { action, row: given, probe }: TakenStep): Match[] {
  return branchesOf(program, action).flatMap((branch) =>
    branch.rows
      .filter((row) => areSame(row.slice(0, given.length), given))
      .flatMap((row): Match[] => {
        const { source, term, locals } = branch;
        const bound = probe.with(locals, row);
        if (source === null) return bound.value(term) === true ? [{ branch, row, message: null }] : [];
        const set = bound.value(source.bound.set!);
        return (set === null ? [] : members(set))
          .filter((message) => bound.with(source.bound.locals, [message]).value(term) === true)
          .map((message) => ({ branch, row, message }));
      }),
  );
}

type Copies = Partial<Record<keyof GuessedMessages, readonly (Copy & Pick<GuessedMessage, "stays">)[]>>;

function classified(program: Program, network: Carrier, step: TakenStep, matches: Match[]): Copies | null {
  const [before, after] = [step.before, step.after].map((state) => state[network.variable.index]);
  const traffic = trafficOf(network, before, after);
  if (traffic === null) return null;
  const { added, removed } = traffic;
  // A handler that discards a message takes the same step as its loss. Like the step's name, follow the first alternative.
  const ordinary = matches.filter(({ branch }) => !isFaultBranch(step.action, branch));
  if (matches.length > 0 && isFaultBranch(step.action, matches[0].branch)) {
    const isDouble = ({ message }: Copy): boolean => hasCopy(network, before, message);
    return { lost: removed, doubled: added.filter(isDouble), sent: added.filter((one) => !isDouble(one)) };
  }
  const read = ordinary.filter(({ branch }) => branch.source?.carrier === network);
  const nodes = (ordinary[0]?.row ?? step.row).filter((one) => guessedNodes(program).includes(one));
  const isForActor = ({ message, owners }: Copy): boolean =>
    nodes.length === 0 || nodes.includes(endsOf(network, message, owners).to!);
  const taken =
    removed.find((copy) => read.some(({ message }) => same(message!, copy.message))) ??
    (read.length === 0 && removed.length === 1 ? removed.find(isForActor) : undefined);
  const discarded = removed.filter((one) => one !== taken);
  if (taken !== undefined || read.length === 0)
    return { sent: added, received: taken ? [taken] : [], discarded };
  // Of several messages that allow the step, prefer one that is in flight.
  const pending = read.find(({ message }) => hasCopy(network, before, message!));
  const copy = { message: (pending ?? read[0]).message!, owners: nodes.slice(0, 1) };
  return { sent: added, received: [pending ? { ...copy, stays: true } : copy], discarded };
}

function shown(
  program: Program,
  network: Carrier,
  { message, owners, stays }: Copy & Pick<GuessedMessage, "stays">,
): GuessedMessage | null {
  const { from, to } = endsOf(network, message, owners);
  if (to === null || !(message instanceof Mapping) || !message.keys?.every(isString)) return null;
  const names = message.keys.map(({ text }) => text);
  const typeAt = names.includes("type") ? names.indexOf("type") : names.findIndex(namesType);
  const isEnd = (key: Value, value: Value): boolean =>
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

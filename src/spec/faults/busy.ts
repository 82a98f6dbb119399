/**
 * Decides whether a busy node stops time. With the option `busy` of `m.clock`, Tick is disabled while a node is busy.
 *
 * Suppose that a busy node waits for a paused, crashed or unreachable peer. Time would stop while that fault lasts, so
 * the fault would seem to take no time. During a fault, a busy node must therefore be able to finish by its own steps,
 * or the spec is refused. This test is skipped if `busy` itself asks about the fault, e.g. with `isDown`.
 *
 * A node that can give up waiting passes the test. It is then assumed to give up within the tick (docs/language/FAULTS.md).
 */
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { RuleError, takeFailure, takeSpecError } from "../errors.ts";
import type { ActionDefinition, Receive } from "../model/definitions.ts";
import { outcomeOf } from "../state/outcomes.ts";
import { State, type StateView } from "../state/state.ts";
import type { Addressed, Cell, Network } from "../state/variables.ts";
import { type Id, isId, membersOf } from "../values/ids.ts";
import { Unordered } from "../values/unordered.ts";
import { actorsOf, statesIn } from "./disable.ts";
import { type Environment, endsOf } from "./environment.ts";

type Busy = (state: StateView) => boolean;

/** `canFinish` explores at most this many states, because the steps of a busy node may repeat forever. */
const TRIED_MAX = 200;

export function holdsTimeUp(s: State, i: Id, busy: Busy, environment: Environment | null): boolean {
  if (environment !== null && !environment.runs(s, i)) return false;
  const before = { ...environment?.asked };
  const isBusy = busy(s);
  if (typeof isBusy !== "boolean")
    throw new RuleError('the "busy" function of m.clock() must return true or false');
  if (!isBusy || environment === null) return isBusy;
  const { asked, down, paused, sides, cut } = environment;
  const lasts = (cell: Cell<{ readonly size: number }> | null): boolean =>
    cell !== null && s.get(cell).size > 0;
  const fault = [
    { is: asked.down === before.down && lasts(down), name: "a crash", ask: "isDown" },
    { is: asked.paused === before.paused && lasts(paused), name: "a pause", ask: "isPaused" },
    { is: asked.cut === before.cut && (lasts(sides) || lasts(cut)), name: "a partition", ask: "isCut" },
  ].find(({ is }) => is);
  if (fault === undefined || tried(s, () => canFinish(s, i, busy, environment))) return true;
  throw new RuleError(
    `time would stop during ${fault.name}: time waits while a node is busy, and one node stays busy when only its own steps are taken. In the "busy" function of m.clock(), call ${fault.ask}() so that a node does not count as busy while it waits for a node that the fault affects`,
  );
}

function canFinish(s: State, i: Id, busy: Busy, environment: Environment): boolean {
  const actions = environment.context.actions.filter(({ fault }) => fault === null);
  const finishesBy = (some: readonly ActionDefinition[]): boolean => {
    const queue = [s];
    const seen = ImmutableSet([changesOf(s)]).asMutable();
    for (const from of queue)
      for (const action of some)
        for (const next of stepsOf(from, i, action, environment)) {
          if (!busy(next)) return true;
          const changes = changesOf(next);
          if (queue.length === TRIED_MAX || seen.has(changes)) continue;
          seen.add(changes);
          queue.push(next);
        }
    return false;
  };
  // Deliveries are tried second, because trying them makes Tick depend on the network.
  return finishesBy(actions.filter(({ receive }) => receive === null)) || finishesBy(actions);
}

/** Returns a key that identifies a state: for each slot, the operations since its last assignment. */
function changesOf(s: State): ImmutableMap<number, List<unknown>> {
  return State.operationsOf(s).reduce(
    (all, { slot, code, operand }) =>
      all.update(slot, List(), (before) => (code === "assign" ? List() : before).push(code, operand)),
    ImmutableMap<number, List<unknown>>(),
  );
}

/**
 * Returns the successors in which node `i` is the only actor of `action`. It does not test whether a budget allows the
 * step. The report already lists the budgets that ran out.
 */
function stepsOf(s: State, i: Id, action: ActionDefinition, environment: Environment): State[] {
  const { receive, by } = action;
  if (by?.length === 0) return [];
  const { context } = environment;
  const sets = [...endsOf(context), context.clocks!.owners];
  const isEnd = (id: unknown): id is Id => isId(id) && sets.some((set) => set.has(id));
  const given = receive === null ? bindingsOf(s, action) : deliverable(s, i, receive, environment);
  return given.flatMap((argument) => {
    const actors = actorsOf(action, argument, isEnd, false);
    if (actors.length === 0 || actors.some((actor) => actor !== i)) return [];
    const from =
      receive === null || receive.keep ? s : s.discard({ kind: receive.network }, argument as Addressed);
    return statesIn(outcomeOf(action, from, argument));
  });
}

/** Returns `finishes()`, or true if it throws, so that the error is reported for the failing action, not for Tick. */
function tried(s: State, finishes: () => boolean): boolean {
  const source = State.sourceOfReturned(s);
  const { discarded } = source;
  try {
    return finishes();
  } catch {
    return true;
  } finally {
    takeSpecError();
    takeFailure();
    source.discarded = discarded;
  }
}

function bindingsOf(s: State, { bindings, computed }: ActionDefinition): unknown[] {
  let rows: Record<string, unknown>[] = [{}];
  for (const { name, values } of [...bindings, ...computed])
    rows = rows.flatMap((row) =>
      (typeof values === "function" ? Unordered.itemsOf(values(s, row)) : values).map((one) => ({
        ...row,
        [name]: one,
      })),
    );
  return rows;
}

function deliverable(s: State, i: Id, { network: kind, type }: Receive, environment: Environment): unknown[] {
  if (!kind.owners[1].has(i)) return [];
  const network: Network<Addressed & { readonly type?: string }> = { kind };
  const messages =
    kind.role === "channel"
      ? membersOf(kind.owners[0]).flatMap((from) => s.channel(network, from, i).take(1).toArray())
      : [...s.mailbox(network, i).keys()];
  return messages
    .filter((message) => type === null || message.type === type)
    .filter(({ from }) => from === undefined || !environment.isCut(s, from, i));
}

/** The patterns that walks on live nodes follow. A pattern only orders steps, so it adds no behaviour. */
import type { Hold } from "../holds.ts";
import type { Random } from "../random.ts";
import { type ActionInstance, NO_NODE } from "../system.ts";
import { SMALL_BUDGET } from "./events.ts";

/** A part of a walk with one hold. It ends after its events and then its deliveries, or when no message is left. */
export interface Stretch {
  readonly hold: Hold;
  events: number;
  deliveries: number;
  /** With a script, all free messages arrive before each event, and `deliveries` limits their total. */
  readonly script?: Script;
  readonly isNewestFirst?: boolean;
}

/** Enough deliveries for a system to become quiet. Nodes that answer each other forever must not prolong a stretch. */
const ALL = 30;

const NOTHING: Hold = () => false;

export function drawCalm(random: Random, eventsMin: number): Stretch {
  return {
    hold: NOTHING,
    events: eventsMin + random.below(4),
    deliveries: random.chance(0.4) ? ALL : random.below(6),
  };
}

/**
 * Draws an outage of `node`, alone or as one of at most half of the nodes. At first the node may still be heard, so that
 * the answers to its requests are among the held messages.
 */
export function drawOutage(random: Random, node: number, nodeCount: number): Stretch[] {
  const cutOff = new Set([node]);
  const size = 1 + random.below(Math.floor(nodeCount / 2));
  while (cutOff.size < size) cutOff.add(random.below(nodeCount));
  const inward: Hold = ({ instance }) => cutOff.has(instance.to) && !cutOff.has(instance.from);
  const across: Hold = ({ instance }) => cutOff.has(instance.to) !== cutOff.has(instance.from);
  const outage = {
    hold: across,
    events: random.pick([2, 10, 16, 20]) + random.below(12),
    deliveries: random.below(10),
  };
  return random.chance(0.6) ? [{ hold: inward, events: random.below(4), deliveries: ALL }, outage] : [outage];
}

/** The events that a stretch takes, each with the same probability. `budget` returns the limit that the event spends. */
type Script = (instance: ActionInstance, budget: () => number) => boolean;

function scripted(hold: Hold, events: number, script: Script): Stretch {
  return { hold, events, deliveries: ALL * (events + 1), script };
}

/** Draws normal operation, which leaves the faults and the small budgets for later. */
export function drawRoutine(random: Random): Stretch {
  return scripted(
    NOTHING,
    2 + random.below(3),
    ({ role }, budget) => role === "local" && budget() > SMALL_BUDGET,
  );
}

/**
 * Draws a crash of `node` while it has much to store, because a crash at a random step mostly leaves a whole state.
 * The node then acts on what it has kept, before any message can repair that.
 */
export function drawCrash(random: Random, node: number): Stretch[] {
  const paused: Hold = ({ instance }) => instance.to === node;
  // A driver may show an unfinished write as a message from a node to itself.
  const slowDisk: Hold = ({ instance }) => instance.to === node && instance.from === node;
  const othersAct = (hold: Hold, budgetMax: number): Stretch =>
    scripted(
      hold,
      3 + random.below(3),
      ({ role, from, to }, budget) =>
        role === "local" && from !== NO_NODE && from !== node && to !== node && budget() <= budgetMax,
    );
  const takes = (wanted: ActionInstance["role"], events: number): Stretch =>
    scripted(paused, events, ({ role, from, to }) => role === wanted && from === node && to === node);
  // The node refuses the newest message, and so a peer sends at once all that it has missed.
  const catchesUp = { ...scripted(NOTHING, 0, () => false), isNewestFirst: true };
  const crash = random.chance(0.7)
    ? [othersAct(paused, random.chance(0.75) ? SMALL_BUDGET : Infinity), takes("fault", 1), catchesUp]
    : [othersAct(slowDisk, Infinity), takes("local", 1 + random.below(3)), takes("fault", 1)];
  return [...crash, takes("local", 3 + random.below(3))];
}

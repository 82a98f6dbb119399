/**
 * The random settings of one walk. No single setting suits all bugs, so each walk draws its own, and some walks leave
 * kinds of action instance out (Groce, Zhang, Eide, Chen, Regehr, "Swarm testing", ISSTA 2012). bench/find.js measures the result.
 *
 * An event is a step that is not eager, such as a timeout, a request or a fault.
 */
import type { Random } from "./random.ts";
import type { ActionInstance } from "./system.ts";

export interface Mix {
  /** The weight of an eager step, relative to an event. */
  readonly eagerness: number;
  /** Nothing is held during this many first events, because many bugs need a healthy system to start from. */
  readonly calmEvents: number;
  /** The probability that the hold changes after an eager step, and after an event. */
  readonly change: number;
  readonly changeAtEvent: number;
  /** The probability that a node is cut off after an event of a kind that `isolates`. */
  readonly isolation: number;
  /** The share of messages that wait until nothing else is enabled. */
  readonly late: number;
  /** An event that spends a budget multiplies the weight of its kind by this, so that the kinds take turns. */
  readonly fatigue: number;
  /** The share of local kinds, and of kinds of fault, that the walk leaves out. */
  readonly leftOut: number;
  readonly faultsLeftOut: number;
  /** The share of local kinds that prefer the first two nodes. Many bugs need the same two nodes to take turns. */
  readonly focus: number;
}

/** The settings of one kind of action instance in one walk. */
export interface KindMix {
  weight: number;
  /** A local kind stops being eager when one of its steps is seen to spend a budget. */
  isEager: boolean;
  /** Set if the kind must become rare when one of its steps is seen to spend no budget, like a slow disk write. */
  mayBeSlow: boolean;
  /** The kind is rare until this many events have happened, so that its budget lasts. */
  readonly firstEvent: number;
  readonly isolates: boolean;
  readonly prefers: "any node" | "first two nodes" | "last actor";
}

export function drawMix(random: Random): Mix {
  return {
    eagerness: random.pick([1, 5, 30, 1000]),
    calmEvents: random.pick([0, 0, 2, 4]),
    change: random.pick([0, 0, 0.03, 0.15]),
    changeAtEvent: random.pick([0, 0.3, 0.8]),
    isolation: random.pick([0, 0.3, 1, 1]),
    late: random.chance(0.15) ? 0.1 : 0,
    fatigue: random.pick([1, 0.5]),
    leftOut: random.chance(0.15) ? 0.3 : 0,
    faultsLeftOut: random.pick([0.2, 0.7, 0.7]),
    focus: random.pick([0, 0.8, 0.8]),
  };
}

const EAGER = {
  isEager: true,
  mayBeSlow: false,
  firstEvent: 0,
  isolates: false,
  prefers: "any node",
} as const;

export function drawKindMix(random: Random, mix: Mix, role: ActionInstance["role"]): KindMix {
  if (role === "delivery") return { ...EAGER, weight: random.chance(0.15) ? 0.05 : 1 };
  const weight = random.pick([2, 2, 8]) ** (2 * random.fraction() - 1);
  const isolates = random.chance(0.5);
  if (role === "fault")
    return {
      weight: random.chance(mix.faultsLeftOut) ? 0 : 0.4 * weight,
      isEager: false,
      mayBeSlow: false,
      firstEvent: random.chance(0.5) ? random.below(10) : 0,
      isolates,
      prefers: random.pick(["any node", "last actor"]),
    };
  const isEager = random.chance(0.5);
  return {
    weight: random.chance(mix.leftOut) ? 0 : weight,
    isEager,
    mayBeSlow: !isEager && random.chance(0.7),
    firstEvent: random.chance(0.3) ? random.below(10) : 0,
    isolates,
    prefers: random.chance(mix.focus) ? "first two nodes" : "any node",
  };
}

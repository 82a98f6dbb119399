/**
 * The standard faults, which any model can have: faults of nodes and of networks. Each is implemented in this folder,
 * and has a budget with its own name. With budget 0, a fault adds no action and no variable.
 */

import type { StateVariable } from "../state/state-variable.ts";
import type { Budget } from "../state/variables.ts";
import type { IdSet } from "../values/ids.ts";
import { namesOf } from "./applied.ts";
import { declareClockJump } from "./clock-jump.ts";
import { declareCorruption, declareDetectedCorruption, storedItems } from "./corruption.ts";
import { declareCrash } from "./crash.ts";
import type { DeclaringMethods } from "./declares.ts";
import { stoppedBy } from "./disable.ts";
import { declareDisconnect } from "./disconnect.ts";
import type { Environment, FaultContext } from "./environment.ts";
import { declareIsolation, declareOneWayPartition, declarePartition } from "./partition.ts";
import { declarePause } from "./pause.ts";
import { declareAmnesia, declarePowerLoss, declareRestart, declaresPersistence } from "./restart.ts";

export interface StandardFault {
  /** One line, for `dscheck describe`. */
  readonly meaning: string;
  /**
   * Soundness depends on this field.
   * - "status": only which nodes run and which links work. A search by rounds erases such outages (outages.ts).
   * - "memory": a node loses volatile data. If `--faults` adds the fault, the spec's `m.ignore` rules are off.
   * - "disk": a node runs on without data that it had stored. The rules are off even if the spec declares the fault.
   */
  readonly changes: "status" | "memory" | "disk" | "other";
  /** Whether a cluster of any size recovers from it. If so, the plain command may shrink a cluster to three nodes. */
  readonly isPassing: boolean;
  /** The names of its actions. With several networks, the network's name may be appended. */
  readonly actions: readonly string[];
  /** Returns why the fault cannot apply to the model, or null if it can. */
  readonly lacks: (context: FaultContext) => string | null;
  /** It must call `environment.noteScope`, so that reports can say what the fault covers. */
  readonly declare: (m: DeclaringMethods, environment: Environment, budget: Budget) => void;
}

export const STANDARD_FAULTS = {
  crash: {
    meaning: "crashes in which a node stops, and stays down unless another fault restarts it",
    changes: "status",
    isPassing: false,
    actions: ["Crash"],
    lacks: (context) => (context.networks.length > 0 ? null : withoutSteps(context)),
    declare: declareCrash,
  },
  restart: {
    meaning: "crashes after which a node restarts with its persistent data",
    changes: "memory",
    isPassing: true,
    actions: ["Restart"],
    lacks: withoutDisk,
    declare: declareRestart,
  },
  amnesia: {
    meaning: "crashes after which a node restarts with the same id and an empty disk",
    changes: "disk",
    isPassing: false,
    actions: ["LoseDisk"],
    lacks: withoutDisk,
    declare: declareAmnesia,
  },
  powerLoss: {
    meaning: "crashes after which a node restarts with only the persistent data that it has synced",
    changes: "memory",
    isPassing: true,
    actions: ["LosePower"],
    lacks: ({ variables }) =>
      variables.some(({ kind }) => kind.synced)
        ? null
        : "no m.perNode() variable is declared with { synced: true }",
    declare: declarePowerLoss,
  },
  corruption: {
    meaning: "restarts in which a node gets older values of its stored data, and does not notice",
    changes: "disk",
    isPassing: false,
    actions: ["CopyDisk", "Corrupt"],
    lacks: (context) => withoutStoredData(context) ?? withoutPast(context),
    declare: declareCorruption,
  },
  detectedCorruption: {
    meaning: "crashes in which a node finds its stored data damaged, and cannot restart with that disk",
    changes: "other",
    isPassing: false,
    actions: ["DetectCorruption"],
    lacks: withoutStoredData,
    declare: declareDetectedCorruption,
  },
  pause: {
    meaning: "pauses in which a node takes no step, and then resumes with its memory intact",
    changes: "status",
    isPassing: true,
    actions: ["Pause", "Resume"],
    lacks: (context) =>
      withoutChoice(context, context.clocks?.owners, "has a clock") ?? withoutSteps(context),
    declare: declarePause,
  },
  clockJump: {
    meaning: "clocks that jump forward or back",
    changes: "other",
    isPassing: false,
    actions: ["JumpClock"],
    lacks: ({ clocks }) => (clocks === null ? "it has no clocks; declare them with m.clock()" : null),
    declare: declareClockJump,
  },
  partition: {
    meaning: "partitions into two sides; messages between the sides wait until the partition heals",
    changes: "status",
    isPassing: true,
    actions: ["Partition", "Heal"],
    lacks: withoutNetwork,
    declare: declarePartition,
  },
  isolation: {
    meaning: "partitions that cut off one node",
    changes: "status",
    isPassing: true,
    actions: ["Isolate", "Heal"],
    lacks: withoutNetwork,
    declare: declareIsolation,
  },
  oneWayPartition: {
    meaning: "partitions that block a link in one direction; the blocked messages wait until the link heals",
    changes: "status",
    isPassing: true,
    actions: ["CutOneWay", "HealLinks", "HealOneLink"],
    lacks: withoutNetwork,
    declare: declareOneWayPartition,
  },
  disconnect: {
    meaning: "connections that break and lose all their messages in flight",
    changes: "other",
    isPassing: true,
    actions: ["Disconnect"],
    lacks: ({ networks }) =>
      networks.some(({ role }) => role === "channel") ? null : "it has no FIFO network",
    declare: declareDisconnect,
  },
  loss: transport("loss", "lossless", "messages that are lost"),
  duplication: transport("duplication", "unrepeating", "messages that are delivered one extra time"),
} as const satisfies Readonly<Record<string, StandardFault>>;

/** The name of a built-in fault budget, as `--faults` takes it. */
export type StandardFaultName = keyof typeof STANDARD_FAULTS;
export const STANDARD_FAULT_NAMES = Object.keys(STANDARD_FAULTS) as StandardFaultName[];

export function isStandardFault(name: string): name is StandardFaultName {
  return Object.hasOwn(STANDARD_FAULTS, name);
}

function withoutNetwork({ networks }: FaultContext): string | null {
  return networks.length > 0 ? null : "it has no network";
}

function withoutSteps(context: FaultContext): string | null {
  return stoppedBy(context).stops!.length > 0 ? null : `no action is taken by a ${context.nodes.name}`;
}

function withoutDisk({ nodes, variables }: FaultContext): string | null {
  return variables.some(({ kind }) => declaresPersistence(kind))
    ? null
    : `it does not declare which data of a ${nodes.name} survives a crash; use the option "persistent" of m.perNode()`;
}

function withoutStoredData(context: FaultContext): string | null {
  return storedItems(context).length > 0
    ? withoutChoice(context, context.storedElsewhere[0]?.owners[0], "stores data")
    : `a ${context.nodes.name} has no persistent data; use the option "persistent" of m.perNode()`;
}

/** Returns an error text if the spec has not named its nodes and the fault could equally apply to the set `other`. */
function withoutChoice(
  { nodes, areNodesNamed }: FaultContext,
  other: IdSet | undefined,
  why: string,
): string | null {
  if (areNodesNamed || other === undefined || other === nodes) return null;
  return `it is unclear which id set the fault should affect. The default is ${nodes.name}, but a ${other.name} ${why}; choose the id set with m.faults()`;
}

function withoutPast({ givenSteps }: FaultContext): string | null {
  if (givenSteps.length === 0 || givenSteps.some((step) => step.startsWith("CopyDisk"))) return null;
  return "the fault restores an older copy of a node's disk, but the steps of m.startAfter() make no such copy; add the step CopyDisk(node), or remove m.startAfter()";
}

function transport(
  does: "loss" | "duplication",
  refusal: "lossless" | "unrepeating",
  meaning: string,
): StandardFault {
  return {
    meaning,
    changes: "other",
    isPassing: true,
    actions: [does === "loss" ? "Lose" : "Duplicate"],
    lacks: (context) => {
      const { networks } = context;
      if (networks.length === 0 || networks.some(({ rules }) => rules![refusal] === null))
        return withoutNetwork(context);
      return `${networks[0].name} is a ${networks[0].network}: ${networks[0].rules![refusal]}`;
    },
    declare: (_, environment, budget) => {
      const { networks } = environment.context;
      const concerned = networks.filter(({ rules }) => rules![refusal] === null);
      // The first network's action has the short name. Stored scenarios rely on a bag or fifo network getting it.
      const rank = ({ rules }: StateVariable): number => Number(does === "duplication" && rules!.mergesSends);
      for (const network of concerned.toSorted((a, b) => rank(a) - rank(b)))
        environment.transport(does, network, budget);
      environment.noteScope(budget, {
        networks: namesOf(concerned),
        spares: networks
          .filter((network) => !concerned.includes(network))
          .map(({ name, rules }) => ({ name, because: rules![refusal]! })),
      });
    },
  };
}

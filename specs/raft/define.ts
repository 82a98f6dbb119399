/** Builds a spec from Raft and its modules. A variant selects modules and changes rules; see docs/protocols/RAFT.md. */
import { choice, defineSpec, faultBudget, flag, integer, type Model, type ParameterValues } from "dscheck";
import { inheritedChecks } from "../variant/checks.ts";
import {
  aboutPackaged,
  checkOwnParameters,
  type Dependent,
  declareTakenParameters,
  hidingOwn,
  type NoParameters,
  type Parameters,
  partFor,
  withDefaults,
  withOwn,
} from "../variant/parameters.ts";
import { declareAvailability } from "./availability.ts";
import { BUG_NAMES, withBug } from "./bugs.ts";
import { withOwnRules } from "./cluster/own-rules.ts";
import { declareRounds } from "./cluster/rounds.ts";
import { declareCluster } from "./cluster.ts";
import { FAULT_CHECKS } from "./fault-checks.ts";
import { type AnyFeature, combined, expectKnown, type Feature, feature } from "./feature.ts";
import { declareGivingUp } from "./giving-up.ts";
import { MODULE_BUGS } from "./modules/bugs.ts";
import { declareCatchUp } from "./modules/catch-up.ts";
import { declareVotersDown } from "./modules/configurations.ts";
import { declareDerivedState } from "./modules/derived-state.ts";
import { followerWrites } from "./modules/follower-writes.ts";
import { withHiddenEntries } from "./modules/hiding.ts";
import { BOUNDS, CHANGING, declareModules, hasAny, READING, SWITCHES, USERS } from "./modules/index.ts";
import { declareReadFinishes, declareReadReachesQuorum } from "./modules/read-progress.ts";
import { STORAGE, STORAGE_ASSUMPTIONS, snapshotActions, storageModules } from "./modules/storage.ts";
import { declareProgress } from "./progress.ts";
import { declareProperties } from "./properties.ts";
import { changedRules, isOfPaper, paperRules } from "./protocol.ts";
import { REDUCTIONS } from "./reductions.ts";

const namesOf = <All extends object>(all: All) => Object.keys(all) as (keyof All & string)[];
const isOfModule = (bug: string): bug is keyof typeof MODULE_BUGS => bug in MODULE_BUGS;

const PARAMETERS = {
  nodes: integer({ default: 3, min: 1, max: 7, meaning: "number of servers, including non-members" }),
  maxElections: integer({
    default: 2,
    max: 20,
    allowsAny: true,
    meaning: "total number of elections that may start",
  }),
  requests: integer({ default: 1, max: 20, meaning: "client requests; each appends one log entry" }),
  ...SWITCHES,
  ...BOUNDS,
  ...STORAGE,
  crash: faultBudget({ default: 0, meaning: "number of crashes that leave a server down" }),
  restart: faultBudget({ default: 0, meaning: "crashes, each followed by a restart from disk" }),
  powerLoss: faultBudget({ default: 0, meaning: "power losses: restarts that lose unsynced data" }),
  stepDown: faultBudget({ default: 0, meaning: "times that a candidate or leader steps down" }),
  retry: faultBudget({ default: 0, meaning: "times that a leader resends an AppendEntries" }),
  unreduced: choice(["nothing", ...REDUCTIONS, "all"], {
    default: "nothing",
    meaning: "which shortcut to switch off, to compare results; see raft/reductions.ts",
  }),
  lemmas: flag({ default: true, meaning: "check the supporting invariants as well" }),
  linearizable: flag({
    default: false,
    meaning: "check that reads and the commands of sessions are linearizable",
  }),
  bug: choice([...BUG_NAMES, ...namesOf(MODULE_BUGS)], {
    default: "none",
    meaning: "a seeded bug; see raft/bugs.ts and raft/modules/bugs.ts",
  }),
  learnIgnored: flag({
    default: false,
    meaning: "learn which messages can have no effect, in place of the shortcut ignored",
  }),
};

type Values = ParameterValues<typeof PARAMETERS>;

const either = (names: readonly string[]): string => names.map((name) => `${name}=true`).join(" or ");

const ASSUMPTIONS: readonly { readonly holds: (p: Values) => boolean; readonly meaning: string }[] = [
  ...namesOf(USERS).map((bound) => ({
    holds: (p: Values) => p[bound] === BOUNDS[bound].default || hasAny(p, USERS[bound]),
    meaning: `the parameter ${bound} has no effect, because its Raft module is off; set ${either(USERS[bound])}`,
  })),
  ...namesOf(MODULE_BUGS).flatMap((bug) =>
    MODULE_BUGS[bug].needs.map((some) => ({
      holds: (p: Values) => p.bug !== bug || hasAny(p, some),
      meaning: `bug=${bug} requires an optional Raft module, which is off; set ${either(some)}`,
    })),
  ),
  {
    holds: (p) => p.bug !== "quorum-off-by-one" || !hasAny(p, CHANGING),
    meaning:
      "bug=quorum-off-by-one cannot be combined with membership changes, because they replace the quorum rule that contains this bug; set singleChanges=false, joint=false and learners=false",
  },
  {
    holds: (p) => !p.linearizable || hasAny(p, [...READING, "sessions"]),
    meaning: `linearizable=true has no effect without clients that get results; set ${either([...READING, "sessions"])}`,
  },
  ...STORAGE_ASSUMPTIONS,
  { holds: (p) => p.outsiders < p.nodes, meaning: "the parameter outsiders must be less than nodes" },
];

export interface Variant<A> {
  /** The name of the spec in reports. */
  readonly name: string;
  /** One line for `dscheck describe`. */
  readonly summary?: string;
  /** The paper or report that the variant follows. */
  readonly source?: string;
  /** Default values for the module switches and other parameters. The command line overrides them. */
  readonly defaults?: Partial<Values>;
  /** Extra features that count as correct. If they redefine quorums, the properties use the new definition. */
  readonly modules?: readonly AnyFeature[];
  /** A trace prefix. The search begins in the state that the prefix reaches; see `m.startAfter`. */
  readonly startAfter?: readonly string[];
  /** The faults that dscheck neither switches on nor raises by itself, not even in an inherited entry of `checks`. */
  readonly notTolerated?: readonly string[];
  /** A feature that describes how the system differs from Raft. The parameter `changed=false` switches it off. */
  readonly change?: Omit<Feature<A>, "name">;
}

/** A variant with parameters of its own. `modules` and `change` may be functions of all parameter values. */
export interface VariantWith<A, P extends Parameters> extends Omit<Variant<A>, "modules" | "change"> {
  /** The variant's own parameters. To read them, write `change` or `modules` as a function of the parameter values. */
  readonly parameters?: P;
  /** Extra features that count as correct. If they redefine quorums, the properties use the new definition. */
  readonly modules?: Dependent<Values & ParameterValues<P>, readonly AnyFeature[]>;
  /** A feature that describes how the system differs from Raft. The parameter `changed=false` switches it off. */
  readonly change?: Dependent<Values & ParameterValues<P>, Omit<Feature<A>, "name">>;
}

const KEYS = [
  "name",
  "summary",
  "source",
  "defaults",
  "parameters",
  "modules",
  "startAfter",
  "notTolerated",
  "change",
];

/**
 * Returns the spec of a Raft variant. The type argument `A` describes the fields, messages and rules that `change` adds
 * or uses. To use several modules, intersect their types, as in `CheckQuorum & Configurations`. If `A` is given and the
 * variant has parameters, give their type too: `defineRaft<A, typeof parameters>`.
 */
export function defineRaft<A = unknown, P extends Parameters = NoParameters>(
  variant: VariantWith<NoInfer<A>, P>,
) {
  const { defaults = {}, parameters: own = {}, modules = [], change, startAfter, ...about } = variant;
  expectKnown(about, "has the key", Object.keys(about), KEYS);
  checkOwnParameters(about.name, own, { nodes: PARAMETERS.nodes }, [modules, change]);
  const parameters = withOwn(withDefaults(about.name, PARAMETERS, defaults, "raft-modules.ts"), own);
  const checks = inheritedChecks(FAULT_CHECKS, PARAMETERS, variant);
  const shared = { ...about, checks, assumptions: aboutPackaged<Values>(ASSUMPTIONS, own) };
  const all = (p: Values) => p as Values & ParameterValues<P>;
  const model = (m: Model, p: Values, changes: readonly AnyFeature[] = []): void => {
    declareRaft(m, hidingOwn(p, own), { own: partFor(modules, all(p)), changes, prefix: startAfter });
    declareTakenParameters(m, PARAMETERS, own);
    if (startAfter !== undefined) m.startAfter(startAfter);
  };
  if (change === undefined) return defineSpec({ ...shared, parameters, model });
  const named = (part: Omit<Feature<A>, "name">): AnyFeature => feature<A>({ name: about.name, ...part });
  const changeFor =
    typeof change === "function" ? (p: Values) => named(partFor(change, all(p))) : named(change);
  return defineSpec({
    ...shared,
    parameters: {
      ...parameters,
      changed: flag({ default: true, meaning: "true checks the modified Raft; false checks standard Raft" }),
    },
    model: (m, p) => model(m, p, p.changed ? [partFor<Values, AnyFeature>(changeFor, p)] : []),
  });
}

/** The parts of a variant, for given parameter values. */
interface Parts {
  readonly own: readonly AnyFeature[];
  readonly changes: readonly AnyFeature[];
  readonly prefix: readonly string[] | undefined;
}

function declareRaft(m: Model, p: Values, { prefix, ...given }: Parts): void {
  const nodes = m.scalarset("node", p.nodes);
  const paper = paperRules(nodes);
  const switched = [...declareModules(m, p, p.chunks > 0), ...storageModules(p)];
  const bugs = isOfModule(p.bug) ? [MODULE_BUGS[p.bug].feature] : [];
  // A variant selects followerWrites in its `modules`, because that module has no switch.
  const packaged = [...switched, ...bugs, ...given.own.filter((one) => one === followerWrites)];
  const supplied = withOwnRules(m, [...given.own, ...given.changes], {
    core: paper,
    features: p.compaction ? [...packaged, ...withHiddenEntries([])] : packaged,
  });
  const [own, changes] = [supplied.slice(0, given.own.length), supplied.slice(given.own.length)];
  const modules = [...switched, ...own];
  const all = [...modules, ...bugs, ...changes];
  const features = p.compaction ? withHiddenEntries(all) : all;
  const rules = isOfModule(p.bug) ? paper : withBug(paper, p.bug, nodes);
  const added = [...own, ...bugs, ...changes];
  const { rules: final, replacements = [] } = combined(rules, all);
  const replaced = replacements.filter(({ by }) => added.includes(by)).map(({ name }) => name);
  const ownFeatures = features.filter((_, at) => supplied.includes(all[at]!));
  const withOwnNames = features.filter(
    (one, at) => ownFeatures.includes(one) && !packaged.includes(all[at]!),
  );
  const cluster = declareCluster(m, nodes, {
    ...p,
    rules,
    features,
    faults: p,
    clients: !p.sessions,
    watchedRules: [...changedRules(rules), ...replaced],
    prefix,
    hasOnlyFeatures: true,
    variant: { ownFeatures, withOwnNames, learnIgnored: p.learnIgnored },
  });
  declareRounds(m, cluster, all);
  const environment = m.faults(nodes, { crash: p.crash, restart: p.restart, powerLoss: p.powerLoss });
  if (hasAny(p, CHANGING) && p.crash !== 0) declareVotersDown(m, cluster, environment);
  declareGivingUp(m, cluster, {
    stepDown: m.faultBudget("stepDown", p.stepDown),
    retry: m.faultBudget("retry", p.retry),
  });

  // Properties use the quorums of the correct modules, even if a bug or a change redefines them.
  const correct = combined(paper, modules).rules;
  const { isQuorum } = correct;
  declareProperties(m, { ...p, maxTerm: p.maxElections, goals: false }, { ...cluster, isQuorum });
  declareAvailability(m, cluster, environment, correct);
  if (p.catchUp) {
    // Pipelining drops stale responses, and a replaced rule `takes` may drop any message.
    const drops = p.pipelining || !isOfPaper(final, "takes");
    declareCatchUp(m, cluster, environment, {
      snapshotActions: snapshotActions(p),
      others: correct.others,
      losesMessages: drops || m.hasFault("loss") || m.hasFaultAction("loss"),
    });
  }
  const confirmsReads = p.readIndex || p.followerReads;
  // Such a variant may wait for its own actions, which are not fair.
  const mayLag = supplied.some(({ fields, declare }) => fields && declare);
  if (p.catchUp && confirmsReads) {
    if (mayLag && replaced.includes("isConfirmed"))
      m.assume("a read that waits for the variant's own fields finishes");
    else declareReadFinishes(m, cluster, environment);
  }
  if (p.lemmas) {
    declareProgress(m, cluster, isQuorum);
    if (confirmsReads) declareReadReachesQuorum(m, cluster);
    declareDerivedState(m, cluster, p, mayLag);
  }
  m.reachable("EntryCommitted", (s) => nodes.some((i) => s.get(cluster.server, i).commitIndex > 0), {
    expected: p.maxElections > 0 && (p.noOp || p.requests > 0),
  });
}

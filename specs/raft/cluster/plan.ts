/** Raft: decides which rules and reductions a cluster has, given its options, features and faults. */
import type { IdSet, Model } from "dscheck";
import { type AnyFeature, allReductions, type Combined, combined } from "../feature.ts";
import { changedRules, isOfPaper, PAPER, type Rules } from "../protocol.ts";
import {
  declareAssumed,
  declareUncovered,
  type Grounds,
  groundsOf,
  observedThrough,
  REDUCTIONS,
  type Reduction,
  unsupportedIn,
} from "../reductions.ts";
import type { Node } from "../server.ts";
import { invariantsOf } from "./added-invariants.ts";
import { howToSwitchOff, keepsRemedy, LEARNING_REMEDY } from "./advice.ts";
import { type ClusterOptions, hasFault } from "./options.ts";
import { reads } from "./probe.ts";
import { noteUnusedRules } from "./unused-rules.ts";

export interface Plan extends Combined {
  readonly options: ClusterOptions;
  readonly features: readonly AnyFeature[];
  /** The features that a variant has supplied. */
  readonly ownFeatures?: readonly AnyFeature[];
  /** The features without `keeps` that add only rules, invariants and goals, and so keep some reductions. */
  readonly watching?: readonly AnyFeature[];
  /** The names of their invariants and goals. */
  readonly watchers?: readonly string[];
  readonly grounds: Grounds;
  /** Whether the search learns which messages to drop. */
  readonly learnsIgnored?: boolean;
  /** Whether an election and a commit are steps of their own. */
  readonly isStepwise: boolean;
  /** Whether a leader sends in the step in which it gets something to send. */
  readonly sendsAtOnce: boolean;
  /** The reductions that are off because a replaced rule can observe them. */
  readonly observed?: readonly Reduction[];
  /** Whether a leader may send a heartbeat at any time. */
  readonly sendsHeartbeats: boolean;
  /** Whether the spec may compare entries with numbers. Entries then stay plain terms if possible. */
  readonly mayReadTerms: boolean;
  /** Whether servers can lose their volatile state. */
  readonly restarts: boolean;
  /** Whether every rule is the paper's, and no feature or option changes a step. */
  readonly isPapers: boolean;
}

/** Returns the names of the given options that change the effect of a step. */
const hooksIn = (options: ClusterOptions): string[] =>
  (["led", "appended", "store"] as const).filter((name) => options[name] !== undefined);

/** Returns the replaced rules that no `keeps` speaks for: those of the option `rules`, and of features without it. */
function unclaimedRules(options: ClusterOptions, { replacements = [] }: Combined) {
  const core = { ...PAPER, ...options.rules };
  return [
    ...changedRules(core).map((name) => ({ name, rule: core[name] })),
    ...replacements.filter(({ by }) => by.keeps === undefined),
  ];
}

/** The steps that are possible whether or not a leader has sent its entries. */
const WITHOUT_SENDS = /^\s*(Timeout|HandleRequestVote|BecomeLeader|ClientRequest|Restart|Crash)/;

/** Returns whether a prefix may use a leader's message, although it has no step that sends one. */
function needsSending(prefix: readonly string[]): boolean {
  if (prefix.some((step) => step.includes("SendAppendEntries"))) return false;
  const election = prefix.findIndex((step) => /BecomeLeader|HandleRequestVoteResponse/.test(step));
  return election >= 0 && prefix.slice(election).some((step) => !WITHOUT_SENDS.test(step));
}

/** Returns the reductions that a replaced rule can observe. */
function observedIn(m: Model, options: ClusterOptions, all: Combined, nodes: IdSet<Node>): Reduction[] {
  const rules = unclaimedRules(options, all);
  // A reduction never creates a violation, so a trace that was recorded with it stays valid.
  return observedThrough(all.replaced, (field) =>
    rules.some((rule) => reads(rule, field, nodes, all.blank)),
  ).filter((reduction) => !m.replaysWith(reduction));
}

/**
 * Combines the features. A variant's `declare` that has only invariants and goals switches off only the reductions that
 * these can observe. That does not apply to a prefix, which may need any reduction to be off, or to the model of 0.6.0.
 */
function combinedWatching(
  m: Model,
  options: ClusterOptions,
  nodes: IdSet<Node> | undefined,
  combine: (features: readonly AnyFeature[]) => Combined,
): Combined & Pick<Plan, "watching" | "watchers"> {
  const features = options.features ?? [];
  const all = combine(features);
  if (nodes === undefined || options.prefix !== undefined) return all;
  // The `declare` of any other feature may use the spec's own `m`, so a trial call would declare everything twice.
  const { ownFeatures = [] } = options.variant ?? {};
  const added = features.map((one) => (ownFeatures.includes(one) ? invariantsOf(one, nodes, all) : null));
  const watching = features.filter((_, at) => added[at] !== null);
  if (watching.length === 0 || m.isModelOf("0.6.0")) return all;
  const withoutDeclare = ({ declare: _, ...rest }: AnyFeature): AnyFeature => rest;
  const { undone } = combine(features.map((one) => (watching.includes(one) ? withoutDeclare(one) : one)));
  const watchers = added.flatMap((one) => one?.names ?? []);
  return { ...all, watching, watchers, undone: [...undone, ...added.flatMap((one) => one?.observed ?? [])] };
}

/** The reduction `heartbeats` passes `commitFor` the end of the message as a cap. Without it, the rule gets the whole log. */
function withoutCap(rules: Rules): Rules {
  return { ...rules, commitFor: (me) => rules.commitFor(me, Math.max(me.log.size, me.commitIndex)) };
}

const KEPT_FOR_PREFIX =
  "the shortcut sending may hide a violation of a replaced rule, but it stays on because startAfter may need it; add the SendAppendEntries steps to startAfter, or set unreduced=sending";

/** Without `nodes`, the plan does not probe which fields the replaced rules read. */
export function planOf(m: Model, options: ClusterOptions, nodes?: IdSet<Node>): Plan {
  const { unreduced = "nothing", heartbeats = true, features = [], faults } = options;
  const core = { ...PAPER, ...options.rules };
  const has = (...names: readonly string[]): boolean =>
    hasFault(faults ?? {}, ...names) || names.some((name) => m.hasFault(name));
  const losesData =
    has("amnesia", "corruption") || m.hasFaultAction("amnesia") || m.hasFaultAction("corruption");
  // A server that comes back with an empty or corrupt disk violates the paper's rule for restarts.
  const broken = losesData ? ["restarted"] : [];
  const changed = changedRules(core);
  const combine = (some: readonly AnyFeature[]): Combined => combined(core, some, [...changed, ...broken]);
  const first = combinedWatching(m, options, nodes, combine);
  const observable = nodes === undefined ? [] : observedIn(m, options, first, nodes);
  const keepsSending = needsSending(options.prefix ?? []);
  const observed = observable.filter((reduction) => reduction !== "sending" || !keepsSending);
  const groundsWithout = (
    { replaced, undone }: Combined,
    unsupported: readonly Reduction[] = [],
  ): Grounds => {
    // The reduction `heartbeats` never repeats a commit index to a restarted server. It is off if there are features and
    // the restart rule is changed: the rule might keep a feature's field, and a repeat might then change that field.
    const restartsOddly = losesData || [...changed, ...replaced].includes("restarted");
    return groundsOf(core, [...broken, ...replaced], unreduced, [
      ...undone,
      ...observed,
      ...unsupported,
      ...(features.length > 0 && restartsOddly ? ["heartbeats" as const] : []),
    ]);
  };
  const unclaimed = features.filter(({ keeps }) => keeps === undefined);
  const claiming = features.map((one) =>
    unclaimed.includes(one) ? { ...one, keeps: allReductions() } : one,
  );
  const ifClaimed = groundsWithout(unclaimed.length === 0 ? first : combine(claiming));
  const { ownFeatures = [], learnIgnored } = options.variant ?? {};
  const isSound = (name: Reduction): boolean =>
    (name === "ignored" && learnIgnored === true) || groundsWithout(first).reduces(name);
  const remedyFor = (name: Reduction): string | undefined => {
    if (name === "ignored" && learnIgnored === false && unreduced !== name) return LEARNING_REMEDY;
    return ifClaimed.reduces(name) ? keepsRemedy(unclaimed) : undefined;
  };
  const off = REDUCTIONS.filter(
    (name) => !m.reduces(name, isSound(name), remedyFor(name), howToSwitchOff(name, ownFeatures)),
  );
  const grounds = groundsWithout(first, [...off, ...unsupportedIn(m)]);
  const { reduces } = grounds;
  if (observable.includes("sending") && reduces("sending")) m.note("sending", KEPT_FOR_PREFIX);
  const sendsHeartbeats = heartbeats && !reduces("heartbeats");
  const isUncapped = sendsHeartbeats && isOfPaper(core, "commitFor");
  // Combine the rules a second time, so that features see the same leaderCommit as followers do.
  const final = combined(isUncapped ? withoutCap(core) : core, features);
  noteUnusedRules(m, final.rules, options.watchedRules ?? [], core);
  const seesVotes = m.isSeen("HandleRequestVote") || m.isSeen("HandleRequestVoteResponse");
  const needsRefusals = final.seesRefusals || unreduced === "all" || seesVotes;
  const settling = ownFeatures.filter(({ settles }) => settles !== undefined);
  const howToRefuse = howToSwitchOff("refusals", settling) ?? (options.unreduced && "set unreduced=all");
  return {
    ...final,
    options,
    features,
    ownFeatures,
    watching: first.watching ?? [],
    watchers: first.watchers ?? [],
    grounds,
    learnsIgnored: learnIgnored === true && !off.includes("ignored"),
    seesRefusals: !m.reduces("vote refusals", !needsRefusals, undefined, howToRefuse),
    isStepwise: !reduces("steps"),
    sendsAtOnce: reduces("sending"),
    observed,
    sendsHeartbeats,
    // True if `entries` is off only because a property is missing, or if the spec passes neither faults nor features.
    mayReadTerms: !off.includes("entries") || (faults === undefined && features.length === 0),
    restarts:
      options.restarts === true || losesData || has("restart", "powerLoss") || m.hasFaultAction("restart"),
    isPapers: [changed, broken, features, hooksIn(options)].every(({ length }) => length === 0),
  };
}

/** Makes the verdict list the reductions that are only assumed to be sound with the features and options. */
export function declareClaims(m: Model, plan: Plan): void {
  const { options, features, watching = [], grounds, seesRefusals } = plan;
  // A voter sends no refusal in the candidate's own term, unless `seesRefusals` is true. A feature's
  // `settles` hook might have reacted to such a refusal. The verdict then lists `refusals` as assumed to be sound.
  const hidesRefusals = !seesRefusals && features.some(({ settles }) => settles !== undefined);
  declareAssumed(
    m,
    REDUCTIONS.filter(
      (reduction) => grounds.reduces(reduction) || (reduction === "refusals" && hidesRefusals),
    ),
    {
      features: [...new Set(features.filter(({ keeps }) => keeps !== undefined).map(({ name }) => name))],
      options: hooksIn(options),
    },
  );
  declareUncovered(m, REDUCTIONS.filter(grounds.reduces), {
    rules: [...new Set(unclaimedRules(options, plan).map(({ name }) => name))],
    hasOwnParts: options.hasOnlyFeatures !== true || watching.length > 0,
    hasSwitch: options.unreduced !== undefined,
  });
  const remedy =
    options.unreduced === undefined ? 'pass unreduced: "all" to declareCluster' : "set unreduced=all";
  // A feature without `keeps` makes no claim above, but its own actions and properties could look for such a refusal.
  const mayLook = (one: AnyFeature): boolean =>
    one.declare !== undefined && one.keeps === undefined && !watching.includes(one);
  if (!seesRefusals && features.some(mayLook))
    m.assume(`no added action or property looks for a refused vote (${remedy} to drop this assumption)`);
}

/** Raft: decides which rules and reductions a cluster has, given its options, features and faults. */
import type { Model } from "dscheck";
import { type AnyFeature, type Combined, combined } from "../feature.ts";
import { isOfPaper, PAPER, type Rules } from "../protocol.ts";
import {
  declareAssumed,
  type Grounds,
  groundsOf,
  REDUCTIONS,
  type Reduction,
  unsupportedIn,
} from "../reductions.ts";
import { type ClusterOptions, hasFault } from "./options.ts";

export interface Plan extends Combined {
  readonly options: ClusterOptions;
  readonly features: readonly AnyFeature[];
  readonly grounds: Grounds;
  /** Whether an election and a commit are steps of their own. */
  readonly isStepwise: boolean;
  /** Whether a leader sends in the step in which it gets something to send. */
  readonly sendsAtOnce: boolean;
  /** Whether a leader may send a heartbeat at any time. */
  readonly sendsHeartbeats: boolean;
  /** Whether the spec may compare entries with numbers. Entries then stay plain terms if possible. */
  readonly mayReadTerms: boolean;
  /** Whether servers can lose their volatile state. */
  readonly restarts: boolean;
  /** Whether every rule is the paper's, and no feature or option changes a step. */
  readonly isPapers: boolean;
}

/** Returns an option only if it is an object. Any other value is a spec's parameter that has the option's name. */
const unlessParameter = <T extends object>(option: T | undefined): T | undefined =>
  typeof option === "object" ? option : undefined;

/** Returns the names of the given options that change the effect of a step. */
const hooksIn = (options: ClusterOptions): string[] =>
  (["led", "appended", "store"] as const).filter((name) => options[name] !== undefined);

export function planOf(m: Model, options: ClusterOptions): Plan {
  const { unreduced = "nothing", heartbeats = true } = options;
  const core = { ...PAPER, ...options.rules };
  const features = unlessParameter(options.features) ?? [];
  const faults = unlessParameter(options.faults);
  const has = (...names: readonly string[]): boolean =>
    hasFault(faults ?? {}, ...names) || names.some((name) => m.hasFault(name));
  const losesData =
    has("amnesia", "corruption") || m.hasFaultAction("amnesia") || m.hasFaultAction("corruption");
  // A server that comes back with an empty or corrupt disk violates the paper's rule for restarts.
  const broken = [...(losesData ? ["restarted"] : []), ...(unlessParameter(options.broken) ?? [])];
  const changed = (Object.keys(core) as (keyof Rules)[]).filter((name) => !isOfPaper(core, name));
  const { replaced, undone } = combined(core, features, [...changed, ...broken]);
  // The reduction `heartbeats` never repeats a commit index to a restarted server. It is off if there are features and
  // the restart rule is changed: the rule might keep a feature's field, and a repeat might then change that field.
  const restartsOddly = losesData || [...changed, ...replaced].includes("restarted");
  const groundsWithout = (unsupported: readonly Reduction[]): Grounds =>
    groundsOf(core, [...broken, ...replaced], unreduced, [
      ...undone,
      ...unsupported,
      ...(features.length > 0 && restartsOddly ? ["heartbeats" as const] : []),
    ]);
  const off = REDUCTIONS.filter((name) => !m.reduces(name, groundsWithout([]).reduces(name)));
  const grounds = groundsWithout([...off, ...unsupportedIn(m)]);
  const { reduces } = grounds;
  const sendsHeartbeats = heartbeats && !reduces("heartbeats");
  const wholeCommit: Partial<Rules> =
    sendsHeartbeats && isOfPaper(core, "commitFor") ? { commitFor: (me) => me.commitIndex } : {};
  // Combine the rules a second time, so that features build on the `commitFor` that `wholeCommit` has chosen.
  const final = combined({ ...core, ...wholeCommit }, features);
  const seesVotes = m.isSeen("HandleRequestVote") || m.isSeen("HandleRequestVoteResponse");
  const needsRefusals = final.seesRefusals || unreduced === "all" || seesVotes;
  return {
    ...final,
    options,
    features,
    grounds,
    seesRefusals: !m.reduces("vote refusals", !needsRefusals),
    isStepwise: !reduces("steps"),
    sendsAtOnce: reduces("sending"),
    sendsHeartbeats,
    // True if `entries` is off only because a property is missing, or if the spec passes neither faults nor features.
    mayReadTerms: !off.includes("entries") || (faults === undefined && features.length === 0),
    restarts:
      options.restarts === true || losesData || has("restart", "powerLoss") || m.hasFaultAction("restart"),
    isPapers: [changed, broken, features, hooksIn(options)].every(({ length }) => length === 0),
  };
}

/** Makes the verdict list the reductions that are only assumed to be sound with the features and options. */
export function declareClaims(m: Model, { options, features, grounds, seesRefusals }: Plan): void {
  // A voter sends no refusal in the candidate's own term, unless `seesRefusals` is true. A feature's
  // `settles` hook might have reacted to such a refusal. The verdict then lists `refusals` as assumed to be sound.
  const hidesRefusals = !seesRefusals && features.some(({ settles }) => settles !== undefined);
  declareAssumed(
    m,
    REDUCTIONS.filter(
      (reduction) => grounds.reduces(reduction) || (reduction === "refusals" && hidesRefusals),
    ),
    {
      features: features.filter(({ keeps }) => keeps !== undefined).map(({ name }) => name),
      options: hooksIn(options),
    },
  );
  // A feature without `keeps` makes no claim above, but its own actions and properties could look for such a refusal.
  if (!seesRefusals && features.some(({ declare, keeps }) => declare !== undefined && keeps === undefined))
    m.assume(
      "no added action or property looks for a refused vote (set unreduced=all to drop this assumption)",
    );
}

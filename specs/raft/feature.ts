/**
 * Raft: features. A feature adds fields to servers and messages, replaces rules, and declares actions and properties.
 *
 * With any feature, a server also has the field `id`, so a rule that receives a server knows which server it is.
 * Without features, the servers, messages and rules are those of the core (figure 2). docs/protocols/RAFT.md has examples.
 */
import type { Model, State } from "dscheck";
import { Record, type RecordOf } from "immutable";
import { ruleNameOf, seesServer, type WithServer, withSecondForms } from "../variant/with-server.ts";
import type { Cluster } from "./cluster-interface.ts";
import { LEMMAS, type Lemma } from "./properties.ts";
import type { Rules } from "./protocol.ts";
import { REDUCTIONS, type Reduction } from "./reductions.ts";
import {
  type Entry,
  type Header,
  type Message,
  type Node,
  Server,
  type ServerFields,
  type ServerRecord,
} from "./server.ts";

// The type argument `A` describes what a feature adds or uses. Its keys are `fields` (server fields), `marks` (message
// fields), `messages` and `rules`. A feature that builds on another one uses the intersection of their two types.
type Part<A, Name extends string> = A extends { readonly [Key in Name]: infer Added } ? Added : unknown;
type OwnMessage<A> = Extract<Part<A, "messages">[keyof Part<A, "messages">], Header>;
/** A server in a cluster that has at least one feature. */
export type AnyServer = ServerRecord & { readonly id: Node };
export type ServerWith<A> = RecordOf<ServerFields & { readonly id: Node } & Part<A, "fields">> & ServerRecord;
export type MessageWith<A> = (Message | OwnMessage<A>) & Partial<Part<A, "marks">>;
type FirstForms<A> = Rules<ServerWith<A>, MessageWith<A>> & Part<A, "rules">;
export type RulesWith<A> = FirstForms<A> & SecondForms<FirstForms<A>, ServerWith<A>>;
export type ClusterWith<A> = Cluster<ServerWith<A>, MessageWith<A>, RulesWith<A>>;

/** The rules that get no server. Each has a second form that gets it, such as `isUpToDateWithServer(me, term, index, mine)`. */
export const SERVERLESS = [
  "peers",
  "isUpToDate",
  "appended",
  "stored",
  "newCommit",
  "laterCommit",
  "laterMatch",
  "nextAfterSuccess",
  "executes",
  "restored",
] as const;

type SecondForms<All, Me> = WithServer<All, (typeof SERVERLESS)[number], Me>;

export interface Feature<
  A = unknown,
  Me = ServerWith<A>,
  Sent extends Header = MessageWith<A>,
  All = RulesWith<A>,
> {
  /** The name of the feature in reports and error messages. */
  readonly name: string;
  /** The server fields that the feature adds, with initial values. A restart resets those that are not `persistent`. */
  readonly fields?: Partial<Part<A, "fields">>;
  /** The names of the added fields that survive a restart. */
  readonly persistent?: readonly (keyof Part<A, "fields">)[];
  /** The added fields of servers and messages that hold a term or a log. `maxElections=any` renumbers their terms. */
  readonly termFields?: readonly string[];
  /**
   * Defines new rules, which later features may replace. The argument `rules` holds the final rules, after all features
   * have applied. It is not complete yet when this hook runs, so use it only inside the body of a rule.
   */
  readonly ownRules?: (rules: All) => Partial<Part<A, "rules">>;
  /** Returns replacement rules. `before` holds the rules before this feature applies, and `rules` the final rules. */
  readonly rules?: (before: All, rules: All) => Partial<All>;
  /**
   * Returns the fields that a server adds to a message. `cause` is the message that the server is handling. `rules`
   * holds the final rules.
   */
  readonly marks?: (me: Me, message: Sent, cause: Sent | undefined, rules: All) => Partial<Part<A, "marks">>;
  /**
   * Updates the feature's fields in `me` after each change of a server. One step may make several changes, such as an
   * election and a commit. The hook does not run for a restart, a send, or a dropped or rejected message. `change` has
   * the server before the change, the message that caused it, if any, and the final rules.
   */
  readonly settles?: (
    me: Me,
    change: { readonly before: Me; readonly cause: Sent | undefined; readonly rules: All },
  ) => Me;
  /**
   * Hook that runs when a leader commits the entry at `index`. It may record the commit in variables outside the
   * servers. `leader` is the server after the commit.
   */
  readonly committed?: (s: State, index: number, entry: Entry, leader?: Me) => State;
  /**
   * Returns whether server `me` ignores a message of this feature, now and in all later states. `isSilent` is true if
   * servers drop messages from stale leaders without sending a rejection.
   */
  readonly ignores?: (me: Me, message: Sent, isSilent: boolean) => boolean;
  /**
   * The reductions that stay sound with this feature; all other reductions are off. Each key is a reduction, and its
   * value lists the rules that the soundness argument needs. If one of those rules is replaced, the reduction is off.
   * The verdict lists the kept reductions as an assumption.
   *
   * Without `keeps`, a feature that does more than replace rules and add invariants switches all reductions off. Any other
   * feature switches off:
   * - `steps`;
   * - every reduction that needs a replaced rule;
   * - `heartbeats`, if a replaced rule was added by a feature, or is a second form that gets the server;
   * - every reduction that changes a field which a replaced rule or an added invariant reads.
   *
   * The verdict then lists the other reductions as an assumption.
   */
  readonly keeps?: { readonly [Name in Reduction]?: readonly (keyof All)[] | false };
  /**
   * The feature's own shortcuts, each with a sentence, as for `m.simplifies`. The value false removes a shortcut of the core
   * or of an earlier feature from the report.
   */
  readonly simplifies?: { readonly [shortcut: string]: string | false };
  /** Lemmas of the core that do not hold with this feature. The guarantees of figure 3 cannot be waived. */
  readonly waives?: readonly Lemma[];
  /**
   * Declares the feature's actions, budgets and properties. `cluster` has the servers, the network and the shared steps.
   */
  readonly declare?: (m: Model, cluster: Cluster<Me, Sent, All>) => void;
}

/** A feature with its types erased. The core passes the unknown fields through unchanged. */
export type AnyFeature = Feature<unknown, ServerRecord, Message, Rules>;

const PARTS = [
  "name",
  "fields",
  "persistent",
  "termFields",
  "ownRules",
  "rules",
  "marks",
  "settles",
  "committed",
  "ignores",
  "keeps",
  "simplifies",
  "waives",
  "declare",
] satisfies (keyof Feature)[];

/**
 * Throws if a name in `given` is not in `known`. Specs are loaded without a type check, so a misspelt name would
 * otherwise leave Raft unchanged, and the check would pass.
 */
export function expectKnown(
  { name }: { readonly name: string },
  does: string,
  given: readonly string[],
  known: readonly string[],
): void {
  const unknown = given.find((one) => !known.includes(one));
  if (unknown !== undefined)
    throw new Error(`${name} ${does} ${unknown}, which is unknown; use one of: ${known.join(", ")}`);
}

/**
 * Validates the definition of a feature, and erases its types, so that features with different fields fit into one list.
 */
export function feature<A = unknown>(definition: Feature<NoInfer<A>>): AnyFeature {
  const one = definition as unknown as AnyFeature;
  expectNames(one);
  return one;
}

function expectNames(one: AnyFeature): void {
  expectKnown(one, "has the key", Object.keys(one), PARTS);
  expectKnown(one, "has the persistent field", one.persistent ?? [], Object.keys(one.fields ?? {}));
  expectKnown(one, "lists in `keeps` the shortcut", Object.keys(one.keeps ?? {}), REDUCTIONS);
  expectKnown(one, "lists in `waives` the invariant", one.waives ?? [], LEMMAS);
}

/** Returns a value for `keeps` that keeps every reduction, as long as the given rules are not replaced. */
export function allReductions<const Name extends string = never>(
  ...rules: Name[]
): { [Key in Reduction]: NoInfer<Name>[] } {
  return { ignored: rules, refusals: rules, sending: rules, heartbeats: rules, steps: rules, entries: rules };
}

/**
 * Like `allReductions`, but the reduction `sending` stays on even if the given rules are replaced. Use it only for
 * rules that cannot affect when a leader sends.
 */
export const restingOn = <const Name extends string>(...rules: Name[]) => ({
  ...allReductions(...rules),
  sending: [],
});

/** A rule that a feature has replaced with a different one. */
export interface Replacement {
  readonly name: string;
  readonly rule: unknown;
  readonly by: AnyFeature;
}

export interface Combined extends Pick<Cluster, "rules" | "settled" | "marked"> {
  /** The initial state of a server. */
  readonly blank: ServerRecord | ((i: Node) => ServerRecord);
  /** Rules that were replaced by a feature without `keeps`. */
  readonly replaced: readonly string[];
  readonly replacements?: readonly Replacement[];
  /**
   * Whether a feature may react to a refused vote even if the refusal has the candidate's own term. The core does not
   * react to such refusals, and does not send them.
   */
  readonly seesRefusals: boolean;
  readonly undone: readonly Reduction[];
  readonly committed: NonNullable<AnyFeature["committed"]>;
  readonly ignores: AnyFeature["ignores"];
}

/**
 * Applies the features in order to the core rules. `changed` names the core rules that differ from the paper.
 */
export function combined(
  core: Rules,
  features: readonly AnyFeature[],
  changed: readonly string[] = [],
): Combined {
  const { blank, restarted } =
    features.length === 0 ? { ...core, blank: Server() } : serverWith(core, features);
  const { rules, replaced, replacements } = rulesWith({ ...core, restarted }, features);
  const isKept = (
    reduction: Reduction,
    { keeps, settles, marks, declare, committed }: AnyFeature,
  ): boolean => {
    if (keeps === undefined) return (settles ?? marks ?? declare ?? committed) === undefined;
    const grounds = keeps[reduction] ?? false;
    return grounds !== false && !grounds.some((rule) => replaced.includes(rule) || changed.includes(rule));
  };
  // `replaced` has only the rules that a feature without `keeps` has replaced. Any such rule switches `steps` off,
  // because the new rule might read the intermediate state that `steps` skips. If the replaced rule is not a core
  // rule, but one that another feature added, it also switches `heartbeats` off.
  const isLost = (reduction: Reduction): boolean =>
    // The reduction `sending` sends each follower one message in a step. Another rule `sent` may allow more.
    (reduction === "sending" && rules.sent !== core.sent) ||
    replaced.some((rule) => reduction === "steps" || (reduction === "heartbeats" && !(rule in core)));
  const marking = features.flatMap(({ marks }) => marks ?? []);
  const settling = features.flatMap(({ settles }) => settles ?? []);
  return {
    blank,
    rules,
    replaced,
    replacements,
    seesRefusals: features.some(
      ({ settles, keeps }) => settles !== undefined && (keeps?.refusals ?? false) === false,
    ),
    undone: REDUCTIONS.filter(
      (reduction) => isLost(reduction) || !features.every((one) => isKept(reduction, one)),
    ),
    settled: (before, after, cause) =>
      settling.reduce((me, settles) => settles(me, { before, cause, rules }), after),
    marked: (me, message, cause) =>
      marking.length === 0
        ? message
        : Object.assign(
            {},
            message,
            ...marking.map((marks) => returned("marks", marks(me, message, cause, rules))),
          ),
    committed: (s, index, entry, leader) =>
      features.reduce((next, one) => one.committed?.(next, index, entry, leader) ?? next, s),
    ignores:
      features.length === 0
        ? undefined
        : (...asked) => features.some((one) => one.ignores?.(...asked) === true),
  };
}

function returned(part: string, made: unknown): object {
  if (typeof made === "object" && made !== null) return made;
  throw new Error(
    `a feature's ${part} function must return an object, got ${String(made)}; write ${part}: () => ({ ... })`,
  );
}

function addNew(all: object, added: object, what: string): void {
  const taken = Object.keys(added).find((name) => name in all);
  if (taken !== undefined) throw new Error(`${what} ${taken}, which already exists; choose another name`);
  Object.assign(all, added);
}

function serverWith(
  core: Rules,
  features: readonly AnyFeature[],
): Pick<Combined, "blank"> & Pick<Rules, "restarted"> {
  const all = { id: null as Node | null, ...Server().toObject() };
  for (const { name, fields = {} } of features) addNew(all, fields, `the feature ${name} adds the field`);
  const Extended = Record<ServerFields>(all, "Server");
  const kept: readonly string[] = ["id", ...features.flatMap(({ persistent = [] }) => persistent)];
  return {
    blank: (id) => Extended(Object.entries({ id })),
    restarted: (me) =>
      Extended({
        ...core.restarted(me).toObject(),
        ...Object.fromEntries(kept.map((name) => [name, me.get(name, null)])),
      }),
  };
}

function rulesWith(
  core: Rules,
  features: readonly AnyFeature[],
): Required<Pick<Combined, "rules" | "replaced" | "replacements">> {
  const rules = { ...core };
  const replaced: string[] = [];
  const replacements: Replacement[] = [];
  for (const one of features) {
    expectNames(one);
    addNew(
      rules,
      one.ownRules === undefined ? {} : returned("ownRules", one.ownRules(rules)),
      `the feature ${one.name} adds the rule`,
    );
    const before = withSecondForms(rules, SERVERLESS);
    const changed = one.rules === undefined ? {} : returned("rules", one.rules(before, rules));
    const unknown = Object.keys(changed).find((name) => !(name in before));
    if (unknown !== undefined)
      throw new Error(
        `the feature ${one.name} replaces the rule ${unknown}, which does not exist; check the name, or enable the module that defines the rule`,
      );
    for (const [name, rule] of Object.entries(changed)) {
      const wanted = typeof Reflect.get(before, name);
      if (typeof rule !== wanted)
        throw new Error(
          `the feature ${one.name} replaces the rule ${name} with a value of the wrong type: expected ${wanted}, got ${typeof rule}`,
        );
      if (rule === Reflect.get(before, name)) continue;
      if (seesServer(rules, name) && !seesServer(changed, name))
        throw new Error(
          `the feature ${one.name} replaces the rule ${name}, but an earlier feature has defined ${name}WithServer, which takes its place; replace ${name}WithServer`,
        );
      replacements.push({ name, rule, by: one });
      Reflect.set(rules, name, rule);
    }
    expectKnown(
      one,
      "lists in `keeps` the rule",
      Object.values(one.keeps ?? {}).flatMap((names) => names || []),
      Object.keys(rules),
    );
    // A second form counts as its rule too, so it switches off the reductions that depend on that rule.
    if (one.keeps === undefined)
      replaced.push(...new Set(Object.keys(changed).flatMap((name) => [name, ruleNameOf(name)])));
  }
  return { rules, replaced, replacements };
}

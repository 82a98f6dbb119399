/**
 * Raft: finds out, before the search, whether a feature's `declare` only adds invariants and goals, and which reductions
 * these can observe.
 *
 * It calls `declare` with a stand-in for the model, and then calls the declared functions with sample servers. It also
 * looks for the names of fields in the text of `declare`. That misses a read in a helper function that no sample
 * reaches, but `m.hides` catches it during the search. The table of kept fields is an argument, not a proof. So the verdict
 * names the reductions that stay on, and dscheck tests each on a small model.
 */
import type { IdSet, Model } from "dscheck";
import { List } from "immutable";
import type { Cluster } from "../cluster-interface.ts";
import type { AnyFeature, Combined } from "../feature.ts";
import { candidate, paperRules } from "../protocol.ts";
import { REDUCTIONS, type Reduction } from "../reductions.ts";
import type { Node, ServerRecord } from "../server.ts";
import { leaders, recording } from "./probe.ts";

const ELECTION = ["id", "role", "currentTerm", "firstConfiguration"];
const LOG = ["log", "snapshot", "truncated"];
const VOTES = ["votedFor", "votesGranted"];
const REPLICATION = ["commitIndex", "nextIndex", "matchIndex", "awaiting", "commitSent"];

/**
 * Whether a reduction keeps all values of a field, in all combinations with the other kept fields of all servers
 * (../reductions.ts). An unknown field counts as changed by every reduction that omits a step.
 */
const KEEPS_FIELD: { readonly [Name in Reduction]: (field: string) => boolean } = {
  ignored: () => true,
  // A server can learn a term from a refusal, and so have no vote in it.
  refusals: (field) => [...ELECTION, ...LOG, ...REPLICATION, "pendingReads"].includes(field),
  sending: (field) => [...ELECTION, ...VOTES, "log", "pendingReads"].includes(field),
  heartbeats: (field) => [...ELECTION, "log", "pendingReads"].includes(field),
  steps: () => false,
  entries: (field) => !LOG.includes(field),
};

/** Returns the fields of a cluster's servers that a reduction changes. */
function fieldsChangedBy(name: Reduction, nodes: IdSet<Node>, { blank }: Pick<Combined, "blank">): string[] {
  const fields = nodes.toMap((i) => Object.keys((typeof blank === "function" ? blank(i) : blank).toObject()));
  return [...new Set([...fields.values()].flat())].filter((field) => !KEEPS_FIELD[name](field));
}

/** Stands for any variable other than `server`. Every reduction changes the network. */
const OTHER_VARIABLE = "another variable";

/** The words by which a function reaches such a variable. */
const OTHER_WORDS = ["net", "histories", "requests", "mailbox", "unignored", "left"];

const SERVER = Symbol("server");

/** A function of an invariant or a goal, and the names of its parameters, each of which ranges over the servers. */
interface Predicate {
  readonly property: string;
  readonly test: CallableFunction;
  readonly parameters: readonly string[];
}

export interface AddedInvariants {
  readonly names: readonly string[];
  /** The reductions that they were seen to observe. */
  readonly observed: readonly Reduction[];
}

/** Returns null if the feature has `keeps`, or does more than add rules, invariants and goals. */
export function invariantsOf(one: AnyFeature, nodes: IdSet<Node>, all: Combined): AddedInvariants | null {
  const { declare, keeps, settles, marks, committed } = one;
  if (declare === undefined || (keeps ?? settles ?? marks ?? committed) !== undefined) return null;
  const predicates = predicatesOf(declare, nodes, all);
  if (predicates === null) return null;
  const read = new Set([...String(declare).split(/\W+/), ...readsInSamples(predicates, nodes, all)]);
  if ([OTHER_VARIABLE, ...OTHER_WORDS].some((word) => read.has(word))) return null;
  // Any invariant can observe the states that `steps` skips.
  const observed = REDUCTIONS.filter(
    (name) => name === "steps" || fieldsChangedBy(name, nodes, all).some((field) => read.has(field)),
  );
  return { names: [...new Set(predicates.map(({ property }) => property))], observed };
}

/** Makes the search itself notice if one of these invariants reads a field that a reduction changes. */
export function declareHidden(
  m: Model,
  cluster: Pick<Cluster, "nodes" | "server"> & Pick<Combined, "blank">,
  names: readonly string[],
): void {
  for (const name of names.length === 0 ? [] : REDUCTIONS)
    m.hides(name, cluster.server, fieldsChangedBy(name, cluster.nodes, cluster), names);
}

/** Returns an object that has only the given members, and throws at the use of any other. */
function only<Whole extends object>(members: object): Whole {
  const get = (_: object, name: string | symbol): unknown => {
    if (!Object.hasOwn(members, name)) throw new Error(`the stand-in has no member ${String(name)}`);
    return Reflect.get(members, name);
  };
  return new Proxy(members, { get }) as Whole;
}

/** The arguments of `m.invariant` and `m.reachable`, after the name. */
type Arguments = [ranges: object, test: object, options?: object];

/** Returns null if `declare` uses anything but invariants and goals over the servers. */
function predicatesOf(
  declare: NonNullable<AnyFeature["declare"]>,
  nodes: IdSet<Node>,
  { rules }: Combined,
): Predicate[] | null {
  const predicates: Predicate[] = [];
  const add = (property: string, ...given: readonly unknown[]): void => {
    const [ranges, test, options] = (typeof given[0] === "function" ? [{}, ...given] : given) as Arguments;
    if (typeof test !== "function" || Object.values(ranges).some((range) => range !== nodes))
      throw new Error("the samples have no values for this range");
    const premise: unknown = Reflect.get(options ?? {}, "premise");
    for (const one of typeof premise === "function" ? [test, premise] : [test])
      predicates.push({ property, test: one, parameters: Object.keys(ranges) });
  };
  try {
    declare(only<Model>({ invariant: add, reachable: add }), only<Cluster>({ nodes, server: SERVER, rules }));
  } catch {
    // The real call of `declare` reports a mistake.
    return null;
  }
  return predicates;
}

/** Returns server i in every role, with and without entries and commits. */
function samplesOf(i: Node, nodes: IdSet<Node>, { blank }: Combined): ServerRecord[] {
  const start = typeof blank === "function" ? blank(i) : blank;
  const follower = start.merge({ currentTerm: 2, log: List([1, 2]) });
  const others = [start, follower, follower.set("commitIndex", 2), candidate(follower, i)];
  return [...others, ...leaders(start, i, paperRules(nodes))];
}

/** Returns the fields that the predicates read if one server is any sample, and all others are any other sample. */
function readsInSamples(predicates: readonly Predicate[], nodes: IdSet<Node>, all: Combined): Set<unknown> {
  const read = new Set<unknown>();
  const samples = nodes.toMap((i) =>
    samplesOf(i, nodes, all).map((me) => recording(me, (one) => read.add(one))),
  );
  const stateWith = (i: Node, own: number, other: number): object => {
    const get = (variable: unknown, j: Node): ServerRecord | undefined => {
      if (variable !== SERVER) read.add(OTHER_VARIABLE);
      return samples.get(j)?.[j === i ? own : other];
    };
    const member = (_: object, name: unknown): unknown => (name === "get" ? get : read.add(OTHER_VARIABLE));
    return new Proxy({}, { get: member });
  };
  // The servers are interchangeable, so `some` may stop after the first.
  nodes.some((i) => {
    const kinds = [...samples.get(i)!.keys()];
    for (const s of kinds.flatMap((own) => kinds.map((other) => stateWith(i, own, other))))
      for (const predicate of predicates) evaluate(predicate, s, i, nodes);
    return true;
  });
  return read;
}

/** Calls a predicate with server i as its first parameter. The other parameters are i too, or another server. */
function evaluate({ test, parameters }: Predicate, s: object, i: Node, nodes: IdSet<Node>): void {
  const call = (j: Node): boolean => {
    try {
      test(s, Object.fromEntries(parameters.map((name, at) => [name, at === 0 ? i : j])));
    } catch {
      // The sample may be unreachable. The reads before the error still count.
    }
    return true;
  };
  call(i);
  if (parameters.length > 1) nodes.others(i).some(call);
}

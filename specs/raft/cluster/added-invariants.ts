/**
 * Raft: finds out, before the search, whether a feature's `declare` only adds invariants and goals, and which reductions
 * these can observe.
 *
 * It calls `declare` with a stand-in for the model, and then calls the declared functions with sample servers. It also
 * looks for the names of fields in the text of `declare`. Like probe.ts, it misses a read in a helper function that no
 * sample reaches. So the verdict names the reductions that stay on, and dscheck tests each on a small model.
 */
import type { IdSet, Model } from "dscheck";
import { List } from "immutable";
import type { Cluster } from "../cluster-interface.ts";
import type { AnyFeature, Combined } from "../feature.ts";
import { candidate, paperRules } from "../protocol.ts";
import { REDUCTIONS, type Reduction } from "../reductions.ts";
import type { Node, ServerRecord } from "../server.ts";
import { leaders, recording } from "./probe.ts";

/** The commit index, and the fields of modules that follow it. */
const COMMITS = ["commitIndex", "snapshotIndex", "snapshot", "discarded", "machine", "waitingReads"];

/** The fields in which a reduction omits values, or combinations of values at several servers (../reductions.ts). */
const CHANGED_FIELDS: { readonly [Name in Reduction]: readonly string[] } = {
  ignored: [],
  // A server can learn a term from a refusal, and so have no vote in it.
  refusals: ["votedFor", "votesGranted"],
  sending: ["awaiting", "commitSent", "nextIndex", ...COMMITS],
  heartbeats: ["commitSent", "votedFor", ...COMMITS],
  // Any invariant can observe the states that `steps` skips, so that reduction is always off.
  steps: [],
  entries: ["log", "snapshot", "truncated"],
};

/** Stands for any variable other than `server`. Every reduction changes the network. */
const OTHER_VARIABLE = "another variable";

/** The words by which a function reaches such a variable. */
const OTHER_WORDS = ["net", "histories", "requests", "mailbox", "unignored", "left"];

const SERVER = Symbol("server");

/** A function of an invariant or a goal, and the names of its parameters, each of which ranges over the servers. */
interface Predicate {
  readonly test: CallableFunction;
  readonly parameters: readonly string[];
}

/** Returns the reductions that the feature's invariants can observe; null if it has `keeps`, or does more than add them. */
export function observedByInvariants(one: AnyFeature, nodes: IdSet<Node>, all: Combined): Reduction[] | null {
  const { declare, keeps, settles, marks, committed } = one;
  if (declare === undefined || (keeps ?? settles ?? marks ?? committed) !== undefined) return null;
  const predicates = predicatesOf(declare, nodes, all);
  if (predicates === null) return null;
  const read = new Set([...String(declare).split(/\W+/), ...readsInSamples(predicates, nodes, all)]);
  if ([OTHER_VARIABLE, ...OTHER_WORDS].some((word) => read.has(word))) return null;
  return REDUCTIONS.filter(
    (name) => name === "steps" || CHANGED_FIELDS[name].some((field) => read.has(field)),
  );
}

/** Returns an object that has only the given members, and throws at the use of any other. */
function only<Whole extends object>(members: object): Whole {
  const get = (_: object, name: string | symbol): unknown => {
    if (!Object.hasOwn(members, name)) throw new Error(`the stand-in has no member ${String(name)}`);
    return Reflect.get(members, name);
  };
  return new Proxy(members, { get }) as Whole;
}

/** Returns null if `declare` uses anything but invariants and goals over the servers. */
function predicatesOf(
  declare: NonNullable<AnyFeature["declare"]>,
  nodes: IdSet<Node>,
  { rules }: Combined,
): Predicate[] | null {
  const predicates: Predicate[] = [];
  const add = (_: string, ...given: readonly unknown[]): void => {
    const [ranges, test, options] = (typeof given[0] === "function" ? [{}, ...given] : given) as object[];
    if (typeof test !== "function" || Object.values(ranges).some((range) => range !== nodes))
      throw new Error("the samples have no values for this range");
    const premise: unknown = Reflect.get(options ?? {}, "premise");
    for (const one of typeof premise === "function" ? [test, premise] : [test])
      predicates.push({ test: one, parameters: Object.keys(ranges) });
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

/** The modules Graphs, UndirectedGraphs and Relation. A graph is a record with the fields `node` and `edge`. */
import { apply, asMapping, fromEntries, itemsOf, tabulate } from "../values/functions.ts";
import { equals, force, type LazyValue, truth } from "../values/lazy.ts";
import { search, setOf } from "../values/order.ts";
import { filter, intersection, isIn, isSubset, members, sizeOf, union } from "../values/sets.ts";
import { PowerSet, Product, sequencesOf } from "../values/spaces.ts";
import { EMPTY_SET, FiniteSet, type TlaValue, tupleOf } from "../values/value.ts";
import { type Host, type LibraryModule, type NativeDefinition, taking } from "./native.ts";

class Links {
  readonly nodes: readonly TlaValue[];
  readonly has: (from: TlaValue, to: TlaValue) => boolean;

  constructor(nodes: LazyValue, has: Links["has"]) {
    this.nodes = members(nodes);
    this.has = has;
  }

  get set(): FiniteSet {
    return new FiniteSet(this.nodes);
  }

  get reversed(): Links {
    return new Links(this.set, (from, to) => this.has(to, from));
  }

  next(from: LazyValue): TlaValue[] {
    return this.nodes.filter((to) => this.has(force(from), to));
  }

  beyond(from: LazyValue): FiniteSet {
    const found = new Set(this.next(from));
    for (const node of found) for (const to of this.next(node)) found.add(to);
    return setOf([...found]);
  }

  reaches(from: LazyValue, to: LazyValue): boolean {
    return search(this.nodes, force(from)) >= 0 && (equals(from, to) || isIn(to, this.beyond(from)));
  }

  everyPair(test: Links["has"]): boolean {
    return this.nodes.every((a) => this.nodes.every((b) => test(a, b)));
  }

  table(test: Links["has"]): TlaValue {
    return tabulate(new Product(null, [this.set, this.set]), (pair) =>
      test(itemsOf(pair)[0], itemsOf(pair)[1]),
    );
  }
}

class Graph extends Links {
  readonly edges: LazyValue;
  readonly #host: Host;
  readonly #record: LazyValue;
  readonly #edge: (ends: TlaValue[]) => TlaValue;

  constructor(host: Host, record: LazyValue, edge: (ends: TlaValue[]) => TlaValue) {
    const edges = apply(record, host.names.string("edge"));
    super(apply(record, host.names.string("node")), (from, to) => isIn(edge([from, to]), edges));
    this.edges = edges;
    this.#host = host;
    this.#record = record;
    this.#edge = edge;
  }

  get isWellFormed(): boolean {
    return (
      asMapping(this.#record).values.length === 2 && isSubset(this.edges, allEdges(this.set, this.#edge))
    );
  }

  get subgraphs(): TlaValue[] {
    return members(new PowerSet(this.set)).flatMap((nodes) =>
      graphsOn(this.#host, nodes, intersection(allEdges(nodes, this.#edge), this.edges)),
    );
  }
}

function graphOf({ names }: Host, nodes: LazyValue, edges: LazyValue): TlaValue {
  return fromEntries([
    [names.string("node"), force(nodes)],
    [names.string("edge"), force(edges)],
  ]);
}

function graphsOn(host: Host, nodes: LazyValue, edges: LazyValue): TlaValue[] {
  return members(new PowerSet(edges)).map((some) => graphOf(host, nodes, some));
}

function allEdges(nodes: LazyValue, edge: (ends: TlaValue[]) => TlaValue): LazyValue {
  return setOf(members(nodes).flatMap((a) => members(nodes).map((b) => edge([a, b]))));
}

type OnGraph = (this: Host, graph: Graph, ...others: LazyValue[]) => LazyValue;

/**
 * Returns a graph module's operators: those in `own`, which take the graph as their first argument, plus the operators
 * on paths. `edge` builds an edge from its two ends.
 */
function graphOperators(
  edge: (ends: TlaValue[]) => TlaValue,
  own: Record<string, OnGraph>,
): Record<string, NativeDefinition> {
  const isPath = (g: Graph, path: readonly TlaValue[]): boolean =>
    path.length > 0 && path.slice(1).every((to, at) => g.has(path[at], to));
  const from = (g: Graph, path: readonly TlaValue[]): TlaValue[] => [
    tupleOf(path),
    ...g.next(path.at(-1)!).flatMap((to) => (path.includes(to) ? [] : from(g, [...path, to]))),
  ];
  const all: Record<string, OnGraph> = {
    ...own,
    Path: (g) => filter(sequencesOf(g.set), (path) => isPath(g, itemsOf(path))),
    SimplePath: (g) => setOf(g.nodes.flatMap((node) => from(g, [node]))),
  };
  const entryOf = (run: OnGraph): NativeDefinition =>
    taking(Array<0>(run.length).fill(0), function (graph, ...others) {
      return run.call(this, new Graph(this, graph, edge), ...others);
    });
  return {
    ...Object.fromEntries(Object.entries(all).map(([name, run]) => [name, entryOf(run)])),
    AreConnectedIn(a, b, graph) {
      return new Graph(this, graph, edge).reaches(a, b);
    },
  };
}

const isConnected = (r: Links): boolean => r.everyPair((a, b) => r.reaches(a, b));
const hasCycle = (r: Links): boolean => r.nodes.some((node) => isIn(node, r.beyond(node)));
const isReflexive = (r: Links): boolean => r.nodes.every((a) => r.has(a, a));
const isIrreflexive = (r: Links): boolean => !r.nodes.some((a) => r.has(a, a));
const isSymmetric = (r: Links): boolean => r.everyPair((a, b) => r.has(a, b) === r.has(b, a));
const isAntisymmetric = (r: Links): boolean => r.everyPair((a, b) => a === b || !r.has(a, b) || !r.has(b, a));
const isTransitive = (r: Links): boolean =>
  r.everyPair((a, b) => !r.has(a, b) || r.next(b).every((c) => r.has(a, c)));
const isOrder = (r: Links): boolean => isAntisymmetric(r) && isTransitive(r);
const isTotal = (r: Links): boolean => r.everyPair((a, b) => a === b || r.has(a, b) || r.has(b, a));

export const Graphs: LibraryModule = {
  hastened: "SimplePath AreConnectedIn IsStronglyConnected",
  extended: ["SequencesExt", "Relation"],
  operators: {
    ...graphOperators(tupleOf, {
      IsDirectedGraph: (g) => g.isWellFormed,
      IsUndirectedGraph: (g) => g.isWellFormed && isSymmetric(g),
      DirectedSubgraph: (g) => setOf(g.subgraphs),
      IsStronglyConnected: isConnected,
      ConnectionsIn: (g) => g.table((a, b) => g.reaches(a, b)),
      HasCycle: hasCycle,
      IsDag: (g) => g.isWellFormed && !hasCycle(g),
      Successors: (g, node) => setOf(g.next(node)),
      Predecessors: (g, node) => setOf(g.reversed.next(node)),
      AllSuccessors: (g, nodes) => setOf(members(nodes).flatMap((node) => g.next(node))),
      AllPredecessors: (g, nodes) => setOf(members(nodes).flatMap((node) => g.reversed.next(node))),
      Descendants: (g, node) => g.beyond(node),
      Ancestors: (g, node) => g.reversed.beyond(node),
      OutDegree: (g, node) => g.next(node).length,
      InDegree: (g, node) => g.reversed.next(node).length,
      Leaves: (g) => filter(g.set, (node) => g.next(node).length === 0),
      Roots: (g) => filter(g.set, (node) => g.reversed.next(node).length === 0),
      IsTreeWithRoot: (g, root) =>
        g.isWellFormed &&
        isIn(root, g.set) &&
        g.nodes.every(
          (node) => g.next(node).length === (equals(node, root) ? 0 : 1) && g.reaches(node, root),
        ),
      IsBipartiteWithPartitions: (g, left, right) =>
        sizeOf(intersection(left, right)) === 0 &&
        isSubset(g.set, union(left, right)) &&
        isSubset(g.edges, union(new Product(null, [left, right]), new Product(null, [right, left]))),
      UndirectedSubgraph(g) {
        return setOf(g.subgraphs.filter((one) => isSymmetric(new Graph(this, one, tupleOf))));
      },
      Transpose(g) {
        return graphOf(
          this,
          g.set,
          setOf(members(g.edges).map((edge) => tupleOf(itemsOf(edge).toReversed()))),
        );
      },
      GraphUnion(g, other) {
        const { set, edges } = new Graph(this, other, tupleOf);
        return graphOf(this, union(g.set, set), union(g.edges, edges));
      },
    }),
    EmptyGraph() {
      return graphOf(this, EMPTY_SET, EMPTY_SET);
    },
    Graphs(nodes) {
      return setOf(graphsOn(this, nodes, allEdges(nodes, tupleOf)));
    },
  },
};

export const UndirectedGraphs: LibraryModule = {
  hastened: "SimplePath AreConnectedIn ConnectedComponents",
  operators: {
    ...graphOperators(setOf, {
      IsUndirectedGraph: (g) => g.isWellFormed,
      IsLoopFreeUndirectedGraph: (g) => g.isWellFormed && isIrreflexive(g),
      UndirectedSubgraph: (g) => setOf(g.subgraphs),
      ConnectedComponents: (g) => setOf(g.nodes.map((node) => setOf([node, ...g.beyond(node).members]))),
      IsStronglyConnected: (g) => g.nodes.length > 0 && g.nodes.every((node) => g.reaches(g.nodes[0], node)),
    }),
    UndirectedGraphs(nodes) {
      return setOf(graphsOn(this, nodes, allEdges(nodes, setOf)));
    },
  },
};

const KINDS_OF_RELATIONS: Readonly<Record<string, readonly ((r: Links) => boolean)[]>> = {
  IsReflexive: [isReflexive],
  IsIrreflexive: [isIrreflexive],
  IsSymmetric: [isSymmetric],
  IsAntiSymmetric: [isAntisymmetric],
  IsAsymmetric: [isIrreflexive, isAntisymmetric],
  IsTransitive: [isTransitive],
  IsPartiallyOrdered: [isReflexive, isOrder],
  IsTotallyOrdered: [isReflexive, isOrder, isTotal],
  IsStrictlyPartiallyOrdered: [isIrreflexive, isOrder],
  IsStrictlyTotallyOrdered: [isIrreflexive, isOrder, isTotal],
};

function onRelation(run: (r: Links) => LazyValue): NativeDefinition {
  return (table, set) => run(new Links(set, (a, b) => truth(apply(table, tupleOf([a, b])))));
}

export const Relation: LibraryModule = {
  extended: ["Naturals", "FiniteSets"],
  operators: {
    ...Object.fromEntries(
      Object.entries(KINDS_OF_RELATIONS).flatMap(([name, tests]) => {
        const holds = (r: Links): boolean => tests.every((test) => test(r));
        return [
          [name, onRelation(holds)],
          [`${name}Under`, taking([2, 0], (op, set) => holds(new Links(set, (a, b) => truth(op(a, b)))))],
        ];
      }),
    ),
    TransitiveClosure: onRelation((r) => r.table((a, b) => isIn(b, r.beyond(a)))),
    ReflexiveTransitiveClosure: onRelation((r) => r.table((a, b) => r.reaches(a, b))),
    IsConnected: onRelation(isConnected),
  },
};

/** Sorts the field names of value objects, with a cache keyed by the order in which the spec wrote the fields. */
import { specScope } from "../../base/spec-scope.ts";

/** A thread empties its trie of names when the trie has more nodes than this. */
const NODES_MAX = 10_000;

interface Node {
  sorted: readonly string[] | null;
  readonly next: Map<string, Node>;
}

const root: Node = specScope.object(() => ({ sorted: null, next: new Map() }));
const nodeCount = specScope.variable(0);

/** Returns the sorted names. Objects with the same keys in the same order usually share the array. */
export function fieldNamesOf(value: object): readonly string[] {
  if (nodeCount.value > NODES_MAX) {
    root.next.clear();
    nodeCount.value = 0;
  }
  const names = Object.keys(value);
  let node = root;
  for (let at = 0; at < names.length; at++) node = node.next.get(names[at]) ?? added(node, names[at]);
  node.sorted ??= names.sort();
  return node.sorted;
}

function added(parent: Node, name: string): Node {
  const node: Node = { sorted: null, next: new Map() };
  parent.next.set(name, node);
  nodeCount.value++;
  return node;
}

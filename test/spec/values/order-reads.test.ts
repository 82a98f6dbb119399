import { Map as ImmutableMap, Set as ImmutableSet, is, List, OrderedMap, OrderedSet } from "immutable";
import { describe, expect, test } from "vitest";
import { watchOrderReads } from "../../../src/sanitizer/patches/order-reads.ts";
import { takeOrderRead } from "../../../src/spec/values/order-reads.ts";

watchOrderReads();

/** Whether a call notes that an order was read. */
function notes(call: () => unknown): boolean {
  takeOrderRead();
  call();
  return takeOrderRead();
}

// Small collections of Immutable.js keep the order in which they were filled.
const names = ImmutableSet(["a", "b", "c"]);
const backwards = ImmutableSet(["c", "b", "a"]);
const votes = ImmutableMap([
  ["a", 1],
  ["b", 2],
  ["c", 2],
]);
const votesBackwards = ImmutableMap([
  ["c", 2],
  ["b", 2],
  ["a", 1],
]);

type Names = ImmutableSet<string>;
type Votes = ImmutableMap<string, number>;

const isEarly = (name: string): boolean => name < "c";

describe("an operation that is independent of the order records no read of it", () => {
  test.each<[string, (set: Names) => unknown]>([
    ["has", (set) => set.has("b")],
    ["size", (set) => set.size],
    ["every", (set) => set.every(isEarly)],
    ["some", (set) => set.some(isEarly)],
    ["count", (set) => set.count(isEarly)],
    ["filter", (set) => set.filter(isEarly)],
    ["map", (set) => set.map((name) => name.toUpperCase())],
    ["partition", (set) => ImmutableSet(set.partition(isEarly).map((part) => part.size))],
    ["union", (set) => set.union(backwards)],
    ["intersect", (set) => set.intersect(["a", "c"])],
    ["subtract", (set) => set.subtract(backwards.remove("a"))],
    ["isSubset", (set) => set.isSubset(backwards)],
    ["isSuperset", (set) => set.isSuperset(backwards)],
    ["equals", (set) => set.equals(backwards)],
    ["countBy", (set) => set.countBy(isEarly)],
    ["add and remove", (set) => set.add("d").remove("a")],
  ])("%s of a Set", (_, call) => {
    expect(notes(() => call(names))).toBe(false);
    expect(is(call(names), call(backwards))).toBe(true);
  });

  test.each<[string, (map: Votes) => unknown]>([
    ["get", (map) => map.get("b")],
    ["set and delete", (map) => map.set("d", 3).delete("a")],
    ["map", (map) => map.map((count) => count + 1)],
    ["merge", (map) => map.merge(votesBackwards)],
    ["count", (map) => map.count((count) => count > 1)],
    ["groupBy", (map) => map.groupBy((count) => count).map((group) => group.size)],
  ])("%s of a Map", (_, call) => {
    expect(notes(() => call(votes))).toBe(false);
    expect(is(call(votes), call(votesBackwards))).toBe(true);
  });
});

describe("an operation that reveals the order records a read of it", () => {
  test.each<[string, (set: Names) => unknown]>([
    ["first", (set) => set.first()],
    ["last", (set) => set.last()],
    ["find", (set) => set.find(isEarly)],
    ["a loop", (set) => [...set][0]],
    ["forEach", (set) => set.forEach(() => {})],
    ["reduce", (set) => set.reduce((all, name) => all + name, "")],
    ["toList", (set) => set.toList()],
    ["toSeq", (set) => set.toSeq().first()],
    ["join", (set) => set.join()],
    ["take", (set) => set.take(1)],
    ["a tie in maxBy", (set) => set.maxBy(() => 1)],
    ["a tie in sortBy", (set) => set.sortBy(() => 1).first()],
    ["an OrderedSet made of it", (set) => OrderedSet(set).first()],
    ["an OrderedSet that takes it over", (set) => OrderedSet<string>().union(set)],
    ["mergeIn, into a List", (set) => ImmutableMap({ log: List([""]) }).mergeIn(["log"], set)],
    ["mergeDeepIn, into a List", (set) => ImmutableMap({ log: List([""]) }).mergeDeepIn(["log"], set)],
    ["another Set's every, which looks", (set) => ImmutableSet([1]).every(() => set.first() === "a")],
    ["another Set's map, which looks", (set) => ImmutableSet([1]).map(() => set.first())],
  ])("%s of a Set", (_, call) => {
    expect(notes(() => call(names))).toBe(true);
  });

  test.each<[string, (map: Votes) => unknown]>([
    ["findKey", (map) => map.findKey((count) => count === 2)],
    ["keyOf", (map) => map.keyOf(2)],
    ["keys", (map) => [...map.keys()][0]],
    ["entries", (map) => [...map][0]],
    ["a tie in maxBy", (map) => map.maxBy((count) => count)],
    ["keySeq", (map) => map.keySeq().first()],
    ["flip, where two values are one", (map) => map.flip()],
    ["mapKeys, where two keys become one", (map) => map.mapKeys(() => "all")],
    ["an OrderedMap that takes it over", (map) => OrderedMap<string, number>().merge(map)],
  ])("%s of a Map", (_, call) => {
    expect(notes(() => call(votes))).toBe(true);
  });
});

test("one member has no order, and what has one may be read by it", () => {
  expect(notes(() => ImmutableSet(["a"]).first())).toBe(false);
  expect(notes(() => OrderedSet(["a", "b"]).first())).toBe(false);
  expect(notes(() => [...OrderedMap({ a: 1, b: 2 }).keys()])).toBe(false);
});

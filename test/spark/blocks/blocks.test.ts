/** The blocks in which a cluster moves states, and the steps that skip work on them. */
import * as fc from "fast-check";
import { Map as ImmutableMap, Set as ImmutableSet, List } from "immutable";
import { expect, test } from "vitest";
import { Codec } from "../../../src/engine/parts/codec.ts";
import { avalanche } from "../../../src/engine/parts/words.ts";
import { value } from "../../../src/index.ts";
import { BlockWriter } from "../../../src/spark/blocks/block-writer.ts";
import { PartIndex } from "../../../src/spark/blocks/part-index.ts";
import { decodeBlock } from "../../../src/spark/blocks/state-block.ts";
import { BlockReader } from "../../../src/spark/blocks/state-reader.ts";
import { Merge } from "../../../src/spark/merge.ts";
import { exploreOnCluster } from "../../support/cluster.ts";
import { modelOf } from "../../support/engine.ts";

type State = readonly unknown[];

const codec = new Codec([]);
const textOf = (parts: Uint8Array[]): string => parts.map((bytes) => bytes.join()).join(" ");
const textsOf = (states: readonly State[]): string[] =>
  states.map((state) => textOf(state.map((part) => codec.encode(part))));

function blockOf(states: readonly State[]): Uint8Array {
  const index = new PartIndex();
  const writer = new BlockWriter(index, states[0].length);
  for (const state of states)
    writer.add(Int32Array.from(state, (part, slot) => index.intern(slot % 2, codec.encode(part))));
  return writer.finish();
}

function textsIn(bytes: Uint8Array): string[] {
  const index = new PartIndex();
  const block = decodeBlock(bytes);
  const reader = new BlockReader(block, index.numbersOf(block, true));
  return Array.from({ length: block.stateCount }, () => {
    reader.next();
    return textOf(Array.from(reader.state, (part) => index.bytesOf(part)));
  });
}

/** Many of these have the same pieces, or differ only in trailing zeros. */
const PARTS = [
  ...[null, 0, 1.5, 2n ** 70n, "", "\0", "\0\0", "é".repeat(100)],
  ...[List(), List([0, 1]), List([1, 0]), List([List([0]), 1]), ImmutableSet([0, 1]), ImmutableMap([[0, 1]])],
  ...[value({ a: 0.5, b: List(["x"]) }), value({ a: 0.5, b: null })],
];

test.each([1, 15, 16, 17, 33])("a merge of states with %i slots gives the set difference", async (length) => {
  const state = fc
    .tuple(fc.nat(length - 1), fc.constantFrom(...PARTS))
    .map(([slot, part]) => Array<unknown>(length).fill(0).with(slot, part));
  const blocks = fc.array(fc.array(state, { minLength: 1, maxLength: 100, size: "max" }), { maxLength: 3 });
  const isDifference = fc.property(blocks, blocks, (found, known) => {
    const merge = new Merge();
    for (const states of found) merge.add(blockOf(states));
    for (const states of known) merge.remove(blockOf(states));
    const expected = ImmutableSet(textsOf(found.flat())).subtract(textsOf(known.flat()));
    expect([...merge.finish(40)].flatMap(({ block }) => textsIn(block)).sort()).toEqual([...expected].sort());
  });
  await fc.assert(isDifference, { seed: length, numRuns: 10 });
});

test("a block holds more than 65,536 parts, at any address", () => {
  const states = Array.from({ length: 33_000 }, (_, n) => [n, n]);
  const shifted = Buffer.concat([Buffer.alloc(1), blockOf(states)]).subarray(1);
  expect(textsIn(shifted).join(";") === textsOf(states).join(";")).toBe(true);
  expect(() => decodeBlock(shifted.subarray(0, -4))).toThrow("truncated");
});

test("a merge tells apart states with equal hashes", () => {
  const index = new PartIndex();
  const parts = Array.from({ length: 16 }, (_, n) => index.intern(0, codec.encode(n)));
  const writer = new BlockWriter(index, 8);
  const state = new Int32Array(8);
  const count = 2 ** 18;
  for (let n = 0; n < count; n++) {
    const digits = avalanche(n);
    for (let slot = 0; slot < 8; slot++) state[slot] = parts[(digits >>> (4 * slot)) & 15];
    writer.add(state);
  }
  const block = writer.finish();
  const reader = new BlockReader(decodeBlock(block), Int32Array.from(parts));
  expect(new Set(Array.from({ length: count }, () => reader.next())).size).toBeLessThan(count);
  const merge = new Merge();
  merge.add(block);
  expect([...merge.finish(count)].map(({ stateCount }) => stateCount)).toEqual([count]);
});

test.each(
  ["invariant", "step", "constraint"].flatMap((kind) => [0, 1, 2].map((mode) => [kind, mode] as const)),
)("a new process learns what the %s reads in state %i of a block alone", async (kind, mode) => {
  const model = modelOf((m) => {
    const server = m.cell("server", value({ mode: -1, other: 0 }));
    const counter = m.cell("counter", 0);
    m.action("Pick", { to: [0, 1, 2] }, (s, { to }) =>
      s.get(server).mode < 0 ? s.set(server, value({ mode: to, other: 0 })) : undefined,
    );
    m.action("Count", {}, (s) => (s.get(server).mode < 0 ? undefined : s.set(counter, 1)));
    if (kind === "step")
      m.stepProperty("Zero", (a, b) => a.get(server).mode !== mode || b.get(counter) === 0);
    else if (kind === "invariant")
      m.invariant("Zero", (s) => s.get(server).mode !== mode || s.get(counter) === 0);
    else m.constraint("Zero", (s) => s.get(server).mode !== mode || s.get(counter) === 0);
  });
  const found = await exploreOnCluster(
    model,
    { deadlock: false },
    { partitions: 1, blockStates: 9, isWarm: false },
  );
  const violated = found.violations.map(({ property }) => property);
  expect([found.distinct, violated]).toEqual(kind === "constraint" ? [6, []] : [7, ["Zero"]]);
});

/** The walks for rare outcomes: code that accepts what the spec refuses must fail, also if only one rare reason refuses it. */
import { expect, test } from "vitest";
import type { FollowOptions } from "../../../src/index.ts";
import { assertFollows, passingTraces, specWith } from "./specs.ts";

/**
 * A master asks a joiner to copy some pages, and admits it at its report. It may cancel that and ask again, but only
 * after a failure that needs the right one of many steps. So a stale report rarely meets a master that waits for another.
 */
const spec = specWith(`
  const nodes = m.orderedIds("node", 2);
  const [master, joiner] = [...nodes];
  const view = m.cell("view", Record({ epoch: 1, isWaiting: false, admitted: 0 }, "View")());
  const net = m.network("net", nodes, { kind: "set" });
  const [asks, cancels] = [m.budget("asks", 2), m.budget("cancels", 1)];
  const failure = m.cell("failure", 0);
  m.action("Ask", (s) => {
    const { epoch, isWaiting } = s.get(view);
    const copy = { type: "Copy", from: master, to: joiner, epoch, left: 4 };
    return !isWaiting && s.spend(asks).update(view, (old) => old.set("isWaiting", true)).send(net, copy);
  });
  m.receive("OnCopy", net, "Copy", (s, { epoch, left }) =>
    s.send(net, left > 0 ? { type: "Copy", from: joiner, to: joiner, epoch, left: left - 1 } : { type: "Report", from: joiner, to: master, epoch }));
  m.action("Fail", { part: [1, 2, 3, 4, 5, 6] }, (s, { part }) => s.get(failure) === 0 && s.set(failure, part));
  m.action("Cancel", (s) => {
    const old = s.get(view);
    return old.isWaiting && s.get(failure) === 6 && s.spend(cancels).set(view, old.merge({ epoch: old.epoch + 1, isWaiting: false }));
  });
  m.receive("OnReport", net, "Report", (s, { epoch }) => {
    const old = s.get(view);
    if (epoch !== old.epoch || !old.isWaiting) return s;
    return s.set(view, old.merge({ epoch: epoch + 1, isWaiting: false, admitted: old.admitted + 1 }));
  });`);

type View = { epoch: number; isWaiting: boolean; admitted: number };

function master(checksEpoch: boolean, seed: number): FollowOptions<unknown, View> {
  return {
    start: () => ({ epoch: 1, isWaiting: false, admitted: 0 }),
    step(view, { action, received: [message] }) {
      const admits =
        action === "OnReport" && view.isWaiting && (!checksEpoch || message.epoch === view.epoch);
      if (action === "Ask") view.isWaiting = true;
      if (admits) view.admitted++;
      if (admits || action === "Cancel") Object.assign(view, { epoch: view.epoch + 1, isWaiting: false });
    },
    read: (view) => ({ view }),
    walks: 30,
    seed,
  };
}

test.each([1, 2, 5])("a master that accepts a report of an old epoch fails with seed %i", async (seed) => {
  await expect(assertFollows(spec, master(false, seed))).rejects.toThrow(/^After step \d+, OnReport/);
});

test("the correct master passes", async () => {
  expect((await assertFollows(spec, master(true, 1))).missed).toEqual({ actions: [], goals: [], guards: [] });
});

test("the further walks are at most as many as the numbered ones, keep to maxDepth, and repeat", async () => {
  const words = specWith(`
    const word = m.cell("word", "");
    m.action("Type", { letter: [..."abcdefgh"] }, (s, { letter }) => s.set(word, s.get(word) + letter));`);
  const { traces } = await passingTraces(words, { walks: 4, maxDepth: 5 });
  expect(traces.map(({ steps }) => steps.length)).toEqual(Array(8).fill(5));
  expect((await passingTraces(words, { walks: 4, maxDepth: 5 })).traces).toEqual(traces);
});

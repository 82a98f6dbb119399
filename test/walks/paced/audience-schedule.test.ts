/** The schedule in which one node acts at a time, and only its audience hears it. */
import { expect, test } from "vitest";
import { ModelSystem } from "../../../src/walks/model-system.ts";
import { AudienceSchedule } from "../../../src/walks/paced/audience-schedule.ts";
import { Random } from "../../../src/walks/random.ts";
import { walk } from "../../../src/walks/walk.ts";
import { modelOf, reusedMemory } from "../../support/engine.ts";

test("a first step is mostly heard by a bare majority, and a second often by no other node", () => {
  const model = modelOf((m) => {
    const nodes = m.orderedIds("node", 5);
    const said = m.cell("said", 0);
    const net = m.network("net", nodes, { kind: "bag" });
    m.action("Say", { i: nodes }, (s, { i }) => {
      const messages = nodes.others(i).map((to) => ({ from: i, to, word: s.get(said) }));
      return s.get(said) < 9 && s.set(said, s.get(said) + 1).send(net, messages);
    });
    m.receive("Hear", net, (s) => s);
  });
  const system = new ModelSystem(model, reusedMemory(model), {
    properties: null,
    deadlock: false,
    known: [],
  });
  const hearers = Array.from({ length: 100 }, (_, seed) => {
    const empty = { start: 0, steps: [], failure: null };
    const { steps } = walk(system, new AudienceSchedule(new Random(1, seed)), empty, 12);
    const [, first, second] = steps
      .map(({ choice }) => choice.instance.words[0][0])
      .join("")
      .split("S");
    return { first: first.length, second: second.length };
  });
  expect(hearers.filter(({ first }) => first === 2).length).toBeGreaterThan(70);
  expect(hearers.filter(({ second }) => second === 0).length).toBeGreaterThan(15);
});

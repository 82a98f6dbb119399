/** Faults that a walk on a library aims at rare steps. */
import { expect, test } from "vitest";
import { Aim } from "../../../src/walks/live/aim.ts";
import { Random } from "../../../src/walks/random.ts";
import type { Choice, System, WalkStep } from "../../../src/walks/system.ts";

const RESTARTS = [0, 1, 2].map(
  (node): Choice => ({
    instance: { ordinal: node, kind: 0, role: "fault", from: node, to: node, words: ["Restart"] },
    message: -1,
    content: 0,
  }),
);

function stepOf(choice: Choice, isFault: boolean): WalkStep<number> {
  return {
    choice,
    outcome: 0,
    to: 0,
    node: choice.instance.from,
    isFault,
    spendsBudget: false,
    threw: false,
  };
}

/** A state is the number of a step. Only step 20 is of another kind, and concerns node 2. */
const system: System<number> = {
  nodes: ["n1", "n2", "n3"],
  instances: RESTARTS.map(({ instance }) => instance),
  starts: [0],
  choicesOf: (_, instance) => [RESTARTS[instance.ordinal]],
  choices: () => [...RESTARTS],
  steps: (_, choice) => [stepOf(choice, true)],
  traitsOf: (at) => [at === 20 ? { kind: "snapshot", node: 2 } : { kind: "append", node: 0 }],
  check: () => "inside",
  checkEnd: () => null,
};

test("some walks inject a fault at the node of a rare step, and none does so elsewhere", () => {
  const faults: string[] = [];
  for (let walk = 0; walk < 200; walk++) {
    const aim = new Aim(new Random(1, walk));
    for (let at = 0; at < 40; at++) {
      aim.note(system, at, stepOf(RESTARTS[0], false));
      const fault = aim.fault(system, at, RESTARTS);
      if (fault !== null) faults.push(`node ${fault.node} after step ${at}`);
    }
  }
  expect([...new Set(faults)]).toEqual(["node 2 after step 20"]);
  expect(faults.length).toBeLessThan(50);
});

/** The selections and expectations under which a stall counts. */
import { afterAll, expect, test } from "vitest";
import { Scratch } from "../../cli/binary.ts";
import { type CheckOptions, checked } from "../../support/check.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());

/** The candidate campaigns forever after its peer has crashed. If it may give up, a search can prove the stall. */
const file = scratch.write(
  "election.ts",
  `import { defineSpec, flag } from "dscheck";
  export default defineSpec({
    name: "election",
    parameters: { givesUp: flag({ default: false }) },
    model(m, p) {
      const isPeerUp = m.cell("isPeerUp", true);
      const role = m.cell("role", "candidate");
      const data = m.cell("data", 0);
      const elections = m.budget("elections", 2);
      m.action("Crash", (s) => s.set(isPeerUp, false));
      m.action("Write", { k: [1, 2, 3] }, (s, { k }) => s.get(data) < 300 && s.set(data, s.get(data) * 3 + k));
      if (p.givesUp) m.action("GiveUp", (s) => s.get(data) === 777 && s.set(role, "idle"));
      m.action("Campaign", (s) =>
        s.get(role) === "candidate" && s.spend(elections).set(role, s.get(isPeerUp) ? "leader" : "candidate"));
      m.fair("weak", ["Campaign"]);
      m.eventually("Elected", (s) => s.get(role) === "leader");
      m.eventually("Counted", (s) => s.get(data) >= 0);
      m.guarantees(["Elected"]);
    },
  });`,
);

const simulated = (options: CheckOptions) =>
  checked(file, { simulate: true, maxStates: 1000, workers: 1, ...options });

test.each([
  ["no-progress:Elected", 0],
  ["no-progress:Counted", 1],
])(
  "a proof of the stall of Elected gives --expect %s the exit code %i",
  { tags: "costly" },
  async (outcome, exitCode) => {
    const options = { set: { givesUp: true }, requireProgress: true, deadlock: false };
    const report = await simulated({ ...options, expect: outcome });
    expect(report).toMatchObject({ exitCode, violations: [{ kind: "temporal", property: "Elected" }] });
  },
);

test("the stall of a guarantee fails --only guarantees, as it fails --property", async () => {
  expect(await simulated({ only: "guarantees", deadlock: false })).toMatchObject({
    exitCode: 17,
    violations: [{ property: "Elected" }],
  });
});

/** Several calls of `m.fair()` may name one action, if one of them implies the others. */
import { expect, test } from "vitest";
import { defineSpec, type Model } from "../../../src/index.ts";

function fairnessAfter(declare: (m: Model) => void): string[] {
  const spec = defineSpec({
    name: "lamp",
    model(m) {
      const isOn = m.cell<boolean>("isOn", false);
      m.action("On", (s) => s.set(isOn, true));
      m.action("Off", (s) => s.set(isOn, false));
      m.fair("weak", ["On", "Off"]);
      declare(m);
    },
  });
  return spec.instantiate({}).fairness.map(({ strength, actions }) => `${strength} ${actions}`);
}

test("a repeated fairness changes nothing", () => {
  expect(fairnessAfter((m) => m.fair("weak", "On"))).toEqual(["weak On,Off"]);
});

test("strong fairness replaces weak fairness, in either order", () => {
  const declare = (m: Model): void => {
    m.fair("strong", "On");
    m.fair("weak", "On");
  };
  expect(fairnessAfter(declare)).toEqual(["weak Off", "strong On"]);
});

test.each(["action", "group"] as const)("a further fairness per %s is refused", (per) => {
  expect(() => fairnessAfter((m) => m.fair("strong", "On", { per }))).toThrow("names the action On twice");
});

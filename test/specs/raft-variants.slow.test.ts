/** A sample of test/nightly/raft-variants.test.ts: generated variants have the same verdicts without the reductions. */
import { describe, expect, test } from "vitest";
import { Server } from "../../specs/raft/server.ts";
import { variantsOf } from "../support/raft-variants/generate.ts";
import { compare } from "../support/raft-variants/search.ts";
import { SETTINGS } from "../support/raft-variants/settings.ts";

const generated = (name: string) => {
  const setting = SETTINGS.find((one) => one.name === name)!;
  return { ...setting, variants: variantsOf(setting) };
};
const [small, large] = [generated("three-servers"), generated("two-leaders")];

test("the variants read every field of a server", () => {
  const fields = large.variants.map(({ field }) => field);
  expect(fields).toEqual(expect.arrayContaining(Object.keys(Server().toObject())));
});

describe.each([
  ["isQuorum gives true if awaiting <= 0", "QuorumHoldsCommitted"],
  ["appended gives without the last", "StateMachineSafety"],
  ["following gives without log", "StateMachineSafety"],
])("%s", (wanted, property) => {
  const { replace } = small.variants.find(({ name }) => name === wanted)!;

  test("violates the property with and without the reductions", { tags: "costly" }, () => {
    const { outcome, violated } = compare(replace, small.values);
    expect([outcome, violated]).toEqual(["same", expect.arrayContaining([property])]);
  });

  test("makes the comparison fail if it keeps the reduction sending", { tags: "costly" }, () => {
    const { outcome, hidden } = compare(replace, small.values, { keeps: { sending: [] } });
    expect([outcome, hidden]).toEqual(["differs", expect.arrayContaining([property])]);
  });
});

describe.each([
  { ...small, step: 41 },
  { ...large, step: 131 },
])("$name", ({ values, variants, step }) => {
  test.each(variants.filter((_, at) => at % step === 1))("$name", { tags: "costly" }, ({ replace }) => {
    const compared = compare(replace, values);
    expect(compared.outcome, JSON.stringify(compared)).not.toBe("differs");
  });
});

describe("a server that refuses pre-votes during its own round", () => {
  const { values, variants } = generated("preVote");
  const refusingIf = (condition: string) =>
    compare(
      variants.find(({ name }) => name === `grantsPreVote gives false if ${condition}`)!.replace,
      values,
    );

  test("can block all elections", () => {
    expect(refusingIf("preVotes > 0")).toMatchObject({ outcome: "same", violated: ["Availability"] });
  });

  test("blocks nothing if it refuses only when it has won that round", () => {
    expect(refusingIf("preVotes > 1")).toMatchObject({ outcome: "same", violated: [] });
  });
});

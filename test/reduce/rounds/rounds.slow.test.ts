/** `m.rounds` on Paxos and on random specs. */
import { describe, expect, test } from "vitest";
import { compareRounds, seedsFrom } from "../compare.ts";
import { searched } from "../reduced.ts";
import { modelOfRow } from "../rows.ts";
import { randomRounds } from "./random-rounds.ts";

describe("Paxos", () => {
  const paxos = async (bug: string) =>
    searched(await modelOfRow({ spec: "plain/paxos.ts", parameters: { bug } }));

  test("holds with rounds", async () => {
    expect(await paxos("none")).toMatchObject({ hasRounds: true, violations: [] });
  });

  test("a bug within the order of rounds is found with them", async () => {
    expect(await paxos("votes-ignored")).toMatchObject({
      hasRounds: true,
      violations: [{ property: "Agreement" }],
    });
  });

  test("a bug that needs a stale message is found without them", async () => {
    expect(await paxos("promise-broken")).toMatchObject({
      roundsOff: expect.stringContaining("action HandleAccept has an effect"),
      violations: [{ property: "Agreement" }],
    });
  });
});

test("wherever rounds apply to a random spec, they keep all combinations of records and histories", {
  tags: "costly",
}, () => {
  const applied = seedsFrom(1, 6).filter((seed) => compareRounds(() => randomRounds(seed), seed));
  expect(applied.length).toBeGreaterThan(1);
});

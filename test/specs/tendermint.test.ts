/** Tendermint with free votes, beside a TLA+ version in which the faulty nodes' votes are messages. */
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { check } from "../../dist/index.js";
import tendermint from "../../specs/tendermint.ts";
import { Scratch } from "../cli/binary.ts";
import { explore } from "../support/engine.ts";

const fixture = (file: string): string =>
  readFileSync(new URL(`../fixtures/tendermint/${file}`, import.meta.url), "utf8");

// TLC counted these for one round. Its counts for two rounds are in specs/manifest/protocols.ts.
const BY_TLC = { distinct: 572, generated: 1558 };

test("one round has the states that TLC counts in the TLA+ version", () => {
  const model = tendermint.instantiate(tendermint.resolve({ rounds: 1 }));
  expect(explore(model, { symmetry: false })).toMatchObject({ ...BY_TLC, violations: [] });
});

test("the TLA+ version still has these states", async () => {
  const scratch = new Scratch();
  onTestFinished(() => scratch.remove());
  const file = scratch.write("Tendermint.tla", fixture("Tendermint.tla"));
  scratch.write("Tendermint.cfg", fixture("Tendermint.cfg").replace("RoundCount = 2", "RoundCount = 1"));
  expect(await check(file, { trustView: true, workers: 1 })).toMatchObject({ exitCode: 0, states: BY_TLC });
});

/**
 * Written specs for an hour: `npm run test:nightly -- written-specs`. Each run goes on from the seed that the last one stored.
 * DSCHECK_SEED begins elsewhere and stores nothing; DSCHECK_RANDOM limits the number of specs.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { keepingSeed, readNextSeed, SEED_FILE } from "../support/written/next-seed.ts";
import { sampled } from "../support/written/sample.ts";

const HOUR_MS = 3_600_000;
/** More than a run compares. Without a stored seed, the date therefore gives one that no earlier night has reached. */
const SPECS_A_DAY = 20_000;

const today = Math.floor(Date.now() / (24 * HOUR_MS));
const file = join(ROOT, SEED_FILE);
const given = process.env.DSCHECK_SEED;
const first = Number(given ?? readNextSeed(file) ?? today * SPECS_A_DAY);
const count = Number(process.env.DSCHECK_RANDOM ?? Number.POSITIVE_INFINITY);

test(`searches of written specs from ${first} on find what the oracles find`, {
  timeout: 2 * HOUR_MS,
}, async () => {
  console.log(`The first seed is ${first}.`);
  const end = Date.now() + HOUR_MS;
  const goesOn = (done: number): boolean => done < count && Date.now() < end;
  const { searched, refused } = await sampled(
    first,
    given === undefined ? keepingSeed(file, first, goesOn) : goesOn,
  );
  console.log(`${searched.length} specs were searched, ${refused} were refused.`);
  expect(refused).toBeLessThanOrEqual(searched.length / 8);
});

/** The searches that a check starts, in their order. `vitest -u` rewrites attempts.txt; read its diff as prose. */

import { createRequire } from "node:module";
import { afterAll, expect, test } from "vitest";
import type { SearchOnce } from "../../../src/check/attempts/run-attempts.ts";
import { concluded } from "../../../src/check/doubts/conclude.ts";
import type { CheckRequest } from "../../../src/check/prepare/prepare.ts";
import { judged } from "../../../src/report/conclusion.ts";
import { kindOf } from "../../../src/search/methods/search-kind.ts";
import type { SearchOptions } from "../../../src/search/options.ts";
import { type Attempt, splitsOf } from "../../../src/search/plan/plan.ts";
import type { SearchResult } from "../../../src/search/result.ts";
import { Scratch } from "../../cli/binary.ts";
import { CASES, type Case } from "./cases.ts";

const require = createRequire(import.meta.url);
const { checkHere } = require("../../../dist/check/run/in-this-process.js");
const { checkOptions } = require("../../../dist/check/options/options.js");
const { searchInThreads } = require("../../../dist/search/search.js");

const scratch = new Scratch();
afterAll(() => scratch.remove());

function inWords(options: SearchOptions, { options: { switchedOff } }: CheckRequest): string {
  const { plan } = options;
  const words = [
    kindOf(options).name,
    plan.givenUp.rounds && "without rounds",
    plan.method === "relaxed" && plan.method,
    !plan.sendsEarly && "no early sends",
    splitsOf(plan) && "split",
    plan.splits === "never" && "never split",
    plan.learned && `learned test ${plan.learned.rounds}`,
    plan.skipsIdle && "skips idle steps",
    !plan.symmetry && "no symmetry",
    ...plan.ignoreOff.map(({ network }) => `all messages of ${network}`),
    ...(switchedOff?.shortcuts ?? []).map(({ shortcut }) => `without "${shortcut}"`),
    options.statesMax !== null && `at most ${options.statesMax} states`,
  ];
  return words.filter(Boolean).join(", ");
}

function ending({ verdict, failure, states, reduce }: SearchResult): string {
  if (failure !== null)
    return failure.message
      .replace(/\S*spec\.(ts|mjs)(:\d+)*/g, "SPEC")
      .slice(0, 100)
      .trim();
  return `${verdict} with ${reduce?.sets ? `${reduce.sets.stored} sets` : `${states.distinct} states`}`;
}

async function attemptsOf({ name, text, cfg, options }: Case): Promise<string> {
  const lines = [`# ${name}`];
  const search: SearchOnce = async (spec, now, hooks) => {
    lines.push(inWords(now, (await spec.ask) as CheckRequest));
    // A tiny spec has too few tests of numberings to need a tester.
    const outcome = await searchInThreads(spec, { ownTestsMax: 0, ...now }, hooks);
    const found = outcome.abandoned ?? outcome;
    for (const { reason } of found.beganAgain ?? []) lines.push(`begins again after ${reason}`);
    lines.push(`    ${ending(judged(found))}`);
    return outcome;
  };
  if (cfg !== undefined) scratch.write("spec.cfg", cfg);
  const file = scratch.write(cfg === undefined ? "spec.ts" : "spec.tla", text);
  const checked = checkOptions({ workers: 1, deadlock: false, ...options }, "program");
  const finished = await checkHere(file, { ...checked, maySelectReduce: true }, {}, search);
  const { result, report } = concluded(finished, { isStrict: false, allowed: [] });
  // The report lists the same searches.
  expect(report.attempts).toHaveLength(lines.filter((line) => /^\w/.test(line)).length);
  const history = report.attempts.map(
    ({ method, objection }: Attempt) => method + (objection ? ` (${objection.reason})` : ""),
  );
  return [...lines, `attempts: ${history.join(", ")}`, `exit ${report.exitCode}: ${ending(result)}`, ""].join(
    "\n",
  );
}

test("each case leads to the recorded searches", { tags: "costly", timeout: 600_000 }, async () => {
  const texts = [];
  for (const one of CASES) texts.push(await attemptsOf(one));
  await expect(texts.join("\n")).toMatchFileSnapshot("attempts.txt");
});

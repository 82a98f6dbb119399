/** In each situation, the search by paths gives the result of the ordinary search, or an objection. */
import { expect, test } from "vitest";
import { explore, modelOf } from "../../support/engine.ts";
import { byPaths } from "./by-paths.ts";
import { expectSameFindings, failuresIn } from "./same-findings.ts";
import { SITUATIONS, type SituationName } from "./situations/all.ts";
import type { Situation } from "./situations/situation.ts";

test.for(Object.keys(SITUATIONS) as SituationName[])("%s", (name) => {
  const { declare, fails, objection }: Situation = SITUATIONS[name];
  const ordinary = explore(modelOf(declare), { keepGoing: true, deadlock: false, crossCheck: false });
  expect(failuresIn(ordinary)).toEqual(fails);
  // The audit's real walks could find a violation that a wrong proof has missed.
  const unaudited = byPaths(modelOf(declare), { audit: false });
  if (typeof unaudited === "string") expect(unaudited).toBe(objection);
  else expect(failuresIn(unaudited)).toEqual(fails);
  const audited = byPaths(modelOf(declare), { keepGoing: true });
  if (typeof audited === "string") expect(audited).toBe(objection);
  else expectSameFindings(audited, ordinary);
});

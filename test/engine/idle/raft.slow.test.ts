/** Idle steps can be skipped in the packaged Raft, and that hides none of its seeded bugs. */

import { expect, test } from "vitest";
import { seededChecks } from "../../../specs/manifest/raft-bugs.ts";
import raft from "../../../specs/raft.ts";
import { type Explored, explore } from "../../support/engine.ts";
import { sweepOf } from "../../support/full.ts";
import { ALL_STEPS, expectSameFindings, skipping } from "./compare.ts";

const UNAUDITED = { audit: false, crossCheck: false };

test("Raft with all its properties and with faults has fewer states and the same findings", () => {
  const declare = () => raft.instantiate(raft.resolve({ requests: 1, restart: 1, loss: 1 }));
  const found = skipping(declare(), UNAUDITED) as Explored;
  const expected = explore(declare(), { ...ALL_STEPS, ...UNAUDITED });
  expectSameFindings(found, expected);
  expect(found.distinct).toBeLessThan(expected.distinct / 2);
});

const violated = seededChecks.filter(
  ({ spec, small, counts }) => spec === "raft.ts" && small !== false && counts?.traceLength !== undefined,
);

test.each(sweepOf(5, violated))("$parameters.bug gives $expect with the recorded length", (row) => {
  const model = raft.instantiate(raft.resolve({ ...row.parameters, ...row.faults }));
  const found = skipping(model, { ...UNAUDITED, keepGoing: false, properties: row.properties ?? null });
  expect(found).toHaveProperty("violations");
  const [first] = (found as Explored).violations;
  expect([`violated:${first.property}`, first.trace.length - 1]).toEqual([
    row.expect,
    row.counts?.traceLength,
  ]);
});

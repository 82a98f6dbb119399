/**
 * Today's packaged Raft specs beside those of release 0.1.0, with the same parameters. Counts differ where the released model
 * was corrected. A check that held still holds, and still has all its properties.
 */
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { frozen } from "../../scripts/frozen/releases.js";
import disruption from "../../specs/raft-disruption.ts";
import members from "../../specs/raft-members.ts";
import preVote from "../../specs/raft-pre-vote.ts";
import { STOP } from "../../src/engine/stop.ts";
import type { Spec } from "../../src/spec/define-spec.ts";
import type { ParameterValue } from "../../src/spec/parameters.ts";
import { type Explored, explore } from "../support/engine.ts";

type AnySpec = Pick<Spec, "name" | "resolve" | "instantiate">;
type Values = Readonly<Record<string, ParameterValue>>;

const search = (spec: AnySpec, values: Values): Explored =>
  explore(spec.instantiate(spec.resolve(values)), { audit: false, crossCheck: false });

const failures = ({ violations }: Explored): string[] => violations.map(({ property }) => property);
const names = ({ properties }: Explored): string[] => properties.map(({ name }) => name);

/** These files are the same in 0.1.0-pre.2 and 0.1.0. */
async function released({ name }: AnySpec): Promise<AnySpec> {
  const url = pathToFileURL(frozen(`0.1.0-pre.2/specs/${name}.ts`));
  return ((await import(/* @vite-ignore */ url.href)) as { default: AnySpec }).default;
}

const DEMOTION = { nodes: 2, founders: 2, requests: 0, pending: "one", does: "demote-itself" };
const AT_COMMIT = { nodes: 2, founders: 2, pending: "one", does: "remove-itself", effective: "commit" };
const REMOVAL = { requests: 0, pending: "one", effective: "commit", maxElections: 1, crash: 1 };

test.each<[reason: string, spec: AnySpec, values: Values, before: number, now: number]>([
  ["pre-vote asks at each timeout, and refusals tell the term", preVote, { nodes: 2 }, 124, 266],
  ["a demoted leader stands until it knows of the commit", members, DEMOTION, 51, 61],
  ["effective=commit is not asked for Availability", members, AT_COMMIT, 164, 200],
  [
    "a leader that commits a removal goes by it at once, and sends the removed server nothing",
    members,
    REMOVAL,
    1757,
    1145,
  ],
  ["raft-disruption has the same states", disruption, {}, 6, 6],
])("%s", async (_, spec, values, before, now) => {
  const [old, today] = [search(await released(spec), values), search(spec, values)];
  for (const found of [old, today]) expect([found.stop, failures(found)]).toEqual([STOP.none, []]);
  expect(names(today)).toEqual(expect.arrayContaining(names(old)));
  expect(names(today).includes("Availability")).toBe(values.effective !== "commit");
  expect([old.distinct, today.distinct]).toEqual([before, now]);
});

test("the released rule for a demoted leader leaves no server that can win", () => {
  expect(failures(search(members, { ...DEMOTION, stands: "voters" }))).toEqual(["Availability"]);
});

test("effective=commit violates Availability when it is asked for", () => {
  expect(failures(search(members, { ...AT_COMMIT, askAvailability: true }))).toEqual(["Availability"]);
});

test("a single server with pre-vote is elected, where the release reported a deadlock", async () => {
  expect(failures(search(await released(preVote), { nodes: 1 }))).toEqual(["deadlock"]);
  expect(failures(search(preVote, { nodes: 1 }))).toEqual([]);
});

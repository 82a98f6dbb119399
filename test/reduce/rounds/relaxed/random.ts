/** Compares the relaxed search with a bounded ordinary search, on random protocols. */
import { expect } from "vitest";
import type { AddedBehaviour } from "../../../../src/search/methods/relaxed.ts";
import { ordinary, tracedIn } from "../../agreement.ts";
import { chooser, type Watch } from "../../combinations/watch.ts";
import { type Reduced, reduced } from "../../reduced.ts";
import { type Plan, protocol } from "./random-protocol.ts";

const BOUNDED = { roundCount: 4, statesMax: 4000 };
const BOXES_MAX = 1500;

/** With more memory, each trace spends its time on clearing caches. */
const MEMORY_BYTES = 2 ** 27;

const RULES: readonly AddedBehaviour[] = [
  "lasting-messages",
  "early-sends",
  "stale-answers",
  "opening-deliveries",
  "jumps",
  "any-amounts",
  "placements",
];

interface Comparison {
  /** Why the protocol has got no verdict; null if it was compared. */
  readonly refusal: string | null;
  readonly rules: Set<AddedBehaviour>;
  /** The forbidden combinations that have got a real trace. */
  readonly traced: string[];
  /** The forbidden combinations without a verdict, each with the reason. */
  readonly undecided: string[];
}

/** Returns the search, or the reason why it has no verdict. Every fifth protocol gets the audit. */
function relaxedSearch(plan: Plan, watch: Watch, sendsEarly = true): Reduced | string {
  const found = reduced(protocol(plan, watch), {
    first: { method: "relaxed", sendsEarly },
    audit: plan.seed % 5 === 0,
    statesMax: BOXES_MAX,
    memoryBytesMax: MEMORY_BYTES,
  });
  if (typeof found === "string") return found;
  const isOpen = found.properties.every(({ verdict }) => verdict === "undecided");
  return isOpen && found.distinct >= BOXES_MAX ? "the search is too large" : found;
}

function collecting(combinations: Set<string>): Watch {
  return (property, text) => combinations.add(`${property} ${text}`).size > 0;
}

function reachableIn(plan: Plan): string[] {
  const reachable = new Set<string>();
  ordinary(protocol(plan, collecting(reachable), BOUNDED.roundCount), { statesMax: BOUNDED.statesMax });
  return [...reachable];
}

function expectAllSeen(plan: Plan, reachable: readonly string[], sendsEarly: boolean): Reduced | string {
  const seen = new Set<string>();
  const found = relaxedSearch(plan, collecting(seen), sendsEarly);
  if (typeof found === "string") return found;
  const subject = `${JSON.stringify(plan)} early sends: ${sendsEarly}`;
  expect(
    found.properties.filter(({ verdict }) => verdict !== "holds"),
    subject,
  ).toEqual([]);
  expect(
    reachable.filter((one) => !seen.has(one)),
    `missed by ${subject}`,
  ).toEqual([]);
  return found;
}

/** A property also sees supposed states, so only a forbidden combination shows that a failure is reported. */
function expectNoPass(plan: Plan, forbidden: string, { rules, traced, undecided }: Comparison): void {
  const found = relaxedSearch(plan, (property, text) => `${property} ${text}` !== forbidden);
  if (typeof found === "string") {
    undecided.push(`${forbidden}: ${found}`);
    return;
  }
  expect(tracedIn(found), `${JSON.stringify(plan)} without ${forbidden}`).toEqual(forbidden.split(" ", 1));
  traced.push(forbidden);
  for (const rule of found.relaxed!.added!) rules.add(rule);
}

/** Forbids the deepest combination and some others, one at a time. */
export function compareRelaxed(plan: Plan, forbiddenCount: number): Comparison {
  const reachable = reachableIn(plan);
  const found = expectAllSeen(plan, reachable, true);
  if (typeof found === "string") return { refusal: found, rules: new Set(), traced: [], undecided: [] };
  const comparison: Comparison = {
    refusal: null,
    rules: new Set(found.relaxed!.added),
    traced: [],
    undecided: [],
  };
  if (comparison.rules.has("early-sends")) expectAllSeen(plan, reachable, false);
  const choose = chooser(plan.seed);
  const forbidden = Array.from(
    { length: forbiddenCount },
    (_, at) => reachable.at(at === 0 ? -1 : choose(`forbidden ${at}`, reachable.length))!,
  );
  for (const one of new Set(forbidden)) expectNoPass(plan, one, comparison);
  return comparison;
}

/** Also expects that each rule was used, and that few searches had no verdict. Returns the counts and the reasons as a text. */
export function expectRelaxedAgreement(plans: readonly Plan[], forbiddenCount: number): string {
  const all = plans.map((plan) => compareRelaxed(plan, forbiddenCount));
  const compared = all.filter(({ refusal }) => refusal === null);
  const using = (rule: AddedBehaviour): Comparison[] => compared.filter(({ rules }) => rules.has(rule));
  const countOf = (some: readonly Comparison[], kind: "traced" | "undecided"): number =>
    some.flatMap((one) => one[kind]).length;
  const line = (name: string, some: readonly Comparison[]): string =>
    `${name}: ${some.length} protocols, ${countOf(some, "traced")} traces, ${countOf(some, "undecided")} without a verdict`;
  const counts = [line(`of ${all.length}`, compared), ...RULES.map((rule) => line(rule, using(rule)))].join(
    "\n",
  );
  expect(
    RULES.filter((rule) => using(rule).length === 0),
    counts,
  ).toEqual([]);
  expect(compared.length, counts).toBeGreaterThan(0.75 * all.length);
  expect(countOf(compared, "undecided"), counts).toBeLessThan(0.1 * countOf(compared, "traced"));
  const reasons = all.flatMap(({ refusal, undecided }, at) =>
    (refusal === null ? undecided : [refusal]).map((reason) => `seed ${plans[at].seed}: ${reason}`),
  );
  return [counts, ...reasons].join("\n");
}

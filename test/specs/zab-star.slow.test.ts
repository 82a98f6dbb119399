/** specs/plain/zab-star.ts agrees with the other specs of Zab. test/nightly/zab-variants.test.ts has larger models. */
import { describe, expect, test } from "vitest";
import { zabStarChecks } from "../../specs/manifest/zab-star.ts";
import star from "../../specs/plain/zab-star.ts";
import { dscheck } from "../cli/binary.ts";
import { compareViolation } from "../reduce/rows.ts";
import { sweepOf } from "../support/full.ts";
import {
  type Edit,
  expectSameAsPlain,
  firstFailuresOfStar,
  reachedByFull,
  reachedByPlain,
  reachedByStar,
} from "../support/zab-star.ts";

const DISCOVERY = { nodes: 3, maxEpoch: 1, requests: 0 };

test("both elections reach the epochs, histories and deliveries of plain/zab.ts", { tags: "costly" }, () => {
  expectSameAsPlain({ nodes: 3, maxEpoch: 2, requests: 1 }, 458);
});

describe("the same mistake violates the same guarantees in both layouts", { tags: "costly" }, () => {
  const MISTAKES: readonly (readonly [mistake: string, guarantees: string[], plainAndStar: Edit[]])[] = [
    [
      "a leader forgets all histories",
      ["PrimaryIntegrity", "TotalOrderAndAgreement"],
      [
        ["history: bestOffer.history,", "history: List(),"],
        ["const { epoch } = s.get(centre);", "$& history = List();"],
      ],
    ],
    [
      "a leader invents a first transaction",
      ["Integrity", "LocalPrimaryOrder", "GlobalPrimaryOrder"],
      [
        ["history: bestOffer.history,", "history: List([902]),"],
        ["const { epoch } = s.get(centre);", "$& history = List([902]);"],
      ],
    ],
  ];
  const guaranteesAmong = (names: Set<string>) =>
    [...names].filter((name) => /Integrity|Order|OneLeader/.test(name)).sort();

  test.for(MISTAKES)("%s", ([, guarantees, [inPlain, inStar]]) => {
    const size = { nodes: 2, maxEpoch: 2, requests: 2 };
    const violated = guaranteesAmong(reachedByStar(size, [inStar]).violated);
    expect(violated).toEqual(expect.arrayContaining(guarantees));
    expect(violated).toEqual(guaranteesAmong(reachedByPlain(size, [inPlain]).violated));
  });
});

test.for([
  ["OneLeaderPerEpoch", ['me.set("delivered", last)', '$&.set("currentEpoch", now.epoch + 1)']],
  ["FreshZxid", ['.set(centre, now.set("history", history))', ""]],
] as const)("%s fails if a leader's own step leads to a reused zxid", ([property, edit]) => {
  expect(reachedByStar({ nodes: 2, maxEpoch: 1, requests: 1 }, [edit]).violated).toContain(property);
});

describe("a free election reports a change that its ordering does not cover", () => {
  test.for<[failure: string, change: string, ...Edit]>([
    ["AcceptedEpochNeverFalls", "no promise", "if (epoch < me.acceptedEpoch) return leave(s, me);", ""],
    ["AcceptedEpochNeverFalls", "a forgotten promise", 'me.set("role", role)', '$&.set("acceptedEpoch", 0)'],
    ["ObeysOnlyAcceptedEpoch", "a promise that is not stored", "rules.promised(me, epoch)", "me"],
    ["NEWEPOCH", "a promise with more data", "rules.promised(me, epoch)", '$&.set("currentEpoch", epoch)'],
  ])("%s fails with %s", ([failure, , ...edit]) => {
    const values = { ...DISCOVERY, maxEpoch: 2, election: "free" };
    expect(firstFailuresOfStar(values, edit)).toEqual([failure]);
  });
});

describe("the seeded bugs", () => {
  const rows = zabStarChecks.filter(({ parameters }) => parameters?.bug !== undefined);

  test("each have a row in the manifest", () => {
    expect(["none", ...rows.map(({ parameters }) => parameters?.bug)]).toEqual(star.parameters.bug.choices);
  });

  test.for(sweepOf(4, rows))("are found on three servers too: $parameters.bug", async (row) => {
    expect(await compareViolation({ ...row, parameters: { ...row.parameters, nodes: 3 } })).toBeNull();
  });
});

describe("counting a repeated promise", () => {
  const failsInFull = (election: string, lazy: boolean): boolean =>
    reachedByFull({
      ...DISCOVERY,
      restart: 0,
      disconnect: 2,
      equalEpoch: "counted",
      election,
      lazy,
    }).violated.has("LeadershipEver");

  test.for([
    ["oracle", false],
    ["free", true],
  ] as const)(
    "has the verdict of zab.ts with lazy=true and election=%s",
    { tags: "costly" },
    ([election, fails]) => {
      const { violated } = reachedByStar({ ...DISCOVERY, election, bug: "equal-epoch-counted" });
      expect([violated.has("OneLeaderPerEpoch"), failsInFull(election, true)]).toEqual([fails, fails]);
    },
  );

  test("is harmless if a leader notices each disconnect at once", () => {
    expect(failsInFull("free", false)).toBe(false);
  });
});

describe("the command", () => {
  function run(words: string): { code: number | null; text: string } {
    const { code, stdout, stderr } = dscheck([...words.split(" "), "--workers", "1"]);
    return { code, text: (stdout + stderr).replace(/\s+/g, " ") };
  }

  test("names the faults and the assumption in its report", { tags: "costly" }, () => {
    const { code, text } = run(
      "specs/plain/zab-star.ts --reduce --strict --set election=free --faults restart=any",
    );
    expect(text).toContain("any number of disconnects and restarts");
    expect(text).toContain("Assumed but not checked: ordering the steps by leader hides no violation");
    expect(code).toBe(0);
  });

  test("refuses a number of faults", () => {
    expect(run("specs/plain/zab-star.ts --faults restart=1").text).toContain(
      "to count faults, use plain/zab.ts",
    );
  });

  test.for(["plain/zab.ts", "zab.ts"])("points from a large search of %s to the star", (spec) => {
    const { text } = run(`specs/${spec} --nodes 5 --max-states 10 --no-audit`);
    expect(text).toMatch(/Next .*dscheck\/specs\/plain\/zab-star\.ts with --reduce/);
  });
});

/** specs/plain/zab-star.ts agrees with specs/zab.ts. test/nightly/zab-variants.test.ts has larger models. */
import { describe, expect, test } from "vitest";
import { zabStarChecks } from "../../specs/manifest/zab-star.ts";
import star from "../../specs/plain/zab-star.ts";
import { dscheck } from "../cli/binary.ts";
import { compareViolation } from "../reduce/rows.ts";
import { sweepOf } from "../support/full.ts";
import {
  type Edit,
  expectSameAsFull,
  firstFailuresOfStar,
  reachedByFull,
  reachedByStar,
  violatedInFull,
} from "../support/zab-star.ts";

const DISCOVERY = { nodes: 3, maxEpoch: 1, requests: 0 };

test("both elections reach the epochs, histories and deliveries of zab.ts", { tags: "costly" }, () => {
  expectSameAsFull({ nodes: 3, maxEpoch: 2, requests: 1 }, 458);
});

// The two specs state their guarantees differently, so a mistake need not violate those of the same name.
test.for([
  {
    mistake: "forgets all histories",
    history: "[]",
    inStar: ["PrimaryIntegrity", "TotalOrderAndAgreement"],
    inFull: "CommittedStable",
  },
  {
    mistake: "invents a first transaction",
    history: "[902]",
    inStar: ["Integrity", "LocalPrimaryOrder", "GlobalPrimaryOrder", "PrimaryIntegrity"],
    inFull: "LocalPrimaryOrder",
  },
])("a leader that $mistake violates guarantees of both specs", { tags: "costly" }, async (row) => {
  const size = { nodes: 2, maxEpoch: 2, requests: 2 };
  const ofStar: Edit = ["const { epoch } = s.get(centre);", `$& history = List(${row.history});`];
  const ofFull: Edit = [
    "const leader = me.merge({",
    `best = { history: best.history.clear().concat(${row.history}) }; $&`,
  ];
  expect([...reachedByStar(size, [ofStar]).violated]).toEqual(expect.arrayContaining(row.inStar));
  expect(await violatedInFull(size, ofFull, row.inFull)).toContain(row.inFull);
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
      "specs/plain/zab-star.ts --reduce --no-deadlock --strict --set election=free --faults restart=any",
    );
    expect(text).toContain("any number of disconnects and restarts");
    expect(text).toContain("Assumed but not checked: ordering the steps by leader hides no violation");
    expect(code).toBe(0);
  });

  test("refuses a number of faults", () => {
    expect(run("specs/plain/zab-star.ts --faults restart=1").text).toContain("to count faults, use zab.ts");
  });

  test("points from a large search of zab.ts to the star", () => {
    const { text } = run("specs/zab.ts --nodes 5 --max-states 10 --no-audit");
    expect(text).toMatch(/Next .*dscheck\/specs\/plain\/zab-star\.ts with --reduce/);
  });
});

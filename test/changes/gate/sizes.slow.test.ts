/** The further sizes of a check that names no size, and the sizes that `dscheck describe` lists. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { CheckConfig } from "../../../src/changes/gate/config.ts";
import type { SpecCheck } from "../../../src/spec/checks.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { Repository } from "./repository.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const repository = new Repository(scratch, "sizes");

const LONG = { name: "long", parameters: { most: 3 } };
const WIDE = { name: "wide", parameters: { nodes: 4 } };
const UNNAMED = { parameters: { nodes: 1, most: 2 }, only: "safety" } as const;
const ALL = { name: "count" } as const;

const AS_FOR_USERS = { DSCHECK_ONE_MODEL: "" };

/** The spec counts to nodes * most. Its bug shows only above 2. */
function write(
  entries: readonly SpecCheck[],
  checks: readonly Partial<CheckConfig>[] = [ALL],
  more = "",
): void {
  repository.write(
    "count.ts",
    `import { defineSpec, flag, integer } from "dscheck";
export default defineSpec({
  name: "count",
  parameters: {
    nodes: integer({ default: 2, min: 1, max: 9, meaning: "nodes" }),
    most: integer({ default: 1, min: 1, max: 9, meaning: "steps of a node" }),
    bug: flag({ default: false, meaning: "a bug" }),
  },
  checks: ${JSON.stringify(entries)}, ${more}
  model(m, p) {
    const count = m.cell("count", 0);
    m.action("Add", {}, (s) => (s.get(count) < p.nodes * p.most ? s.set(count, s.get(count) + 1) : undefined));
    if (p.most === 4) m.action("Never", {}, (s) => (s.get(count) < 0 ? s.set(count, 0) : undefined));
    m.final("Done", (s) => s.get(count) === p.nodes * p.most);
    m.invariant("Low", (s) => s.get(count) <= (p.bug ? 2 : 99));
  },
});`,
  );
  const config = JSON.stringify({ checks: checks.map((check) => ({ spec: "count.ts", ...check })) });
  repository.write(
    "dscheck.config.ts",
    `import { defineConfig } from "dscheck"; export default defineConfig(${config});`,
  );
}

interface Document {
  readonly checks: readonly {
    name: string;
    asExpected: boolean | null;
    cached: boolean;
    command: string;
    sizes?: readonly { role: string; label: string; outcome: string }[];
  }[];
  readonly changes: readonly { change: string; name: string; isWeaker: boolean }[];
}

function ci(...words: string[]): Document {
  const { stdout, stderr } = repository.ci([...words, "--workers", "1", "--format", "json"], AS_FOR_USERS);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

function entriesOf({ sizes = [] }: Document["checks"][number]): string[] {
  return sizes.flatMap(({ role, label, outcome }) => (role === "declared" ? `${label}: ${outcome}` : []));
}

const BUGGY = { ...ALL, parameters: { bug: true } };

test("a check that names only a flag fails in another size, although a pass of one model is cached", () => {
  write([LONG], [BUGGY]);
  expect(repository.ci(["--workers", "1"]).code).toBe(0);
  const { code, stdout } = repository.ci(["--workers", "1"], AS_FOR_USERS);
  expect(code).toBe(1);
  expect(stdout).toMatch(/violated \(\d states\): nodes=2, most=3 \(long\)/);
  expect(stdout).toContain(`This result is for the size "long": nodes=2, most=3.`);
  expect(ci().checks).toMatchObject([
    { asExpected: false, cached: true, command: expect.stringMatching(/most=3 .*--one-model$/) },
  ]);
});

test.each<Partial<CheckConfig>>([
  { oneModel: true },
  { parameters: { bug: true, nodes: 2 } },
  { counts: { distinct: 3 } },
])("a check with %j searches one model", (fields) => {
  write([LONG], [{ ...BUGGY, ...fields }]);
  const [check] = ci().checks;
  expect([check.asExpected, check.sizes]).toEqual([true, undefined]);
});

test.each<Partial<CheckConfig>>([{ oneModel: false }, { sizes: "all" }])(
  "with %j, the check's values fill in what an entry leaves open",
  (fields) => {
    write([LONG, WIDE, UNNAMED], [{ ...ALL, ...fields, parameters: { nodes: 3, most: 2 } }]);
    expect(entriesOf(ci().checks[0])).toEqual([
      "nodes=3, most=3: holds",
      "nodes=4: skipped",
      "nodes=1: holds",
    ]);
  },
);

test("an entry with maxStates only looks for a bug", () => {
  write([{ ...LONG, maxStates: 2 }]);
  const [check] = ci().checks;
  expect([check.asExpected, entriesOf(check)]).toEqual([true, ["nodes=2, most=3: nothing-found"]]);
});

test("an allowance needs only one size that has its action", () => {
  const entries = [{ parameters: { most: 4 } }];
  write(entries);
  expect(repository.ci(["--workers", "1"], AS_FOR_USERS).stdout).toContain("never-enabled:Never");
  write(entries, [{ ...ALL, allow: { neverEnabled: ["Never"] } }]);
  const { code, stdout } = repository.ci(["--workers", "1", "--no-cache"], AS_FOR_USERS);
  expect([code, stdout]).toEqual([0, expect.not.stringContaining("allow.")]);
  write(entries, [{ ...ALL, allow: { neverEnabled: ["Nevr"] } }]);
  expect(repository.ci(["--no-cache"], AS_FOR_USERS)).toMatchObject({
    code: 151,
    stderr: expect.stringContaining("no action named Nevr"),
  });
});

test.each<[string, Partial<CheckConfig>]>([
  ["expect applies to one model", { oneModel: false, expect: "violated" }],
  ["maxDepth applies to one model", { sizes: "all", maxDepth: 3 }],
  ["counts needs one model", { oneModel: false, counts: { distinct: 1 } }],
  ["a TLA+ spec needs one model", { oneModel: false, spec: "Count.tla" }],
  ['"sizes" is another name for oneModel: false', { sizes: "all", oneModel: true }],
])("one line says: %s", (message, check) => {
  repository.write("Count.tla", "");
  write([LONG], [check]);
  const { code, stderr } = repository.ci();
  expect([code, stderr]).toEqual([
    151,
    expect.stringContaining(`dscheck.config.ts:1: checks[0]: ${message}`),
  ]);
  expect(stderr.trim()).not.toContain("\n");
});

test("a check with sizes saves its main search, and keeps its other sizes when it resumes", {
  tags: "costly",
}, () => {
  write([{ parameters: { nodes: 1 } }]);
  const turning = `for (const [n, cell] of [0, 1, 2].map((n) => m.cell("cell" + n, 0)).entries())
      m.action("Turn" + n, (s) => s.set(cell, (s.get(cell) + 1) % (p.nodes === 1 ? 2 : 1000)));
    m.final(`;
  repository.write("count.ts", repository.read("count.ts").replace("m.final(", turning));
  const run = (seconds: string) => {
    const words = ["--workers", "1", "--format", "json", "--max-seconds", seconds];
    return JSON.parse(repository.ci(words, AS_FOR_USERS).stdout).checks[0];
  };
  const [first, second] = [run("8"), run("8")];
  expect(first).toMatchObject({ asExpected: false, statesBefore: 0, error: null });
  expect(first.statesKept).toBeGreaterThan(0);
  expect(second).toMatchObject({ statesBefore: first.statesKept, error: null });
  expect(entriesOf(second)).toEqual(["nodes=1: holds"]);
});

describe("with a base", () => {
  /** Selects another check, because the list of changes needs no search of the sizes. */
  function weakerAfter(entries: readonly SpecCheck[], check: Partial<CheckConfig> = ALL): string[] {
    write(entries, [check, OTHER]);
    const { changes } = ci("other", "--base", "main");
    return changes.filter(({ isWeaker }) => isWeaker).map(({ change, name }) => `${change} ${name}`);
  }
  const OTHER = { name: "other", spec: "specs/light.ts" };
  beforeAll(() => {
    write([LONG, UNNAMED], [ALL, OTHER]);
    repository.commit("sizes");
  });

  test.each<[string, SpecCheck[]]>([
    ["is removed", []],
    ["has a lower value", [{ parameters: { most: 2 } }]],
    ["only looks for a bug", [{ ...LONG, maxStates: 99 }]],
    ["checks no deadlocks", [{ ...LONG, deadlock: false }]],
  ])("an entry that %s is weaker", (_, entries) => {
    expect(weakerAfter([...entries, UNNAMED])).toEqual(["removed most=3"]);
  });

  test.each<Partial<CheckConfig>>([{ oneModel: true }, { parameters: { nodes: 3 } }])(
    "%j is weaker, because the check loses its other sizes",
    (fields) => expect(weakerAfter([LONG, UNNAMED], { ...ALL, ...fields })).toContain("changed oneModel"),
  );

  test("a larger entry in place of two is not weaker", () => {
    expect(weakerAfter([{ parameters: { most: 5 } }])).toEqual([]);
  });
});

test("a mistake that only an entry catches must still be caught", { tags: "costly" }, () => {
  const history = 'm.action("Step", {}, (s) => s.get(at) < 3 && s.set(at, s.get(at) + 1).set(seen, SEEN));';
  const writeWith = (seen: string): void => {
    write([LONG], [ALL, { name: "other", spec: "specs/light.ts" }]);
    const more = `const [at, seen] = [m.cell("at", 0), m.cell("seen", 0)];
    if (p.most === 3) ${history.replace("SEEN", seen)}
    m.invariant("Seen", (s) => s.get(seen) <= 3);
    m.final(`;
    repository.write("count.ts", repository.read("count.ts").replace("m.final(", more));
  };
  writeWith("s.get(at) + 1");
  repository.commit("history");
  writeWith("Math.min(3, s.get(at) + 1)");
  const { changes, checks } = ci("--base", "main");
  expect(checks.map(({ asExpected }) => asExpected)).toEqual([true, true]);
  expect(changes).toContainEqual(expect.objectContaining({ kind: "mistake", isWeaker: true }));
});

describe("dscheck describe", () => {
  const described = (...words: string[]) => dscheck(["describe", "count.ts", ...words], repository.directory);

  test("lists the sizes and the faults that are not tolerated", () => {
    write([LONG, UNNAMED], [ALL], 'notTolerated: ["loss"],');
    expect(described().stdout).toContain(`Sizes (checks)
  long       most=3
  checks[1]  nodes=1 most=2 --only safety

Faults that the spec does not tolerate
  loss
`);
    const { checks, notTolerated } = JSON.parse(described("--format", "json").stdout);
    expect([checks, notTolerated]).toEqual([[LONG, UNNAMED], ["loss"]]);
  });

  test.each<[string, SpecCheck[], string]>([
    ["checks[1]: count has no parameter mots", [LONG, { parameters: { mots: 1 } }], ""],
    ["checks[0]: properties: count has no property Lo", [{ properties: ["Lo"] }], ""],
    ["notTolerated: there is no fault los", [], 'notTolerated: ["los"],'],
  ])("reports %s", (message, entries, more) => {
    write(entries, [ALL], more);
    expect(described()).toMatchObject({ code: 150, stderr: expect.stringContaining(`count: ${message}`) });
  });
});

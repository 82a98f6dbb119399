/** A check with `sizes: "all"`, and the sizes that `dscheck describe` lists. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { CheckConfig } from "../../../src/changes/gate/config.ts";
import { sizesMistake } from "../../../src/changes/gate/sizes/fields.ts";
import type { SpecCheck } from "../../../src/spec/checks.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";
import { Repository } from "./repository.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const repository = new Repository(scratch, "sizes");

const LONG = { name: "long", parameters: { most: 3 } };
const WIDE = { name: "wide", parameters: { nodes: 4 } };
const UNNAMED = { parameters: { nodes: 1, most: 2 }, only: "safety" } as const;
const ALL = { name: "count", sizes: "all" } as const;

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
    states: { distinct: number } | null;
  }[];
  readonly changes: readonly { change: string; name: string; isWeaker: boolean }[];
  readonly skippedSizes?: readonly string[];
}

function ci(...words: string[]): Document {
  const { stdout, stderr } = repository.ci([...words, "--workers", "1", "--format", "json"]);
  expect(stdout, stderr).not.toBe("");
  return JSON.parse(stdout);
}

function counts({ checks }: Document): unknown[] {
  return checks.map(({ name, asExpected, states }) => [name, asExpected && states?.distinct]);
}

test("the entries come first, and nodes sets only the main size", () => {
  write([LONG, WIDE, UNNAMED], [{ ...ALL, parameters: { nodes: 3 } }]);
  const found = ci();
  expect(counts(found)).toEqual([
    ["count: long", 7],
    ["count: nodes=1 most=2 only=safety", 3],
    ["count", 4],
  ]);
  expect(found.skippedSizes).toEqual(["count: wide"]);
  const { stdout } = repository.ci();
  expect(stdout).toContain('Skipped "count: wide", because it has more nodes than parameters.nodes.');
  expect(stdout).toContain("3 of 3 checks as expected, 3 from the cache");
});

test("an entry can be the main size, other parameters apply to all sizes, and a name selects them", () => {
  const usual = { name: "usual", parameters: { nodes: 2 } };
  write([usual, LONG], [{ ...ALL, parameters: { bug: true } }, { name: "other" }]);
  expect(counts(ci("count"))).toEqual([
    ["count: usual", 3],
    ["count: long", false],
    ["other", null],
  ]);
  expect(ci("count: usual").checks.map(({ asExpected }) => asExpected)).toEqual([true, null, null]);
});

test("an allowance needs only one size that has its action", () => {
  const entries = [{ parameters: { most: 4 } }];
  write(entries, [{ ...ALL, allow: { neverEnabled: ["Never"] } }]);
  const { code, stdout } = repository.ci(["--workers", "1"]);
  expect([code, stdout]).toEqual([0, expect.not.stringContaining("allow.")]);
  write(entries, [{ ...ALL, allow: { neverEnabled: ["Nevr"] } }]);
  expect(repository.ci(["--no-cache"])).toMatchObject({
    code: 151,
    stderr: expect.stringContaining("no action named Nevr"),
  });
});

test.each<Partial<CheckConfig>>([
  { counts: { distinct: 1 } },
  { simulate: true },
  { fallback: { most: 1 } },
  { refines: "other.ts" },
  { properties: ["Low"] },
  { only: "safety" },
  { reduce: true },
  { deadlock: false },
  { maxDepth: 3 },
])("%j is refused", (field) => {
  expect(sizesMistake({ ...ALL, expect: "holds", maxSeconds: 5, ...field }, "count.ts")).toBe(
    `"${Object.keys(field)}" applies to only one model; move it to a check without "sizes"`,
  );
});

test.each<[string, SpecCheck[], Partial<CheckConfig>[], number]>([
  ['checks[0]: expect: "violated" applies to only one model', [LONG], [{ ...ALL, expect: "violated" }], 151],
  ["checks[0]: a TLA+ spec declares no sizes", [LONG], [{ ...ALL, spec: "Count.tla" }], 151],
  ["count: count declares no sizes", [], [ALL], 151],
  [
    'count: most would apply to all sizes, but the size "long"',
    [LONG],
    [{ ...ALL, parameters: { most: 2 } }],
    151,
  ],
  ['own: this check is a duplicate of "count: long"', [LONG], [ALL, { ...LONG, name: "own" }], 151],
  ["count: long: another check or size has this name", [LONG, { ...WIDE, name: "long" }], [ALL], 151],
  ["count: count: checks[0]: count has no parameter mots", [{ parameters: { mots: 1 } }], [ALL], 150],
])("one line says: %s", (message, entries, checks, code) => {
  repository.write("Count.tla", "");
  write(entries, checks);
  const ran = repository.ci();
  expect([ran.code, ran.stderr]).toEqual([code, expect.stringContaining(`dscheck.config.ts:1: ${message}`)]);
  expect(ran.stderr.trim()).not.toContain("\n");
});

test("an assumption that never returns does not block the gate", { tags: "costly" }, () => {
  write([LONG], [ALL], 'assumptions: [{ meaning: "endless", holds() { for (;;); } }],');
  expect(repository.ci(["--max-seconds", "1"]).stderr).toContain("did not return; look for an infinite loop");
});

describe("with a base", () => {
  /** Selects another check, because the list of changes needs no search of the sizes. */
  function weakerAfter(
    entries: readonly SpecCheck[],
    checks: readonly Partial<CheckConfig>[] = [ALL],
  ): string[] {
    write(entries, [...checks, OTHER]);
    const { changes } = ci("other", "--base", "main");
    return changes.filter(({ isWeaker }) => isWeaker).map(({ change, name }) => `${change} ${name}`);
  }
  const OTHER = { name: "other", spec: "specs/light.ts" };
  beforeAll(() => {
    write([LONG, UNNAMED], [ALL, OTHER]);
    repository.commit("sizes");
  });

  test("a removed entry is weaker", () => {
    expect(weakerAfter([UNNAMED])).toContain("removed count: long");
  });

  test("a lower value in an entry is weaker", () => {
    expect(weakerAfter([{ ...LONG, parameters: { most: 2 } }, UNNAMED])).toContain("changed most");
  });

  test("the same checks, written out, are not weaker", () => {
    expect(weakerAfter([LONG, UNNAMED], [LONG, UNNAMED, {}])).toEqual([]);
  });

  test("--changed-only runs an edited entry, and neither a higher value nor an entry for the main size is weaker", () => {
    const words = ["--base", "main", "--changed-only", "--no-cache"];
    write([LONG, UNNAMED], [ALL, OTHER]);
    expect(ci(...words).checks.map(({ asExpected }) => asExpected)).toEqual([null, null, null, null]);
    const usual = { name: "usual", parameters: { nodes: 2 } };
    write([LONG, { ...UNNAMED, parameters: { nodes: 1, most: 3 } }, usual], [ALL, OTHER]);
    const found = ci(...words);
    expect(counts(found)).toContainEqual(["count: nodes=1 most=3 only=safety", 4]);
    expect(found.changes.filter(({ isWeaker }) => isWeaker)).toEqual([]);
  });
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

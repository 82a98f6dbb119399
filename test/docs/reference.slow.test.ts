/**
 * REFERENCE.md, MODULES.md and RECIPES.md are complete and true: everything that a spec can use has an entry or a doc comment, signatures are
 * those of the built package, examples compile and are checked, and what commands print and how many states something costs is what
 * comes out. `npx vitest run test/docs/reference.slow.test.ts -u` writes them anew.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { ROOT } from "../cli/binary.ts";
import { DocumentProject } from "./document-project.ts";
import {
  asComments,
  exportedNames,
  memberNames,
  type Owner,
  signaturesOf,
  uncommentedOptions,
} from "./signatures.ts";

const REFERENCE = join(ROOT, "docs/language/REFERENCE.md");
const RECIPES = join(ROOT, "docs/guides/RECIPES.md");
const MODULES = join(ROOT, "docs/reference/MODULES.md");
const [reference, modules, recipes] = [REFERENCE, MODULES, RECIPES].map((file) => readFileSync(file, "utf8"));
/** The text on the API. */
const text = `${reference}\n${modules}`;
const project = new DocumentProject(`${text}\n${recipes}`);
afterAll(() => project.remove());

const SEARCHES_MS = 400_000;

/** One row of a table happens in each behaviour. */
const ROWS = 'const rows = m.budget("rows", 1);';

/** The spec that the examples before the recipes go on in, up to the end of its model. */
const [, BASE, BASE_END] =
  /^```ts file=ask-and-vote\.ts\n(?:import .*\n)+([\s\S]*?)(^ {2}\},\n\}\);\n)```$/m.exec(text)!;
/** The table of habits is measured on this spec. */
const [, CONSENSUS] = /^```ts file=specs\/consensus\.ts\n([\s\S]*?)^```$/m.exec(
  readFileSync(join(ROOT, "docs/tutorial/DESIGN.md"), "utf8"),
)!;

/** Replaces a text everywhere in consensus.ts. */
type Edit = readonly [from: string, to: string];

const NO_IGNORE: Edit = ["m.ignore(", "// m.ignore("];
const IMPORT_LIST: Edit = ["{ Record,", "{ List, Record,"];

/** The edits for each row of the table of habits. */
const HABITS: Readonly<Record<string, readonly Edit[]>> = {
  none: [],
  "obsolete messages stay in the network": [NO_IGNORE],
  "obsolete and delivered messages stay in the network": [NO_IGNORE, ['"bag"', '"sent-bag"']],
  "a property reads a mailbox": [
    ["size <= 1", "size <= 1 && nodes.every((i) => s.mailbox(net, i).size < 99)"],
  ],
  "each server counts its steps": [
    ["{ term: 0,", "{ term: 0, clock: 0,"],
    ["me.merge({", "me.merge({ clock: me.clock + 1,"],
  ],
  "the ids have an unneeded order": [["m.scalarset(", "m.orderedIds("]],
  "the history is a List of all decisions": [
    IMPORT_LIST,
    ['"decided", Set<Node>()', '"decided", List<Node>()'],
    ["all.add(value)", "all.push(value)"],
    ["s.get(decided).size", "s.get(decided).toSet().size"],
  ],
  "Lists hold unordered data": [
    IMPORT_LIST,
    [": Set", ": List"],
    ["Set([i])", "List([i])"],
    [".add(from)", ".push(from)"],
  ],
};

/** The examples of each section, as one spec. */
const examples = text
  .split(/^## /m)
  .slice(1)
  .map((section) => ({ title: section.slice(0, section.indexOf("\n")), parts: examplesOf(section) }))
  .filter(({ parts }) => parts.length > 0)
  .map(({ title, parts }) => ({
    title,
    file: `${title.toLowerCase().replaceAll(/\W+/g, "-")}-examples.ts`,
    parts,
  }));

for (const { file, parts } of examples)
  project.write(
    file,
    [
      `import { ${exportedNames().join(", ")} } from "dscheck";`,
      'import { is, List, Map, Record, Set } from "immutable";',
      BASE!,
      ...parts,
      BASE_END!,
    ].join("\n"),
  );

test.each([
  [REFERENCE, reference],
  [MODULES, modules],
  [RECIPES, recipes],
])(
  "signatures, outputs and counts in %s are those of this version",
  { tags: "costly", timeout: SEARCHES_MS },
  async (file, page) => {
    const fresh = project.withOutput(withSignatures(page));
    await expect(withCosts(fresh)).toMatchFileSnapshot(file);
  },
);

describe("nothing is left out", () => {
  test.each<Owner>(["m", "s", "nodes", "ranks"])("of %s", (owner) => {
    const lacking = memberNames(owner)
      .filter((name) => owner !== "nodes" || !["name", "ordered"].includes(name))
      .filter((name) => !new RegExp(`\\b${owner}\\.${name}\\b|\`${name}\``).test(text));
    expect(lacking).toEqual([]);
  });

  test("the page of the exports has each of them", () => {
    const page = readFileSync("docs/reference/EXPORTS.md", "utf8");
    const [ofPackage] = page.split("## Exports of the packaged specs");
    expect(exportedNames().length).toBeGreaterThan(80);
    expect(exportedNames().filter((name) => !ofPackage!.includes(`\`${name}\``))).toEqual([]);
  });

  test("every option is explained, or has a doc comment", () => {
    const prose = text.replaceAll(/^\/\/ .*$/gm, "");
    const isExplained = (name: string): boolean => prose.includes(`\`${name}`) || prose.includes(`${name}: `);
    expect(uncommentedOptions().filter((name) => !isExplained(name))).toEqual([]);
  });
});

describe("its examples", () => {
  test("compile, as do its files", { tags: "costly", timeout: 120_000 }, () => {
    expect(project.compile()).toBe("");
  });

  test.each(examples)("of $title hold, and each of their actions is enabled", ({ file, parts }) => {
    // What the rows of a table do to the state, the protocol would not.
    const only = parts.includes(ROWS) ? ["--no-properties"] : [];
    // These examples only declare something, which a whole spec would also use.
    const unused = ["--allow-note", "vacuous:Linearizable,unused:onRestart,unwritten:log"];
    const { verdict, error, coverage } = project.check([file, "--no-deadlock", ...unused, ...only]);
    expect({ error, verdict }).toEqual({ error: null, verdict: expect.stringMatching(/^holds/) });
    const idle = Object.entries(coverage!.actions).filter(([, { enabled }]) => enabled === 0);
    expect(idle.map(([name]) => name)).toEqual([]);
  });

  test("of parameters is a spec that passes", () => {
    expect(project.check(["parameters.ts"])).toMatchObject({ exitCode: 0, verdict: "holds-within" });
  });

  test("of tests pass", { tags: "costly" }, () => {
    const { status, output } = project.test();
    expect(status, output).toBe(0);
    expect(output).toMatch(/2 passed/);
  });
});

/** Code without a file name, and an action for each row of a table whose first column is headed `example`. */
function examplesOf(section: string): string[] {
  const blocks = [...section.matchAll(/^```ts\n([\s\S]*?)^```$/gm)].map(([, code]) => code!);
  const rows = [...section.matchAll(/^\| example \|.*\n.*\n((?:\|.*\n)+)/gm)].flatMap(([, table]) =>
    [...table!.matchAll(/^\| `(.+?)` \|/gm)].map(([, code]) => code!),
  );
  if (rows.length === 0) return blocks;
  return [
    ...blocks,
    ROWS,
    ...rows.map(
      (code, at) => `m.action("Row ${at + 1}", { i: nodes, j: nodes }, (s, { i, j }) => {
  const made: unknown = ${code};
  return made instanceof Object && "asFault" in made ? (made as State).spend(rows) : s;
});`,
    ),
  ];
}

/** The document with the signatures that its examples begin with. */
function withSignatures(whole: string): string {
  return whole.replaceAll(
    /^\/\/ ((?:(?:m|s|nodes|ranks)\.)?[a-z]\w*)(?=[(<:\n]).*\n(?:\/\/ {5}.*\n|\/\/ \1(?=[(<:\n]).*\n)*/gm,
    (_, name: string) =>
      signaturesOf(name)
        .map((signature) => `${asComments(signature)}\n`)
        .join(""),
  );
}

/** The document with the states that habits and kinds of networks cost. */
function withCosts(whole: string): string {
  return whole.replaceAll(/^(\| ([^|\n]+) \|[^|\n]*\| )[\d,]+ \|$/gm, (_, before: string, habit: string) => {
    expect(Object.keys(HABITS)).toContain(habit);
    return `${before}${statesOfConsensus(HABITS[habit]!)} |`;
  });
}

/** Returns the number of distinct states of consensus.ts after the edits, as the documents print it. */
function statesOfConsensus(edits: readonly Edit[]): string {
  let spec = CONSENSUS!;
  for (const [from, to] of edits) {
    expect(spec).toContain(from);
    spec = spec.replaceAll(from, () => to);
  }
  project.write("changed/consensus.ts", spec);
  const report = project.check(["changed/consensus.ts"]);
  expect(report.verdict, edits.join()).toBe("holds-within");
  return report.states!.distinct.toLocaleString("en-US");
}

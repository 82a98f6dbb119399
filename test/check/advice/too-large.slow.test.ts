/** Models that are too large to search: the commands that follow a stop, and simulations in `dscheck ci`. */
import { afterAll, expect, test } from "vitest";
import { Repository } from "../../changes/gate/repository.ts";
import { dscheck, Scratch } from "../../cli/binary.ts";

const scratch = new Scratch();
afterAll(() => scratch.remove());
const repository = new Repository(scratch, "large");
repository.write(
  "tree.ts",
  `import { defineSpec } from "dscheck";
export default defineSpec({
  name: "tree",
  parameters: {},
  model(m) {
    const path = m.cell("path", "" as string);
    for (const turn of ["L", "R"]) m.action(turn, {}, (s) => s.set(path, (s.get(path) + turn).slice(-40)));
    m.invariant("Short", (s) => s.get(path).length <= 40);
  },
});`,
);

function ci(checks: readonly object[], ...words: string[]) {
  const text = `import { defineConfig } from "dscheck";\nexport default defineConfig(${JSON.stringify({ checks })});`;
  repository.write("dscheck.config.ts", text);
  return repository.ci(["--workers", "1", "--types", "off", ...words]);
}

const COUNTER = { spec: "specs/counter.ts", simulate: true };

test("a simulation that finds nothing passes, and no report says that it holds", { tags: "costly" }, () => {
  const { code, stdout, stderr } = ci([
    COUNTER,
    { spec: "tree.ts", simulate: true, seed: 7, maxStates: 500 },
  ]);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout.match(/nothing found/g)).toHaveLength(2);
  for (const file of ["junit.xml", "results.sarif", "summary.md"]) {
    const text = repository.read(`dscheck-report/${file}`);
    expect(text).toContain("NOTHING FOUND");
    expect(text).not.toMatch(/\bholds\b/i);
  }
});

test("a simulation fails on a violation, or if it cannot have its time", { tags: "costly" }, () => {
  expect(ci([{ ...COUNTER, parameters: { most: 3 } }])).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("VIOLATED"),
  });
  expect(ci([COUNTER], "--max-seconds", "30")).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("1 unfinished"),
  });
});

test.each([{ expect: "holds" }, { counts: { distinct: 3 } }])("a simulation refuses %o", (field) => {
  expect(ci([{ ...COUNTER, ...field }])).toMatchObject({
    code: 151,
    stderr: expect.stringContaining('"simulate"'),
  });
});

test.each(["--no-split --max-depth 1", "--checkpoint kept --max-states 1"])(
  "the commands printed after %s reach a verdict",
  (limit) => {
    const run = (words: string) => dscheck([...words.split(" "), "--workers", "1"], repository.directory);
    const { stdout } = run(`specs/counter.ts ${limit} --types off`);
    const commands = [...stdout.matchAll(/^ +(?:npx )?dscheck (.*)$/gm)];
    expect(
      commands.map(([, words]) => run(words!).code),
      stdout,
    ).toEqual([0, 0]);
  },
);
